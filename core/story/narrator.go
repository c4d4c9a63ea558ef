package story

import (
	"fmt"

	"glassraft/core"
	"glassraft/core/check"
)

// Narrator folds the events of a run into a Story. The zero value is ready for a new run.
type Narrator struct {
	story   Story
	cluster *core.Cluster
	leading [core.NodesMax + 1]int
	cut     int
}

// Story returns the story up to the last observed event.
func (n *Narrator) Story() Story { return n.story }

// Clone returns an independent narrator that has seen the same events.
func (n *Narrator) Clone() *Narrator { c := *n; return &c }

// Observe must be called after every event of a run, from the first one on.
func (n *Narrator) Observe(c *core.Cluster, e core.Event, effects core.Effects, checker *check.Checker) {
	n.cluster = c
	for _, fx := range effects {
		switch fx := fx.(type) {
		case core.StateChanged:
			if fx.After.Role != core.Leader {
				n.endLeadership(fx.Node)
			} else if n.leading[fx.Node] == 0 {
				n.story.leaders = n.story.leaders.append(&Span{Node: fx.Node, Term: fx.After.Term, FromEvent: c.Events(), From: c.Now()})
				n.leading[fx.Node] = n.story.leaders.len()
				n.tell(Item{Kind: Election, Text: fmt.Sprintf("%v won term %d", fx.Node, fx.After.Term), Term: fx.After.Term, Cause: "a majority voted for it"})
			}
		case core.NodeCrashed:
			n.endLeadership(fx.Node)
			n.tell(Item{Text: fx.Node.String() + " crashed", Deed: "crashed " + fx.Node.String()})
		case core.NodeRestarted:
			n.tell(Item{Text: fx.Node.String() + " restarted", Deed: "restarted " + fx.Node.String()})
		case core.LinksCut:
			if n.cut == 0 && len(fx.Links) > 0 {
				n.story.cuts = n.story.cuts.append(&Span{FromEvent: c.Events(), From: c.Now()})
			}
			n.cut += len(fx.Links)
			n.tell(Item{Text: "The network was cut", Deed: "cut the network"})
		case core.LinksMended:
			if n.cut -= len(fx.Links); n.cut == 0 && len(fx.Links) > 0 {
				n.story.cuts = n.endSpan(n.story.cuts, n.story.cuts.len()-1)
				n.tell(Item{Text: "The network was healed", Deed: "healed the network"})
			}
		}
	}
}

func (n *Narrator) tell(item Item) {
	item.Event, item.Time = n.cluster.Events(), n.cluster.Now()
	n.story.items = n.story.items.append(&item)
}

func (n *Narrator) endLeadership(id core.NodeID) {
	if n.leading[id] > 0 {
		n.story.leaders, n.leading[id] = n.endSpan(n.story.leaders, n.leading[id]-1), 0
	}
}

func (n *Narrator) endSpan(spans *list[Span], i int) *list[Span] {
	s := spans.at(i)
	s.ToEvent, s.To = n.cluster.Events(), n.cluster.Now()
	return spans.splice(i, 1, s)
}

func violationItem(v check.Violation) Item {
	return Item{Kind: Broken, Text: v.Property.String() + " is broken", Cause: v.Reason}
}
