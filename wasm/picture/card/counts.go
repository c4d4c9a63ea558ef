package card

import (
	"cmp"
	"reflect"
	"slices"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/majority"
	"glassraft/core/view"
	"glassraft/wasm/narration"
	"glassraft/wasm/narration/stop"
)

// This file finds the card of a stop, and the counts that the picture draws as bands. A band and its card are drawn
// from the same view.Decision, so they can't disagree.

// counts holds the bands and the description's card, for one frame.
type counts struct {
	card  *view.Decision
	bands []*view.Decision

	basis  countsBasis
	cached cachedCount
}

// countsBasis is everything that the counts depend on.
type countsBasis struct {
	frame       *view.Frame
	description *narration.Description
	shown       *view.Decision
	count       narration.Count // of a lesson's focus
	isFast      bool
}

// cachedCount caches the count of the newest leader's last win or commit, which is drawn while there is a second
// leader.
type cachedCount struct {
	fingerprint core.Fingerprint
	count       *view.Decision
}

// Description returns the description that the left column shows, or nil.
func (m *Model) Description() *narration.Description { return m.session.Description() }

// Marks returns the description's marks while the run is at the description's stop. Otherwise it returns nil.
func (m *Model) Marks() *narration.Marks {
	if !m.session.IsAtStop() {
		return nil
	}
	return &m.Description().Marks
}

// Arrived returns the messages that have led to the current stop or to a lesson's step.
func (m *Model) Arrived() (messages []view.Message) {
	if marks := cmp.Or(m.Marks(), m.StepMarks()); marks != nil {
		for _, cause := range marks.Causes {
			messages = append(messages, cause.Message)
		}
	}
	return messages
}

// Counts returns the counts to draw as bands: the one that the card or the stop is about, and at most one by a rival node.
func (m *Model) Counts() []*view.Decision {
	if m.counts.basis.frame != m.session.Frame { // Update hasn't been called for this frame yet.
		return nil
	}
	return m.counts.bands
}

// Rival returns the second card of a split vote, or nil.
func (m *Model) Rival() *view.Decision {
	c := &m.counts
	isSplit := m.Description() != nil && m.Description().IsSplit && c.card != nil
	if isSplit && len(c.bands) == 2 && c.bands[1].Kind == view.DecideElection {
		return c.bands[1]
	}
	return nil
}

func (m *Model) updateCounts() error {
	s, c := m.session, &m.counts
	now := countsBasis{frame: s.Frame, isFast: s.IsPlayingFast()}
	isStep := m.basis.scope.Kind == OfStep
	switch {
	case isStep:
		now.shown, now.count = m.shown.Decision, m.focus.count
	case s.Situation() != nil: // The situation replaces the card.
	case s.Description() == nil:
		now.shown = m.Shown()
	case s.IsDescriptionCurrent():
		now.description = s.Description()
	}
	if now == c.basis {
		return nil
	}
	was := *c
	c.basis, c.card, c.bands = now, nil, nil
	if s.Mode().Recording() != nil || now.isFast { // A fast run would only make them flicker.
		return nil
	}
	own, subject := now.shown, core.NodeID(0)
	if desc := now.description; desc != nil {
		open := was.reuse(desc.Count.In(s.Frame))
		c.card, own, subject = cmp.Or(desc.Decision, open), cmp.Or(open, desc.Decision), desc.Count.Node
		if isCount(c.card) {
			own = c.card
		}
	}
	if isStep && !isCount(own) {
		own = was.reuse(now.count.In(s.Frame))
	}
	if isCount(own) {
		c.bands, subject = []*view.Decision{own}, own.Node
	} else if isStep { // Another node's count would be beside the point.
		return nil
	}
	return m.addRivals(subject, was)
}

// addRivals fills the remaining bands with the counts of rivals, the latest term first. subject is the node that the
// card or the stop is about, or 0.
func (m *Model) addRivals(subject core.NodeID, was counts) error {
	const bandsMax = 2
	c, f := &m.counts, m.session.Frame
	var rivals []*view.Decision
	for i := range f.Nodes {
		n := &f.Nodes[i]
		if len(c.bands) > 0 && n.ID == subject {
			continue
		}
		count := was.reuse(openCount(n))
		if count != nil && n.ID == subject { // This count is about a different entry than the headline.
			continue
		}
		if count == nil && hasOlderRival(n, f) {
			if err := m.loadCachedCount(n); err != nil {
				return err
			}
			if last := ifStillReachable(c.cached.count, m.session.History().Cluster()); last != nil {
				count = was.reuse(n.Recount(last))
			}
		}
		// A band for an older term's candidate would look like a split vote.
		isOvertaken := n.Campaign != nil && subject != 0 && n.Term < f.Nodes[subject-1].Term
		if isCount(count) && len(narration.Counted(count)) > 0 && !isOvertaken && m.fitsStep(count) {
			rivals = append(rivals, count)
		}
	}
	slices.SortStableFunc(rivals, func(a, b *view.Decision) int {
		byTerm := cmp.Compare(f.Nodes[b.Node-1].Term, f.Nodes[a.Node-1].Term)
		return cmp.Or(byTerm, cmp.Compare(len(narration.Counted(b)), len(narration.Counted(a))))
	})
	c.bands = append(c.bands, rivals[:min(len(rivals), bandsMax-len(c.bands))]...)
	return nil
}

// fitsStep reports whether a rival's count may be shown. In a lesson, it must be of the same kind as the first band's
// count.
func (m *Model) fitsStep(rival *view.Decision) bool {
	return m.basis.scope.Kind != OfStep || rival.Kind == m.counts.bands[0].Kind
}

// reuse returns an equal count from before if there is one, so that it isn't drawn again.
func (c counts) reuse(count *view.Decision) *view.Decision {
	for _, old := range c.bands {
		if count != nil && reflect.DeepEqual(old, count) {
			return old
		}
	}
	return count
}

// openCount returns what a node waits for: votes, copies of its newest entry, or the confirmation of a read.
func openCount(n *view.Node) *view.Decision {
	for _, kind := range [...]view.DecisionKind{view.DecideElection, view.DecideCommit, view.DecideRead} {
		if count := n.OpenCount(kind, n.Log.Last().Index); count != nil {
			return count
		}
	}
	return nil
}

// isCount reports whether a decision, which may be nil, rests on counting nodes.
func isCount(d *view.Decision) bool {
	return d != nil && slices.ContainsFunc(d.Checks, func(c view.Check) bool { return c.Tally != nil && c.Verdict != view.NotReached && !c.RuleOff })
}

// hasOlderRival reports whether a node leads while another one leads the same term or an earlier one.
func hasOlderRival(n *view.Node, f *view.Frame) bool {
	newest, _ := f.Leader()
	return n == newest && slices.ContainsFunc(f.Nodes, func(o view.Node) bool { return o.ID != n.ID && o.Role == n.Role })
}

func (m *Model) loadCachedCount(leader *view.Node) (err error) {
	h, cached := m.session.History(), &m.counts.cached
	switch event := stop.LastDecided(h, h.At(), leader.ID); {
	case event == history.Start:
		*cached = cachedCount{}
	case h.Fingerprint(event) != cached.fingerprint:
		cached.fingerprint = h.Fingerprint(event)
		cached.count, err = m.session.Moments().Decision(h, event)
	}
	return err
}

// ifStillReachable returns a count if all the nodes that it counted can still answer its node, and otherwise nil.
func ifStillReachable(count *view.Decision, c *core.Cluster) *view.Decision {
	if count == nil {
		return nil
	}
	responsive := majority.Responsive(c, c.Nodes()[count.Node-1])
	for _, id := range narration.Counted(count) {
		if !responsive.Has(id) {
			return nil
		}
	}
	return count
}
