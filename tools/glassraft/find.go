package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"time"

	"glassraft/core"
	"glassraft/core/find"
	"glassraft/core/schedule"
	"glassraft/core/script"
)

// findDetails is printed below the flags in the help of find.
const findDetails = `CONDITION is one that expect and run until take; play -language lists what it can be about. The run that find prints is a
script for play and for the page, with the condition at its end.

Run number n is always the same, whatever the number of cores, machines and interruptions. With several conditions, find looks
for a run for each. Run it with -shard on several machines and merge what they save:

  glassraft find -shard 0/2 -save a.ndjson 'leaders = 2'
  glassraft find -shard 1/2 -save b.ndjson 'leaders = 2'
  glassraft find -merge a.ndjson b.ndjson

Exit status: 0 if no run was found, 1 if one was found, 2 if the command line or a file cannot be understood or the search
failed, 130 after an interrupt.
`

// finder is the subcommand find.
type finder struct {
	stdin          io.Reader
	stdout, stderr io.Writer
	from           string // file with the run that all runs continue; "" for none
	config         string // settings that replace those of the script or the usual ones
	world          find.World
	conditions     []script.Condition
	search         find.Search
	explorer       explorer
	save           string // file for the results; "" for none
	resume         bool
	page           string // address of the page, for links
}

func prepareFind(flags *flag.FlagSet) work {
	usual := find.Usual()
	f := &finder{stdin: os.Stdin, world: usual}
	flags.IntVar(&f.search.Runs, "runs", 5000, "`number` of runs")
	flags.IntVar(&f.world.Events, "events", usual.Events, "`number` of events in each run")
	flags.IntVar(&f.world.Nodes, "nodes", usual.Nodes, "`number` of nodes")
	flags.IntVar(&f.world.Clients, "clients", usual.Clients, "`number` of clients")
	flags.Func("weather", "`kinds` of faults, of which each run draws one (default calm,lossy,rough,cruel)", f.setWeather)
	flags.Func("surprises", "how rare surprises are, such as membership changes and torn writes: one event in `100,20`, drawn for each run; 0: none (default 0,100,20,5)", f.setSurprises)
	flags.StringVar(&f.config, "config", "", "`options` of the cluster, as in the config line of a script: 'prevote=true break=hard-state-first'")
	flags.StringVar(&f.from, "from", "", "script or saved run in a `file`, from whose end all runs continue; - reads standard input")
	flags.BoolVar(&f.search.Shortest, "shortest", false, "do all runs, and take the shortest for each condition instead of the first")
	flags.IntVar(&f.search.Workers, "cores", 0, "`number` of runs at the same time; 0: one for each core")
	flags.Func("shard", "do only a part of the runs: `i/n`, from 0/n to n-1/n", f.setShard)
	flags.StringVar(&f.save, "save", "", "save the results in a `file`, every few seconds and at the end")
	flags.BoolVar(&f.resume, "resume", false, "continue from the file that -save names")
	flags.StringVar(&f.page, "page", "http://127.0.0.1:8080/", "`address` of the page, for the link to the run")
	f.explorer.declare(flags)
	merge := flags.Bool("merge", false, "merge saved results, which are the arguments; run nothing")
	return func(ctx context.Context, args []string, stdout, stderr io.Writer) error {
		f.stdout, f.stderr = stdout, stderr
		if *merge {
			others := false
			flags.Visit(func(set *flag.Flag) { others = others || set.Name != "merge" && set.Name != "page" })
			if others {
				return usageError("-merge takes files, and no flag other than -page")
			}
			return f.merge(args)
		}
		if len(args) == 0 {
			return usageError("no condition: want one like 'leaders = 2'")
		}
		for _, text := range args {
			c, err := script.ParseCondition(text)
			if err != nil {
				return usageError("%q: %v", text, err)
			}
			f.conditions = append(f.conditions, c)
		}
		if err := f.prepareWorld(ctx); err != nil {
			return err
		}
		f.noteSlips()
		flags.Visit(f.noteUnused)
		do := f.find
		if f.explorer.depth > 0 {
			do = f.explore
		}
		err := do(ctx)
		if err != nil && !errors.Is(err, errSaid) && !errors.Is(err, errInterrupted) {
			err = usageError("%v", err) // status 1 means that a run was found
		}
		return err
	}
}

// noteSlips points out conditions that are probably not what the user meant, before a search takes its time to say "never".
func (f *finder) noteSlips() {
	for _, c := range f.conditions {
		for _, text := range c.Fixed() {
			fmt.Fprintf(f.stderr, "note: %s\n", text)
		}
		if node := c.LastNode(); int(node) > f.world.Nodes {
			fmt.Fprintf(f.stderr, "note: %v is about %v, but the runs begin with %s\n", c, node, count(f.world.Nodes, "node"))
		}
	}
}

// noteUnused points out a flag that is for the other kind of search.
func (f *finder) noteUnused(set *flag.Flag) {
	switch exhaustive := f.explorer.depth > 0; {
	case exhaustive && slices.Contains([]string{"runs", "events", "clients", "weather", "surprises", "shortest", "cores"}, set.Name):
		fmt.Fprintf(f.stderr, "note: -%s has no effect with -depth\n", set.Name)
	case !exhaustive && slices.Contains([]string{"campaigns", "proposals", "crashes"}, set.Name):
		fmt.Fprintf(f.stderr, "note: -%s has no effect without -depth\n", set.Name)
	}
}

func (f *finder) setWeather(text string) error {
	f.world.Weather = nil
	for name := range strings.SplitSeq(text, ",") {
		h, err := schedule.ParseHostility(name)
		if err != nil {
			return err
		}
		f.world.Weather = append(f.world.Weather, h)
	}
	return nil
}

func (f *finder) setSurprises(text string) error {
	f.world.Surprises = nil
	for each := range strings.SplitSeq(text, ",") {
		oneIn, err := strconv.ParseUint(each, 10, 32)
		if err != nil {
			return fmt.Errorf("%q (legal: whole numbers with commas between them)", each)
		}
		f.world.Surprises = append(f.world.Surprises, oneIn)
	}
	return nil
}

// prepareWorld applies -from and -config, in whatever order they were given, and checks the numbers.
func (f *finder) prepareWorld(ctx context.Context) error {
	if f.from != "" {
		if err := f.continueFrom(ctx, f.from); err != nil {
			return err
		}
	}
	if f.config != "" {
		config, err := withSettings(f.world.Config, f.config)
		if err != nil {
			return usageError("-config %q: %v", f.config, err)
		}
		f.world.Config = config
	}
	if err := f.world.Validate(); err != nil {
		return usageError("%v", err)
	}
	switch {
	case f.search.Runs < 1:
		return usageError("-runs %d (legal: 1 or more)", f.search.Runs)
	case f.search.Workers < 0:
		return usageError("-cores %d (legal: 0 or more)", f.search.Workers)
	case f.explorer.depth < 0:
		return usageError("-depth %d (legal: 0 or more)", f.explorer.depth)
	case f.explorer.small.Campaigns < 0:
		return usageError("-campaigns %d (legal: 0 or more)", f.explorer.small.Campaigns)
	case f.explorer.small.Proposals < 0:
		return usageError("-proposals %d (legal: 0 or more)", f.explorer.small.Proposals)
	case f.explorer.small.Crashes < 0:
		return usageError("-crashes %d (legal: 0 or more)", f.explorer.small.Crashes)
	case f.explorer.depth > 0 && (f.search.Shards > 1 || f.save != "" || f.resume):
		return usageError("-depth can't be combined with -shard, -save or -resume, which are for random runs")
	case f.from == "" || f.config == "":
		return nil
	}
	if err := f.world.Play(1, func(*find.Run) bool { return false }); err != nil {
		return usageError("%s does something else with -config %q: %v", f.from, f.config, err)
	}
	return nil
}

// continueFrom lets all runs continue from the end of a script or a saved run.
func (f *finder) continueFrom(ctx context.Context, name string) error {
	file, err := player{stdin: f.stdin, stderr: f.stderr}.read(ctx, name)
	if err != nil {
		return err
	}
	runner, err := script.NewRunner(file)
	if err != nil {
		return usageError("%s: %v", name, err)
	}
	runner.Mute()
	runner.Watch(func(int) error { return ctx.Err() })
	result := runner.Run()
	if runner.Stopped() != nil {
		return fmt.Errorf("%s: %w", name, errInterrupted)
	}
	if len(result.Differences) > 0 {
		return usageError("%s: %v", name, result.Differences[0])
	}
	f.world = f.world.After(runner.History())
	return nil
}

// withSettings returns a configuration with some settings replaced.
func withSettings(config core.Config, settings string) (core.Config, error) {
	replaced := map[string]bool{}
	for _, each := range strings.Fields(settings) {
		name, _, _ := strings.Cut(each, "=")
		replaced[name] = true
	}
	for _, each := range strings.Fields(config.String()) {
		if name, _, _ := strings.Cut(each, "="); !replaced[name] {
			settings += " " + each
		}
	}
	file, err := script.Parse("glassraft 1\nconfig " + settings + "\n")
	if err != nil {
		return config, errors.Unwrap(err)
	}
	return file.Config, nil
}

func (f *finder) setShard(text string) error {
	i, n, found := strings.Cut(text, "/")
	shard, err1 := strconv.ParseUint(i, 10, 31)
	shards, err2 := strconv.ParseUint(n, 10, 31)
	if !found || err1 != nil || err2 != nil || shard >= shards {
		return fmt.Errorf("%q (legal: 0/n to n-1/n for n shards)", text)
	}
	f.search.Shard, f.search.Shards = int(shard), int(shards)
	return nil
}

// find searches, and prints a script for each condition that a run met.
func (f *finder) find(ctx context.Context) error {
	// Runs need hardly any memory, so with Go's usual setting its garbage collector would never rest.
	const gcPercent = 800
	defer debug.SetGCPercent(debug.SetGCPercent(gcPercent))
	f.search.World = f.world
	for _, c := range f.conditions {
		f.search.Goals = append(f.search.Goals, find.When(c))
	}
	bar := newProgress("find", f.stderr)
	keeper, err := f.keeper()
	if err != nil {
		return err
	}
	keeper.note = func(err error) {
		bar.end()
		fmt.Fprintf(f.stderr, "note: the results are not saved: %v\n", err)
	}
	if err := keeper.save(); err != nil {
		return err // rather than after hours
	}
	start := time.Now()
	before := keeper.results.Seconds
	seconds := func() float64 { return before + time.Since(start).Seconds() }
	f.search.Progress = func(r find.Result) {
		bar.tell("run %d of %d", r.Done, f.search.Runs)
		keeper.update(r, seconds())
	}
	result, err := f.search.Run(ctx, keeper.results.soFar())
	if err != nil {
		bar.end()
		return err
	}
	keeper.results.set(result, seconds())
	return f.finish(ctx, keeper, bar)
}

// finish shrinks, prints and saves the runs that were found, also after an interrupt.
func (f *finder) finish(ctx context.Context, k *keeper, bar *progress) error {
	k.results.Over = ctx.Err() == nil
	k.saveOrNote() // because shrinking can take long
	err := f.shrink(ctx, k.results.Found, bar)
	bar.end()
	said := f.report(k.results)
	if err = errors.Join(err, k.save()); ctx.Err() != nil {
		return errors.Join(errInterrupted, err)
	}
	return cmp.Or(err, said)
}

// shrink adds the scripts of the runs that were found. If ctx is cancelled, they are as short as
// they could be made by then.
func (f *finder) shrink(ctx context.Context, list []foundRun, bar *progress) (err error) {
	if ctx.Err() != nil { // A run that was found just before should not have all its events.
		const grace = 2 * time.Second
		after, stop := context.WithTimeout(context.WithoutCancel(ctx), grace)
		defer stop()
		ctx = after
	}
	for i, each := range list {
		if each.Seed == 0 {
			continue
		}
		w, failed := f.world.ShrinkContext(ctx, find.When(f.conditions[i]), each.found(), func(events int) {
			bar.tell("run %d, shrunk from %d events to %d", each.Seed, each.Events, min(events, each.Events))
		})
		if failed != nil {
			err = errors.Join(err, fmt.Errorf("run %d: %w", each.Seed, failed))
			continue
		}
		list[i].Script = w.ScriptContext(ctx, f.conditions[i])
	}
	return err
}
