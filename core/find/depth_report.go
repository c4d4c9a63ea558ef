package find

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/say/english"
	"glassraft/core/schedule"
)

// A need checks that a world meets one precondition of a situation. It returns the setting that prevents the situation,
// or "" if the precondition is met.
type need func(World) string

// situations describes each situation. The keys appear in saved searches, so they must not change.
var situations = [situationCount]struct {
	key, text string
	needs     []need
}{
	requestApplied:      {"applied", "a state machine accepted a request", []need{needsRequests}},
	requestRetried:      {"retried", "a client sent a write again", []need{needsClients}},
	leaderReplaced:      {"re-elected", "a leader was elected after another", []need{needsFaults}},
	entriesInherited:    {"inherited", "a leader inherited uncommitted entries", []need{needsFaults}},
	oldEntryOnMajority:  {"old-entry", "an old term's entry reached a majority before it was committed", []need{needsPeers, needsFaults, needsSmallMessages}},
	logOverwritten:      {"overwritten", "a log was overwritten", []need{needsPeers, needsFaults}},
	lateResponse:        {"late-response", "a leader got an acknowledgement from an earlier term", []need{needsPeers, needsFaults}},
	readAtNewLeader:     {"early-read", "a read reached a leader before its first commit", []need{needsReads}},
	readAtDeposedLeader: {"deposed-read", "a read reached a deposed leader", []need{needsPeers, needsFaults, needsReads}},
	stateRestored:       {"restored", "a node restarted from its snapshot", []need{needsCrashes, needsSnapshots, needsVolatileMachine}},
	stateReplaced:       {"replaced", "a snapshot replaced the state of a machine", []need{needsPeers, needsFaults, needsSnapshots}},
	snapshotLate:        {"late-snapshot", "a snapshot reached a node that already had its entries", []need{needsPeers, needsFaults, needsSnapshots}},
	membersChanged:      {"changed", "the membership changed", []need{needsChanges}},
	learnerPresent:      {"learner", "the cluster had a learner", []need{needsChanges, needsPeers}},
	configurationJoint:  {"joint", "a configuration was joint", []need{needsChanges, needsPeers}},
	changeWhilePending:  {"second-change", "a change was proposed while another was pending", []need{needsChanges, needsPeers}},
	electedWhileJoint:   {"joint-election", "a leader was elected in a joint configuration", []need{needsChanges, needsPeers}},
	writeTorn:           {"torn", "a crash tore a write", []need{needsCrashes}},
	writesLost:          {"lost-writes", "a crash lost asynchronous writes", []need{needsAsyncWrites, needsCrashes}},
}

// settingIf returns a setting if it applies, and otherwise "".
func settingIf(applies bool, setting string) string {
	if applies {
		return setting
	}
	return ""
}

func (w World) hasSurprises() bool {
	return slices.ContainsFunc(w.Surprises, func(oneIn uint64) bool { return oneIn > 0 })
}

// lacksWeather reports whether the runs have neither surprises nor weather of at least this level.
func (w World) lacksWeather(level schedule.Hostility) bool {
	return !w.hasSurprises() && !slices.ContainsFunc(w.Weather, func(h schedule.Hostility) bool { return h >= level })
}

// lacksOption reports whether the named option never has the required value in the world's runs. The function has
// checks a set of options for that value.
func (w World) lacksOption(name string, has func(core.Options) bool) bool {
	return !w.varies(name) && !has(w.Config.Options) && !slices.ContainsFunc(w.Options, has)
}

func needsPeers(w World) string { return settingIf(w.Nodes == 1 && !w.varies("nodes"), "nodes=1") }

func needsFaults(w World) string {
	return settingIf(w.lacksWeather(schedule.Lossy), "weather=calm with surprises=0")
}

func needsCrashes(w World) string {
	return settingIf(w.lacksWeather(schedule.Rough), "mild weather with surprises=0")
}

func needsClients(w World) string {
	if w.machine().OnlyRequests() {
		return settingIf(!w.Retries, "Retries=false")
	}
	if len(w.Begin) > 0 {
		addsClients := func(e core.Event) bool { return e.Kind() == core.KindAddClients }
		return settingIf(!slices.ContainsFunc(w.Begin, addsClients), "a beginning without clients")
	}
	return settingIf(w.Clients == 0, "clients=0") + settingIf(w.Clients > 0 && w.Client.Attempts == 1, "attempts=1")
}

func needsRequests(w World) string {
	return settingIf(w.Clients == 0 && len(w.Requests) == 0 && !w.hasSurprises(), "clients=0 with surprises=0")
}

func needsReads(w World) string {
	return settingIf(w.Clients == 0 && !w.hasSurprises(), "clients=0 with surprises=0") + settingIf(w.Clients > 0 && w.Client.Reads == 0, "reads=0%")
}

func needsSnapshots(w World) string {
	return settingIf(!slices.ContainsFunc(w.CompactAfter, func(after core.Index) bool { return after > 0 }), "compact-after=0")
}

func needsChanges(w World) string {
	return settingIf(w.Steady, "steady=true") + settingIf(!w.Steady && !w.hasSurprises(), "surprises=0")
}

func needsSmallMessages(w World) string {
	const smallMax = 1000
	lacks := w.lacksOption("max-size-per-msg", func(o core.Options) bool { return o.MaxSizePerMsg <= smallMax })
	return settingIf(lacks, "a large max-size-per-msg")
}

func needsAsyncWrites(w World) string {
	return settingIf(w.lacksOption("async-storage-writes", func(o core.Options) bool { return o.AsyncStorageWrites }), "async-storage-writes=false")
}

func needsVolatileMachine(w World) string {
	return settingIf(w.lacksOption("durable-machine", func(o core.Options) bool { return !o.DurableMachine }), "durable-machine=true")
}

// These are Coverage's keys about depth. An obstacle is a setting that prevents a situation. Obstacles are stored as
// keys so that a report on merged results can name them without having the World.
const (
	depthCounted   = "depth counted" // counts every run, except those in searches that release 2 saved
	depthPrefix    = "depth "        // followed by a situation's key
	obstaclePrefix = "obstacle "     // followed by a situation's key and the setting that prevents it
	depthUnaimed   = "depth unaimed" // the runs of a varied world whose settings rule out aimed runs
)

// addTo adds the run's situations to its coverage.
func (d *depth) addTo(c Coverage) {
	c[depthCounted] = 1
	if d.world.Vary && !d.world.hasAimedRuns() {
		c[depthUnaimed] = 1
	}
	for s, each := range situations {
		if d.reached[s] {
			c[depthPrefix+each.key] = 1
			continue
		}
		for _, needs := range each.needs {
			if setting := needs(*d.world); setting != "" {
				c[obstaclePrefix+each.key+" "+setting] = 1
				break
			}
		}
	}
}

// Depth reports how thorough the runs were. It lists situations in which bugs tend to appear, such as an overwritten
// log, with the number of runs that reached each one. For a situation that never occurred, it names the setting that
// prevents it, if there is one. It ends with a warning if the runs tested almost nothing. It returns "" if there were
// no runs.
func (c Coverage) Depth() string {
	runs := c[depthCounted]
	if runs == 0 {
		return ""
	}
	var reached, never strings.Builder
	keys := slices.Sorted(maps.Keys(c))
	for _, each := range situations {
		if count := c[depthPrefix+each.key]; count > 0 {
			fmt.Fprintf(&reached, "  %*d  %s\n", len(fmt.Sprint(runs)), count, each.text)
			continue
		}
		advice := "try more runs or more events"
		for _, key := range keys {
			if setting, is := strings.CutPrefix(key, obstaclePrefix+each.key+" "); is {
				advice = "prevented by " + setting
			}
		}
		fmt.Fprintf(&never, "  %s (%s)\n", each.text, advice)
	}
	text := ""
	if reached.Len() > 0 {
		text += "situations in which bugs tend to appear, and how many of " + english.Count(runs, "run") + " reached each:\n" + reached.String()
	}
	if never.Len() > 0 {
		text += "situations that no run reached:\n" + never.String()
	}
	if c[depthUnaimed] > 0 {
		text += "note: targeted faults were off, because the weather, the surprises or lease-based reads were set\n"
	}
	if reason := c.shallowReason(); reason != "" {
		text += shallowWarning + reason + "\n"
	}
	return text
}

const shallowWarning = "warning: next to nothing was tested: "

// shallowReason says why the runs prove next to nothing, or returns "".
func (c Coverage) shallowReason() string {
	const usefulMin = 10
	count := func(s situation) int { return c[depthPrefix+situations[s].key] }
	applied := count(requestApplied)
	gotRequests := c["effect Applied"] > 0 && c["effect RequestAppended"] > 0
	switch {
	case applied == 0 && gotRequests && c[checksComplete] == 0:
		return "the state machine accepted no request (World.Requests sets requests that it understands)"
	case applied == 0:
		return "no state machine accepted a request"
	case applied < usefulMin:
		return "a state machine accepted a request in only " + english.Count(applied, "run")
	case count(leaderReplaced)+count(stateRestored)+count(stateReplaced) == 0:
		return "no leader was replaced, and no state came from a snapshot"
	}
	return ""
}
