package find

import (
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"

	"glassraft/core"
)

// Coverage counts the runs of a search that exercised each feature. Its keys look like "message MsgApp",
// "role leader", "flow StateProbe", "effect Applied", "depth joint"
// and, for Result.Gaps, "checks complete".
type Coverage map[string]int

// Add adds the coverage of other runs.
func (c Coverage) Add(other Coverage) {
	for feature, runs := range other {
		c[feature] += runs
	}
}

// categories are the groups of Coverage's keys that String reports, by their first word.
var categories = []struct {
	word, plural string
	all          []string // the possible features
}{
	{"message", "message types", messageTypeNames()},
	{"role", "roles", roleNames(roles[:])},
	{"flow", "states in which a leader replicates to a follower", progressStateNames()},
}

var roles = [...]core.Role{core.Follower, core.PreCandidate, core.Candidate, core.Leader}

func roleNames(list []core.Role) []string {
	names := make([]string, len(list))
	for i, role := range list {
		names[i] = role.String()
	}
	return names
}

// messageTypeNames returns the types of messages between nodes.
func messageTypeNames() []string {
	var names []string
	for i := range len(raftpb.MessageType_name) {
		if t := raftpb.MessageType(i); !raft.IsLocalMsg(t) {
			names = append(names, t.String())
		}
	}
	return names
}

var progressStates = [...]tracker.StateType{tracker.StateProbe, tracker.StateReplicate, tracker.StateSnapshot}

func progressStateNames() []string {
	var names []string
	for _, state := range progressStates {
		names = append(names, state.String())
	}
	return names
}

// String returns a line each for message types, roles and replication states: how many occurred, and which did not.
func (c Coverage) String() string {
	var b strings.Builder
	for _, kind := range categories {
		isSeen := func(name string) bool { return c[kind.word+" "+name] > 0 }
		missing := slices.DeleteFunc(slices.Clone(kind.all), isSeen)
		fmt.Fprintf(&b, "covered %d of %d %s", len(kind.all)-len(missing), len(kind.all), kind.plural)
		if len(missing) > 0 {
			fmt.Fprintf(&b, " (missing: %s)", strings.Join(missing, ", "))
		}
		b.WriteString("\n")
	}
	if runs := c["effect NodePanicked"]; runs > 0 {
		fmt.Fprintf(&b, "a node panicked in %d of the runs; to see one, search for any.panic != none\n", runs)
	}
	return b.String()
}

// runCoverage is the coverage of one run. It uses arrays, because it is updated after every event.
type runCoverage struct {
	depth          *depth
	messages       [64]bool
	roles          [len(roles)]bool          // indexed by core.Role
	progressStates [len(progressStates)]bool // indexed by tracker.StateType
	effects        [64]string                // indexed by core.EffectKind: its key in Coverage, or "" if it has not occurred
}

// These fail to compile if there are more roles or states than the arrays have room for.
const (
	_ = uint(len(roles) - 1 - int(core.PreCandidate))
	_ = uint(len(progressStates) - 1 - int(tracker.StateSnapshot))
)

func effectKey(fx core.Effect) string {
	return "effect " + strings.TrimPrefix(fmt.Sprintf("%T", fx), "core.")
}

func (s *runCoverage) observe(r *Run) {
	s.depth = r.depth
	for _, fx := range r.Effects {
		if kind := fx.Kind(); s.effects[kind] == "" {
			s.effects[kind] = effectKey(fx)
		}
		switch fx := fx.(type) {
		case core.StateChanged:
			s.roles[fx.Before.Role], s.roles[fx.After.Role] = true, true
		case core.MessageSent:
			if t := fx.Message.Raft.GetType(); int(t) < len(s.messages) {
				s.messages[t] = true
			}
		case core.ReadyTaken:
			s.observeProgress(r, fx.Node)
		}
	}
}

// observeProgress records the progress state (probe, replicate or snapshot) of each follower, if the node
// is a leader.
func (s *runCoverage) observeProgress(r *Run, id core.NodeID) {
	n, err := r.Cluster.Node(id)
	if err != nil || !n.IsLeader() || s.progressStates == [len(progressStates)]bool{true, true, true} {
		return
	}
	for _, p := range n.Progress() {
		s.progressStates[p.State] = true
	}
}

// coverage converts the arrays into a Coverage of one run.
func (s *runCoverage) coverage() Coverage {
	c := Coverage{}
	if s.depth != nil {
		s.depth.addTo(c)
	}
	for t, is := range s.messages {
		if is {
			c["message "+raftpb.MessageType(t).String()] = 1
		}
	}
	for role, is := range s.roles {
		if is {
			c["role "+core.Role(role).String()] = 1
		}
	}
	for state, is := range s.progressStates {
		if is {
			c["flow "+tracker.StateType(state).String()] = 1
		}
	}
	for _, key := range s.effects {
		if key != "" {
			c[key] = 1
		}
	}
	return c
}
