package story

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/internal/english"
	"glassraft/fsm"
)

const nobodyTold = "nobody was told “ok”"

// join joins two parts of a cause, of which the first may be empty.
func join(first, second string) string { return strings.TrimPrefix(first+"; "+second, "; ") }

// settleRequests tells what the current event has decided, and stops following the requests that have nothing more to tell.
func (n *Narrator) settleRequests() {
	s := &n.requests
	if !s.changed {
		return
	}
	s.changed = false
	for i := range s.open {
		r := &s.open[i]
		ended := r.result.Outcome != core.Pending && !r.toldResult
		switch {
		case ended && r.result.Outcome == core.Answered:
			n.tellAnswer(r)
		case r.toldFate:
		case r.kind != core.KindRead && n.tellFateOfEntry(r):
			r.toldFate = true
		case ended:
			n.tellNoAnswer(r)
		}
		r.toldResult, r.mishap = r.result.Outcome != core.Pending, mishap{}
	}
	s.open = slices.DeleteFunc(s.open, func(r request) bool {
		return r.toldResult && (r.toldFate || r.vanished && !r.appended() || r.result.Outcome != core.InDoubt)
	})
}

func (n *Narrator) tellAnswer(r *request) {
	asked, response := r.id.Node.String(), r.result.Response
	switch r.kind {
	case core.KindProposeConfChange:
		return // tellMembership has told it
	case core.KindRead:
		n.tellRequest(r, "returned "+pick(response.Status == fsm.StatusValue, clip(response.String()), "nothing"), asked+" answered")
		return
	}
	for i := range n.requests.committed {
		if w := &n.requests.committed[i]; w.id == r.id {
			w.answered = response.Status == fsm.StatusOK
		}
	}
	cause := pick(r.forwarded(), asked+" forwarded it to "+r.leader.String(), asked+" answered")
	switch {
	case r.repeated:
		n.tellRequest(r, "was answered", "its session shows that it is a retry")
	case response.Status == fsm.StatusOK && r.toldStuck && n.node(r.id.Node).State().Leader != 0 && n.node(r.id.Node).State().Term > r.entry.Term:
		n.tellRequest(r, "is done", "it survived in the new leader’s log, so "+asked+" answered")
	case response.Status == fsm.StatusOK:
		n.tellRequest(r, "is done", cause+n.copiesText(r))
	case response.Status == fsm.StatusValue:
		n.tellRequest(r, "returned "+clip(response.String()), cause)
	case response.Status == fsm.StatusNotFound:
		n.tellRequest(r, "found nothing", cause)
	default:
		n.tellRequest(r, "changed nothing", "the answer was “"+clip(response.String())+"”")
	}
}

// copiesText returns "; it is on 3 of 5". It gives no count for a request with several entries, because only the first is
// followed.
func (n *Narrator) copiesText(r *request) string {
	m := n.node(r.id.Node).Membership()
	if r.copied || m.Joint() || len(m.Voters) < 2 {
		return ""
	}
	copies := 0
	for _, id := range m.Voters {
		if node := n.node(id); node != nil && r.isOnDisk(node) {
			copies++
		}
	}
	return fmt.Sprintf("; it is on %d of %d", copies, len(m.Voters))
}

// tellFateOfEntry tells that an entry without an answer was committed, or never will be, and reports whether it did. While
// the client waits, it says nothing until the entry is overwritten where the client would look for it.
func (n *Narrator) tellFateOfEntry(r *request) bool {
	waiting := r.result.Outcome == core.Pending
	switch doomed := n.requests.isDoomed(r); {
	case r.committed && !waiting && r.toldResult:
		n.tellRequest(r, "was committed after all", "but "+nobodyTold)
	case r.committed && !waiting:
		n.tellRequest(r, "was committed", "but "+join(n.whyNoAnswer(r), nobodyTold))
	case !doomed || waiting && !r.erased.has(r.leader) && !r.erased.has(r.id.Node):
		return false
	case r.erased != 0:
		n.tellRequest(r, "was overwritten", r.erasedBy+" replaced it; "+nobodyTold)
	default:
		// A copy of a forwarded request may still get another entry.
		n.tellRequest(r, pick(r.forwarded(), "lost its place in the log", "is lost"), "a newer leader committed without it; "+nobodyTold)
	}
	return true
}

// tellNoAnswer tells that a request was refused or is in doubt.
func (n *Narrator) tellNoAnswer(r *request) {
	switch {
	case r.mishap.fate != "" && (r.result.Outcome == core.Refused || r.mishap.fate != "was refused"):
		n.tellRequest(r, r.mishap.fate, r.mishap.cause)
	case r.result.Outcome == core.InDoubt:
		n.tellRequest(r, "is in doubt", n.whyNoAnswer(r))
	default:
		n.tellRequest(r, pick(r.kind == core.KindRead, "failed", "was refused"), n.whyNoAnswer(r))
	}
}

// whyNoAnswer says why a request has ended without an answer in the current event.
func (n *Narrator) whyNoAnswer(r *request) string {
	switch asked := r.id.Node.String(); {
	case !n.node(r.id.Node).Up():
		return asked + " went down before it answered"
	case r.appended() && n.had(core.KindSnapshotInstalled):
		return asked + " got a snapshot instead of the entry"
	}
	return oneLine(r.result.Reason)
}

func (n *Narrator) tellAppendedAgain(name string) {
	f := n.repeat(foldKey{subject: "appended again"}, 0)
	text := pick(f.count == 1, name+" was appended again", fmt.Sprintf("Forwarded requests were appended again %d times", f.count))
	n.retell(f, Item{Text: text, Cause: "the network duplicated the forwarded message"})
}

// tellStuckRequests tells once for each waiting request that it can't continue.
func (n *Narrator) tellStuckRequests() {
	var known leaderReach
	for i := range n.requests.open {
		r := &n.requests.open[i]
		if r.toldResult || r.toldFate {
			continue
		}
		if n.isAbandonedRead(r) {
			r.toldFate = true
			n.tellRequest(r, "got no answer", r.leader.String()+" stopped leading before a majority confirmed it")
			continue
		}
		if r.toldStuck {
			continue
		}
		if at, cause := n.whyStuck(r, &known); at != 0 {
			r.toldStuck = true
			n.tellRequest(r, "is stuck at "+at.String(), cause)
		}
	}
}

// isAbandonedRead reports whether a read waits at a node that no longer leads.
func (n *Narrator) isAbandonedRead(r *request) bool {
	leader := n.node(r.leader)
	if r.kind != core.KindRead || r.committed || leader == nil || leader.IsLeader() && leader.State().Term >= r.term {
		return false
	}
	carries := func(m *core.Message) bool { id, _ := m.ReadOf(); return id == r.id }
	return !slices.ContainsFunc(n.cluster.Nodes(), (*core.Node).HasReady) && !slices.ContainsFunc(n.cluster.InFlight(), carries)
}

// leaderReach caches the reach of a leader, which many waiting requests share.
type leaderReach struct {
	leader  core.NodeID
	writing bool
	reach
}

// whyStuck returns the node at which a waiting request is stuck, and why; or 0 if it may continue.
func (n *Narrator) whyStuck(r *request, known *leaderReach) (core.NodeID, string) {
	asked, leader, writing := n.node(r.id.Node), n.node(r.leader), r.kind != core.KindRead
	committed := pick(writing && r.committed, "it is committed, but ", "")
	switch {
	case asked.Frozen():
		return asked.ID(), committed + frozenText(asked)
	case asked.DiskHangs() && r.appended() && !r.isOnDisk(asked):
		return asked.ID(), committed + asked.ID().String() + "’s disk hangs"
	case leader == nil || !leader.IsLeader() || leader.State().Term != cmp.Or(r.entry.Term, r.term):
		return 0, ""
	case r.appended() && asked.State().Term > r.entry.Term:
		return 0, "" // a newer leader decides
	case r.committed:
		if writing && asked.State().Commit < r.entry.Index && n.actions.links.cut[r.leader].has(asked.ID()) {
			return asked.ID(), committed + asked.ID().String() + " is cut off from " + r.leader.String()
		}
		return 0, ""
	case r.forwarded() && !r.appended() && n.isBlocked(asked.ID(), r.leader):
		return 0, "" // the story will tell that it is lost
	case r.appended() && leader.State().Commit >= r.entry.Index:
		return 0, "" // the news may be on its way
	case leader.Frozen():
		return r.leader, frozenText(leader)
	case writing && !r.appended(), !writing && (leader.Options().LeaseReads || lacks(leader, core.RuleReadMajority) || leader.HasReady()):
		return 0, ""
	}
	if known.leader != r.leader || known.writing != writing {
		*known = leaderReach{r.leader, writing, n.reachOf(leader, writing)}
	}
	if known.majority() || shortList(known.membership, known.able|n.lateHelpers(r, leader)) == nil {
		return 0, ""
	}
	if r.forwarded() {
		return r.leader, fmt.Sprintf("%v forwarded it, but %v reaches %s", asked.ID(), r.leader, known.share())
	}
	return r.leader, r.leader.String() + " reaches " + known.shortage()
}

// lateHelpers returns the nodes that may count for a request even if the leader can no longer reach them, because they have
// answered already.
func (n *Narrator) lateHelpers(r *request, leader *core.Node) (helpers nodeSet) {
	for _, m := range n.cluster.InFlight() {
		if m.To() == r.leader && !m.Lost() && !n.actions.links.cut[m.From()].has(r.leader) && (r.kind == core.KindRead || r.holders.has(m.From())) {
			helpers = helpers.with(m.From())
		}
		if m.From() == r.leader && !m.Lost() && n.losesAll(r.leader, m.To()) && !n.isBlocked(m.To(), r.leader) {
			helpers = helpers.with(m.To()) // it was sent while the link still worked
		}
	}
	for _, node := range n.cluster.Nodes() {
		// A node that is in a later term, or hears no more from the leader, still sends the answers that it has queued.
		writes, _ := node.Pending()
		if (node.State().Term > leader.State().Term || n.losesAll(r.leader, node.ID())) && !node.Frozen() && !node.DiskHangs() &&
			(len(writes) > 0 || node.HasReady()) && !n.isBlocked(node.ID(), r.leader) {
			helpers = helpers.with(node.ID())
		}
	}
	for id, progress := range leader.Progress() {
		if r.appended() && core.Index(progress.Match) >= r.entry.Index {
			helpers = helpers.with(id)
		}
	}
	return helpers
}

func frozenText(node *core.Node) string {
	return node.ID().String() + pick(node.Paused(), " is paused", "’s disk hangs")
}

// separateMax is the number of requests with the same fate that get an item each, between two turning points.
const separateMax = 4

// tellRequest tells a fate, such as "is done".
func (n *Narrator) tellRequest(r *request, fate, cause string) {
	noun, common := "write", fate
	switch r.kind {
	case core.KindRead:
		noun = "read"
	case core.KindProposeConfChange:
		noun = "change"
	}
	if strings.HasPrefix(fate, "returned ") {
		common = "was answered"
	}
	f := n.repeat(foldKey{subject: noun, detail: common}, 0)
	item := Item{Text: r.name + " " + fate, Cause: cause}
	switch more := f.count - separateMax; {
	case more < 1:
		if f = n.repeat(foldKey{subject: item.Text, detail: cause}, 0); f.item != n.story.Len()-1 {
			f.item, f.count = -1, 1 // only equal lines in a row fold
		}
		item.Text += pick(f.count > 1, fmt.Sprintf(" (%d %ss)", f.count, noun), "")
	case more > 1:
		item.Text = english.Count(more, "more "+noun) + " " + pluralFate(common)
		item.Cause = "the last: " + pick(r.kind == core.KindPropose, r.name, strings.ToLower(r.name[:1])+r.name[1:]) + pick(common == fate, "", " "+fate)
	}
	n.retell(f, item)
}

func pluralFate(fate string) string {
	switch verb, rest, _ := strings.Cut(fate, " "); verb {
	case "is":
		return "are " + rest
	case "was":
		fate = "were " + rest
	}
	return strings.Replace(fate, " its ", " their ", 1)
}

// tellClientDone counts the operations of the simulated clients.
func (n *Narrator) tellClientDone(fx core.ClientDone) {
	answered := fx.Result.Outcome == core.Answered
	f := n.repeat(foldKey{subject: "clients", detail: pick(answered, "answered", "failed")}, 0)
	if answered {
		n.retell(f, Item{Text: "The clients got " + english.Count(f.count, "answer")})
		return
	}
	if fx.Result.Outcome == core.InDoubt {
		f.doubts++
	}
	var parts []string
	if f.doubts > 0 {
		parts = append(parts, fmt.Sprintf("%d in doubt", f.doubts))
	}
	if f.count > f.doubts {
		parts = append(parts, fmt.Sprintf("%d without any effect", f.count-f.doubts))
	}
	n.retell(f, Item{Text: "The clients gave up on " + english.Count(f.count, "request"), Cause: strings.Join(parts, ", ")})
}

// tellLogRepair tells that a node has replaced entries with a leader's.
func (n *Narrator) tellLogRepair(fx core.EntriesAppended) {
	if fx.Replaced == 0 || n.event.Kind() == core.KindForceNewCluster {
		return
	}
	leader := n.authorOfLog(n.node(fx.Node))
	cause := "a conflict with " + pick(leader == 0, "the leader", leader.String()) + "’s log"
	if lacks(n.node(fx.Node), core.RuleConflictOnlyCut) && fx.Overwritten-fx.Replaced == len(fx.Entries) { // the disk had every entry
		cause = "nothing conflicted, but an append request ended earlier"
	}
	f := n.repeat(foldKey{subject: "repair", node: leader, detail: cause}, fx.Node)
	n.retell(f, Item{
		Text:  f.nodes.String() + " discarded " + pick(f.count == 1, english.Count(fx.Replaced, "entry"), "entries"),
		Cause: cause,
	})
}
