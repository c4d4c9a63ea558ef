package find

import (
	"context"
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/check"
)

// Way returns the shortest run in which the same thing happens as in the last event of another: the
// same change on the same node. It begins with the same nodes. It also keeps what is rare at that
// moment: the guarantees that are broken, and several leaders at once.
func Way(config core.Config, events []core.Event) ([]core.Event, error) {
	first := slices.IndexFunc(events, func(e core.Event) bool {
		return e.Kind() != core.KindAddNodes && e.Kind() != core.KindMend
	})
	if first <= 0 {
		return events, nil
	}
	w, err := World{Config: config, Begin: events[:first]}.begun()
	if err != nil {
		return nil, err
	}
	r := w.moment.copy()
	for _, e := range events[first:] {
		if err := r.do(e); err != nil {
			return nil, err
		}
	}
	same, rare := happens(changesIn(r)[0]), rarityOf(r)
	s := shrinker{ctx: context.Background(), goal: func(r *Run) bool { return same(r) && rarityOf(r).includes(rare) }, moment: w.moment}
	err = s.shorten(config, events[first:])
	return slices.Concat(events[:first], s.best.events()), err
}

// rarity is what is unusual about a moment.
type rarity struct {
	rivals int // the number of leaders beyond the first
	broken []check.Property
}

func rarityOf(r *Run) rarity {
	leaders := 0
	for _, n := range r.Cluster.Nodes() {
		if n.IsLeader() {
			leaders++
		}
	}
	now := rarity{rivals: max(leaders-1, 0)}
	for _, v := range r.Checker.Violations() {
		now.broken = append(now.broken, v.Property)
	}
	return now
}

func (r rarity) includes(other rarity) bool {
	return r.rivals >= other.rivals && !slices.ContainsFunc(other.broken, func(p check.Property) bool { return !slices.Contains(r.broken, p) })
}

// change is something that an event did.
type change struct {
	weight int // the smaller, the more people care about it
	node   core.NodeID
	to     any
}

// happens returns the goal that the latest event did this.
func happens(c change) Goal {
	return func(r *Run) bool { return r.Event != nil && slices.Contains(changesIn(r), c) }
}

// The weights of changes.
const (
	breaksGuarantee = iota
	panics
	changesRole
	installsSnapshot
	changesMembers
	stopsOrStarts
	applies
	endsRequest
	commits
	changesTerm
	changesLeader
	writes
	loses
	sends
	isEvent
)

// changesIn returns what the latest event of a run did, the most important first.
func changesIn(r *Run) []change {
	list := []change{{isEvent, core.NodeOf(r.Event), r.Event.Kind()}}
	if r.message != nil {
		list[0] = change{isEvent, r.message.To(), kindOf(r.message)}
	}
	for _, v := range slices.Backward(r.Checker.Violations()) {
		if v.Event != r.Cluster.Events() {
			break
		}
		list = append(list, change{breaksGuarantee, 0, v.Property})
	}
	for _, fx := range r.Effects {
		switch fx := fx.(type) {
		case core.NodePanicked:
			list = append(list, change{panics, fx.Node, fx.Reason})
		case core.StateChanged:
			list = append(list, stateChanges(fx)...)
		case core.SnapshotInstalled:
			list = append(list, change{installsSnapshot, fx.Node, nil})
		case core.MembershipChanged:
			list = append(list, change{changesMembers, fx.Node, fx.Membership.String()})
		case core.NodeCrashed, core.NodeRestarted:
			list = append(list, change{stopsOrStarts, core.NodeOf(r.Event), fx.Kind()})
		case core.Applied:
			list = append(list, change{applies, fx.Node, string(fx.Entry.GetData())})
		case core.RequestDone:
			list = append(list, change{endsRequest, fx.Handle.Node, fx.Result.Outcome})
		case core.EntriesAppended:
			list = append(list, change{writes, fx.Node, fx.Entries[len(fx.Entries)-1].GetIndex()})
		case core.MessageSent:
			list = append(list, change{sends, fx.Message.From(), kindOf(fx.Message)})
		case core.MessageLost:
			list = append(list, change{loses, fx.Message.To(), kindOf(fx.Message)})
		}
	}
	slices.SortStableFunc(list, func(a, b change) int { return a.weight - b.weight })
	return list
}

func stateChanges(fx core.StateChanged) []change {
	var list []change
	if fx.After.Role != fx.Before.Role {
		list = append(list, change{changesRole, fx.Node, fx.After.Role})
	}
	if fx.After.Commit != fx.Before.Commit {
		list = append(list, change{commits, fx.Node, fx.After.Commit})
	}
	if fx.After.Term != fx.Before.Term {
		list = append(list, change{changesTerm, fx.Node, fx.After.Term})
	}
	if fx.After.Leader != fx.Before.Leader {
		list = append(list, change{changesLeader, fx.Node, fx.After.Leader})
	}
	return list
}

// messageKind is what a person sees of a message.
type messageKind struct {
	from, to core.NodeID
	kind     raftpb.MessageType
	refuses  bool
}

func kindOf(m *core.Message) messageKind {
	return messageKind{m.From(), m.To(), m.Raft.GetType(), m.Raft.GetReject()}
}
