package view

import (
	"fmt"
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/internal/english"
)

// This file explains the network: lost and duplicated messages, changed links, and what the
// transport reports to the nodes.

// explainLostMessage says why a message is lost instead of arriving.
func (s *explainer) explainLostMessage(fx core.MessageLost) string {
	m := s.message()
	text := m.fullName() + " is lost"
	switch fx.Reason {
	case core.LostLinkCut:
		if l, _ := s.after.Link(core.LinkID{From: m.From, To: m.To}); l.Cut {
			text += ": the link is cut."
		} else {
			text += ": the link was cut when it was sent."
		}
	case core.LostOnLink:
		text += " on the way."
	case core.LostNoReceiver:
		text += fmt.Sprintf(": there is no %v.", m.To)
	default:
		text += fmt.Sprintf(": %v is down.", m.To)
	}
	return text + s.describeRequestResults()
}

// describeDuplicates names the messages that a link duplicated when they were sent.
func (s *explainer) describeDuplicates() string {
	if _, asked := s.event.(core.Duplicate); asked {
		return ""
	}
	var b strings.Builder
	for _, fx := range s.effects.Of(core.KindMessageSent) {
		if sent := fx.(core.MessageSent).Message; sent.ID.Copy > 0 {
			m := captureMessage(sent)
			fmt.Fprintf(&b, " The network duplicates %s.", m.fullName())
		}
	}
	return b.String()
}

func (s *explainer) explainRelease(e core.Release) string {
	m, _ := s.after.Message(e.Msg)
	if wait := m.Due - s.after.Now; wait > 0 {
		return fmt.Sprintf("The network releases %s. It’s due in %s.", m.fullName(), formatMillis(wait))
	}
	return fmt.Sprintf("The network releases %s. It’s due now.", m.fullName())
}

// explainReportSnapshot explains how a node reacts to a report on its snapshot (raft.stepLeader,
// MsgSnapStatus).
func (s *explainer) explainReportSnapshot(e core.ReportSnapshot) string {
	text := snapshotReportText(core.SnapshotReported(e))
	was, now := s.peerProgress(e.Node, e.Peer)
	switch {
	case was.State == now.State:
		return text + fmt.Sprintf(" %v isn’t waiting for that, so nothing changes.", e.Node)
	case e.Delivered:
		return text + fmt.Sprintf(" %v will continue from index %d once it hears from %v.", e.Node, now.Next, e.Peer)
	}
	return text + fmt.Sprintf(" %v will try again once it hears from %v.", e.Node, e.Peer)
}

// explainReportUnreachable explains how a node reacts when the transport cannot reach
// another (raft.stepLeader, MsgUnreachable).
func (s *explainer) explainReportUnreachable(e core.ReportUnreachable) string {
	r, ok := s.effects.First(core.KindUnreachableReported).(core.UnreachableReported)
	if !ok {
		return ""
	}
	text := fmt.Sprintf("The transport tells %v that it can’t reach %v.", r.Node, r.Peer)
	if was, now := s.peerProgress(e.Node, e.Peer); was.State == now.State {
		return text + " Nothing changes."
	}
	return text + fmt.Sprintf(" So %v will send one append request at a time, until %v acknowledges one.", e.Node, e.Peer)
}

// peerProgress returns what a node knew about another before and after the event; zero
// unless it leads.
func (s *explainer) peerProgress(id, peer core.NodeID) (was, now Progress) {
	before, _ := s.before.Node(id)
	after, _ := s.after.Node(id)
	return before.progressOf(peer), after.progressOf(peer)
}

func (s *explainer) explainSetLink() string {
	const fromNow = " That applies to messages sent from now on."
	l, ok := s.effects.First(core.KindLinkSet).(core.LinkSet)
	switch {
	case !ok:
		return ""
	case l.From != 0:
		return fmt.Sprintf("The link from %v to %v %s.", l.From, l.To, linkText(l.Link)) + fromNow
	case slices.ContainsFunc(s.before.Links, func(l Link) bool { return l.Text != "" }):
		return fmt.Sprintf("Every link, even if it had its own settings, %s.", linkText(l.Link)) + fromNow
	}
	return fmt.Sprintf("Every link %s.", linkText(l.Link)) + fromNow
}

func (s *explainer) explainCut(e core.Cut) string {
	text := fmt.Sprintf("The link from %v to %v is cut, so no message gets through.", e.From, e.To)
	if back, _ := s.after.Link(core.LinkID{From: e.To, To: e.From}); back.Cut {
		return text + " The other direction is cut as well."
	}
	return text + " The other direction still works."
}

// explainPartition names the parts into which the network splits.
func (s *explainer) explainPartition(e core.Partition) string {
	var parts []string
	var rest []core.NodeID
	for _, n := range s.after.Nodes {
		if !slices.ContainsFunc(e.Groups, func(group []core.NodeID) bool { return slices.Contains(group, n.ID) }) {
			rest = append(rest, n.ID)
		}
	}
	for _, group := range append(slices.Clone(e.Groups), rest) {
		if len(group) > 0 {
			parts = append(parts, listNodes(group))
		}
	}
	if len(parts) == 1 {
		return "The partition has healed: every link works again."
	}
	text := fmt.Sprintf("The network splits into %d parts: %s. No message gets from one part to another.", len(parts), strings.Join(parts, "; "))
	if m, ok := s.effects.First(core.KindLinksMended).(core.LinksMended); ok {
		text += fmt.Sprintf(" %s within the parts %s again.", spellLeadingOne(english.Count(len(m.Links), "link")), english.Choose(len(m.Links), "works", "work"))
	}
	return text
}

func (s *explainer) explainHeal(e core.Heal) string {
	const stays = " Messages sent while it was cut stay lost."
	if e.From != 0 {
		return fmt.Sprintf("The link from %v to %v works again.", e.From, e.To) + stays
	}
	mended, _ := s.effects.First(core.KindLinksMended).(core.LinksMended)
	if len(mended.Links) == 1 {
		return "The link that was cut works again." + stays
	}
	return fmt.Sprintf("The %d links that were cut work again. Messages sent while they were cut stay lost.", len(mended.Links))
}

// explainForgetLeader explains how a follower forgets its leader, or why it does not
// (raft.Step, MsgForgetLeader).
func (s *explainer) explainForgetLeader(e core.ForgetLeader) string {
	n, _ := s.after.Node(e.Node)
	switch c, changed := s.lastStateChange(e.Node); {
	case changed:
		return fmt.Sprintf("%v forgets that %v is the leader for term %d. It stays a follower, and its election timer keeps running.", e.Node, c.Before.Leader, c.Before.Term)
	case n.Role == core.Leader.String():
		return fmt.Sprintf("%v is told to forget its leader, but it’s the leader itself. Nothing changes.", e.Node)
	case n.Leader == 0:
		return fmt.Sprintf("%v is told to forget its leader, but it doesn’t know one. Nothing changes.", e.Node)
	}
	return fmt.Sprintf("%v is told to forget its leader, but reads may rely on %v’s lease. Nothing changes.", e.Node, n.Leader)
}
