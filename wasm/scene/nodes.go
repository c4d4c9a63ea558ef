package scene

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/stage"
	"glassraft/wasm/english"
)

// drawNodes draws the nodes and their timers.
func drawNodes(b *builder, m *app.Model) {
	l := b.layout
	longest := longestTimeout(m.Session.Frame)
	for i := range m.Session.Frame.Nodes {
		n := &m.Session.Frame.Nodes[i]
		if old := b.cache[nodeKey(n.ID)]; b.onlyTimeChanged && old != nil {
			b.reuse(old)
		} else {
			drawNode(b, m, l, n)
		}
		drawTimer(b, m, l, n, longest)
	}
}

func nodeKey(id core.NodeID) string { return "node." + strconv.FormatUint(uint64(id), 10) }

// nodeState holds everything that the stage shows of a node. It is the stamp of the node's group.
type nodeState struct {
	at                          point
	radius                      float64
	name, class, label          string
	role, term                  string
	note, detail                string
	granted, refused, voteCount int
	needed                      int
	writes                      int
	selected, highlighted       bool
	termHighlighted             bool
	value                       string // the last value in the node's log, which the introduction shows
	applied                     bool   // the value is applied
	notesAbove                  bool   // the notes are drawn above the node
}

func drawNode(b *builder, m *app.Model, l layout, n *view.Node) {
	key := nodeKey(n.ID)
	s := nodeState{
		at: l.nodePosition(n.ID), radius: l.radius, name: english.ClipStart(n.Name, nodeNameLengthMax),
		role: n.Role, term: "term " + strconv.FormatUint(uint64(n.Term), 10), note: nodeNote(n), detail: nodeDetail(m, n),
		writes: pendingWrites(n), selected: m.Panels.Selection.Node == n.ID, notesAbove: l.hasNotesAbove(n.ID), highlighted: slices.Contains(l.highlightedNodes, n.ID),
	}
	s.value, s.applied = storedValue(m, n)
	_, s.termHighlighted = l.highlightsOn(n)
	role := n.Role
	if u := n.Unknown; u != nil {
		if u.Role {
			s.role, role = "?", "unknown"
		}
		if u.Term {
			s.term = "term ?"
		}
	}
	switch {
	case n.Paused:
		s.role = "frozen " + n.Role
	case n.Stuck:
		s.role = "stuck " + n.Role
	}
	if c := n.Campaign; c != nil {
		s.granted, s.refused, s.needed = len(c.Granted), len(c.Refused), c.Needed
		s.voteCount = max(len(n.Membership.Voters), s.granted+s.refused)
	}
	s.class = "node " + role + when(len(n.Name) > len("S25"), " long") + " " + termClass(n.Term) + when(s.selected, " selected") +
		when(n.Standing == view.StandingLearner, " learner") + when(n.Standing == view.StandingOutside, " outside") +
		when(len(n.Membership.Outgoing) > 0, " joint") + when(n.Paused || n.Stuck, " paused")
	s.label = nodeLabel(n, &s)
	r := l.radius
	addAnimatedGroup(b, key, s, nil, func() {
		b.add(RootNodes, key, "svg:g", "class", s.class, "transform", translate(s.at),
			"role", "button", "tabindex", "0", "aria-pressed", strconv.FormatBool(s.selected),
			"aria-label", s.label, "data-act", string(action.SelectNode), "data-arg", strconv.FormatUint(uint64(n.ID), 10),
			"data-drag", "node", "data-testid", key)
		b.add(key, key+".ground", "svg:circle", "r", formatCoord(l.outerRadius), "class", "ground")
		b.add(key, key+".track", "svg:circle", "r", formatCoord(l.timerRadius()), "class", "track")
		b.add(key, key+".body", "svg:circle", "r", formatCoord(r), "class", "body")
		if len(n.Membership.Outgoing) > 0 {
			b.add(key, key+".joint", "svg:circle", "r", formatCoord(r-4), "class", "inner")
		}
		if s.highlighted {
			b.add(key, key+".halo", "svg:circle", "r", formatCoord(l.outerRadius+4), "class", "halo")
		}
		drawNodeText(b, key, s)
		drawVotes(b, key, s)
	})
}

// nodeNameLengthMax is how many letters of a name fit into a node.
const nodeNameLengthMax = 9

func drawNodeText(b *builder, key string, s nodeState) {
	r := s.radius
	if r < stage.RadiusForLabels {
		drawSmallNodeText(b, key, s)
		return
	}
	// Each part ends with a space, which keeps the words apart when the text is read without its layout.
	k := min(r/smallTypeRadius, 1) // a smaller node has its lines closer together
	b.text(key, key+".name", "svg:text", s.name+" ", "y", formatCoord(-6*k), "class", "name")
	b.text(key, key+".role", "svg:text", s.role+" ", "y", formatCoord(10*k), "class", "role")
	if s.value != "" {
		drawStoredValue(b, key, s, 28*k)
		return
	}
	b.text(key, key+".term", "svg:text", s.term+" ", "y", formatCoord(24*k), "class", "term"+when(s.termHighlighted, " named"))
	note, detail := s.noteBaselines()
	b.text(key, key+".note", "svg:text", s.note+" ", "y", formatCoord(note), "class", "note")
	if s.detail != "" {
		b.text(key, key+".detail", "svg:text", s.detail, "y", formatCoord(detail), "class", "note detail")
	}
	drawWriteBars(b, key, key+".write", r, s.writes)
}

// drawStoredValue draws the value that a node stores. Its outline is dashed until the value is applied.
func drawStoredValue(b *builder, key string, s nodeState, y float64) {
	const width, height = 46, 18
	b.add(key, key+".held", "svg:rect", "x", formatCoord(-width/2), "y", formatCoord(y-13), "width", formatCoord(width), "height", formatCoord(height), "rx", "5",
		"class", "held"+when(!s.applied, " planned"))
	b.text(key, key+".value", "svg:text", s.value, "y", formatCoord(y), "class", "value")
}

// noteBaselines returns the y coordinates of the two lines of notes next to a node. They are outside the timer's ring,
// so that no link crosses them, and clear of the votes, which are always above a node.
func (s *nodeState) noteBaselines() (note, detail float64) {
	if !s.notesAbove {
		return s.radius + 25, s.radius + 39
	}
	up := -s.radius - 16
	if s.voteCount > 0 {
		up -= 12
	}
	if s.detail == "" {
		return up, 0
	}
	return up - 14, up
}

// The smallest radii at which a node has room for its role, and for its term.
const (
	roleLabelRadiusMin = 20
	radiusForTerm      = 13
)

// drawSmallNodeText draws the text that fits into a small node: first its name, then its term, then its role.
func drawSmallNodeText(b *builder, key string, s nodeState) {
	if s.radius < radiusForTerm {
		b.text(key, key+".name", "svg:text", s.name, "y", "4", "class", "name small")
		return
	}
	if s.radius >= roleLabelRadiusMin {
		b.text(key, key+".name", "svg:text", s.name+" ", "y", "-5", "class", "name small")
		b.text(key, key+".role", "svg:text", s.role+" ", "y", "5", "class", "role small")
		b.text(key, key+".term", "svg:text", s.term, "y", "14", "class", "term small")
		return
	}
	b.text(key, key+".name", "svg:text", s.name+" ", "y", "0", "class", "name small")
	b.text(key, key+".term", "svg:text", s.term, "y", "10", "class", "term small")
}

// drawWriteBars draws a bar next to a node for each write that its disk has not finished, up to four. The keys of the
// bars begin with prefix.
func drawWriteBars(b *builder, parent, prefix string, radius float64, writes int) {
	for i := range min(writes, 4) {
		b.add(parent, fmt.Sprintf("%s.%d", prefix, i), "svg:rect",
			"x", formatCoord(radius+12), "y", formatCoord(-14+float64(i)*9), "width", "13", "height", "6.5", "rx", "1.5", "class", "write")
	}
}

// timerRadius returns the radius of the timer's arc.
func (l layout) timerRadius() float64 { return l.radius + (l.outerRadius-l.radius)*0.6 }

// drawVotes draws dots on a candidate's rim for the granted, refused and missing votes.
func drawVotes(b *builder, key string, s nodeState) {
	for i := range s.voteCount {
		class := "vote wanted"
		switch {
		case i < s.granted:
			class = "vote granted"
		case i < s.granted+s.refused:
			class = "vote refused"
		}
		angle := (float64(i) - float64(s.voteCount-1)/2) * min(0.34, 2.4/float64(s.voteCount))
		r := stage.OuterRadius(s.radius) + 6
		x, y := r*math.Sin(angle), -r*math.Cos(angle)
		b.add(key, fmt.Sprintf("%s.vote.%d", key, i), "svg:circle", "cx", formatCoord(x), "cy", formatCoord(y), "r", "4.5", "class", class)
	}
}

// drawTimer draws the remaining part of a node's timer as an arc, clockwise from the top. The arc is a dash that gets shorter.
func drawTimer(b *builder, m *app.Model, l layout, n *view.Node, longest core.Time) {
	left := timerLeft(n, m.Session.Clock, longest)
	if left <= 0 {
		return
	}
	key := "timer." + strconv.FormatUint(uint64(n.ID), 10)
	at, r := l.nodePosition(n.ID), l.timerRadius()
	type stamp struct {
		at       point
		r        float64
		term     core.Term
		election bool
	}
	dash := []Attr{{"stroke-dasharray", strconv.FormatFloat(left, 'f', 4, 64) + " 1"}}
	addAnimatedGroup(b, key, stamp{at, r, n.Term, n.Timer.Election}, dash, func() {
		b.add(RootNodes, key, "svg:circle", "r", formatCoord(r), "pathLength", "1", "class", "timer "+termClass(n.Term)+when(!n.Timer.Election, " beat"),
			"transform", translate(at)+" rotate(-90)", "data-testid", key)
	})
}

// longestTimeout returns the longest of the running election timeouts.
func longestTimeout(f *view.Frame) (longest core.Time) {
	for i := range f.Nodes {
		if timer := f.Nodes[i].Timer; timer != nil && timer.Election {
			longest = max(longest, timer.Total)
		}
	}
	return longest
}

// timerLeft returns the remaining fraction of a node's timer. All election timeouts have the same scale, so
// that the shortest arc runs out first.
func timerLeft(n *view.Node, at, longest core.Time) float64 {
	if n.Timer == nil || n.Timer.Total <= 0 {
		return 0
	}
	whole := n.Timer.Total
	if n.Timer.Election {
		whole = longest
	}
	return min(max(float64(n.Timer.Due-at)/float64(whole), 0), 1)
}

// pendingWrites counts the writes that a node's disk has not finished.
func pendingWrites(n *view.Node) int {
	count := 0
	for _, op := range n.Pending {
		if op.Thread == view.ThreadAppend {
			count++
		}
	}
	return count
}

// nodeLabel returns the accessible name of a node: its visible text in reading order, and whether it is a voter.
func nodeLabel(n *view.Node, s *nodeState) string {
	words := []string{s.name, s.role, s.term, s.note, s.detail}
	if s.radius < roleLabelRadiusMin && s.radius >= radiusForTerm {
		words[1], words[2] = words[2], words[1]
	}
	if n.Up && n.Standing == view.StandingVoter {
		words = append(words, n.Standing)
	}
	return strings.Join(slices.DeleteFunc(words, func(w string) bool { return w == "" }), " ")
}

// nodeNote returns the first line of the notes next to a node, usually its commit index.
func nodeNote(n *view.Node) string {
	switch {
	case !n.Up && n.DownReason != "":
		return "down: see the inspector"
	case !n.Up && n.Unknown != nil:
		return ""
	case !n.Up:
		return fmt.Sprintf("log to %d on disk", n.Log.Last().Index)
	case n.Campaign != nil:
		note := fmt.Sprintf("%d of %d votes", len(n.Campaign.Granted), n.Campaign.Needed)
		if len(n.Membership.Outgoing) > 0 { // A joint election needs a majority of each configuration.
			note = english.Count(len(n.Campaign.Granted), "vote")
		}
		return note
	}
	if n.Unknown != nil {
		return "" // logs do not say what is committed
	}
	note := fmt.Sprintf("commit %d", n.Commit)
	if n.Applied != n.Commit {
		note += fmt.Sprintf(", applied %d", n.Applied)
	}
	return note
}

// nodeDetail returns the second line of the notes next to a node, which names anything unusual about it.
func nodeDetail(m *app.Model, n *view.Node) string {
	switch {
	case !n.Up:
		return ""
	case n.Campaign != nil && len(n.Campaign.Refused) > 0: // On the first line, this would cover the next node.
		return fmt.Sprintf("%d refused", len(n.Campaign.Refused))
	case n.Standing != view.StandingVoter && n.Standing != "": // An empty Standing means that it is unknown.
		return n.Standing
	case len(n.Membership.Outgoing) > 0:
		return "joint configuration"
	case n.ClockSpeed != 0:
		return "clock at " + n.ClockSpeed.String()
	case n.DiskHangs:
		return "disk " + n.DiskText()
	case n.DiskSpeed != 0:
		return "disk at " + n.DiskText()
	case pendingWrites(n) > 0:
		return "writing"
	case len(n.Pending) > 0:
		return "applying"
	case n.Ready:
		return "ready"
	case n.Role == core.Follower.String() && n.Vote != 0 && n.Leader == 0:
		if len(m.Session.Frame.Nodes) >= stage.ManyNodes {
			return "vote: " + nodeName(m, n.Vote)
		}
		return "voted for " + nodeName(m, n.Vote)
	}
	return ""
}

// drawLostWrites animates the writes that a node loses in a crash: their bars fall off the node.
func drawLostWrites(b *builder, m *app.Model, l layout) {
	for i := range m.Session.Before.Nodes {
		was := &m.Session.Before.Nodes[i]
		is, ok := m.Session.Frame.Node(was.ID)
		if !ok || !was.Up || is.Up || m.Session.Frame.Event != m.Session.Before.Event+1 {
			continue
		}
		writes := countLostWrites(was, is)
		if writes == 0 {
			continue
		}
		key := fmt.Sprintf("lost.%d.%d", was.ID, m.Session.Frame.Event)
		at := l.nodePosition(was.ID)
		type stamp struct {
			at     point
			radius float64
			term   core.Term
			writes int
		}
		b.addGroup(key, stamp{at, l.radius, was.Term, writes}, func() {
			b.add(RootOverlay, key, "svg:g", "class", "lost "+termClass(was.Term), "transform", translate(at))
			drawWriteBars(b, key, key, l.radius, writes)
		})
	}
}

// countLostWrites counts the writes that were waiting when a node crashed and are not on its disk. A disk writes in
// order, so a write that is on it proves that the earlier ones are, too.
func countLostWrites(was, is *view.Node) int {
	lost := 0
	for _, op := range slices.Backward(was.Pending) {
		if op.Thread != view.ThreadAppend || len(op.Entries) == 0 && op.HardState == nil && op.Snapshot == nil {
			continue
		}
		onDisk := (op.HardState == nil || *op.HardState == is.Saved) && (op.Snapshot == nil || op.Snapshot.Index <= is.Log.Snapshot.ID.Index)
		for _, id := range op.Entries {
			e, ok := is.Log.At(id.Index)
			onDisk = onDisk && (ok && e.ID == id || id.Index <= is.Log.Compacted.Index)
		}
		if onDisk {
			break
		}
		lost++
	}
	return lost
}
