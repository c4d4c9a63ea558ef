package view

import (
	"glassraft/core"
	"glassraft/fsm"
	"glassraft/memstore"
)

// Frame is the visible state of a cluster at one moment. It is immutable. The page's API
// returns its JSON form.
type Frame struct {
	Event    int       `json:"event"` // number of events so far
	Now      core.Time `json:"now"`   // virtual time, µs
	Nodes    []Node    `json:"nodes"` // by id
	Messages []Message `json:"messages"`

	Links     []Link   `json:"links,omitempty"`     // only those that are cut or have their own settings; by sender, then receiver
	UsualLink string   `json:"usualLink,omitempty"` // what all other links do, in words; empty: as configured
	Clients   []Client `json:"clients,omitempty"`   // by id

	DiskCopies []DiskCopy `json:"diskCopies,omitempty"` // by number
}

// DiskCopy is a backup of a node's disk (core.DiskCopy).
type DiskCopy struct {
	Number   int         `json:"number"` // from 1
	Node     core.NodeID `json:"node"`
	Taken    core.Time   `json:"taken"`
	Saved    HardState   `json:"saved"`
	Last     core.LogID  `json:"last"`     // the end of the log
	Snapshot core.Index  `json:"snapshot"` // the last index that the snapshot covers; 0: no snapshot
}

// Node is the visible state of one node. While it is down, everything that it has only in
// memory is missing (role, votes, timer, state machine), and Term, Vote, Commit and Log
// come from its disk.
type Node struct {
	ID         core.NodeID `json:"id"`
	Name       string      `json:"name"` // "S1"
	Up         bool        `json:"up"`
	DownReason string      `json:"downReason,omitempty"` // the library's panic, its disk's refusal or its state machine's failure that took it down; empty after a crash

	// DownStack is the stack trace of a state machine that panicked and took the node
	// down.
	DownStack string `json:"downStack,omitempty"`

	Role    string      `json:"role"` // follower, pre-candidate, candidate, leader; down
	Term    core.Term   `json:"term"`
	Vote    core.NodeID `json:"vote"`   // 0: none in this term
	Leader  core.NodeID `json:"leader"` // the leader as the node knows it; 0: none
	Commit  core.Index  `json:"commit"`
	Applied core.Index  `json:"applied"` // Invariant: Applied <= Commit
	Ready   bool        `json:"ready"`   // raft has something to write, send or apply

	Paused     bool          `json:"paused,omitempty"`     // the node is frozen
	ClockSpeed core.Permille `json:"clockSpeed,omitempty"` // 0: normal speed
	DiskSpeed  core.Permille `json:"diskSpeed,omitempty"`  // 0: the normal speed, or DiskHangs
	DiskHangs  bool          `json:"diskHangs,omitempty"`  // the disk writes nothing
	Stuck      bool          `json:"stuck,omitempty"`      // the node does nothing, because it waits in a synchronous write for a disk that hangs

	LeaseReads     bool `json:"leaseReads,omitempty"`     // core.Options.LeaseReads
	Async          bool `json:"async,omitempty"`          // core.Options.AsyncStorageWrites
	DurableMachine bool `json:"durableMachine,omitempty"` // core.Options.DurableMachine

	// Unknown marks the fields whose values are not known. It is nil unless the frame comes
	// from the logs of a real cluster.
	Unknown *Unknown `json:"unknown,omitempty"`

	// Breaks names the driver's deliberate bugs (core.Options.Breaks).
	Breaks []string `json:"breaks,omitempty"`

	Campaign *Campaign `json:"campaign,omitempty"` // of a candidate or pre-candidate
	Timer    *Timer    `json:"timer,omitempty"`

	Standing   string     `json:"standing"` // voter, learner, outside
	Membership Membership `json:"membership"`

	Log      Log        `json:"log"`
	Saved    HardState  `json:"saved"`              // term, vote and commit on its disk
	Progress []Progress `json:"progress,omitempty"` // on a leader: one for each node
	// Transferee is the node to which a leader is handing leadership; 0: none.
	Transferee core.NodeID `json:"transferee,omitempty"`

	Values   []Pair    `json:"values"`             // of the key-value machine, by key
	Sessions []Session `json:"sessions,omitempty"` // of the key-value machine, by client
	Waiting  []Request `json:"waiting,omitempty"`  // clients' requests to this node that have no result yet

	// Asked is the last request from a client to this node; nil: none. It survives a
	// crash.
	Asked *Asked `json:"asked,omitempty"`

	// Pending lists what the node's threads still have to do: first the writes, then the
	// applies, each in order.
	Pending []Operation `json:"pending,omitempty"`

	confirmedReads   int // core.Node.ConfirmedReads
	unconfirmedReads int // core.Node.UnconfirmedReads

	version *fsm.Version // of Values and Sessions; nil if the machine is not an fsm.KV, or the node is down
}

// Unknown marks the fields of a Node that cannot be inferred from a real cluster's logs.
// Ignore their values: for example, an unknown vote is 0 although the node may have voted.
type Unknown struct {
	Role     bool `json:"role,omitempty"`
	Term     bool `json:"term,omitempty"`
	Vote     bool `json:"vote,omitempty"`
	Leader   bool `json:"leader,omitempty"`
	Commit   bool `json:"commit,omitempty"`   // also covers Applied
	Log      bool `json:"log,omitempty"`      // all fields of the log
	Entries  bool `json:"entries,omitempty"`  // only the end of the log is known; it is in Log.Compacted
	Standing bool `json:"standing,omitempty"` // also covers Membership
}

// The values of Node.Standing: a node's kind of membership in its own configuration.
const (
	StandingVoter   = "voter"
	StandingLearner = "learner"
	StandingOutside = "outside"
)

// Campaign holds the responses that a candidate or pre-candidate has received.
type Campaign struct {
	Granted []core.NodeID `json:"granted"`
	Refused []core.NodeID `json:"refused"`
	Needed  int           `json:"needed"` // votes needed to win; in a joint configuration, from the new voters
}

// Timer is the timer of a node that fires next.
type Timer struct {
	Due      core.Time `json:"due"`      // when it fires, unless it is reset
	Total    core.Time `json:"total"`    // its full duration
	Election bool      `json:"election"` // the election timer, not the heartbeat timer
}

// Membership is core.Membership in a form for JSON.
type Membership struct {
	Voters       []core.NodeID `json:"voters"`
	Outgoing     []core.NodeID `json:"outgoing,omitempty"`
	Learners     []core.NodeID `json:"learners,omitempty"`
	LearnersNext []core.NodeID `json:"learnersNext,omitempty"`
	AutoLeave    bool          `json:"autoLeave,omitempty"`
}

// Log is a node's log as raft sees it: the entries on disk, followed by those that are
// not on disk yet.
type Log struct {
	Snapshot Snapshot `json:"snapshot"` // Index 0: none
	// Compacted is the last entry that was removed by compaction.
	Compacted core.LogID `json:"compacted"`
	Entries   []Entry    `json:"entries"` // by index, from Compacted.Index+1; frames share the array, so never append to it

	lineage  *memstore.Lineage // identifies the log on disk that the entries were read from
	fromDisk core.Index        // the last entry that was read from disk

	runs []TermRun // see TermRuns
}

// Snapshot is the snapshot on a node's disk.
type Snapshot struct {
	ID    core.LogID `json:"id"`
	Bytes int        `json:"bytes"`
}

// Last returns the id of the last entry, or of the last compacted one if the log is
// empty.
func (l Log) Last() core.LogID {
	if len(l.Entries) == 0 {
		return l.Compacted
	}
	return l.Entries[len(l.Entries)-1].ID
}

// At returns the entry at an index; false if the log does not hold it.
func (l Log) At(i core.Index) (Entry, bool) {
	if i <= l.Compacted.Index || i > l.Last().Index {
		return Entry{}, false
	}
	return l.Entries[i-l.Compacted.Index-1], true
}

// Entry is one entry of a log.
type Entry struct {
	ID     core.LogID `json:"id"`
	Kind   string     `json:"kind"`  // request, no-op, configuration
	Label  string     `json:"label"` // a few characters: x=5
	Text   string     `json:"text"`  // the whole request or configuration change
	OnDisk bool       `json:"onDisk"`
}

// Progress is what a leader knows of a follower (tracker.Progress).
type Progress struct {
	Node     core.NodeID `json:"node"`
	State    string      `json:"state"` // StateProbe, StateReplicate, StateSnapshot
	Match    core.Index  `json:"match"`
	Next     core.Index  `json:"next"`
	Inflight int         `json:"inflight"` // unacknowledged MsgApps
	Paused   bool        `json:"paused"`   // the leader may not send it entries now
	Active   bool        `json:"active"`   // the leader has heard from it since the last quorum check
	Learner  bool        `json:"learner"`
	Pending  core.Index  `json:"pending,omitempty"` // index of the snapshot on its way
}

// HardState is the state that a disk holds, or that a write saves, in addition to the
// log.
type HardState struct {
	Term   core.Term   `json:"term"`
	Vote   core.NodeID `json:"vote"` // 0: none in this term
	Commit core.Index  `json:"commit"`
}

// Operation is work that a thread of a node still has to do.
type Operation struct {
	ID     core.OpID `json:"-"`
	Name   string    `json:"id"`     // "1:4"
	Thread string    `json:"thread"` // append, apply
	Label  string    `json:"label"`  // a few words: write x=5
	Queued core.Time `json:"queued"`
	Due    core.Time `json:"due"` // when it will be done; core.Never while the disk hangs

	Entries   []core.LogID `json:"entries,omitempty"` // to write, or to apply
	HardState *HardState   `json:"hardState,omitempty"`
	Snapshot  *core.LogID  `json:"snapshot,omitempty"`  // the last entry that it covers
	Responses int          `json:"responses,omitempty"` // messages that wait until it is done, including those to the node itself

	identity *core.Identity // identifies the core.Operation, so that the next frame can reuse this value
}

// The values of Operation.Thread.
const (
	ThreadAppend = "append"
	ThreadApply  = "apply"
)

// Pair is a key and its value.
type Pair struct {
	Key   string `json:"key"`
	Value string `json:"value"`
}

// Session is what a state machine remembers about a client, so that a repeated request
// takes effect only once (Raft dissertation §6.3).
type Session struct {
	Client   string `json:"client"`
	Sequence uint64 `json:"sequence"` // of the last request that was applied
	Answer   string `json:"answer"`   // the response to that request
}

// Request is a client's request that has no result yet.
type Request struct {
	ID    string     `json:"id"`
	Text  string     `json:"text"`
	Entry core.LogID `json:"entry"`          // zero until the request is in a log
	Read  bool       `json:"read,omitempty"` // Text is a key; reads are never in a log
}

// Asked is the latest request to a node, with its outcome, which may be pending.
type Asked struct {
	ID      string `json:"id"`
	Text    string `json:"text"`
	Outcome string `json:"outcome"`          // core.Outcome.String
	Answer  string `json:"answer,omitempty"` // ok, or a value
	Reason  string `json:"reason,omitempty"` // why it was refused or is in doubt
}

// Message is a message in flight.
type Message struct {
	ID       core.MsgID  `json:"-"`
	Name     string      `json:"id"` // "1.17"
	From     core.NodeID `json:"from"`
	To       core.NodeID `json:"to"`
	Type     string      `json:"type"` // MsgApp
	Term     core.Term   `json:"term"` // 0 for messages without one
	Label    string      `json:"label"`
	Response bool        `json:"response"`
	Reject   bool        `json:"reject,omitempty"`
	// Index depends on the type. For a MsgApp it is the index before its entries, for a
	// vote request the candidate's last index, for a snapshot the last index that it
	// covers, and for a thread's response the last index that is on disk or applied.
	Index    core.Index `json:"index,omitempty"`
	Entries  int        `json:"entries,omitempty"`
	Snapshot bool       `json:"snapshot,omitempty"`
	// Transferee is the node that should lead, in a MsgTransferLeader.
	Transferee core.NodeID `json:"transferee,omitempty"`
	// LastRead is the number of the last read that a heartbeat or its response confirms; 0: none.
	// A leader numbers the reads of its term from 1.
	LastRead int       `json:"lastRead,omitempty"`
	Sent     core.Time `json:"sent"`
	Due      core.Time `json:"due"`
	Held     bool      `json:"held,omitempty"`  // the network holds it back until it is released
	Local    bool      `json:"local,omitempty"` // a thread's response to its own node
	Raw      string    `json:"raw"`             // raft.DescribeMessage

	identity  *core.Identity // identifies the core.Message, so that the next frame can reuse this value
	requestID string         // the Request.ID that a MsgReadIndexResp answers
}

// Link is one direction between two nodes.
type Link struct {
	From core.NodeID `json:"from"`
	To   core.NodeID `json:"to"`
	Cut  bool        `json:"cut,omitempty"`
	Text string      `json:"text,omitempty"` // what it does to messages, in words; empty: the usual settings
	// Latency is how long messages take, in words. It is empty if the link has the usual
	// settings, or if it also loses, duplicates or reorders messages.
	Latency string `json:"-"`
}

// Pace is a synonym for the field Latency.
func (l Link) Pace() string { return l.Latency }

// Client is a simulated client. Request, Read and Attempt are zero between operations.
type Client struct {
	ID        core.ClientID `json:"-"`
	Name      string        `json:"name"`      // "c1"
	Operation uint32        `json:"operation"` // number of the current or last operation, from 1
	Request   string        `json:"request,omitempty"`
	Read      bool          `json:"read,omitempty"` // Request is a key
	Attempt   int           `json:"attempt,omitempty"`
	Waiting   core.NodeID   `json:"waiting,omitempty"` // the node from which it expects a reply; 0: none
	Handle    string        `json:"handle,omitempty"`  // the Request.ID there; empty: the node did not take the request
	Due       core.Time     `json:"due,omitempty"`     // when it acts, or stops waiting
	Done      bool          `json:"done,omitempty"`    // it will never act again
}

// Node returns a node by its id; false if there is none.
func (f *Frame) Node(id core.NodeID) (*Node, bool) {
	if id == 0 || int(id) > len(f.Nodes) {
		return nil, false
	}
	return &f.Nodes[id-1], true
}

// Message returns a message by its id; false if it is not in flight.
func (f *Frame) Message(id core.MsgID) (*Message, bool) {
	for i := range f.Messages {
		if f.Messages[i].ID == id {
			return &f.Messages[i], true
		}
	}
	return nil, false
}

// Link returns a link by its id; false if it works and has the usual settings.
func (f *Frame) Link(id core.LinkID) (Link, bool) {
	for _, l := range f.Links {
		if l.From == id.From && l.To == id.To {
			return l, true
		}
	}
	return Link{}, false
}

// Client returns a client by its id; false if there is none.
func (f *Frame) Client(id core.ClientID) (*Client, bool) {
	if id == 0 || int(id) > len(f.Clients) {
		return nil, false
	}
	return &f.Clients[id-1], true
}

// Leader returns the node that leads the highest term; false if none leads.
func (f *Frame) Leader() (*Node, bool) {
	var leader *Node
	for i := range f.Nodes {
		n := &f.Nodes[i]
		if n.Role == core.Leader.String() && (leader == nil || n.Term > leader.Term) {
			leader = n
		}
	}
	return leader, leader != nil
}
