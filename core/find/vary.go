package find

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/find/internal/director"
)

// This file decides what differs between the runs of a world with Vary, and what the user has fixed.

// varyVersionLatest must be incremented by any change to the runs of a varied world; see World.VaryVersion.
const varyVersionLatest = 2

// varyVersion returns the version of the runs, or 0 without Vary.
func (w World) varyVersion() int {
	if !w.Vary {
		return 0
	}
	return cmp.Or(w.VaryVersion, varyVersionLatest)
}

// A search begins with simple runs, because what they find shrinks to the shortest scripts.
const (
	timedRunsFirst  = 5  // this many runs are timed
	simpleRunsFirst = 15 // this many runs use the world's nodes and options without variation
)

// isSimple reports whether a run is among the first ones of a search. Their number is first, which is timedRunsFirst or
// simpleRunsFirst. If the drivers have a break, both numbers rise to 2,000, so these runs are neither aimed nor varied:
// the bug is already known, and the point is a short script that demonstrates it.
func (w World) isSimple(seed, first uint64) bool {
	const withBreak = 2000
	return seed <= first || w.Config.Options.Breaks != 0 && seed <= withBreak
}

// worldSettings are the names in World.Fixed that are not those of core.Config.
var worldSettings = []string{"nodes", "clients", "events", "weather", "surprises", "compact-after"}

// variedOptions lists the options that differ between runs. Each run draws one of the values, so repeating a value
// makes it more likely. "" leaves the option as it is. Lease-based reads are not listed, because no value may weaken a
// safety property.
var variedOptions = []struct {
	name   string
	values []string
}{
	{"prevote", []string{"", "true"}},
	{"checkquorum", []string{"", "", "true"}},
	{"async-storage-writes", []string{"", "", "", "true", "true"}},
	{"queue-responses", []string{"", "", "true"}},
	{"max-size-per-msg", []string{"", "", "1", "1", "60"}},
	{"max-committed-size-per-ready", []string{"", "no-limit", "no-limit", "1"}},
	{"inflight", []string{"", "", "", "", "1", "3"}},
	{"inflight-bytes", []string{"", "", "", "", "", "100"}},
	{"max-uncommitted-size", []string{"", "", "", "", "", "", "", "60"}},
	{"step-down-on-removal", []string{"", "true"}},
	{"disable-proposal-forwarding", []string{"", "", "", "", "", "", "", "true"}},
	{"fresh-snapshots", []string{"", "", "", "true"}},
	{"durable-machine", []string{"", "", "", "", "", "true"}},
}

// threadOptions are turned on in a run with director.HoldsThreads, so that it has writes and responses to delay.
var threadOptions = []string{"async-storage-writes", "queue-responses"}

// validateFixed returns ErrConfig if Fixed names an unknown setting.
func (w World) validateFixed() error {
	for _, name := range w.Fixed {
		if !slices.Contains(worldSettings, name) && !slices.Contains(core.ConfigNames(), name) {
			return fmt.Errorf("unknown setting %q in World.Fixed; expected %s, or a name from the config line of a script%.0w", name, strings.Join(worldSettings, ", "), core.ErrConfig)
		}
	}
	return nil
}

// varyText returns the part of String that only a varied world has.
func (w World) varyText() string {
	if !w.Vary {
		return ""
	}
	return fmt.Sprintf(" vary=%d fixed=%v", w.varyVersion(), slices.Compact(slices.Sorted(slices.Values(w.Fixed))))
}

// varies reports whether the search may choose a setting. The user must not have named it in Fixed or changed it from
// its value in Usual.
func (w World) varies(name string) bool {
	if !w.Vary || slices.Contains(w.Fixed, name) {
		return false
	}
	usual := Usual()
	switch name {
	case "nodes":
		return w.Nodes == usual.Nodes || len(w.Begin) > 0
	case "clients":
		return w.Clients == usual.Clients
	case "events":
		return w.Events == usual.Events
	case "weather":
		return slices.Equal(w.Weather, usual.Weather)
	case "surprises":
		return slices.Equal(w.Surprises, usual.Surprises)
	case "compact-after":
		return slices.Equal(w.CompactAfter, usual.CompactAfter)
	}
	isSetByUser := !w.hasDefaultOptions() && strings.Contains(w.Config.Options.String(), " "+name+"=")
	return len(w.Begin) == 0 && len(w.Options) == 0 && w.mayTurnOn(name) && !isSetByUser
}

// mayTurnOn reports whether an option suits the world, if the user has not set it.
func (w World) mayTurnOn(name string) bool {
	switch name {
	case "async-storage-writes":
		return !w.hasDeliberateBug() && w.mayProvokeKnownFaults() // knownfault.VoteForLostLog and knownfault.EarlyRead need it
	case "prevote":
		return w.mayProvokeKnownFaults() // knownfault.EntryInTerm0 needs it
	case "durable-machine":
		return !w.hasDeliberateBug() && w.Machine == nil // it would hide bugs in restarts
	}
	return true
}

// hasDefaultOptions reports whether the user has left the nodes' options alone. Naming an option in Fixed counts as
// setting it. So does setting Begin, whose nodes come with their own options.
func (w World) hasDefaultOptions() bool {
	isOption := func(name string) bool { return !slices.Contains(worldSettings, name) }
	if len(w.Begin) > 0 || len(w.Options) > 0 {
		return false
	}
	return w.Config.Options == core.Defaults().Options && !slices.ContainsFunc(w.Fixed, isOption)
}

// hasDeliberateBug reports whether the drivers have a break or switch off a rule.
func (w World) hasDeliberateBug() bool { return w.Config.Options != w.Config.Options.Mended() }

// variedOptions returns Config.Options with the values that the run with a seed draws.
func (w World) variedOptions(seed uint64) core.Options {
	options, holdsThreads := w.Config.Options, w.holding(seed) == director.HoldsThreads
	if w.isSimple(seed, simpleRunsFirst) {
		return options
	}
	for i, each := range variedOptions {
		value := each.values[core.Draw(seed, drawVariedOption, uint64(i), 0)%uint64(len(each.values))]
		if holdsThreads && slices.Contains(threadOptions, each.name) {
			value = "true"
		}
		if value == "" || !w.varies(each.name) {
			continue
		}
		changed := options
		if err := changed.SetOption(each.name, value); err != nil {
			panic("invariant: a varied option has legal values: " + err.Error())
		}
		if changed.Validate() == nil && changed.IdleBreak() == options.IdleBreak() {
			options = changed
		}
	}
	return options
}

// layout says how many nodes a run begins with. Voters have the lowest ids, followed by learners. Spare nodes are not
// members until a membership change adds them.
type layout struct{ voters, learners, spares int }

var layouts = []layout{
	{3, 0, 0}, {3, 0, 0}, {3, 0, 0}, {3, 1, 0}, {3, 0, 2}, {3, 0, 2}, {3, 2, 0},
	{2, 1, 1}, {4, 0, 0}, {5, 0, 0}, {5, 0, 0}, {5, 0, 0},
}

// firstNodes returns the event that forms the cluster of the run with a seed.
func (w World) firstNodes(seed uint64) core.AddNodes {
	l := layout{voters: w.Nodes}
	if !w.isSimple(seed, simpleRunsFirst) && w.varies("nodes") {
		l = pick(seed, drawLayout, layouts)
	}
	add := core.AddNodes{Count: l.voters + l.learners + l.spares}
	for i := range add.Count {
		switch id := core.NodeID(i + 1); {
		case i < l.voters || w.Steady:
			add.Voters = append(add.Voters, id)
		case i < l.voters+l.learners:
			add.Learners = append(add.Learners, id)
		}
	}
	return add
}

// overridesUser reports whether a surprise would change something that the user has fixed.
func (w World) overridesUser(e core.Event) bool {
	switch e := e.(type) {
	case core.ProposeConfChange:
		return w.Steady
	case core.AddNodes:
		return w.Vary && !w.varies("nodes")
	case core.AddClients:
		return w.machine().OnlyRequests() || w.Vary && !w.varies("clients")
	case core.Restart:
		name, _, changes := strings.Cut(strings.TrimSpace(e.Options.String()), "=")
		return w.Vary && changes && !w.varies(name)
	}
	return false
}
