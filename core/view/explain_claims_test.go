package view_test

import (
	"encoding/binary"
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/quorum"
	"go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"

	"glassraft/core"
	"glassraft/core/schedule"
	"glassraft/core/view"
	"glassraft/tools/suite"
)

// auditRandomRuns checks the claims of some runs, and returns the sentences that it has seen.
func auditRandomRuns(t *testing.T, runs uint64) map[string]bool {
	seen := map[string]bool{}
	for seed := range runs {
		a := newAudit(t, seed, seen)
		for range 900 {
			a.step()
		}
	}
	return seen
}

// The runs here are full of configuration changes, snapshots, reads and transfers. What their
// sentences claim is compared with the library's status and with the disks.
func TestClaimsOfRandomRunsAreTrue(t *testing.T) {
	t.Parallel()
	seen := auditRandomRuns(t, suite.Size[uint64](4, 48))
	require.NotEmpty(t, seen)
	if !suite.IsFull() {
		return // It takes more runs to see every claim.
	}
	for _, claim := range []string{
		"is committed, but", "doesn’t know whether it’s committed", "doesn’t have that entry. So",
		"it has no snapshot on disk", "the configuration has changed since", "(fresh-snapshots)",
		"stops waiting for it", "gives up on the hand-over", "as a probe",
		"proposes to leave", "drops its own proposal", "appends the request", "appends an empty entry instead", "refuses:",
		"can be served", "has already confirmed", "doesn’t count", "still needs a majority of each", "can’t confirm",
	} {
		said := slices.ContainsFunc(slices.Collect(maps.Keys(seen)), func(text string) bool { return strings.Contains(text, claim) })
		require.True(t, said, "no run said %q", claim)
	}
}

// audit is a random run whose sentences are checked.
type audit struct {
	t      *testing.T
	random *rand.Rand
	c      *core.Cluster
	seen   map[string]bool
	acks   map[core.Vote]acks // by leader and term

	before, after *view.Frame
	text, about   string // the sentence, and the context for failures
}

// acks holds the highest read that each node has confirmed to a leader.
type acks map[uint64]quorum.Index

func (a acks) AckedIndex(id uint64) (quorum.Index, bool) { i, ok := a[id]; return i, ok }

func newAudit(t *testing.T, seed uint64, seen map[string]bool) *audit {
	config := core.Defaults()
	config.Seed = seed
	o := &config.Options
	o.AsyncStorageWrites, o.PreVote, o.FreshSnapshots, o.DurableMachine = seed&1 != 0, seed&2 != 0, seed&4 != 0, seed&8 != 0
	s := newStage(t, config)
	s.lines([]string{"add-nodes 4 voters=(1,2) learners=(3)", "add-nodes 4 voters=(1,2,3)", "add-nodes 6 voters=(1,2,3,4,5) learners=(6)"}[seed%3], "campaign 1", "settle")
	return &audit{t: t, random: rand.New(rand.NewPCG(seed, 0)), c: s.C, seen: seen, acks: map[core.Vote]acks{}, after: s.frame()}
}

func (a *audit) next() core.Event {
	if e, ok := schedule.Next(a.c); ok && a.random.IntN(6) > 0 {
		return e
	}
	node := core.NodeID(1 + a.random.IntN(len(a.c.Nodes())))
	leader := a.c.Nodes()[0]
	if l, ok := a.after.Leader(); ok {
		leader = a.c.Nodes()[l.ID-1]
	}
	change := func(changes string) core.Event {
		return core.ProposeConfChange{Node: leader.ID(), Change: core.ConfChange{Changes: changes}}
	}
	events := []core.Event{
		core.Read{Node: node, Key: "x"}, core.Read{Node: leader.ID(), Key: "x"}, core.Propose{Node: leader.ID(), Request: "set x 1"},
		change(fmt.Sprintf("v%d", node)), change("l4"), change("v4 l3"), change("v3 l4"),
		core.TakeSnapshot{Node: leader.ID()}, core.TakeSnapshot{Node: node}, core.Compact{Node: leader.ID(), Index: leader.Compactable()},
		core.Restart{Node: node}, core.Restart{Node: node}, core.Restart{Node: node}, core.Heal{},
	}
	if a.random.IntN(3) == 0 {
		events = []core.Event{
			core.Crash{Node: node}, core.Campaign{Node: node}, core.Cut{From: leader.ID(), To: node},
			core.TransferLeader{Node: leader.ID(), To: node}, core.SendSnapshot{Node: leader.ID(), To: node},
		}
	}
	return events[a.random.IntN(len(events))]
}

func (a *audit) step() {
	e := a.next()
	var delivered *raftpb.Message
	if d, ok := e.(core.Deliver); ok {
		delivered = a.c.InFlight()[slices.IndexFunc(a.c.InFlight(), func(m *core.Message) bool { return m.ID == d.Msg })].Raft
	}
	effects, err := a.c.Do(e)
	if err != nil {
		return
	}
	a.before, a.after = a.after, view.CaptureAfter(a.after, a.c)
	a.text = view.Explain(e, effects, a.before, a.after).Sentence
	a.about = fmt.Sprintf("seed %d, %v: %s", a.c.Config().Seed, e, a.text)
	a.seen[a.text] = true
	require.Equal(a.t, len(effects.Of(core.KindSnapshotReported)), strings.Count(a.text, "is told that its snapshot"), a.about)
	for _, n := range a.c.Nodes() {
		was, _ := a.before.Node(n.ID())
		now, _ := a.after.Node(n.ID())
		if was.Transferee != 0 && now.Transferee != was.Transferee && n.IsLeader() {
			require.Contains(a.t, a.text, "gives up on", a.about)
		}
		if !was.Up && now.Up {
			require.Equal(a.t, now.Commit > was.Commit, a.says("’s driver raises it to %d,", now.Commit), a.about)
		}
		a.checkSnapshots(n, was, effects)
		a.checkConfiguration(n, was, now)
		a.checkProbes(n, was, effects)
		a.checkProposals(was, now)
		if delivered.GetType() == raftpb.MsgHeartbeatResp && delivered.GetTo() == uint64(n.ID()) && n.IsLeader() && a.says("heartbeat arrives.") {
			a.checkReads(n, delivered)
		}
	}
}

func (a *audit) says(format string, args ...any) bool {
	return strings.Contains(a.text, fmt.Sprintf(format, args...))
}

// number returns the number that the pattern's group matches in the sentence; 0 if there is no match.
func (a *audit) number(pattern *regexp.Regexp) int {
	match := pattern.FindStringSubmatch(a.text)
	if match == nil {
		return 0
	}
	n, err := strconv.Atoi(match[1])
	require.NoError(a.t, err)
	return n
}

// checkSnapshots requires that a snapshot is called fresh exactly if it is not the one on disk,
// and that the reason holds.
func (a *audit) checkSnapshots(n *core.Node, was *view.Node, effects core.Effects) {
	stored, err := n.Disk().Snapshot()
	require.NoError(a.t, err)
	onDisk, fresh := stored.GetMetadata().GetIndex(), false
	for id, p := range n.Progress() {
		i := slices.IndexFunc(was.Progress, func(p view.Progress) bool { return p.Node == id })
		if p.State == tracker.StateSnapshot && (i < 0 || uint64(was.Progress[i].Pending) != p.PendingSnapshot) {
			require.True(a.t, a.says("that %v needs, so it will send a snapshot up to index %d.", id, p.PendingSnapshot), a.about)
			fresh = fresh || p.PendingSnapshot != onDisk
		}
	}
	if sent, ok := effects.First(core.KindMessageSent).(core.MessageSent); ok && a.says("%v is told to send", n.ID()) {
		fresh = sent.Message.Raft.GetSnapshot().GetMetadata().GetIndex() != onDisk
	}
	require.Equal(a.t, fresh, a.says("%v’s driver takes a fresh snapshot", n.ID()), a.about)
	compacted, _ := n.Disk().LogState()
	switch {
	case !fresh:
	case a.says("it has no snapshot on disk"):
		require.Zero(a.t, onDisk, a.about)
	case a.says("the configuration has changed since"):
		require.False(a.t, core.MembershipOf(stored.GetMetadata().GetConfState()).Equal(n.Membership()), a.about)
	case a.says("the log is compacted beyond"):
		require.Greater(a.t, uint64(compacted.Index), onDisk, a.about)
	default:
		require.True(a.t, n.Options().FreshSnapshots && a.says("ends at index %d (fresh-snapshots)", onDisk), a.about)
	}
}

var changeIndex = regexp.MustCompile(`configuration change in entry (\d+)`)

// checkConfiguration requires that a candidate's old configuration is explained, and only if
// the change has not taken effect on it.
func (a *audit) checkConfiguration(n *core.Node, was, now *view.Node) {
	pending := slices.ContainsFunc(now.Log.Entries, func(e view.Entry) bool { return e.Kind == view.KindConfiguration && e.ID.Index > now.Commit })
	kind := "old"
	if len(now.Membership.Outgoing) > 0 {
		kind = "joint"
	}
	if pending && was.Role == "follower" && now.Campaign != nil {
		require.True(a.t, a.says("still uses the %s configuration", kind), a.about)
	}
	committed, unknown := a.says("is committed, but %v doesn’t know that.", n.ID()), a.says("%v has a configuration change in", n.ID())
	missing := a.says("but %v doesn’t have that entry. So", n.ID())
	if !committed && !unknown && !missing {
		return
	}
	index := core.Index(a.number(changeIndex))
	require.Greater(a.t, index, n.State().Commit, a.about)
	own, _ := now.Log.At(index)
	require.True(a.t, missing || own.Kind == view.KindConfiguration, a.about)
	if !unknown {
		require.True(a.t, slices.ContainsFunc(a.after.Nodes, func(other view.Node) bool {
			e, _ := other.Log.At(index)
			return other.Commit >= index && e.Kind == view.KindConfiguration && (e.ID == own.ID) == committed
		}), a.about)
	}
	_, named, _ := strings.Cut(a.text, kind+" configuration: voter")
	named, _, _ = strings.Cut(strings.ReplaceAll(named, ";", "."), ".")
	for _, other := range a.c.Nodes() {
		_, votes := n.RaftStatus().Config.Voters[0][uint64(other.ID())]
		require.Equal(a.t, votes, strings.Contains(named, other.ID().String()), a.about)
	}
}

// checkProposals requires that what a leader is said to propose, append or refuse matches what its log gains.
func (a *audit) checkProposals(was, now *view.Node) {
	if was.Role != "leader" || now.Role != "leader" {
		return
	}
	gained := ""
	if e, ok := now.Log.At(was.Log.Last().Index + 1); ok {
		gained = e.Kind
	}
	proposes := a.says("%v proposes to leave", now.ID)
	appends := a.says("%v is the leader, so it appends the request", now.ID)
	replaces := a.says("%v is the leader, but", now.ID) && a.says("appends an empty entry instead")
	require.Equal(a.t, gained == view.KindConfiguration || gained == view.KindRequest, proposes || appends, a.about)
	require.Equal(a.t, gained == view.KindNoOp, replaces, a.about)
	if a.says("%v should now leave", now.ID) {
		require.True(a.t, now.Membership.AutoLeave && was.Transferee != 0, a.about)
	}
}

// checkProbes requires that a probe is only mentioned if the leader sent an append request to a
// node that it probes, or that has not acknowledged the index.
func (a *audit) checkProbes(n *core.Node, was *view.Node, effects core.Effects) {
	if !strings.HasPrefix(a.text, n.ID().String()) || !a.says("as a probe") {
		return
	}
	require.True(a.t, slices.ContainsFunc(effects.Of(core.KindMessageSent), func(fx core.Effect) bool {
		m := fx.(core.MessageSent).Message
		return m.Raft.GetType() == raftpb.MsgApp && a.says("match up to index %d", m.Raft.GetIndex()) &&
			slices.ContainsFunc(was.Progress, func(p view.Progress) bool {
				return p.Node == m.To() && (p.State == tracker.StateProbe.String() || uint64(p.Match) < m.Raft.GetIndex())
			})
	}), a.about)
}

var (
	firstUnconfirmed = regexp.MustCompile(`can’t confirm reads? (\d+)`)
	lastServed       = regexp.MustCompile(`(\d+) can be served`)
	stillWaiting     = regexp.MustCompile(`read (\d+) still needs a majority`)
)

// checkReads counts the responses to a leader's heartbeats, and compares the sentence with the
// count.
func (a *audit) checkReads(n *core.Node, m *raftpb.Message) {
	term, number, last := core.Vote{Term: n.State().Term, Node: n.ID()}, 0, n.ConfirmedReads()+n.UnconfirmedReads()
	if len(m.GetContext()) > 0 {
		number = int(binary.LittleEndian.Uint64(m.GetContext()))
	}
	if a.acks[term] == nil {
		a.acks[term] = acks{}
	}
	count := a.acks[term]
	count[m.GetFrom()], count[m.GetTo()] = max(count[m.GetFrom()], quorum.Index(number)), quorum.Index(last)
	voters := n.RaftStatus().Config.Voters
	majority := int(voters.CommittedIndex(count))
	if served := a.number(lastServed); served > 0 {
		require.Equal(a.t, majority, served, a.about)
	}
	if waiting := a.number(stillWaiting); waiting > 0 {
		require.Greater(a.t, waiting, majority, a.about)
	}
	if a.says("has already confirmed") {
		require.LessOrEqual(a.t, number, n.ConfirmedReads(), a.about)
	}
	if a.says("doesn’t count") {
		require.NotContains(a.t, voters.IDs(), m.GetFrom(), a.about)
	}
	first := max(number, n.ConfirmedReads()) + 1
	if first > last {
		first = 0
	}
	require.Equal(a.t, first, a.number(firstUnconfirmed), a.about)
}
