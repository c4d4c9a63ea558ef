package findcmd

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"slices"
	"strconv"
	"strings"

	"glassraft/core/find"
	"glassraft/core/say/english"
	"glassraft/core/script"
	"glassraft/tools/glassraft/internal/cli"
	"glassraft/tools/glassraft/internal/scriptfile"
)

// Subcommand is glassraft find.
var Subcommand = cli.Subcommand{
	Name:      "find",
	Arguments: "CONDITION...",
	Summary:   "look for a run in which a condition holds, and print the run as a script",
	Examples: []cli.Example{
		{Command: `find "leaders = 2"`, Description: "find a run with two leaders at once"},
		{Command: `find -config "break=vote-not-persisted" "not safe"`, Description: "inject a bug into the driver, and find a run in which it violates safety"},
		{Command: `find -from first-election "term = 3"`, Description: "continue from the end of a lesson or a script"},
		{Command: "find -challenge elect-s1", Description: "find the shortest solution of a challenge"},
		{Command: `find -runs 100 -shard 0/2 -save a.ndjson "not safe"`, Description: "do half of the runs on this machine; -merge combines the saved files"},
	},
	FlagGroups: []cli.FlagGroup{
		{Title: "The cluster", Names: []string{"config", "from", "nodes", "clients"}},
		{Title: "Random runs", Names: []string{"runs", "events", "weather", "surprises", "known-faults", "plain", "shortest", "page"}},
		{Title: "Try every order instead", Names: []string{"challenge", "depth", "campaigns", "proposals", "crashes"}},
		{Title: "Cores, machines and interruptions", Names: []string{"cores", "shard", "save", "resume", "merge", "complete"}},
	},
	Completions: map[string]func() []string{"from": scriptfile.Names, "challenge": scriptfile.ChallengeNames},
	Details:     findDetails,
	TakesFiles:  func(flags *flag.FlagSet) bool { return flags.Lookup("merge").Value.String() == "true" },
	Prepare:     prepareFind,
}

// findDetails is printed below the flags in the help of find.
const findDetails = `
CONDITION has the same syntax as in the script commands "expect" and "run until". For the reference, run
"glassraft play -language conditions". find prints the run as a script that ends by checking the condition. You can play it
with glassraft play or in the web app. If you give several conditions, find looks for a separate run for each.
A search for any safety violation, such as "not safe", also reports a panic if it finds no violation.

With -challenge, find takes no condition. It tries every sequence of the challenge's moves and prints a shortest solution.
If it finds none, it says how far it got and whether the search was exhaustive.

Each run picks its nodes and options at random. Anything that you set stays fixed, so -nodes 3 starts every run with three
nodes. If a condition never holds, find prints which situations the runs covered.

The runs are numbered, and a run with a given number is always the same, however many cores or machines you use and even if
you interrupt the search. If a check was turned off or inconclusive in some runs, find prints a note.

Exit status: like a test, and unlike grep, find fails if it finds something. The status is 0 if no run was found, 1 if one was
found, 2 if the command line or a file is invalid or the search failed, and 130 after an interrupt. It is 3 if no run was
found, but that proves nothing: no run could be judged or accepted a request, a known bug left the cluster that you described
stuck, -merge lacks a shard or has an unfinished one, -challenge had to give up, or an earlier release's results have to be
searched again.
`

// Upper limits of the flags -runs, -cores and -shard. They are far above any practical value.
const (
	runsMax   = 1_000_000_000_000
	coresMax  = 4096
	shardsMax = 1_000_000
)

// findCommand holds the flags and streams of the find subcommand.
type findCommand struct {
	stdin          io.Reader
	stdout, stderr io.Writer
	from           string // the script or saved run whose final state all runs start from (-from); "" for none
	config         string // cluster options from -config, which override the defaults and those of the -from script
	knownFaults    bool   // steer towards the library's known faults, and let them count
	world          find.World
	conditions     []script.Condition
	search         find.Search
	exhaustive     exhaustiveFlags
	saveFile       string // file for the results; "" for none
	resume         bool
	plain          bool   // do the runs of release 2 (-plain)
	pageAddress    string // address of the page, for links
}

func prepareFind(flags *flag.FlagSet) cli.RunFunc {
	usual := find.Usual()
	f := &findCommand{stdin: os.Stdin, world: usual}
	flags.IntVar(&f.search.Runs, "runs", 5000, "`number` of runs")
	flags.IntVar(&f.world.Events, "events", usual.Events, "`number` of events in each run; if you omit this flag, a run that keeps reaching new situations can get up to twice as many")
	flags.IntVar(&f.world.Nodes, "nodes", usual.Nodes, "`number` of nodes")
	flags.Lookup("nodes").DefValue = "3 to 5, or 3 with -plain or -depth"
	flags.IntVar(&f.world.Clients, "clients", usual.Clients, "`number` of clients")
	flags.Func("weather", "how often nodes crash and the network fails, like hostility in a script; each run picks one of these `levels` at random (default calm,lossy,rough,cruel)", f.setWeather)
	flags.Func("surprises", "how often rare events happen, such as membership changes and torn writes. Each run picks one of these `numbers` at random: 20 means one event in 20, and 0 means never (default 0,100,20,5)", f.setSurprises)
	flags.StringVar(&f.config, "config", "", "`options` of the cluster, as in the config line of a script: \"prevote=true break=hard-state-first\"")
	flags.StringVar(&f.from, "from", "", "continue all runs from the end of this `file`: a script, a saved run or the name of a lesson; - reads standard input")
	flags.BoolVar(&f.knownFaults, "known-faults", false, "steer most runs towards etcd/raft's known bugs, and report them. By default, a run that hits one is skipped with a note; the manual lists the exceptions")
	flags.BoolVar(&f.plain, "plain", false, "give all runs the same nodes and options, inject faults only at random, and don't check each step against Raft's rules")
	flags.BoolVar(&f.search.Shortest, "shortest", false, "do all runs, and print the shortest match for each condition instead of the first")
	flags.IntVar(&f.search.Workers, "cores", 0, "maximum `number` of cores to use (default all)")
	flags.Func("shard", "split the runs between n machines and do only part `i/n`; for three machines, the parts are 0/3, 1/3 and 2/3", f.setShard)
	flags.StringVar(&f.saveFile, "save", "", "save the results in a `file`, every few seconds and at the end")
	flags.BoolVar(&f.resume, "resume", false, "continue an interrupted search from the file given with -save")
	flags.StringVar(&f.pageAddress, "page", "http://127.0.0.1:8080/", "`URL` of the web app, used in the links to the run and to known bugs")
	f.exhaustive.register(flags)
	challenge := flags.String("challenge", "", "solve the challenge in this `file`, or the built-in challenge with this name; -depth then limits the number of moves")
	merge := flags.Bool("merge", false, "instead of searching, merge the files of saved results that you pass as arguments")
	complete := flags.Bool("complete", true, "with -merge: exit with status 3 if no run was found and a shard is missing or unfinished; use -complete=false to watch the progress of a search")
	return func(ctx context.Context, args []string, stdout, stderr io.Writer) error {
		f.stdout, f.stderr = stdout, stderr
		switch {
		case *merge && hasOtherFlags(flags, "merge", "page", "complete"):
			return cli.UsageError("-merge takes files, and no flag other than -page and -complete")
		case *merge:
			return f.merge(args, *complete)
		case isSet(flags, "complete"):
			return cli.UsageError("-complete needs -merge")
		case *challenge == "":
			return f.searchFor(ctx, args, flags)
		case len(args) > 0 || hasOtherFlags(flags, "challenge", "depth", "config", "cores"):
			return cli.UsageError("-challenge takes no condition, and no flag other than -depth, -config and -cores")
		}
		return f.solve(ctx, *challenge)
	}
}

// isSet reports whether the command line sets a flag.
func isSet(flags *flag.FlagSet, name string) (is bool) {
	flags.Visit(func(set *flag.Flag) { is = is || set.Name == name })
	return is
}

// hasOtherFlags reports whether the command line sets a flag that is not one of these.
func hasOtherFlags(flags *flag.FlagSet, allowed ...string) (has bool) {
	flags.Visit(func(set *flag.Flag) { has = has || !slices.Contains(allowed, set.Name) })
	return has
}

// searchFor does the random or the exhaustive search for some conditions.
func (f *findCommand) searchFor(ctx context.Context, args []string, flags *flag.FlagSet) error {
	if len(args) == 0 {
		return cli.UsageError(`give a condition to search for, as in: glassraft find "leaders = 2"`)
	}
	for _, text := range args {
		c, err := script.ParseCondition(text)
		if err != nil {
			joined := strings.Join(args, " ")
			if _, errJoined := script.ParseCondition(joined); errJoined == nil {
				return cli.UsageError("put the whole condition in quotes, as in: glassraft find %q", joined)
			}
			return cli.UsageError("%q: %v", text, err)
		}
		f.conditions = append(f.conditions, c)
	}
	flags.Visit(f.fixSetting)
	if err := f.prepareWorld(ctx); err != nil {
		return err
	}
	if err := cmp.Or(f.checkConditions(), f.checkFlagsApply(flags)); err != nil {
		return cli.UsageError("%v", err)
	}
	do := f.find
	if f.exhaustive.depth > 0 {
		do = f.explore
	}
	err := do(ctx)
	hasStatus := errors.Is(err, cli.ErrReported) || errors.Is(err, cli.ErrUndecided) || errors.Is(err, cli.ErrInterrupted)
	if err != nil && !hasStatus {
		err = cli.UsageError("%v", err) // Exit with status 2, because status 1 is reserved for a run that was found.
	}
	return err
}

// checkConditions returns an error if a condition can't be tested, and warns if it names a node that the runs may lack, so that
// the user doesn't wait for a pointless search.
func (f *findCommand) checkConditions() error {
	for _, c := range f.conditions {
		if err := f.world.CheckCondition(c); err != nil {
			return err
		}
		nodes, text := f.world.Nodes, english.Count(f.world.Nodes, "node")
		runsVary := f.world.Vary && f.from == "" && f.exhaustive.depth == 0
		if runsVary && !slices.Contains(f.world.Fixed, "nodes") {
			nodes, text = 5, "3 to 5 nodes"
		}
		if node := c.LastNode(); int(node) > nodes {
			fmt.Fprintf(f.stderr, "note: %v is about %v, but the runs begin with %s\n", c, node, text)
		}
	}
	return nil
}

// checkFlagsApply returns an error if a flag asks for something that the chosen kind of search, random or exhaustive, doesn't do.
func (f *findCommand) checkFlagsApply(flags *flag.FlagSet) error {
	unused, kind := []string{"campaigns", "proposals", "crashes"}, "without"
	if f.exhaustive.depth > 0 {
		unused, kind = []string{"runs", "events", "clients", "weather", "surprises", "known-faults", "shortest", "cores"}, "with"
	}
	for _, name := range unused {
		if isSet(flags, name) {
			return fmt.Errorf("-%s has no effect %s -depth; remove it", name, kind)
		}
	}
	return nil
}

func (f *findCommand) setShard(text string) error {
	i, n, found := strings.Cut(text, "/")
	shard, err1 := strconv.ParseUint(i, 10, 31)
	shards, err2 := strconv.ParseUint(n, 10, 31)
	if !found || err1 != nil || err2 != nil || shard >= shards {
		return fmt.Errorf("expected i/n with i from 0 to n-1, such as 0/3, but found %q", text)
	}
	if shards > shardsMax {
		return fmt.Errorf("there can be at most %d shards, but found %d", shardsMax, shards)
	}
	f.search.Shard, f.search.Shards = int(shard), int(shards)
	return nil
}
