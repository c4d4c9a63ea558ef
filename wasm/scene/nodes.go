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

// nodes draws the nodes and their timers.
func (b *builder) nodes(m *app.Model) {
	l := b.layout
	longest := longestTimeout(m.Session.Frame)
	for i := range m.Session.Frame.Nodes {
		n := &m.Session.Frame.Nodes[i]
		if old := b.before[nodeKey(n.ID)]; b.still && old != nil {
			b.scene = append(b.scene, old)
		} else {
			b.node(m, l, n)
		}
		b.timer(m, l, n, longest)
	}
}

func nodeKey(id core.NodeID) string { return "node." + strconv.FormatUint(uint64(id), 10) }

// seenNode is everything that the stage shows of a node. The node is redrawn only if something in it differs.
type seenNode struct {
	at                    point
	radius                float64
	name, class, label    string
	role, term            string
	note, detail          string
	granted, refused, all int
	needed                int
	writes                int
	selected, named       bool
	termNamed             bool
	held                  string // see heldValue
	applied               bool   // the held value was applied
	above                 bool   // its words are above it
}

func (b *builder) node(m *app.Model, l layout, n *view.Node) {
	key := nodeKey(n.ID)
	s := seenNode{
		at: l.node(n.ID), radius: l.radius, name: english.ClipStart(n.Name, nameLettersMax),
		role: n.Role, term: "term " + strconv.FormatUint(uint64(n.Term), 10), note: nodeNote(n), detail: nodeDetail(m, n),
		writes: writesWaiting(n), selected: m.Panels.Selection.Node == n.ID, above: l.above(n.ID), named: slices.Contains(l.named, n.ID),
	}
	s.held, s.applied = heldValue(m, n)
	_, s.termNamed = l.saidOf(n)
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
		s.all = max(len(n.Membership.Voters), s.granted+s.refused)
	}
	s.class = "node " + role + when(len(n.Name) > len("S25"), " long") + " " + termClass(n.Term) + when(s.selected, " selected") +
		when(n.Standing == view.StandingLearner, " learner") + when(n.Standing == view.StandingOutside, " outside") +
		when(len(n.Membership.Outgoing) > 0, " joint") + when(n.Paused || n.Stuck, " paused")
	s.label = nodeLabel(n, &s)
	r := l.radius
	moving(b, key, s, nil, func() {
		b.add(RootNodes, key, "svg:g", "class", s.class, "transform", translate(s.at),
			"role", "button", "tabindex", "0", "aria-pressed", strconv.FormatBool(s.selected),
			"aria-label", s.label, "data-act", string(action.SelectNode), "data-arg", strconv.FormatUint(uint64(n.ID), 10),
			"data-drag", "node", "data-testid", key)
		b.add(key, key+".ground", "svg:circle", "r", num(l.reach), "class", "ground")
		b.add(key, key+".track", "svg:circle", "r", num(l.rim()), "class", "track")
		b.add(key, key+".body", "svg:circle", "r", num(r), "class", "body")
		if len(n.Membership.Outgoing) > 0 {
			b.add(key, key+".joint", "svg:circle", "r", num(r-4), "class", "inner")
		}
		if s.named {
			b.add(key, key+".halo", "svg:circle", "r", num(l.reach+4), "class", "halo")
		}
		b.nodeText(key, s)
		b.votes(key, s)
	})
}

// nameLettersMax is how many letters of a name fit into a node.
const nameLettersMax = 9

func (b *builder) nodeText(key string, s seenNode) {
	r := s.radius
	if r < stage.RadiusPlain {
		b.smallText(key, s)
		return
	}
	// Each part ends with a space, which keeps the words apart when the text is read without its layout.
	k := min(r/tightRadius, 1) // a smaller node has its lines closer together
	b.text(key, key+".name", "svg:text", s.name+" ", "y", num(-6*k), "class", "name")
	b.text(key, key+".role", "svg:text", s.role+" ", "y", num(10*k), "class", "role")
	if s.held != "" {
		b.held(key, s, 28*k)
		return
	}
	b.text(key, key+".term", "svg:text", s.term+" ", "y", num(24*k), "class", "term"+when(s.termNamed, " named"))
	note, detail := s.notesAt()
	b.text(key, key+".note", "svg:text", s.note+" ", "y", num(note), "class", "note")
	if s.detail != "" {
		b.text(key, key+".detail", "svg:text", s.detail, "y", num(detail), "class", "note detail")
	}
	b.writeBars(key, key+".write", r, s.writes)
}

// held draws the value that a node holds. Its frame is dashed while the value is only in the log.
func (b *builder) held(key string, s seenNode, y float64) {
	const width, height = 46, 18
	b.add(key, key+".held", "svg:rect", "x", num(-width/2), "y", num(y-13), "width", num(width), "height", num(height), "rx", "5",
		"class", "held"+when(!s.applied, " planned"))
	b.text(key, key+".value", "svg:text", s.held, "y", num(y), "class", "value")
}

// notesAt returns the y coordinates of the two lines of words that belong to a node. They are outside the ring, so that no
// link crosses them, and clear of the votes, which are always above a node.
func (s *seenNode) notesAt() (note, detail float64) {
	if !s.above {
		return s.radius + 25, s.radius + 39
	}
	up := -s.radius - 16
	if s.all > 0 {
		up -= 12
	}
	if s.detail == "" {
		return up, 0
	}
	return up - 14, up
}

// These are the smallest radii at which a node has room for its role, and for its term.
const (
	radiusRole = 20
	radiusTerm = 13
)

// smallText shows what fits into a small node: its name, its term, because colour alone would not identify it, and
// if possible its role.
func (b *builder) smallText(key string, s seenNode) {
	if s.radius < radiusTerm {
		b.text(key, key+".name", "svg:text", s.name, "y", "4", "class", "name small")
		return
	}
	if s.radius >= radiusRole {
		b.text(key, key+".name", "svg:text", s.name+" ", "y", "-5", "class", "name small")
		b.text(key, key+".role", "svg:text", s.role+" ", "y", "5", "class", "role small")
		b.text(key, key+".term", "svg:text", s.term, "y", "14", "class", "term small")
		return
	}
	b.text(key, key+".name", "svg:text", s.name+" ", "y", "0", "class", "name small")
	b.text(key, key+".term", "svg:text", s.term, "y", "10", "class", "term small")
}

// writeBars draws a bar next to a node for each write that its disk has not finished, up to four. The keys of the
// bars begin with prefix.
func (b *builder) writeBars(parent, prefix string, radius float64, writes int) {
	for i := range min(writes, 4) {
		b.add(parent, fmt.Sprintf("%s.%d", prefix, i), "svg:rect",
			"x", num(radius+12), "y", num(-14+float64(i)*9), "width", "13", "height", "6.5", "rx", "1.5", "class", "write")
	}
}

// rim returns the radius of the timer's arc.
func (l layout) rim() float64 { return l.radius + (l.reach-l.radius)*0.6 }

// votes draws dots on a candidate's rim for the granted, refused and missing votes.
func (b *builder) votes(key string, s seenNode) {
	for i := range s.all {
		class := "vote wanted"
		switch {
		case i < s.granted:
			class = "vote granted"
		case i < s.granted+s.refused:
			class = "vote refused"
		}
		angle := (float64(i) - float64(s.all-1)/2) * min(0.34, 2.4/float64(s.all))
		r := stage.NodeReach(s.radius) + 6
		x, y := r*math.Sin(angle), -r*math.Cos(angle)
		b.add(key, fmt.Sprintf("%s.vote.%d", key, i), "svg:circle", "cx", num(x), "cy", num(y), "r", "4.5", "class", class)
	}
}

// timer draws the remaining part of a node's timer as an arc, clockwise from the top. The arc is a dash that gets shorter.
func (b *builder) timer(m *app.Model, l layout, n *view.Node, longest core.Time) {
	left := timerLeft(n, m.Session.Clock, longest)
	if left <= 0 {
		return
	}
	key := "timer." + strconv.FormatUint(uint64(n.ID), 10)
	at, r := l.node(n.ID), l.rim()
	type stamp struct {
		at   point
		r    float64
		term core.Term
		kind bool
	}
	dash := []Attr{{"stroke-dasharray", strconv.FormatFloat(left, 'f', 4, 64) + " 1"}}
	moving(b, key, stamp{at, r, n.Term, n.Timer.Election}, dash, func() {
		b.add(RootNodes, key, "svg:circle", "r", num(r), "pathLength", "1", "class", "timer "+termClass(n.Term)+when(!n.Timer.Election, " beat"),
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

// timerLeft returns the remaining part of a node's timer, from 0 to 1. All election timeouts have the same scale, so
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

func writesWaiting(n *view.Node) int {
	count := 0
	for _, op := range n.Pending {
		if op.Thread == view.ThreadAppend {
			count++
		}
	}
	return count
}

// nodeLabel returns the accessible name of a node: the words in its picture, in their order, and whether it is a voter.
func nodeLabel(n *view.Node, s *seenNode) string {
	words := []string{s.name, s.role, s.term, s.note, s.detail}
	if s.radius < radiusRole && s.radius >= radiusTerm {
		words[1], words[2] = words[2], words[1]
	}
	if n.Up && n.Standing == view.StandingVoter {
		words = append(words, n.Standing)
	}
	return strings.Join(slices.DeleteFunc(words, func(w string) bool { return w == "" }), " ")
}

// nodeNote returns the first line of words next to a node.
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
		if len(n.Membership.Outgoing) > 0 { // It needs a majority of each configuration.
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

// nodeDetail returns the second line: anything unusual about the node.
func nodeDetail(m *app.Model, n *view.Node) string {
	switch {
	case !n.Up:
		return ""
	case n.Campaign != nil && len(n.Campaign.Refused) > 0: // On the first line, this would cover the next node.
		return fmt.Sprintf("%d refused", len(n.Campaign.Refused))
	case n.Standing != view.StandingVoter && n.Standing != "": // "" is unknown
		return n.Standing
	case len(n.Membership.Outgoing) > 0:
		return "joint configuration"
	case n.ClockSpeed != 0:
		return "clock at " + n.ClockSpeed.String()
	case n.DiskHangs:
		return "disk " + n.DiskText()
	case n.DiskSpeed != 0:
		return "disk at " + n.DiskText()
	case writesWaiting(n) > 0:
		return "writing"
	case len(n.Pending) > 0:
		return "applying"
	case n.Ready:
		return "ready"
	case n.Role == core.Follower.String() && n.Vote != 0 && n.Leader == 0:
		if len(m.Session.Frame.Nodes) >= stage.Many {
			return "vote: " + nameOf(m, n.Vote)
		}
		return "voted for " + nameOf(m, n.Vote)
	}
	return ""
}

// lost shows the writes that a node loses when it crashes: in that event, their bars fall off the node.
func (b *builder) lost(m *app.Model, l layout) {
	for i := range m.Session.Before.Nodes {
		was := &m.Session.Before.Nodes[i]
		is, ok := m.Session.Frame.Node(was.ID)
		if !ok || !was.Up || is.Up || m.Session.Frame.Event != m.Session.Before.Event+1 {
			continue
		}
		writes := writesLost(was, is)
		if writes == 0 {
			continue
		}
		key := fmt.Sprintf("lost.%d.%d", was.ID, m.Session.Frame.Event)
		at := l.node(was.ID)
		type stamp struct {
			at     point
			radius float64
			term   core.Term
			writes int
		}
		b.in(key, stamp{at, l.radius, was.Term, writes}, func() {
			b.add(RootOver, key, "svg:g", "class", "lost "+termClass(was.Term), "transform", translate(at))
			b.writeBars(key, key, l.radius, writes)
		})
	}
}

// writesLost counts the writes that were waiting when a node crashed and are not on its disk. A disk writes in
// order, so a write that is on it proves that the earlier ones are, too.
func writesLost(was, is *view.Node) int {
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
