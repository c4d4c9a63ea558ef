package findcmd

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/find"
	"glassraft/core/history"
	"glassraft/core/say/english"
	"glassraft/core/script"
	"glassraft/tools/glassraft/internal/cli"
	"glassraft/wasm/app/link"
)

// report prints the scripts of the runs that were found, and a summary to stderr. It returns
// cli.ErrReported if there are any, which leads to exit status 1. Otherwise it returns cli.ErrUndecided if the
// search proves nothing.
func (f *findCommand) report(r shardResults) error {
	rate := ""
	if r.Seconds > 0 {
		rate = fmt.Sprintf(" in %.1f s, %.0f events a second", r.Seconds, float64(r.Events)/r.Seconds)
	}
	fmt.Fprintf(f.stderr, "%s with %s%s\n", english.Count(r.Runs, "run"), english.Count(r.Events, "event"), rate)
	fmt.Fprint(f.stderr, find.Coverage(r.Coverage))
	if slices.ContainsFunc(r.Found, func(each foundRun) bool { return each.Seed == 0 }) {
		fmt.Fprint(f.stderr, find.Coverage(r.Coverage).Depth())
	}
	var gaps, stepGaps []find.Gap
	if slices.ContainsFunc(r.Conditions, isAboutSafety) {
		gaps = r.progress().Gaps()
	}
	for i, each := range r.Found {
		if each.Seed == 0 && isAboutSteps(r.Conditions[i]) {
			stepGaps = r.progress().StepGaps()
		}
	}
	recoveryGaps := r.progress().RecoveryGaps()
	for _, gap := range slices.Concat(gaps, stepGaps, recoveryGaps) {
		fmt.Fprintf(f.stderr, "note: %v\n", gap)
	}
	known := r.progress().KnownFaults()
	f.reportKnownFaults(known, r.Runs)
	found, printed, undecided := false, false, false
	unexamined := r.progress().UnexaminedPanics()
	for i, each := range r.Found {
		switch {
		case each.Seed == 0 && r.Finished && r.Runs == 0:
			fmt.Fprintf(f.stderr, "%s: not searched, because this shard has no runs\n", r.Conditions[i])
			continue
		case each.Seed == 0 && r.doubt(i) != nil:
			fmt.Fprintf(f.stderr, "%s: undecided, because %v; search again, with new files for -save\n", r.Conditions[i], r.doubt(i))
			undecided = true
			continue
		case each.Seed == 0 && r.Finished && unexamined > 0 && extendsToPanics(r.Conditions[i]):
			fmt.Fprintf(f.stderr, "%s: undecided, because a node panicked in %s that an earlier release only counted; search again, with new files for -save\n",
				r.Conditions[i], english.Count(unexamined, "run"))
			undecided = true
			continue
		case each.Seed == 0 && r.Finished && r.verdict(i) != nil:
			fmt.Fprintf(f.stderr, "%s: undecided, because %v\n", r.Conditions[i], r.verdict(i))
			undecided = true
			continue
		case each.Seed == 0 && r.Finished:
			safetyHasGaps := len(gaps) > 0 && isAboutSafety(r.Conditions[i])
			stepsHaveGaps := len(stepGaps) > 0 && isAboutSteps(r.Conditions[i])
			recoveryHasGaps := len(recoveryGaps) > 0 && isAboutRecovery(r.Conditions[i])
			unjudged := r.unjudged(i)
			if unjudged.Runs > 0 {
				fmt.Fprintf(f.stderr, "note: %v\n", unjudged)
			}
			caveat := gapCaveat(safetyHasGaps || stepsHaveGaps || recoveryHasGaps || unjudged.Runs > 0)
			if len(known) > 0 {
				caveat += ", apart from known bugs"
			}
			fmt.Fprintf(f.stderr, "%s: never%s\n", r.Conditions[i], caveat)
			continue
		case each.Seed == 0:
			fmt.Fprintf(f.stderr, "%s: no match so far; the search is unfinished\n", r.Conditions[i])
			continue
		}
		found = true
		where := "in run"
		if each.Panic {
			where = "no violation was found, but a node panics in run"
		}
		fmt.Fprintf(f.stderr, "%s: %s %d after %s\n", r.Conditions[i], where, each.Seed, english.Count(each.Events, "event"))
		if each.Events == len(f.world.Begin) {
			fmt.Fprintf(f.stderr, "note: this holds from the start, at the end of %s\n", f.from)
		}
		if each.Script == "" {
			fmt.Fprintln(f.stderr, "note: the file does not hold this run yet; the same search with -resume adds it")
			continue
		}
		if printed {
			fmt.Fprintln(f.stdout)
		}
		printed = true
		if err := f.printScript(each.Script); err != nil {
			return err
		}
		if hasEarlierVerdict(each.Script) {
			fmt.Fprintln(f.stderr, "note: an earlier release found this run, with a recovery check that added faults. "+
				"If the script's last expect fails, delete that line; quiet still plays those faults")
		}
		if each.meanings.UpTo(script.Meanings17) {
			fmt.Fprintln(f.stderr, "note: release 1.7 or earlier wrote this script. If it fails today, see "+f.docLink("docs/upgrading.md"))
		}
		if path := knownFaultPath.FindString(each.Script); path != "" {
			fmt.Fprintf(f.stderr, "note: this is a known bug in etcd/raft: %s\n", f.docLink(path))
		}
		if address := f.pageLink(each.meanings, each.Script); address != "" {
			fmt.Fprintf(f.stderr, "%s\n", address)
		}
	}
	switch {
	case found:
		return cli.ErrReported
	case undecided:
		return cli.ErrUndecided
	}
	return nil
}

// unjudged counts the runs that couldn't be judged for the i-th condition, whose verdict must be nil.
func (r shardResults) unjudged(i int) find.Gap {
	c, _ := script.ParseCondition(r.Conditions[i]) // verdict has parsed it without an error.
	return r.progress().Unjudged(c)
}

// verdict is for a search that found no run for its i-th condition. It returns an error if that proves nothing.
func (r shardResults) verdict(i int) error {
	c, err := script.ParseCondition(r.Conditions[i])
	if err != nil {
		return err
	}
	if err := r.progress().ClusterVerdict(c); err != nil {
		return fmt.Errorf("%w. To get such a run as a script, add -known-faults", err)
	}
	return r.progress().Verdict(c)
}

// reportKnownFaults says how many of all runs were skipped, and because of which known bugs.
func (f *findCommand) reportKnownFaults(known []find.KnownFault, runs int) {
	skipped := 0
	for _, fault := range known {
		fault.Link = f.docLink(fault.Link)
		fmt.Fprintf(f.stderr, "note: %v\n", fault)
		skipped += fault.Runs
	}
	if skipped > 0 {
		fmt.Fprintf(f.stderr, "note: skipped %d of %s because of known bugs; use -known-faults to report them\n", skipped, english.Count(runs, "run"))
	}
}

// quietWithFaults matches the command with which earlier releases ended the script of a stuck cluster.
var quietWithFaults = regexp.MustCompile(`\nexpect .*\n\nquiet (all|majority)\n`)

func hasEarlierVerdict(script string) bool { return quietWithFaults.MatchString(script) }

// knownFaultPath matches the section that a script's comment names if the run fails because of a known fault.
var knownFaultPath = regexp.MustCompile(`docs/library-faults\.md#[a-z-]+`)

// docLink returns the address at which the site shows a path such as "docs/library-faults.md#heading".
func (f *findCommand) docLink(path string) string {
	folder := strings.TrimSuffix(strings.TrimSuffix(f.pageAddress, "index.html"), "/")
	return folder + strings.Replace(strings.TrimPrefix(path, "docs"), ".md", ".html", 1)
}

// isAboutSafety reports whether a condition's result may depend on the safety checks.
func isAboutSafety(condition string) bool {
	c, err := script.ParseCondition(condition)
	return err != nil || c.AboutSafety()
}

// isAboutSteps reports whether a condition's result may depend on the checks of single steps.
func isAboutSteps(condition string) bool {
	c, err := script.ParseCondition(condition)
	return err != nil || c.AboutSteps()
}

// extendsToPanics reports whether a panic is a finding for a condition that doesn't ask for one; see find.OrPanic.
func extendsToPanics(condition string) bool {
	c, err := script.ParseCondition(condition)
	extended, _ := find.OrPanic(c)
	return err == nil && extended.String() != c.String()
}

func isAboutRecovery(condition string) bool {
	c, err := script.ParseCondition(condition)
	return err != nil || c.AboutRecovery()
}

// gapCaveat returns the caveat to print after "never" if a safety check was off or undecided.
func gapCaveat(gaps bool) string {
	if gaps {
		return ", as far as it was checked"
	}
	return ""
}

// printScript prints a script. A write error leads to exit status 2, because status 1 would tell the caller that a run was found
// and printed.
func (f *findCommand) printScript(text string) error {
	if _, err := fmt.Fprint(f.stdout, text); err != nil {
		return cli.UsageError("the script could not be printed: %v", err)
	}
	return nil
}

// pageLink returns a link that opens the run on the page; "" if the run is too long for one.
func (f *findCommand) pageLink(m script.Meanings, text string) string {
	file, err := script.ParseAs(m, text)
	if err != nil {
		return ""
	}
	h, err := history.New(file.Config, func() core.Observer { return check.New() })
	if err != nil {
		return ""
	}
	runner := script.NewRunnerIn(h, file)
	runner.SetActor(history.Setup)
	runner.Mute()
	runner.Run()
	fragment, err := link.Wrap(script.SaveShort(h))
	if err != nil {
		return ""
	}
	return f.pageAddress + "#" + fragment
}
