package view_test

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/view"
	"glassraft/fsm"
)

// outcome is what an event did to the node that decided. None of it comes from the decision.
type outcome struct {
	effects   core.Effects
	was, now  *view.Node
	message   *view.Message     // the one that was delivered; nil for other events
	responses []*raftpb.Message // those that the event has queued for other nodes
	newReads  int               // the reads that raft has released to the driver
}

func newOutcome(e core.Event, effects core.Effects, before, after *view.Frame, n *core.Node, queued queue) outcome {
	o := outcome{effects: effects, was: &before.Nodes[n.ID()-1], now: &after.Nodes[n.ID()-1]}
	o.message, _ = before.Message(core.MessageOf(e))
	now := queueOf(n)
	for _, m := range now.messages {
		if !slices.Contains(queued.messages, m) && m.GetTo() != uint64(n.ID()) {
			o.responses = append(o.responses, m)
		}
	}
	o.newReads = now.reads - queued.reads
	return o
}

// queue is what a node's raft holds for the next Ready.
type queue struct {
	messages []*raftpb.Message
	reads    int
}

func queueOf(n *core.Node) queue {
	if !n.Up() {
		return queue{}
	}
	atOnce, afterWrite, reads := n.Internals().Unsent()
	return queue{slices.Concat(atOnce, afterWrite), len(reads)}
}

func (o outcome) sends(t raftpb.MessageType, to int, rejects bool) bool {
	return slices.ContainsFunc(o.responses, func(m *raftpb.Message) bool {
		return m.GetType() == t && (to == 0 || m.GetTo() == uint64(to)) && m.GetReject() == rejects
	})
}

func (o outcome) servesRead() bool {
	return o.newReads > 0 || o.sends(raftpb.MsgReadIndexResp, 0, false)
}

// missing counts the entries of one node's log that another lacks.
func missing(from, in *view.Node) (count int) {
	for _, e := range from.Log.Entries {
		if other, has := in.Log.At(e.ID.Index); !has || other.ID != e.ID {
			count++
		}
	}
	return count
}

func (o outcome) changesLog(deleted, appended int) bool {
	return missing(o.was, o.now) == deleted && missing(o.now, o.was) == appended
}

func (o outcome) keepsLogAndCommit() bool { return o.changesLog(0, 0) && o.now.Commit == o.was.Commit }

func (o outcome) keepsEverything() bool {
	return o.keepsLogAndCommit() && o.now.Role == o.was.Role && o.now.Term == o.was.Term && o.now.Vote == o.was.Vote
}

func (o outcome) becomes(was, now core.Role) bool {
	return o.was.Role == was.String() && o.now.Role == now.String()
}

func (o outcome) newestKind() string { return o.now.Log.Entries[len(o.now.Log.Entries)-1].Kind }

func (o outcome) drops() bool {
	return o.effects.First(core.KindRequestDropped) != nil && o.keepsEverything()
}

// skips reports whether the event applied an entry to no effect: a real state machine that repeats the event's entries doesn't run it.
func (o outcome) skips(index core.Index) (skipped bool) {
	var sessions fsm.Sessions
	for _, s := range o.was.Sessions {
		sessions.Once(fsm.Request{Client: s.Client, Sequence: s.Sequence}, func(string) fsm.Response { return fsm.Response{} })
	}
	for _, fx := range o.effects {
		applied, is := fx.(core.Applied)
		if !is {
			continue
		}
		request, err := fsm.ParseRequest(applied.Entry.GetData())
		runs := err != nil
		sessions.Once(request, func(string) fsm.Response {
			runs = true
			return fsm.Response{}
		})
		skipped = skipped || !runs && applied.Entry.GetIndex() == uint64(index)
	}
	return skipped && o.was.Applied < index && index <= o.now.Applied
}

// claims has what each title claims, after the node's name. a and b are the numbers in it.
var claims = map[string]func(o outcome, a, b int) bool{
	`ignores S#’s message`: func(o outcome, _, _ int) bool { return o.keepsEverything() && len(o.responses) == 0 },
	`rejects S#’s message`: func(o outcome, _, _ int) bool { return o.keepsEverything() && len(o.responses) == 1 },
	`votes for S#`: func(o outcome, a, _ int) bool {
		return int(o.now.Vote) == a && o.sends(raftpb.MsgVoteResp, a, false)
	},
	`refuses to vote for S#`: func(o outcome, a, _ int) bool { return o.sends(raftpb.MsgVoteResp, a, true) },
	`would vote for S#`: func(o outcome, a, _ int) bool {
		return o.keepsEverything() && o.sends(raftpb.MsgPreVoteResp, a, false)
	},
	`wouldn’t vote for S#`: func(o outcome, a, _ int) bool { return o.sends(raftpb.MsgPreVoteResp, a, true) },
	`wins term #`: func(o outcome, a, _ int) bool {
		return o.becomes(core.Candidate, core.Leader) && int(o.now.Term) == a
	},
	`loses term #`: func(o outcome, a, _ int) bool {
		return o.becomes(core.Candidate, core.Follower) && int(o.now.Term) == a
	},
	`hasn’t won term # yet`: func(o outcome, a, _ int) bool {
		return o.becomes(core.Candidate, core.Candidate) && int(o.now.Term) == a
	},
	`may campaign`:       func(o outcome, _, _ int) bool { return o.now.Term == o.was.Term+1 && o.now.Vote == o.now.ID },
	`loses the pre-vote`: func(o outcome, _, _ int) bool { return o.becomes(core.PreCandidate, core.Follower) },
	`can’t campaign yet`: func(o outcome, _, _ int) bool { return o.becomes(core.PreCandidate, core.PreCandidate) },
	`stops campaigning`: func(o outcome, _, _ int) bool {
		return o.becomes(core.Candidate, core.Follower) || o.becomes(core.PreCandidate, core.Follower)
	},
	`steps down`:       func(o outcome, _, _ int) bool { return o.becomes(core.Leader, core.Follower) },
	`stays the leader`: func(o outcome, _, _ int) bool { return o.becomes(core.Leader, core.Leader) },
	`enters term #`:    func(o outcome, a, _ int) bool { return int(o.was.Term) < a && int(o.now.Term) == a },
	`follows S#`:       func(o outcome, a, _ int) bool { return int(o.now.Leader) == a },

	`appends # entries`:               func(o outcome, a, _ int) bool { return o.changesLog(0, a) },
	`deletes # entries`:               func(o outcome, a, _ int) bool { return o.changesLog(a, 0) },
	`deletes # entries and appends #`: func(o outcome, a, b int) bool { return o.changesLog(a, b) },
	`accepts, and keeps its log`: func(o outcome, _, _ int) bool {
		return o.changesLog(0, 0) && o.sends(raftpb.MsgAppResp, 0, false)
	},
	`refuses S#’s append request`: func(o outcome, a, _ int) bool {
		return o.keepsLogAndCommit() && o.sends(raftpb.MsgAppResp, a, true)
	},
	`ignores S#’s append request`: func(o outcome, _, _ int) bool { return o.keepsLogAndCommit() },

	`commits index #`: func(o outcome, a, _ int) bool { return int(o.was.Commit) < a && int(o.now.Commit) == a },
	`learns that index # is committed`: func(o outcome, a, _ int) bool {
		return int(o.was.Commit) < a && int(o.now.Commit) == a && o.now.Role == core.Follower.String()
	},
	`doesn’t commit index #`:   func(o outcome, a, _ int) bool { return int(o.now.Commit) < a },
	`can’t commit index # yet`: func(o outcome, a, _ int) bool { return int(o.now.Commit) < a },

	`sends S# its snapshot`: func(o outcome, a, _ int) bool { return o.sends(raftpb.MsgSnap, a, false) },
	`accepts S#’s snapshot`: func(o outcome, _, _ int) bool { return o.was.Commit < o.now.Commit && o.now.Commit == o.message.Index },
	`ignores S#’s snapshot`: func(o outcome, _, _ int) bool { return o.keepsLogAndCommit() },

	`may serve the read`:            func(o outcome, _, _ int) bool { return o.servesRead() },
	`can’t serve the read yet`:      func(o outcome, _, _ int) bool { return !o.servesRead() || o.now.Applied < o.now.Commit },
	`refuses the request`:           func(o outcome, _, _ int) bool { return o.drops() && o.message == nil },
	`drops the forwarded request`:   func(o outcome, _, _ int) bool { return o.drops() && o.message != nil },
	`refuses the membership change`: func(o outcome, _, _ int) bool { return o.changesLog(0, 1) && o.newestKind() == view.KindNoOp },
	`starts the membership change`: func(o outcome, _, _ int) bool {
		return o.changesLog(0, 1) && o.newestKind() == view.KindConfiguration
	},
	`skips the entries at index #`:   func(o outcome, a, _ int) bool { return o.skips(core.Index(a)) },
	`ignores the order to take over`: func(o outcome, _, _ int) bool { return o.now.Term == o.message.Term && len(o.responses) == 0 },
}

var (
	number  = regexp.MustCompile(`\d+`)
	entries = regexp.MustCompile(`entr(y|ies)`)
)

// checkTitle returns the claim that a title makes, and whether it holds.
func (o outcome) checkTitle(title string) (claim string, holds bool) {
	name, deed, _ := strings.Cut(title, " ")
	claim = entries.ReplaceAllString(number.ReplaceAllString(deed, "#"), "entries")
	var numbers [2]int
	for i, digits := range number.FindAllString(deed, len(numbers)) {
		numbers[i], _ = strconv.Atoi(digits)
	}
	check, isKnown := claims[claim]
	return claim, isKnown && name == o.now.Name && check(o, numbers[0], numbers[1])
}

// framesTheReason reports whether the framed check is the one that stopped the node, a rule that it ignored, or what the event changed.
func (o outcome) framesTheReason(d *view.Decision) bool {
	at := slices.IndexFunc(d.Checks, func(c view.Check) bool { return c.Decides })
	framed, stops := d.Checks[at], func(c view.Check) bool { return !c.RuleOff && (c.Verdict == view.Failed || c.Verdict == view.NotYet) }
	ignored, ignores := o.effects.First(core.KindRuleIgnored).(core.RuleIgnored)
	releasesReads := d.Kind == view.DecideCommit && ignored.Rule == core.RuleReadMajority
	changesOutcome := d.Outcome == view.Passed && !releasesReads || ignored.Rule == core.RuleLastTermFirst
	switch {
	case slices.ContainsFunc(d.Checks[at+1:], func(c view.Check) bool { return c.Decides }):
		return false
	case ignores && ignored.Rule == core.RuleMajorityVote:
		return framed.Tally != nil && framed.Tally.Lowered
	case ignores && changesOutcome:
		return framed.RuleOff
	case framed.RuleOff: // The rule was ignored when the read arrived.
		return d.Kind == view.DecideRead
	case d.Outcome != view.Passed:
		isEarlier := func(c view.Check) bool { return stops(c) && c.Kind != framed.Kind }
		return stops(framed) && !slices.ContainsFunc(d.Checks[:at], isEarlier)
	}
	return o.isWhatChanged(d, framed)
}

func (o outcome) isWhatChanged(d *view.Decision, framed view.Check) bool {
	switch d.Kind {
	case view.DecideElection, view.DecidePreElection, view.DecideCommit, view.DecideRead:
		if framed.Tally == nil {
			return d.Kind == view.DecideRead && (o.now.LeaseReads || len(o.now.Membership.Voters) == 1) && framed.Kind != view.CheckApplied
		}
		return o.hasCompleted(d, framed)
	case view.DecideAppend, view.DecideHeartbeat:
		isAboutCommit := framed.Kind == view.CheckLeaderCommit
		switch {
		case missing(o.was, o.now) > 0:
			return framed.Kind == view.CheckConflict
		case missing(o.now, o.was) > 0:
			return framed.Kind == view.CheckPrevious || o.now.Lacks(core.RuleConsistencyCheck)
		}
		return isAboutCommit == (o.now.Commit > o.was.Commit && o.now.Term == o.was.Term)
	}
	return true
}

// hasCompleted reports whether the event's answer completed the majority of a list, or else of no list. A majority can also come
// about because the voters change.
func (o outcome) hasCompleted(d *view.Decision, framed view.Check) bool {
	voter := o.now.ID
	if o.message != nil {
		voter = o.message.From
	}
	isCompleted := func(c view.Check) bool {
		return c.Tally != nil && slices.Contains(c.Tally.Counted, voter) && len(c.Tally.Counted) == c.Tally.Needed
	}
	hasNewVoters := o.effects.First(core.KindMembershipChanged) != nil
	return isCompleted(framed) || hasNewVoters || !slices.ContainsFunc(d.Checks, isCompleted)
}
