package recording

import (
	"fmt"
	"slices"
	"sort"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/view"
)

// Recording is the timeline of one cluster, as far as its logs show it.
type Recording struct {
	Names    []string  // the nodes' names in the logs; Names[0] belongs to node 1
	Moments  []Moment  // sorted by time
	Requests []Request // sorted by Sent

	momentsByNode [][]int // the indexes of each node's moments, computed on first use
}

// Moment is one event on one node.
type Moment struct {
	At       core.Time // the time since the first moment
	Clock    string    // the time in the logs, such as "16:06:15.340"; with the date if they cover several days
	Sentence string
	Lines    []Line
	Mark     history.Mark // what the timeline shows for the event; Mark.Node is the node where it happened
	State    State        // the state of Mark.Node after the moment
}

// Line is the position of a line in a log file.
type Line struct {
	File   string
	Number int // the line number, from 1
}

// State is a node's state, as far as the logs show it. A zero value means unknown, unless a Knows field
// says otherwise.
type State struct {
	Up, Paused, DiskHangs bool
	Why                   string // why the node is down, if the logs say so

	KnowsRole bool
	Role      core.Role
	Term      core.Term

	KnowsVote   bool
	Vote        core.NodeID // 0 if the node has not voted in this term
	KnowsLeader bool
	Leader      core.NodeID // 0 if the node has no leader

	Last             core.LogID      // the last entry in the node's Raft log
	Granted, Refused history.NodeSet // for a candidate, the nodes that granted or refused their votes
	Needed           int             // votes needed to win

	Voters, Learners history.NodeSet
}

// Request is a vote request between two nodes.
type Request struct {
	From, To core.NodeID
	Pre      bool
	Term     core.Term
	Last     core.Index // the index of the last entry in the sender's Raft log
	Sent     int        // the index of the moment at which the request was sent
	Arrived  int        // the index of the moment at which it arrived; len(Moments) if it never did
}

// Frame returns the state of the cluster after the moment with the given index. Index -1 gives the state before the
// first moment.
func (r *Recording) Frame(moment int) *view.Frame {
	if r.momentsByNode == nil {
		r.momentsByNode = make([][]int, len(r.Names))
		for i := range r.Moments {
			n := r.Moments[i].Mark.Node - 1
			r.momentsByNode[n] = append(r.momentsByNode[n], i)
		}
	}
	f := &view.Frame{Event: moment + 1, Nodes: make([]view.Node, len(r.Names)), Messages: []view.Message{}}
	if moment >= 0 {
		f.Now = r.Moments[moment].At
	}
	for n, name := range r.Names {
		id := core.NodeID(n + 1)
		moments := r.momentsByNode[n]
		last := sort.SearchInts(moments, moment+1) - 1
		state := State{Up: true}
		if last >= 0 {
			state = r.Moments[moments[last]].State
		}
		f.Nodes[n] = state.node(id, name)
	}
	sent := sort.Search(len(r.Requests), func(i int) bool { return r.Requests[i].Sent > moment })
	for i, request := range r.Requests[:sent] {
		if request.Arrived > moment {
			f.Messages = append(f.Messages, r.message(i, request))
		}
	}
	return f
}

// node converts the state into the view.Node that the web app shows.
func (s State) node(id core.NodeID, name string) view.Node {
	n := view.Node{
		ID: id, Name: name, Up: s.Up, DownReason: s.Why, Paused: s.Paused, DiskHangs: s.DiskHangs,
		Role: s.Role.String(), Term: s.Term, Vote: s.Vote, Leader: s.Leader,
		Membership: view.Membership{Voters: nodeIDs(s.Voters), Learners: nodeIDs(s.Learners)},
		Standing:   view.StandingOutside,
		Log:        view.Log{Compacted: s.Last, Entries: []view.Entry{}},
		Values:     []view.Pair{},
		Unknown: &view.Unknown{
			Role: !s.KnowsRole && s.Up, Term: s.Term == 0, Vote: !s.KnowsVote, Leader: !s.KnowsLeader,
			Commit: true, Log: s.Last == (core.LogID{}), Entries: true, Standing: s.Voters == 0,
		},
	}
	switch {
	case !s.Up:
		n.Role = "down"
	case !s.KnowsRole:
		n.Role = ""
	case s.Role == core.Candidate || s.Role == core.PreCandidate:
		n.Campaign = &view.Campaign{Granted: nodeIDs(s.Granted), Refused: nodeIDs(s.Refused), Needed: s.Needed}
	}
	switch {
	case s.Voters.Has(id):
		n.Standing = view.StandingVoter
	case s.Learners.Has(id):
		n.Standing = view.StandingLearner
	case s.Voters == 0:
		n.Standing = ""
	}
	return n
}

func nodeIDs(set history.NodeSet) []core.NodeID {
	return slices.AppendSeq([]core.NodeID{}, set.All())
}

func (r *Recording) message(i int, request Request) view.Message {
	m := view.Message{
		ID:    core.MsgID{From: request.From, Seq: uint32(i + 1)},
		From:  request.From,
		To:    request.To,
		Type:  "MsgVote",
		Label: fmt.Sprintf("vote for me in term %d?", request.Term),
		Brief: "vote?",
		Term:  request.Term,
		Index: request.Last,
		Sent:  r.Moments[request.Sent].At,
		Due:   r.Moments[len(r.Moments)-1].At,
	}
	if request.Pre {
		m.Type, m.Term, m.Brief = "MsgPreVote", request.Term+1, "pre-vote?"
		m.Label = fmt.Sprintf("could I win term %d?", m.Term)
	}
	if request.Arrived < len(r.Moments) {
		m.Due = r.Moments[request.Arrived].At
	}
	m.Name = m.ID.String()
	return m
}
