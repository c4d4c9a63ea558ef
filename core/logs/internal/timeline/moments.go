package timeline

import (
	"cmp"
	"slices"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
	"glassraft/core/logs/internal/wording"
	"glassraft/core/logs/recording"
)

// timelineEvent is one event on a member's timeline. Exactly one of the fields after member is set.
type timelineEvent struct {
	at           record.Time
	member       *analysis.Member
	fact         *fact.Fact
	absenceStart *analysis.Absence // the absence that begins with this event
	absenceEnd   *analysis.Absence // the absence that ends with this event
	stallStart   *fact.Fact        // the fact that reports the slow write or pause that begins with this event
	peerReport   *fact.Fact        // a peer's fact about this member, whose own log is missing
}

// recorder turns timeline events into the moments of a recording.
type recorder struct {
	*wording.Voice

	out           *recording.Recording
	first         record.Time // the time of the first moment
	states        []recording.State
	replaying     map[*analysis.Member]bool // the members that have just started and are logging old membership changes again
	latestRequest map[[2]core.NodeID]int    // the index in Requests of the latest request from one node to another
	nodeIDs       map[fact.ID]core.NodeID   // the node number of each member
	lastLedTerm   map[core.NodeID]core.Term // the term that each node led last
}

// Moments returns all events in a cluster as a recording.
func Moments(v *wording.Voice) *recording.Recording { return newRecorder(v).out }

// ForPage returns the recording and the chart for the web app. Unlike Moments, it adds a final moment, shortens host
// names, and limits the number of moments.
func ForPage(v *wording.Voice) (*recording.Recording, recording.Chart) {
	r := newRecorder(v)
	r.addEnd()
	r.out.Names = withoutDomain(r.out.Names)
	return truncateRecording(r.out, momentsMax), drawChart(v, r.first)
}

// newRecorder returns a recorder that has recorded all events of a cluster.
func newRecorder(v *wording.Voice) *recorder {
	r := &recorder{
		Voice:         v,
		out:           &recording.Recording{},
		replaying:     map[*analysis.Member]bool{},
		latestRequest: map[[2]core.NodeID]int{},
		nodeIDs:       map[fact.ID]core.NodeID{},
		lastLedTerm:   map[core.NodeID]core.Term{},
	}
	for _, m := range r.Cluster.Members[:min(len(r.Cluster.Members), core.NodesMax)] {
		r.out.Names = append(r.out.Names, m.Name)
		r.states = append(r.states, recording.State{Up: true})
		r.nodeIDs[m.ID] = core.NodeID(len(r.states))
	}
	for _, event := range r.timelineEvents() {
		if n := r.nodeIDs[event.member.ID]; n > 0 {
			r.add(n, event)
		}
	}
	for i := range r.out.Requests {
		if q := &r.out.Requests[i]; q.Arrived < 0 {
			q.Arrived = len(r.out.Moments)
		}
	}
	return r
}

// addEnd appends a moment for the end of the logs, at which nothing changes.
func (r *recorder) addEnd() {
	if len(r.out.Moments) == 0 {
		return
	}
	last := r.out.Moments[len(r.out.Moments)-1]
	n := last.Mark.Node
	end := recording.Moment{At: max(last.At, core.Time(r.Cluster.End-r.first)), Clock: r.FormatTimeAmong(r.Cluster.Neighbours, r.Cluster.End, true), Sentence: "The logs end.", State: r.states[n-1]}
	end.Mark = r.mark(n, end.State, end.State)
	for i := range r.out.Requests {
		if q := &r.out.Requests[i]; q.Arrived == len(r.out.Moments) {
			q.Arrived++ // The request never arrived, so keep Arrived equal to len(Moments).
		}
	}
	r.out.Moments = append(r.out.Moments, end)
}

// timelineEvents returns all events of the timeline, sorted by time.
func (r *recorder) timelineEvents() (all []timelineEvent) {
	for _, f := range r.Cluster.Facts {
		m := r.Cluster.ByID[f.Member]
		if m == nil || f.Kind == fact.BecameFollower && isStartupFollowerLine(m, f) {
			continue
		}
		if peer := r.Cluster.ByID[f.Peer]; peer != nil && !peer.HasLog {
			all = append(all, timelineEvent{at: f.At, member: peer, peerReport: f})
		}
		all = append(all, timelineEvent{at: f.At, member: m, fact: f})
		if f.Took >= r.Cluster.StallMin() && (f.Kind == fact.SlowDisk || f.Kind == fact.LateHeartbeat) {
			all = append(all, timelineEvent{at: f.At - f.Took, member: m, stallStart: f})
		}
	}
	for _, a := range r.Cluster.Absences {
		all = append(all, timelineEvent{at: a.From, member: a.Member, absenceStart: a})
		if a.Returned {
			all = append(all, timelineEvent{at: a.To, member: a.Member, absenceEnd: a})
		}
	}
	slices.SortStableFunc(all, func(a, b timelineEvent) int { return cmp.Compare(a.at, b.at) })
	return all
}

// isStartupFollowerLine reports whether a "became follower" line is only part of a process start, which is
// the case if the newRaft line follows it.
func isStartupFollowerLine(m *analysis.Member, f *fact.Fact) bool {
	isStart := func(next *fact.Fact) bool { return next.Kind == fact.Started && next.Line == f.Line+1 }
	return slices.ContainsFunc(analysis.FactsBetween(m.Facts, f.At, f.At+10*record.Millisecond), isStart)
}

// add appends the moment for a timeline event, unless there is nothing to show.
func (r *recorder) add(n core.NodeID, event timelineEvent) {
	before := r.states[n-1]
	now := before
	sentence := r.apply(&now, n, event)
	r.states[n-1] = now
	if sentence == "" {
		return
	}
	if len(r.out.Moments) == 0 {
		r.first = event.at
	}
	f := cmp.Or(event.fact, event.stallStart, event.peerReport)
	m := recording.Moment{At: core.Time(event.at - r.first), Clock: r.FormatTimeAmong(r.Cluster.Neighbours, event.at, f != nil && f.Coarse), Sentence: sentence, Mark: r.mark(n, before, now), State: now}
	if event.absenceStart != nil {
		f = event.absenceStart.Disconnect
	}
	if f != nil {
		m.Lines = []recording.Line{r.LineOf(f)}
	}
	if event.fact != nil {
		r.trackVoteRequests(n, event.fact)
	}
	r.out.Moments = append(r.out.Moments, m)
}

// mark summarises a moment for the timeline.
func (r *recorder) mark(n core.NodeID, before, now recording.State) history.Mark {
	m := history.Mark{Node: n, Term: now.Term, Role: now.Role, Up: now.Up, Nodes: 1 << n}
	if before.Role != now.Role {
		m.Milestones |= history.RoleChanged
	}
	if before.Term != now.Term {
		m.Milestones |= history.TermChanged
	}
	if now.Role == core.Leader && now.Up && r.lastLedTerm[n] != now.Term {
		m.Milestones |= history.BecameLeader
		r.lastLedTerm[n] = now.Term
	}
	movedOn := now.Role != before.Role || now.Term != before.Term
	if before.KnowsRole && before.Role == core.Candidate && now.Role != core.Leader && movedOn {
		m.Milestones |= history.ElectionLost
	}
	switch {
	case before.Up && !now.Up:
		m.Milestones |= history.Crashed
	case !before.Up && now.Up:
		m.Milestones |= history.Restarted
	}
	if before.Voters != now.Voters || before.Learners != now.Learners {
		m.Milestones |= history.ConfigurationChanged
	}
	return m
}

// trackVoteRequests records when vote requests are sent and arrive. The fact's moment has not been
// appended yet.
func (r *recorder) trackVoteRequests(n core.NodeID, f *fact.Fact) {
	moment := len(r.out.Moments)
	if f.Kind == fact.BecameFollower || f.Kind == fact.BecameCandidate || f.Kind == fact.BecameLeader {
		for link := range r.latestRequest { // a node that changes its role abandons its outstanding requests
			if link[0] == n {
				r.markArrived(link[0], link[1], moment)
			}
		}
	}
	peer := r.nodeIDs[f.Peer]
	if peer == 0 || peer == n {
		return
	}
	switch f.Kind {
	case fact.AskedForVote:
		r.markArrived(n, peer, moment) // the new request supersedes the outstanding one
		r.latestRequest[[2]core.NodeID{n, peer}] = len(r.out.Requests)
		r.out.Requests = append(r.out.Requests, recording.Request{
			From: n, To: peer, Pre: f.PreVote, Term: core.Term(f.Term), Last: core.Index(f.Last.Index), Sent: moment, Arrived: -1,
		})
	case fact.Voted, fact.RefusedVote, fact.IgnoredVoteRequest:
		r.markArrived(peer, n, moment)
	case fact.GotVote, fact.GotRefusal:
		r.markArrived(n, peer, moment)
	}
}

func (r *recorder) markArrived(from, to core.NodeID, moment int) {
	if i, open := r.latestRequest[[2]core.NodeID{from, to}]; open && r.out.Requests[i].Arrived < 0 {
		r.out.Requests[i].Arrived = moment
	}
}

// momentsMax limits the number of moments in an account's timeline, because the web app cannot usefully show more.
const momentsMax = 50_000

// truncateRecording shortens a recording to its last count moments. It also keeps each node's latest moment
// before those, so that the node's state is still known.
func truncateRecording(r *recording.Recording, count int) *recording.Recording {
	skip := len(r.Moments) - count
	if skip <= 0 {
		return r
	}
	states := make([]*recording.Moment, len(r.Names))
	for i := range r.Moments[:skip] {
		states[r.Moments[i].Mark.Node-1] = &r.Moments[i]
	}
	short := &recording.Recording{Names: r.Names}
	for _, m := range states {
		if m != nil {
			short.Moments = append(short.Moments, *m)
		}
	}
	before := len(short.Moments)
	short.Moments = append(short.Moments, r.Moments[skip:]...)
	for i := range before {
		short.Moments[i].At = r.Moments[skip].At
	}
	for _, q := range r.Requests {
		if q.Sent >= skip {
			q.Sent, q.Arrived = q.Sent-skip+before, q.Arrived-skip+before
			short.Requests = append(short.Requests, q)
		}
	}
	return short
}
