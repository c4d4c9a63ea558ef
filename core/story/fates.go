package story

import (
	"cmp"
	"slices"
	"strconv"

	"glassraft/core"
	"glassraft/core/internal/nodeset"
	"glassraft/core/say"
	"glassraft/fsm"
)

const nobodyTold say.Text = "nobody was told “ok”"

// join joins two parts of a cause, of which either may be empty.
func join(first, second string) string { return say.Join("{first}; {second}", first, second) }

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
		leftNoEntry := r.vanished && !r.appended()
		awaitsFate := r.result.Outcome == core.InDoubt && !r.toldFate && !leftNoEntry
		return r.toldResult && !awaitsFate
	})
}

func (n *Narrator) tellAnswer(r *request) {
	asked, response := r.id.Node.String(), r.result.Response
	switch r.kind {
	case core.KindProposeConfChange:
		return // tellMembership has told it
	case core.KindRead:
		f := fate{one: "{request} returned nothing", many: wereAnswered, hasResult: true}
		if response.Status == fsm.StatusValue {
			f = returned(response)
		}
		n.tellRequest(r, f, join(say.Fill("{node} answered", asked), n.describeOvertakenRead(r)))
		return
	}
	for i := range n.requests.committed {
		if w := &n.requests.committed[i]; w.id == r.id {
			w.answered = response.Status == fsm.StatusOK
		}
	}
	cause := say.Fill(pick(r.forwarded(), "{node} forwarded it to {leader}", "{node} answered"), asked, r.leader)
	state := n.node(r.id.Node).State()
	hasNewLeader := state.Leader != 0 && state.Term > r.entry.Term
	switch {
	case r.repeated:
		n.tellRequest(r, fate{one: "{request} was answered", many: wereAnswered}, "its session shows that it is a retry")
	case response.Status == fsm.StatusOK && r.toldStuck && hasNewLeader:
		n.tellRequest(r, done, say.Fill("it survived in the new leader’s log, so {node} answered", asked))
	case response.Status == fsm.StatusOK:
		n.tellRequest(r, done, join(cause, n.copiesText(r)))
	case response.Status == fsm.StatusValue:
		n.tellRequest(r, returned(response), cause)
	case response.Status == fsm.StatusNotFound:
		n.tellRequest(r, fate{one: "{request} found nothing", many: "{requests} found nothing"}, cause)
	default:
		n.tellRequest(r, fate{one: "{request} changed nothing", many: "{requests} changed nothing"}, say.Fill("the answer was “{answer}”", say.Verbatim(clip(response.String()))))
	}
}

// copiesText returns "it is on 3 of 5". It gives no count for a request with several entries, because only the first is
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
	// Translators: the entry is on so many of the voters’ disks.
	return say.Fill("it is on {copies} of {total}", copies, len(m.Voters))
}

// tellFateOfEntry tells that an entry without an answer was committed, or never will be, and reports whether it did. While
// the client waits, it says nothing until the entry is overwritten where the client would look for it.
func (n *Narrator) tellFateOfEntry(r *request) bool {
	waiting := r.result.Outcome == core.Pending
	switch doomed := n.requests.isDoomed(r); {
	case r.committed && !waiting && r.toldResult:
		// Translators: follows "{request} was committed".
		n.tellRequest(r, fate{one: "{request} was committed after all", many: "{requests} were committed after all"}, say.Fill("but {reason}", nobodyTold))
	case r.committed && !waiting:
		n.tellRequest(r, fate{one: "{request} was committed", many: "{requests} were committed"}, say.Fill("but {reason}", join(n.whyNoAnswer(r), nobodyTold)))
	case !doomed || waiting && !r.erased.Has(r.leader) && !r.erased.Has(r.id.Node):
		return false
	case r.erased != 0:
		// Translators: {source} is, for example, "S3’s log".
		n.tellRequest(r, fate{one: "{request} was overwritten", many: "{requests} were overwritten"}, join(say.Fill("{source} replaced it", r.erasedBy), nobodyTold))
	default:
		f := fate{one: "{request} is lost", many: "{requests} are lost", isLost: true}
		if r.forwarded() { // A copy of it may still get another entry.
			f = fate{one: "{request} lost its place in the log", many: "{requests} lost their place in the log"}
		}
		n.tellRequest(r, f, join(say.Text("a newer leader committed without it"), nobodyTold))
	}
	return true
}

// tellNoAnswer tells that a request was refused or is in doubt.
func (n *Narrator) tellNoAnswer(r *request) {
	switch {
	case r.mishap.fate.one != "" && (r.result.Outcome == core.Refused || r.mishap.fate != refused):
		n.tellRequest(r, r.mishap.fate, r.mishap.cause)
	case r.result.Outcome == core.InDoubt:
		n.tellRequest(r, fate{one: "{request} is in doubt", many: "{requests} are in doubt"}, n.whyNoAnswer(r))
	case r.kind == core.KindRead:
		n.tellRequest(r, fate{one: "{request} failed", many: "{requests} failed"}, n.whyNoAnswer(r))
	default:
		n.tellRequest(r, refused, n.whyNoAnswer(r))
	}
}

// whyNoAnswer says why a request has ended without an answer in the current event.
func (n *Narrator) whyNoAnswer(r *request) string {
	switch asked := r.id.Node.String(); {
	case !n.node(r.id.Node).Up():
		return say.Fill("{node} went down before it answered", asked)
	case r.appended() && n.had(core.KindSnapshotInstalled):
		return say.Fill("{node} got a snapshot instead of the entry", asked)
	}
	return say.Edit(r.result.Reason, oneLine)
}

func (n *Narrator) tellAppendedAgain(name string) {
	f := n.repeat(foldKey{subject: "appended again"}, 0)
	text := pick(f.count == 1, say.Fill("{request} was appended again", name), say.Fill("Forwarded requests were appended again {count} times", f.count))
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
			n.tellRequest(r, fate{one: "{request} got no answer", many: "{requests} got no answer"}, say.Fill("{leader} stopped leading before a majority confirmed it", r.leader))
			continue
		}
		if r.toldStuck {
			continue
		}
		if at, cause := n.whyStuck(r, &known); at != 0 {
			r.toldStuck = true
			n.tellRequest(r, stuckAt(at), cause)
		}
	}
}

// isAbandonedRead reports whether a read waits at a node that no longer leads.
func (n *Narrator) isAbandonedRead(r *request) bool {
	leader := n.node(r.leader)
	if r.kind != core.KindRead || r.committed || leader == nil {
		return false
	}
	if leader.IsLeader() && leader.State().Term >= r.term {
		return false
	}
	carries := func(m *core.Message) bool {
		id, _ := m.ReadOf()
		return id == r.id
	}
	mayStillSend := slices.ContainsFunc(n.cluster.Nodes(), (*core.Node).HasReady)
	return !mayStillSend && !slices.ContainsFunc(n.cluster.InFlight(), carries)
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
	committed := pick(writing && r.committed, "it is committed", "")
	const but say.Text = "{clause}, but {reason}"
	switch {
	case asked.Frozen():
		return asked.ID(), say.Join(but, committed, frozenText(asked))
	case asked.DiskHangs() && r.appended() && !r.isOnDisk(asked):
		return asked.ID(), say.Join(but, committed, say.Fill("{node}’s disk hangs", asked.ID()))
	case leader == nil || !leader.IsLeader() || leader.State().Term != cmp.Or(r.entry.Term, r.term):
		return 0, ""
	case r.appended() && asked.State().Term > r.entry.Term:
		return 0, "" // a newer leader decides
	case r.committed:
		if writing && asked.State().Commit < r.entry.Index && n.actions.links.cut[r.leader].Has(asked.ID()) {
			return asked.ID(), say.Join(but, committed, say.Fill("{node} is cut off from {leader}", asked.ID(), r.leader))
		}
		return 0, ""
	case r.forwarded() && !r.appended() && n.isBlocked(asked.ID(), r.leader):
		return 0, "" // the story will tell that it is lost
	case r.appended() && leader.State().Commit >= r.entry.Index:
		return 0, "" // the news may be on its way
	case leader.Frozen():
		return r.leader, frozenText(leader)
	case writing && !r.appended():
		return 0, ""
	case !writing && (needsNoConfirmation(leader) || leader.HasReady()):
		return 0, ""
	}
	if known.leader != r.leader || known.writing != writing {
		*known = leaderReach{r.leader, writing, n.reachOf(leader, writing)}
	}
	if known.majority() || known.suffice(known.able|n.alreadyAnswered(r, leader)) {
		return 0, ""
	}
	if r.forwarded() {
		return r.leader, say.Fill("{node} forwarded it, but {leader} reaches {share}", asked.ID(), r.leader, known.share())
	}
	// Translators: {share} is, for example, "only 2 of 5", which counts voters.
	return r.leader, say.Fill("{leader} reaches {share}", r.leader, known.shortage())
}

// needsNoConfirmation reports whether a leader serves reads without asking a majority.
func needsNoConfirmation(leader *core.Node) bool {
	return leader.Options().LeaseReads || lacks(leader, core.RuleReadMajority)
}

// alreadyAnswered returns the nodes that may count for a request even if the leader can no longer reach them, because their
// answer has arrived or is on its way.
func (n *Narrator) alreadyAnswered(r *request, leader *core.Node) (nodes nodeset.Set) {
	for _, m := range n.cluster.InFlight() {
		if m.Lost() {
			continue
		}
		reachesLeader := m.To() == r.leader && !n.actions.links.cut[m.From()].Has(r.leader)
		if reachesLeader && (r.kind == core.KindRead || r.holders.Has(m.From())) {
			nodes = nodes.With(m.From())
		}
		if m.From() == r.leader && n.losesAll(r.leader, m.To()) && !n.isBlocked(m.To(), r.leader) {
			nodes = nodes.With(m.To()) // it was sent while the link still worked
		}
	}
	for _, node := range n.cluster.Nodes() {
		// A node that is in a later term, or hears no more from the leader, still sends the answers that it has queued.
		isOutOfReach := node.State().Term > leader.State().Term || n.losesAll(r.leader, node.ID())
		if isOutOfReach && willSendQueuedWork(node) && !n.isBlocked(node.ID(), r.leader) {
			nodes = nodes.With(node.ID())
		}
	}
	for id, progress := range leader.Progress() {
		if r.appended() && core.Index(progress.Match) >= r.entry.Index {
			nodes = nodes.With(id)
		}
	}
	return nodes
}

// willSendQueuedWork reports whether a node has a write or a Ready waiting, and is able to finish it.
func willSendQueuedWork(node *core.Node) bool {
	writes, _ := node.Pending()
	return !node.Frozen() && !node.DiskHangs() && (len(writes) > 0 || node.HasReady())
}

func frozenText(node *core.Node) string {
	return say.Fill(pick(node.Paused(), "{node} is paused", "{node}’s disk hangs"), node.ID())
}

// separateMax is the number of requests with the same fate that get an item each, between two turning points.
const separateMax = 4

// fate is what became of a request: the templates for one request and for many, and the value of their second name, if they have one.
type fate struct {
	one, many say.Text
	value     string

	hasResult bool // one names the answer. Such fates fold whatever the answer is.
	isLost    bool // see Item.Lost
}

// Translators: in the fates of requests, {request} is, for example, "x = 2" or "A read of x", and {requests} is "3 more writes".
const wereAnswered say.Text = "{requests} were answered"

var (
	done    = fate{one: "{request} is done", many: "{requests} are done"}
	refused = fate{one: "{request} was refused", many: "{requests} were refused"}
)

func returned(response core.Response) fate {
	return fate{one: "{request} returned {value}", many: wereAnswered, value: clip(response.String()), hasResult: true}
}

func stuckAt(id core.NodeID) fate {
	return fate{one: "{request} is stuck at {node}", many: "{requests} are stuck at {node}", value: id.String()}
}

func (n *Narrator) tellRequest(r *request, what fate, cause say.Text) {
	var counted, further say.Text = "{count} writes", "{count} more writes"
	switch r.kind {
	case core.KindRead:
		counted, further = "{count} reads", "{count} more reads"
	case core.KindProposeConfChange:
		counted, further = "{count} changes", "{count} more changes"
	}
	value, key := say.Verbatim(what.value), foldKey{subject: counted, detail: what.many}
	if !what.hasResult {
		key.detail += what.value
	}
	f, item := n.repeat(key, 0), Item{Cause: cause}
	if more := f.count - separateMax; more > 1 {
		last := r.name
		if what.hasResult {
			last = say.Fill(what.one, last, value)
		}
		item.Text, item.Cause = say.Fill(what.many, say.Fill(further, more), value), say.Fill("the last: {event}", last)
		n.retell(f, item)
		return
	}
	item.Text = say.Fill(what.one, r.subject(), value)
	if what.isLost {
		item.Lost = r.subject()
	}
	if f.count <= separateMax {
		f = n.repeat(foldKey{subject: item.Text, detail: cause}, 0)
		if f.item != n.story.Len()-1 {
			f.item, f.count = -1, 1 // only equal lines in a row fold
		}
		if f.count > 1 {
			item.Text, item.Lost = say.Fill("{what} ({detail})", item.Text, say.Fill(counted, f.count)), ""
		}
	}
	n.retell(f, item)
}

// tellClientDone counts the operations of the simulated clients.
func (n *Narrator) tellClientDone(fx core.ClientDone) {
	answered := fx.Result.Outcome == core.Answered
	f := n.repeat(foldKey{subject: "clients", detail: strconv.FormatBool(answered)}, 0)
	if answered {
		n.retell(f, Item{Text: say.Count(f.count, "The clients got {n} answer", "The clients got {n} answers")})
		return
	}
	if fx.Result.Outcome == core.InDoubt {
		f.doubts++
	}
	var parts []string
	if f.doubts > 0 {
		// Translators: counts requests.
		parts = append(parts, say.Fill("{count} in doubt", f.doubts))
	}
	if f.count > f.doubts {
		// Translators: counts requests.
		parts = append(parts, say.Fill("{count} without any effect", f.count-f.doubts))
	}
	n.retell(f, Item{Text: say.Count(f.count, "The clients gave up on {n} request", "The clients gave up on {n} requests"), Cause: clauses(parts...)})
}

// tellLogRepair tells that a node has replaced entries with a leader's.
func (n *Narrator) tellLogRepair(fx core.EntriesAppended) {
	if fx.Replaced == 0 || n.event.Kind() == core.KindForceNewCluster {
		return
	}
	leader := n.authorOfLog(n.node(fx.Node))
	cause := say.Fill(pick(leader == 0, "a conflict with the leader’s log", "a conflict with {leader}’s log"), leader)
	hadEveryEntry := fx.Overwritten-fx.Replaced == len(fx.Entries)
	if hadEveryEntry && lacks(n.node(fx.Node), core.RuleConflictOnlyCut) {
		cause = say.Text("nothing conflicted, but an append request ended earlier")
	}
	f := n.repeat(foldKey{subject: "repair", node: leader, detail: cause}, fx.Node)
	text := say.Fill("{nodes} discarded entries", listOf(f.nodes))
	if f.count == 1 {
		text = say.Count(fx.Replaced, "{node} discarded {n} entry", "{node} discarded {n} entries", listOf(f.nodes))
	}
	n.retell(f, Item{Text: text, Cause: cause})
}
