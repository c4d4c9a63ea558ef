package given

import (
	"fmt"
	"strings"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/script"
)

// scriptedRun plays each command as it writes it down, so its script is known to work. After an error it does nothing more.
type scriptedRun struct {
	runner   *script.Runner
	text     strings.Builder
	everyone nodeSet
	side     nodeSet // one side of the current partition, or everyone
	writes   int
	err      error
}

// play carries out a plan on the engine, and checks that it ends safely in the given logs.
func play(plan []reign, logs []Log, config core.Config, newObserver func() core.Observer) (*scriptedRun, error) {
	// The plan needs reliable links and the usual options. The chosen ones take over at the end.
	chosenLink := config.Link
	config.Link = core.BaseConfig().Link
	options := optionsFor(plan, len(logs))

	h, err := history.New(config, newObserver)
	if err != nil {
		return nil, err
	}
	everyone := firstNodes(len(logs))
	r := &scriptedRun{runner: script.NewRunnerIn(h, &script.File{}), everyone: everyone, side: everyone}
	r.runner.Mute()
	r.text.WriteString(script.Format(config, nil))
	r.do("log-level none")
	nodes := core.AddNodes{Count: len(logs), Voters: everyone.ids()}
	if options != config.Options {
		nodes.Options = &options
	}
	r.do("%v", nodes)

	before := make([]Log, len(logs))
	for _, next := range plan {
		r.playReign(next, before)
		before = next.after
	}

	r.comment("All nodes restart, so that nobody leads.")
	r.do("power-cut")
	r.connect(everyone)
	if chosenLink != config.Link {
		r.do("%v", core.SetLink{Link: chosenLink})
	}
	for _, id := range everyone.ids() {
		r.do("restart %d%s", id, optionChanges(options, config.Options))
	}
	r.do("stabilize")
	for node, log := range logs {
		r.do("expect %v.log = %d", idOf(node), log)
	}
	r.do("expect safe and up = %d and in-flight = 0", len(logs))
	return r, r.err
}

// optionsFor returns the usual options. If a follower must get only some of a leader's entries, each gets a message of its own.
func optionsFor(plan []reign, nodes int) core.Options {
	options := core.BaseConfig().Options
	before := make([]Log, nodes)
	for _, next := range plan {
		if next.stragglers(before) != 0 {
			options.MaxSizePerMsg = 1 // A message always has room for one entry.
		}
		before = next.after
	}
	return options
}

// optionChanges returns the arguments of a restart that turn the result of optionsFor into the chosen options.
func optionChanges(planned, chosen core.Options) string {
	changes := chosen.String() // It names only what differs from the usual options.
	usualSize := core.BaseConfig().Options.MaxSizePerMsg
	if planned.MaxSizePerMsg != usualSize && chosen.MaxSizePerMsg == usualSize {
		changes += fmt.Sprintf(" max-size-per-msg=%d", usualSize)
	}
	return changes
}

// do writes down a command and plays it.
func (r *scriptedRun) do(format string, args ...any) {
	if r.err != nil {
		return
	}
	line := fmt.Sprintf(format, args...)
	r.text.WriteString(line + "\n")
	command, err := script.ParseCommand(line)
	if err == nil {
		err = r.runner.Do(command).Err
	}
	if err != nil {
		r.err = fmt.Errorf("%s: %w", line, err)
	}
}

func (r *scriptedRun) comment(format string, args ...any) {
	fmt.Fprintf(&r.text, "\n# "+format+"\n", args...)
}

// connect lets a group of nodes reach each other, and nobody else.
func (r *scriptedRun) connect(group nodeSet) {
	switch group {
	case r.side:
	case r.everyone:
		r.do("heal")
	default:
		r.do("partition %s", group.join(","))
	}
	r.side = group
}

func (r *scriptedRun) cluster() *core.Cluster { return r.runner.History().Cluster() }
