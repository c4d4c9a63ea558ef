package check

import (
	"math"
	"slices"
	"strconv"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/membership"
	"glassraft/core/internal/nodeset"
	"glassraft/core/say"
	"glassraft/core/say/english"
)

// This file has the checker's own model of a configuration, and checks membership changes.

// configuration is a core.Membership in the form of bit sets, so that it can be compared with == and copied by
// assignment.
type configuration struct {
	voters                 membership.Voters
	learners, learnersNext nodeset.Set
	autoLeave              bool
}

func configurationOf(m core.Membership) configuration {
	return configuration{
		voters:       membership.VotersOf(m),
		learners:     nodeset.Of(m.Learners...),
		learnersNext: nodeset.Of(m.LearnersNext...),
		autoLeave:    m.AutoLeave,
	}
}

func (c configuration) membership() core.Membership {
	return core.Membership{
		Voters:       c.voters.Incoming.IDs(),
		Outgoing:     c.voters.Outgoing.IDs(),
		Learners:     c.learners.IDs(),
		LearnersNext: c.learnersNext.IDs(),
		AutoLeave:    c.autoLeave,
	}
}

// String returns "the voters S1 and S2", followed by the outgoing voters if there are any.
func (c configuration) String() string {
	incoming, outgoing := english.ListValues(c.voters.Incoming.IDs()), english.ListValues(c.voters.Outgoing.IDs())
	if c.voters.Joint() {
		return say.Fill("the voters {voters} and the outgoing voters {outgoing}, counted separately", incoming, outgoing)
	}
	return say.Fill("the voters {voters}", incoming)
}

func (c configuration) hasVoter(id core.NodeID) bool { return c.voters.All().Has(id) }
func (c configuration) hasSingleVoter() bool {
	return c.voters.Incoming.Len() == 1 && !c.voters.Joint()
}

// allVotersText returns "the voters S1 and S2", with the voters of both lists.
func (c configuration) allVotersText() string {
	return say.Fill("the voters {voters}", english.ListValues(c.voters.All().IDs()))
}

// with returns the configuration after a change. It must not use the library's package confchange, whose results it checks.
func (c configuration) with(change core.ConfChange) configuration {
	operations, _ := membership.Parse(change.Changes) // cannot fail, because core.ConfChangeOf produced the text
	if len(operations) == 0 && change.Transition == core.TransitionAuto {
		voters := membership.Voters{Incoming: c.voters.Incoming}
		return configuration{voters: voters, learners: c.learners | c.learnersNext}
	}
	if len(operations) > 1 || change.Transition != core.TransitionAuto {
		c.voters.Outgoing = c.voters.Incoming
		c.autoLeave = change.Transition != core.TransitionExplicit
	}
	for _, operation := range operations {
		node := nodeset.Of(operation.Node)
		if operation.Kind != membership.Update {
			c.voters.Incoming &^= node
			c.learners &^= node
			c.learnersNext &^= node
		}
		switch {
		case operation.Kind == membership.AddVoter:
			c.voters.Incoming |= node
		case operation.Kind == membership.AddLearner && c.voters.Outgoing.Has(operation.Node):
			c.learnersNext |= node
		case operation.Kind == membership.AddLearner:
			c.learners |= node
		}
	}
	return c
}

// supporters returns the peers for which supports is true, plus the node itself if self is true.
func (s *step) supporters(self bool, supports func(peer) bool) (set nodeset.Set) {
	for i, p := range s.peers {
		if id := core.NodeID(i); id == s.id && self || id != s.id && supports(p) {
			set = set.With(id)
		}
	}
	return set
}

// inAnyConfig reports whether one of the configurations that the node used during the step matches a predicate.
func (s *step) inAnyConfig(matches func(configuration) bool) bool {
	return matches(s.earlierConfig) || slices.ContainsFunc(s.laterConfigs, matches)
}

// changeIn returns the membership change in an entry; false if it has none.
func changeIn(e *raftpb.Entry) (core.ConfChange, bool) {
	entry, err := core.LogEntryOf(e)
	if err != nil || entry.Kind == core.EntryNormal {
		return core.ConfChange{}, false
	}
	change, err := core.ConfChangeOf(entry)
	return change, err == nil
}

// unappliedChange returns the index of the first membership change up to last that the node has not applied; 0 if there is
// none.
func (s *step) unappliedChange(last core.Index) core.Index {
	first, actual := max(s.actual.Applied(), s.log.snapshotIndex)+1, s.actualLog()
	var saved []*raftpb.Entry
	if end := min(actual.firstUnsaved(), actual.base.last+1); first < end {
		saved, _ = s.actual.Disk().SharedEntries(uint64(first), uint64(end), math.MaxUint64) // checkLog reports missing entries
	}
	for _, entries := range [...][]*raftpb.Entry{saved, actual.unsaved} {
		for _, e := range entries {
			if index := entryID(e).Index; index >= first && index <= last && e.GetType() != raftpb.EntryNormal {
				return index
			}
		}
	}
	return 0
}

// checkNewChange checks an entry that a leader appends, if it is a membership change.
func (s *step) checkNewChange(e *raftpb.Entry) {
	change, found := changeIn(e)
	if !found || s.actual.Options().DisableConfChangeValidation {
		return
	}
	index, leaves := entryID(e).Index, change.Changes == ""
	switch pending := s.unappliedChange(index - 1); {
	case pending != 0:
		s.report(oneChange, "{node} appends a membership change at index {index}, though it has not applied the one at index {pending}.", index, pending)
	case leaves && !s.config.voters.Joint():
		s.report(oneChange, "{node} appends a change that leaves a joint configuration at index {index}, though it is in none.", index)
	case !leaves && s.config.voters.Joint():
		s.report(oneChange, "{node} appends the change {change} at index {index}, though its configuration is joint.", strconv.Quote(change.String()), index)
	}
}

// checkAppliedChange checks the configuration that the library computed for an entry.
func (s *step) checkAppliedChange(e *raftpb.Entry, result core.Membership) {
	actual := configurationOf(result)
	if change, found := changeIn(e); found {
		if expected := s.config.with(change); actual != expected {
			got, want := strconv.Quote(result.String()), strconv.Quote(expected.membership().String())
			s.report(exactChange, "{node} applies the change {change} at index {index} and gets {result} instead of {expected}.",
				strconv.Quote(change.String()), e.GetIndex(), got, want)
		}
	}
	s.config, s.laterConfigs, s.silenceCountsFrom = actual, append(s.laterConfigs, actual), s.ticks
}
