package main

import (
	"context"
	"flag"
	"fmt"
	"io"
	"os"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"text/tabwriter"

	"glassraft/tools/glassraft/internal/cli"
	"glassraft/wasm/english"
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
		{Command: "grade results.zip", Description: "check results for the challenges of the course"},
	},
	FlagOrder: []string{"challenge", "csv", "o"},
	Details:   gradeDetails,
	Prepare:   prepareGrade,
}

// gradeDetails is printed below the flags in the help of grade.
const gradeDetails = `
RESULT is a result's file or link, a text or web page with such links, a spreadsheet with them in any column (CSV,
.xlsx or .ods), or a folder or zip archive with any of these. The name - stands for standard input.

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
	asCSV := flags.Bool("csv", false, "print CSV instead of a table")
	output := flags.String("o", "", "write to this `file` instead of standard output; a name that ends in .csv implies -csv")
	return func(ctx context.Context, results []string, stdout, stderr io.Writer) error {
		if len(results) == 0 {
			return cli.UsageError("no results: want files, folders or links, or - for standard input")
		}
		var graded *table.Table
		err := cli.RunInterruptibly(ctx, "grading", func() error {
			in, err := gradeInput(challenges, results, *output, stderr)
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
			return cli.UsageError("no results in %s", strings.Join(results, ", "))
		}
		text := formatGrades(graded)
		if *asCSV || strings.HasSuffix(strings.ToLower(*output), ".csv") {
			text = grade.CSV(graded)
		}
		if *output == "" {
			_, err = io.WriteString(stdout, text)
		} else {
			err = os.WriteFile(*output, []byte(text), 0o666)
		}
		if err == nil {
			printGradeSummary(stderr, graded)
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

// formatGrades aligns the rows in columns. It leaves out a column that is empty.
func formatGrades(t *table.Table) string {
	lines := make([][]string, len(t.Rows)+1)
	for column, heading := range table.Headings {
		if !slices.ContainsFunc(t.Rows, func(r table.Row) bool { return r.Cells()[column] != "" }) {
			continue
		}
		lines[0] = append(lines[0], heading)
		for i := range t.Rows {
			lines[i+1] = append(lines[i+1], t.Rows[i].Cells()[column])
		}
	}
	var b strings.Builder
	w := tabwriter.NewWriter(&b, 0, 0, 2, ' ', 0)
	for _, cells := range lines {
		fmt.Fprintln(w, strings.Join(cells, "\t"))
	}
	_ = w.Flush() // A strings.Builder accepts every write.
	return b.String()
}

func printGradeSummary(w io.Writer, t *table.Table) {
	fmt.Fprintf(w, "\n%s.\n", t.Summary())
	for _, c := range t.Challenges {
		fmt.Fprintf(w, "Checked against “%s”, code %s, from %s.\n", c.Title, c.Code, c.Source)
	}
	for _, c := range t.Offered {
		fmt.Fprintf(w, "Not used: “%s” in %s. If it is your own, give it with -challenge.\n", c.Title, c.Source)
	}
	if t.Unknown > 0 {
		fmt.Fprintf(w, "The challenge of %s is missing: give it with -challenge.\n", english.Count(t.Unknown, "result"))
	}
}
