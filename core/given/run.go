package given

import (
	"fmt"
	"strings"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/script"
)

// scriptedRun builds a script and executes each command as it is added, so the script is known to work. After the first
// error, it ignores further commands.
type scriptedRun struct {
	runner   *script.Runner
	text     strings.Builder
	everyone nodeSet
	side     nodeSet // one side of the current partition, or everyone
	writes   int     // the number of proposals so far
	err      error
}

// play executes a plan in the simulator, and checks that the run ends with the given logs and no safety violation.
func play(plan []reign, logs []Log, config core.Config, newObserver func() core.Observer) (*scriptedRun, error) {
	// The plan needs reliable links and the options from optionsFor. The caller's settings are applied at the end.
	link, options := core.BaseConfig().Link, optionsFor(plan, len(logs))

	h, err := history.New(config, newObserver)
	if err != nil {
		return nil, err
	}
	everyone := firstNodes(len(logs))
	r := &scriptedRun{runner: script.NewRunnerIn(h, &script.File{}), everyone: everyone, side: everyone}
	r.runner.Mute()
	r.runner.SetActor(history.GivenLogs)
	r.text.WriteString(script.Format(config, nil))
	r.do("log-level none")
	if link != config.Link {
		r.do("%v", core.SetLink{Link: link})
	}
	nodes := core.AddNodes{Count: len(logs), Voters: everyone.ids()}
	if options != config.Options {
		nodes.Options = &options
	}
	r.do("%s", script.LineOf(nodes, config.Options))

	before := make([]Log, len(logs))
	for _, next := range plan {
		r.playReign(next, before)
		before = next.after
	}

	r.comment("All nodes restart, so that nobody leads.")
	r.do("power-cut")
	r.connect(everyone)
	if link != config.Link {
		r.do("%v", core.SetLink{Link: config.Link})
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

// optionsFor returns the options with which to execute a plan: those of core.BaseConfig, but with one entry per message
// if the plan has stragglers, which must receive only some of the leader's entries.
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

// optionChanges returns the arguments for a restart command that switches a node from the planned options (see
// optionsFor) to the options that the caller chose.
func optionChanges(planned, chosen core.Options) string {
	changes := chosen.String() // lists only the differences from core.BaseConfig
	usualSize := core.BaseConfig().Options.MaxSizePerMsg
	if planned.MaxSizePerMsg != usualSize && chosen.MaxSizePerMsg == usualSize {
		changes += fmt.Sprintf(" max-size-per-msg=%d", usualSize)
	}
	return changes
}

// do appends a command to the script and executes it.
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

// connect partitions the network between group and the other nodes, or heals it if group is the whole cluster.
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
