package main

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"glassraft/tools/glassraft/internal/cli"
	"glassraft/tools/glassraft/internal/scriptfile"
	"glassraft/wasm/grade"
	"glassraft/wasm/grade/table"
)

var gradeSubcommand = cli.Subcommand{
	Name:      "grade",
	Arguments: "RESULT...",
	Summary:   "grade students' submissions for challenges, and print a table",
	Examples: []cli.Example{
		{Command: "grade -challenge homework.txt results", Description: "check the submissions in the results folder against your challenge"},
		{Command: "grade -challenge homework.txt -csv -o grades.csv form.xlsx", Description: "check the links in a spreadsheet, and write a file for Excel"},
		{Command: "grade -challenge homework.txt -class class.csv submissions.zip", Description: "print the score of each student in your class list"},
		{Command: "grade -challenge homework.txt -class canvas.csv -fill HW4 -o graded.csv submissions.zip", Description: "write the scores into the HW4 column of a copy of your class list"},
		{Command: "grade results.zip", Description: "grade submissions for the built-in challenges"},
	},
	FlagGroups: []cli.FlagGroup{
		{Names: []string{"challenge", "class", "csv", "o"}},
		{Title: "To fill in your class list", Names: []string{"fill", "points"}},
		{Title: "If grade asks you to choose", Names: []string{"assign", "also-meanings", "name-column", "id-column", "encoding"}},
	},
	Completions: map[string]func() []string{"challenge": scriptfile.ChallengeNames, "encoding": table.EncodingNames},
	Details:     gradeDetails,
	TakesFiles:  func(*flag.FlagSet) bool { return true },
	Prepare:     prepareGrade,
}

// gradeDetails is printed below the flags in the help of grade.
const gradeDetails = `
RESULT is a student's submission, as a file or a link. It can also be a text file, an email, a web page or a spreadsheet (CSV,
.xlsx or .ods) that contains such links, or a folder or zip archive with any of these. Use - to read standard input.

With -class, the table has a row for each student and a column for each challenge that you pass to -challenge. A submission
is credited to the student whose ID, login, email address or name appears in its file path or spreadsheet row. A doubtful
match gives no grade: it is listed as a question, with the line for -assign that accepts it. Without -class, a submission is
credited to the sender that Canvas, Blackboard, Gradescope, Moodle, Brightspace, the form or the email recorded.

With -fill, -o saves a copy of your class list in which only the grades in that column change. No grade is erased or lowered.
The changes are listed on standard error, so you can preview them by leaving out -o. This is the only file that is meant for
an import, so with a class list from Canvas or Moodle, grade writes no other CSV.

The file for -assign is a CSV file that begins with the line source,student. Each further line has a submission's path and a
student's ID, email address or name. For group work, add a line for each member. The web app can write this file for you.

grade accepts submissions for the challenges that you pass to -challenge, and for all built-in challenges unless -challenge
selects some of them. It replays each student's moves on your copy of the challenge, and never uses a challenge file that it
finds among the submissions. A submission for an altered challenge isn't counted. Anything unreadable gets a row that says why.

` + table.Caution + `

The exit status is 0 if grade produced a table, even if some submissions failed. It is 3 if grade wrote the table or your file
while a question is open, so that grades may be missing. It is 2 if a challenge, a class list, a column or a name on the
command line can't be used.
`

func prepareGrade(flags *flag.FlagSet) cli.RunFunc {
	var challenges []string
	flags.Func("challenge", "the `challenge` that you assigned: a file, a folder of challenge files, a link, or the name of a built-in challenge; you can repeat this flag",
		func(name string) error { challenges = append(challenges, name); return nil })
	classList := flags.String("class", "", "print a gradebook for the students in this `file`: a list of names, or a gradebook exported from your learning management system (LMS)")
	var columns, points []string
	flags.Func("fill", "write the scores into this `column` of the class list. Give the column's header, part of its header, or its letter. Use -fill once for each challenge",
		func(column string) error { columns = append(columns, column); return nil })
	flags.Func("points", "the `number` of points for solving a challenge, which overrides the number in the class list. Give it once for all columns, or once for each -fill",
		func(number string) error { points = append(points, number); return nil })
	assigned := flags.String("assign", "", "match submissions to students as listed in this `file`")
	asCSV := flags.Bool("csv", false, "print CSV instead of a table")
	output := flags.String("o", "", "write to this `file` instead of standard output; a name that ends in .csv implies -csv")
	var settings table.Settings
	flags.StringVar(&settings.NameColumn, "name-column", "", "the `column` with the students' names in a spreadsheet of submissions. Give its header or letter, or two columns as in B+C")
	flags.StringVar(&settings.IDColumn, "id-column", "", "the `column` with the students' IDs or email addresses in a spreadsheet of submissions")
	flags.StringVar(&settings.Encoding, "encoding", "", "the `encoding` of files that are neither UTF-8 nor marked as UTF-16, such as windows-1252, gb18030 or shift_jis")
	flags.Func("also-meanings", "give points to results that solve their challenge only in this `release`, such as 1.7, or answer none; you can repeat this flag",
		func(release string) error { settings.AlsoMeanings = append(settings.AlsoMeanings, release); return nil })
	return func(ctx context.Context, results []string, stdout, stderr io.Writer) error {
		if len(results) == 0 {
			return cli.UsageError("name the results to grade: files, folders or links, or - for standard input")
		}
		if *classList != "" && len(challenges) == 0 {
			return cli.UsageError("-class needs -challenge for each challenge that you have set")
		}
		if *classList == "" && len(columns) > 0 {
			return cli.UsageError("-fill needs -class with your class list, as in -class students.csv")
		}
		if *classList == "" && *assigned != "" {
			return cli.UsageError("-assign needs -class with your class list, as in -class students.csv")
		}
		var err error
		if settings.Fills, err = pairFills(columns, points); err != nil {
			return err
		}
		var graded *table.Table
		err = cli.RunInterruptibly(ctx, "grading", func() error {
			in, err := gradeInput(settings, challenges, results, *classList, *assigned, *output, stderr)
			if err != nil {
				return err
			}
			in.Each = inParallel
			if graded, err = grade.Grade(in); err != nil {
				return cli.UsageError("%v", err)
			}
			return nil
		})
		switch {
		case err != nil:
			return err
		case len(graded.Rows) == 0:
			return cli.UsageError("found no results in %s", strings.Join(results, ", "))
		case *classList != "" && graded.Gradebook == nil:
			printEncodings(stderr)
			return cli.UsageError("-class %s: it is neither UTF-8 nor marked as UTF-16; save it as CSV UTF-8, or give its encoding with -encoding", *classList)
		}
		if len(columns) > 0 {
			return writeFilled(graded, len(columns), *output, stderr)
		}
		if err := checkOutputName(*output, ""); err != nil {
			return err
		}
		isCSV := *asCSV || strings.HasSuffix(strings.ToLower(*output), ".csv")
		if book := graded.Gradebook; book != nil && book.LMS != "" && isCSV {
			fmt.Fprint(stderr, formatGradeColumns(book))
			return cli.UsageError("-class %s: importing the gradebook into %s could erase grades, so it can't be saved as CSV; "+
				"fill in a column with -fill (for a new column, first add its header to the class list)", *classList, book.LMS)
		}
		text := formatGrades(graded, isCSV)
		if *output == "" {
			_, err = io.WriteString(stdout, text)
		} else {
			err = os.WriteFile(*output, []byte(text), 0o666)
		}
		if err != nil {
			return err
		}
		printGradeSummary(stderr, graded, isCSV)
		return checkAnswered(graded)
	}
}

// checkAnswered returns cli.ErrUndecided if a question is open.
func checkAnswered(t *table.Table) error {
	if t.HasOpenQuestion() {
		return cli.ErrUndecided
	}
	return nil
}

// workbookExtensions are those under which a spreadsheet program expects no CSV.
var workbookExtensions = []string{".xlsx", ".xlsm", ".xlsb", ".xls", ".ods", ".numbers"}

// checkOutputName returns an error if the value of -o is the name of a workbook. filled is table.Filled.Name, or "".
func checkOutputName(output, filled string) error {
	extension := strings.ToLower(filepath.Ext(output))
	// Blackboard exports a text under the name .xls, and takes it back under that name.
	isTextInXLS := extension == ".xls" && strings.EqualFold(filepath.Ext(filled), ".xls")
	if !slices.Contains(workbookExtensions, extension) || isTextInXLS {
		return nil
	}
	return cli.UsageError("-o %s: grade writes CSV, not workbooks; name the file %s.csv", output, strings.TrimSuffix(output, filepath.Ext(output)))
}

// pairFills returns the values of -fill with those of -points.
func pairFills(columns, points []string) (fills []table.Fill, err error) {
	switch {
	case len(points) > 0 && len(columns) == 0:
		return nil, cli.UsageError("-points needs -fill")
	case len(points) > 1 && len(points) != len(columns):
		return nil, cli.UsageError("-points was given %d times; give it once for all columns, or once for each -fill", len(points))
	}
	for i, column := range columns {
		fill := table.Fill{Column: column}
		if len(points) > 0 {
			fill.Points = points[min(i, len(points)-1)]
		}
		fills = append(fills, fill)
	}
	return fills, nil
}

// writeFilled lists the cells that change, and then writes the teacher's own file. fills is how often -fill was given.
func writeFilled(t *table.Table, fills int, output string, stderr io.Writer) error {
	book := t.Gradebook
	switch {
	case fills != len(book.Challenges):
		return cli.UsageError("-fill: give it once for each challenge, in this order: “%s”", strings.Join(book.Challenges, "”, “"))
	case book.Filled == nil:
		return cli.UsageError("-fill is empty; name a column")
	case book.Filled.Problem != "":
		return cli.UsageError("-fill and -points: %s", book.Filled.Problem)
	}
	if err := checkOutputName(output, book.Filled.Name); err != nil {
		return err
	}
	printGradeSummary(stderr, t, true)
	printChanges(stderr, book.Filled)
	if output == "" { // Standard output escapes control characters, so it can't take the file's own bytes.
		fmt.Fprintln(stderr, "Nothing was written. To save the file, name it with -o.")
		return nil
	}
	if reminder := book.Reminder(); reminder != "" {
		fmt.Fprintf(stderr, "\n%s\n", reminder)
	}
	return cmp.Or(os.WriteFile(output, book.Filled.Content, 0o666), checkAnswered(t))
}

// inParallel calls do for each index below count, on all cores.
func inParallel(count int, do func(index int)) {
	defer debug.SetGCPercent(debug.SetGCPercent(400)) // Playing makes much garbage and keeps little.
	var next atomic.Int64
	var workers sync.WaitGroup
	for range runtime.GOMAXPROCS(0) {
		workers.Go(func() {
			for i := int(next.Add(1)) - 1; i < count; i = int(next.Add(1)) - 1 {
				do(i)
			}
		})
	}
	workers.Wait()
}
