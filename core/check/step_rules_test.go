package check_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/internal/coretest"
)

// The library keeps the rules, so these tests make it look as if it did not: they hide effects from the checker, show it other
// messages than the receiver gets, or change what raft has decided before the checker looks.

type tampering = func(*core.Cluster, core.Effects) core.Effects

func hide(kind core.EffectKind) tampering {
	return func(_ *core.Cluster, fx core.Effects) core.Effects {
		return slices.DeleteFunc(slices.Clone(fx), func(f core.Effect) bool { return f.Kind() == kind })
	}
}

// edit changes the effects of one type.
func edit[T core.Effect](change func(*T)) tampering {
	return func(_ *core.Cluster, fx core.Effects) core.Effects {
		fx = slices.Clone(fx)
		for i := range fx {
			if f, ok := fx[i].(T); ok {
				change(&f)
				fx[i] = f
			}
		}
		return fx
	}
}

// forge changes what the checker believes that the receivers of some messages get.
func forge(change func(*raftpb.Message), kinds ...raftpb.MessageType) tampering {
	return edit(func(fx *core.MessageSent) {
		if slices.Contains(kinds, fx.Message.Raft.GetType()) {
			forged := *fx.Message
			forged.Raft = proto.Clone(forged.Raft).(*raftpb.Message)
			change(forged.Raft)
			fx.Message = &forged
		}
	})
}

// misdecide changes the messages of a type that raft has not sent yet.
func misdecide(change func(*raftpb.Message), kind raftpb.MessageType) tampering {
	return func(c *core.Cluster, fx core.Effects) core.Effects {
		for _, n := range c.Nodes() {
			if !n.Up() {
				continue
			}
			atOnce, afterWrite, _ := n.Internals().Unsent()
			for _, m := range slices.Concat(atOnce, afterWrite) {
				if m.GetType() == kind && m.GetTo() != m.GetFrom() {
					change(m)
				}
			}
		}
		return fx
	}
}

func TestEveryStepRuleCanFire(t *testing.T) {
	t.Parallel()
	refuse := func(m *raftpb.Message) { m.Reject = new(true) }
	disguise := func(m *raftpb.Message) { m.Type = raftpb.MsgUnreachable.Enum() }
	raiseIndex := func(m *raftpb.Message) { m.Index = new(m.GetIndex() + 1) }
	dropContext := func(m *raftpb.Message) { m.Context = nil }
	deliberate, async := hide(core.KindRuleIgnored), []string{"async-storage-writes", "true"}
	without := func(rule core.Rule) []string {
		return []string{"without", rule.String(), "prevote", "false", "checkquorum", "false", "read-only", "safe", "disable-conf-change-validation", "false"}
	}
	rows := []struct {
		rule    string
		reason  string // a regular expression
		tamper  tampering
		options []string
	}{
		{"New Term", `^S\d goes from term \d+ to term \d+ as a follower, though the latest term that it has heard of is \d+\.$`, forge(func(m *raftpb.Message) { m.Type = raftpb.MsgPreVote.Enum() }, raftpb.MsgVote), nil},
		{"Higher Term", `is a follower in term \d+ after a MsgHeartbeat of term 99 from S\d`, forge(func(m *raftpb.Message) { m.Term = new(uint64(99)) }, raftpb.MsgHeartbeat), nil},
		{"Stale Term", `confirms a heartbeat to S\d that it has not received`, forge(func(m *raftpb.Message) { m.Term = new(uint64(1)) }, raftpb.MsgHeartbeat), nil},
		{"Eligible Candidate", `campaigns, though it is not among the voters`, hide(core.KindMembershipChanged), nil},
		{"Pre-Vote First", `starts an election in term \d+ as a pre-candidate with pre-votes from S\d\. It must be a pre-candidate with a majority`, forge(refuse, raftpb.MsgPreVoteResp), []string{"prevote", "true"}},
		{"Honest Vote Request", `that its log ends with entry \d+ \(term \d+\), but it ends with`, misdecide(raiseIndex, raftpb.MsgVote), nil},
		{"One Vote", `a vote for term \d+, in which it voted for S\d`, deliberate, without(core.RuleOneVote)},
		{"Up-to-Date Vote", `though its own log ends with entry \d+ \(term \d+\) and the candidate's with`, deliberate, without(core.RuleVoteLogCheck)},
		{"Leader Lease", `though the lease of S\d for term \d+ has not run out`, forge(dropContext, raftpb.MsgVote), []string{"checkquorum", "true"}},
		{"Majority Vote", `becomes leader of term \d+ with votes from`, deliberate, without(core.RuleMajorityVote)},
		{"Step Down", `ticks it has been in touch only with S\d, which is not a majority`, forge(disguise, raftpb.MsgAppResp, raftpb.MsgHeartbeatResp), []string{"checkquorum", "true"}},
		{"Own-Term Append", `has entry \d+ \(term 99\) as the leader, where it should have entry`, func(c *core.Cluster, fx core.Effects) core.Effects {
			for _, appended := range coretest.Of[core.RequestAppended](fx) {
				unsaved := c.Nodes()[appended.Leader-1].Unsaved()
				unsaved[len(unsaved)-1].Term = new(uint64(99))
			}
			return fx
		}, nil},
		{"Honest Leader", `a MsgApp that names entry \d+ \(term \d+\), where its log has`, misdecide(raiseIndex, raftpb.MsgApp), nil},
		{"Commit Within Match", `in a heartbeat to commit index \d+, but S\d has acknowledged only index 0`, forge(refuse, raftpb.MsgAppResp), nil},
		{"Complete Hand-Over", `to campaign, which has acknowledged index 0 of`, forge(refuse, raftpb.MsgAppResp), nil},
		{"Consistency Check", `takes entries that follow entry \d+ \(term 99\), though it has`, forge(func(m *raftpb.Message) { m.LogTerm = new(uint64(99)) }, raftpb.MsgApp), nil},
		{"Conflict-Only Cut", `has nothing at index \d+ after an append, where it should have entry`, deliberate, append(without(core.RuleConflictOnlyCut), "reorder", "30%", "duplicate", "30%")},
		{"Honest Acknowledgement", `but knows only that their logs match up to index`, misdecide(raiseIndex, raftpb.MsgAppResp), nil},
		{"Own-Term Commit", `^S\d commits index \d+, which is from term \d+, while it leads term \d+\.$`, deliberate, append(without(core.RuleOwnTermCommit), "max-size-per-msg", "1")},
		{"Majority Commit", `but knows it to be on disk only at S\d, which is not a majority of the voters`, forge(refuse, raftpb.MsgAppResp), nil},
		{"Follower Commit", `though the leader's MsgApp commits only index 0`, forge(func(m *raftpb.Message) { m.Commit = nil }, raftpb.MsgApp), nil},
		{"Read Index", `which comes before the first entry of its term`, deliberate, without(core.RuleReadAfterCommit)},
		{"Read Majority", `since it arrived the leader of term \d+ has been confirmed only by S\d, which`, deliberate, without(core.RuleReadMajority)},
		{"One Change", `though it has not applied the one at index`, deliberate, without(core.RuleOneChange)},
		{"Exact Change", `and gets "voters 9.*" instead of "voters`, edit(func(fx *core.MembershipChanged) { fx.Membership.Voters = []core.NodeID{9} }), nil},
		{"Needed Snapshot", `replaces its log by a snapshot up to entry \d+ \(term \d+\), though its commit index is`, forge(func(m *raftpb.Message) { m.Snapshot.Metadata.Index = nil }, raftpb.MsgSnap), nil},
		{"Write Before Answer", `its vote for term \d+, while its disk has term \d+ and a vote for`, hide(core.KindContractBroken), []string{"break", core.BreakVoteNotPersisted.String()}},
		{"Write Before Answer", `acknowledges index \d+ to S\d, while its disk has nothing`, hide(core.KindEntriesAppended), async},
		{"Durable Write", `to write, without asking for a sync`, edit(func(fx *core.ReadyTaken) { fx.Ready.MustSync = false }), nil},
		{"Durable Write", `by what it keeps in memory and what its disk has written`, hide(core.KindEntriesAppended), async},
		{"Apply in Order", `to apply after index`, edit(func(fx *core.ReadyTaken) {
			fx.Ready.CommittedEntries = slices.Concat(fx.Ready.CommittedEntries, fx.Ready.CommittedEntries)
		}), nil},
		{"Kept Read", `drops a read as a leader`, misdecide(disguise, raftpb.MsgReadIndexResp), []string{"read-only", "safe"}},
		{"Kept Read", `drops a read as a follower in term \d+: it answers, forwards or keeps only 0 of 1`, misdecide(disguise, raftpb.MsgReadIndex), nil},
		{"Kept Read", `drops a read as a follower`, forge(func(m *raftpb.Message) { m.Type = raftpb.MsgReadIndexResp.Enum() }, raftpb.MsgHeartbeat), nil},
		{"Kept Read", `drops a read`, edit(func(fx *core.ReadyTaken) { fx.Ready.ReadStates = nil }), nil},
	}
	var fired, all []string
	for _, row := range rows {
		fired = append(fired, row.rule)
		t.Run(row.rule, func(t *testing.T) {
			t.Parallel()
			reason := regexp.MustCompile(row.reason)
			for seed := range uint64(100) {
				r := newStepRun(t, seed, row.options...)
				r.tamper = row.tamper
				if r.play(1000, func(v check.Violation) bool { return v.Property.String() == row.rule && reason.MatchString(v.Reason) }) != nil {
					return
				}
			}
			t.Fatal("no run breaks the rule")
		})
	}
	for _, rule := range check.StepRules() {
		all = append(all, rule.String())
	}
	require.Equal(t, all, slices.Compact(fired))
}

func TestStepsAreCheckedOnlyOnRequest(t *testing.T) {
	t.Parallel()
	r := newStepRun(t, 1, "check-steps", "false")
	r.tamper = edit(func(fx *core.ReadyTaken) { fx.Ready.MustSync = false })
	require.Empty(t, r.play(300, breaksStepRule))
}

func TestEveryStepRuleNamesItsSource(t *testing.T) {
	t.Parallel()
	for _, rule := range check.StepRules() {
		require.NotContains(t, check.Properties(), rule)
		_, source, _ := strings.Cut(rule.Meaning(), " (")
		require.Contains(t, source, "§")
	}
}

// One of four disks is wiped, which a majority survives until another node is removed.
func TestAChangeOfVotersCanLeaveAMajorityWithoutAnEntry(t *testing.T) {
	t.Parallel()
	for _, checksSteps := range []bool{false, true} {
		config := core.Defaults()
		config.CheckSteps = checksSteps
		w, checker := ledByS1(t, config, 4)
		w.Do(core.Crash{Node: 4})
		w.Do(core.ProposeConfChange{Node: 1, Change: core.ConfChange{Changes: "r2"}})
		for before := w.Node(1).State().Commit; w.Node(1).State().Commit == before; {
			w.Next()
		}
		w.Do(core.Crash{Node: 3})
		w.Do(core.WipeDisk{Node: 3})
		require.Empty(t, checker.Violations())
		w.Do(core.Ready{Node: 1})
		if !checksSteps {
			require.Empty(t, checker.Violations())
			continue
		}
		require.Len(t, checker.Violations(), 1)
		require.Equal(t, "S1 applies a membership change, and now a majority of the voters (S3 and S4) does not have entry 2 (term 1) on disk, which is committed.", checker.Violations()[0].Reason)
	}
}

// ledByS1 returns a cluster of voters that S1 leads, and its checker.
func ledByS1(t *testing.T, config core.Config, voters int) (*coretest.World, *check.Checker) {
	w, checker := coretest.New(t, config), check.New()
	w.Observe = func(e core.Event, fx core.Effects) { checker.Observe(w.C, e, fx) }
	w.AddVoters(voters)
	w.Elect(1)
	w.Settle()
	return w, checker
}

// A run without check-steps must keep its result, because a script may expect it.
func TestASnapshotCanLeaveAMajorityWithoutAnEntry(t *testing.T) {
	t.Parallel()
	for _, checksSteps := range []bool{false, true} {
		config := core.Defaults()
		config.CheckSteps = checksSteps
		w, checker := ledByS1(t, config, 3)
		w.Do(core.Crash{Node: 3})
		w.Propose(1, "set x 1")
		w.Settle()
		checker.Observe(w.C, core.Heal{}, core.Effects{core.SnapshotInstalled{Node: 2, ID: core.LogID{Term: 1, Index: 1}}})
		if !checksSteps {
			require.Empty(t, checker.Violations())
			continue
		}
		require.Len(t, checker.Violations(), 1)
		require.Equal(t, "S2 loses entry 2 (term 1), which is committed, and now a majority of the voters (S2 and S3) does not have it on disk.", checker.Violations()[0].Reason)
	}
}

// The library ignores ForgetLeader if reads rely on leases. A campaign makes a node forget its leader too, so the checker is
// shown one in the guise of that event.
func TestAFollowerMayNotForgetALeaderWithALease(t *testing.T) {
	t.Parallel()
	for _, leaseReads := range []bool{false, true} {
		config := core.Defaults()
		config.CheckSteps, config.Options.CheckQuorum, config.Options.LeaseReads = true, true, leaseReads
		w, checker := ledByS1(t, config, 3)
		w.Do(core.ForgetLeader{Node: 2})
		require.Equal(t, leaseReads, w.Node(2).State().Leader == 1)
		w.Observe = func(_ core.Event, fx core.Effects) { checker.Observe(w.C, core.ForgetLeader{Node: 3}, fx) }
		require.Empty(t, checker.Violations())
		w.Do(core.Campaign{Node: 3})
		if !leaseReads {
			require.Empty(t, checker.Violations())
			continue
		}
		require.Len(t, checker.Violations(), 1)
		require.Equal(t, "Leader Lease", checker.Violations()[0].Property.String())
		require.Equal(t, "S3 forgets S1, whose lease for term 1 has not run out.", checker.Violations()[0].Reason)
	}
}
