package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
)

func main() {
	var h hunter
	pattern := flag.String("run", "", "search only for the bugs whose SET/NAME matches this regular `expression`")
	keep := flag.String("keep", "", "write the scripts into this `folder`, as SET/NAME.txt")
	flag.IntVar(&h.runsMax, "runs", 1000, "highest `number` of runs for each bug")
	flag.IntVar(&h.secondsMax, "seconds", 20, "highest `number` of seconds of processor time for each bug, including those for shrinking")
	flag.Usage = func() {
		fmt.Fprintln(os.Stderr, "usage: bugs [FLAGS] [-- FLAGS OF FIND]")
		flag.PrintDefaults()
	}
	flag.Parse()
	h.flags = flag.Args()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := run(ctx, h, *pattern, *keep, os.Stdout)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "bugs:", err)
		os.Exit(1)
	}
}

// run searches for each bug that matches the pattern. It returns an error if the search misses its goal on those.
func run(ctx context.Context, h hunter, pattern, keep string, out io.Writer) error {
	if h.runsMax < 1 || h.secondsMax < 1 {
		return errors.New("-runs and -seconds must be at least 1")
	}
	if len(h.flags) > 0 && !strings.HasPrefix(h.flags[0], "-") {
		return fmt.Errorf("%q is no flag of find (-run selects bugs)", h.flags[0])
	}
	all, err := readSets()
	if err != nil {
		return err
	}
	selected, err := selectBugs(all, pattern)
	if err != nil {
		return err
	}
	// The program gets all bugs, so that another selection needs no new build.
	if h.program, err = build(ctx, all); err != nil {
		return err
	}
	const row = "%-40s%6v%9s%11s%10v  %s\n"
	fmt.Fprintf(out, row, "", "runs", "seconds", "shrinking", "commands", "result")
	var outcomes []outcome
	for _, b := range selected {
		o, err := h.hunt(ctx, b)
		if err == nil && keep != "" {
			err = keepScript(keep, o)
		}
		if err != nil {
			return fmt.Errorf("%s: %w", b.id(), err)
		}
		seconds := fmt.Sprintf("%.1f", o.spent.Seconds())
		shrinking := fmt.Sprintf("%.1f", o.shrinking.Seconds())
		fmt.Fprintf(out, row, b.id(), o.runs, seconds, shrinking, countCommands(o.script), describe(o))
		outcomes = append(outcomes, o)
	}
	fmt.Fprintln(out)
	printScores(out, outcomes)
	printScriptSizes(out, outcomes)
	return judge(outcomes)
}

// selectBugs returns the bugs whose id matches a regular expression. It returns an error if there are none.
func selectBugs(all []bug, pattern string) ([]bug, error) {
	expression, err := regexp.Compile(pattern)
	if err != nil {
		return nil, err
	}
	selected := slices.DeleteFunc(slices.Clone(all), func(b bug) bool { return !expression.MatchString(b.id()) })
	if len(selected) == 0 {
		return nil, fmt.Errorf("no bug matches %q (tools/bench/bugs/sets has them all)", pattern)
	}
	return selected, nil
}

// describe returns what the search reported, or else what it should have noticed.
func describe(o outcome) string {
	switch {
	case o.verdict == found:
		return o.report
	case o.report != "":
		return fmt.Sprintf("%s: %s", o.verdict, o.report)
	}
	return fmt.Sprintf("%s: %s", o.verdict, o.bug.what)
}

// keepScript writes an outcome's script into a folder. If there is none, it removes that of an earlier search.
func keepScript(folder string, o outcome) error {
	file := filepath.Join(folder, o.bug.id()+".txt")
	if o.script == "" {
		if err := os.Remove(file); !errors.Is(err, os.ErrNotExist) {
			return err
		}
		return nil
	}
	if err := os.MkdirAll(filepath.Dir(file), 0o777); err != nil {
		return err
	}
	return os.WriteFile(file, []byte(o.script), 0o666)
}
