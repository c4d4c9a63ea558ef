package main

import (
	"context"
	"flag"
	"io"
	"os"
	"runtime"
	"runtime/debug"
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
	Summary:   "check the results of challenges that students have handed in, and print a table",
	Examples: []cli.Example{
		{Command: "grade -challenge homework.txt results", Description: "check the files in the folder results against your challenge"},
		{Command: "grade -challenge homework.txt -csv -o grades.csv form.xlsx", Description: "check the links in a spreadsheet, and write a file for Excel"},
		{Command: "grade -challenge homework.txt -class canvas.csv -o gradebook.csv submissions.zip", Description: "write a gradebook that Canvas can import"},
		{Command: "grade results.zip", Description: "check results for the challenges of the course"},
	},
	FlagGroups: []cli.FlagGroup{
		{Names: []string{"challenge", "class", "csv", "o"}},
		{Title: "If a note asks you to choose", Names: []string{"name-column", "id-column", "encoding"}},
	},
	Completions: map[string]func() []string{"challenge": scriptfile.ChallengeNames, "encoding": func() []string { return table.Encodings }},
	Details:     gradeDetails,
	Prepare:     prepareGrade,
}

// gradeDetails is printed below the flags in the help of grade.
const gradeDetails = `
RESULT is a result's file or link, a text, mail or web page with such links, a spreadsheet with them in any column
(CSV, .xlsx or .ods), or a folder or zip archive with any of these. The name - stands for standard input.

The student is whoever Canvas, Blackboard, Gradescope, Moodle, Brightspace, a form or a mail says has handed it in.
With -class, the table has a row for each student, and a column for each challenge that -challenge gives.
An import can overwrite grades, so read the warnings on standard error first.

Only the challenges that -challenge gives count, and those of the course; if it names some of the course, only
these. A challenge among the results never counts. The moves are played again on your copy, and a result for an
altered challenge is not counted. Whatever can't be read gets a row that says why.

` + table.Caution + `

The exit status is 0 if there is a table, whatever its rows say, and 2 if a challenge or a name on the command line
can't be used.
`

func prepareGrade(flags *flag.FlagSet) cli.RunFunc {
	var challenges []string
	flags.Func("challenge", "your `challenge`: a file, a folder of them, its link, or a name from the course; may be given several times",
		func(name string) error { challenges = append(challenges, name); return nil })
	classList := flags.String("class", "", "print a gradebook for the students in this `file`: a list of names, or a gradebook from Canvas or Moodle")
	asCSV := flags.Bool("csv", false, "print CSV instead of a table")
	output := flags.String("o", "", "write to this `file` instead of standard output; a name that ends in .csv implies -csv")
	var settings table.Settings
	flags.StringVar(&settings.NameColumn, "name-column", "", "the `column` with the students' names in a sheet of results: a heading, a letter, or two as in B+C")
	flags.StringVar(&settings.IDColumn, "id-column", "", "the `column` with their ids or addresses")
	flags.StringVar(&settings.Encoding, "encoding", "", "the `encoding` of files that aren't Unicode, such as gbk, shift_jis or windows-1250")
	return func(ctx context.Context, results []string, stdout, stderr io.Writer) error {
		if len(results) == 0 {
			return cli.UsageError("no results: want files, folders or links, or - for standard input")
		}
		if *classList != "" && len(challenges) == 0 {
			return cli.UsageError("-class needs -challenge for each challenge that you have set")
		}
		var graded *table.Table
		err := cli.RunInterruptibly(ctx, "grading", func() error {
			in, err := gradeInput(challenges, results, *classList, *output, stderr)
			if err != nil {
				return err
			}
			in.Each, in.Settings = inParallel, settings
			if graded, err = grade.Grade(in); err != nil {
				return cli.UsageError("%v", err)
			}
			return nil
		})
		switch {
		case err != nil:
			return err
		case len(graded.Rows) == 0:
			return cli.UsageError("no results in %s", strings.Join(results, ", "))
		}
		isCSV := *asCSV || strings.HasSuffix(strings.ToLower(*output), ".csv")
		text := formatGrades(graded, isCSV)
		if *output == "" {
			_, err = io.WriteString(stdout, text)
		} else {
			err = os.WriteFile(*output, []byte(text), 0o666)
		}
		if err == nil {
			printGradeSummary(stderr, graded, isCSV)
		}
		return err
	}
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
