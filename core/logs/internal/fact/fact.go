package fact

import "glassraft/core/logs/internal/record"

// ID is a member's id.
type ID uint64

// Entry identifies a log entry.
type Entry struct{ Term, Index uint64 }

// Newer reports whether a log that ends with e is more up to date than one that ends with f, so that
// its owner refuses to vote for the other.
func (e Entry) Newer(f Entry) bool {
	return e.Term > f.Term || e.Term == f.Term && e.Index > f.Index
}

// Fact is the structured content of one record. Fields that its kind does not use are zero.
type Fact struct {
	Kind     Kind
	PreVote  bool   // the fact is about a pre-vote
	Learner  bool   // Peer is a learner
	Joint    bool   // Voters and Learners come from a joint configuration
	Fault    Fault  // why a connection failed
	Template uint16 // the number of the line's warning template, from 1; 0 if it is not a warning
	Count    uint32 // the number of equal facts within a second that were merged into this one

	Member ID // the member that logged the record; 0 if the record does not say
	Peer   ID // the other member
	Other  ID // a third member: the previous leader or the previous vote

	Term     uint64
	PeerTerm uint64 // the peer's term
	Last     Entry  // the end of the writer's log
	PeerLast Entry  // the end of the peer's log
	Took     record.Time

	Voters, Learners []ID
	Text             string // a name, addresses or a message, depending on the kind

	At     record.Time // as the log shows it
	Coarse bool        // At has only whole seconds
	Line   int
	Stream int // set by the caller
}

// Fault is a class of errors of a connection.
type Fault uint8

const (
	FaultNone    Fault = iota
	FaultClosed        // the other side closed the connection, as the end of a process does
	FaultRefused       // the host answers, but nothing listens there
	FaultTimeout       // no answer at all
	FaultOther
)

// Kind says what a fact is about.
type Kind uint8

const (
	None Kind = iota

	// Messages of the raft library.
	Started            // the line newRaft; if Term is above 0, the member has run before
	BecameFollower     // also at every start and with every higher term
	BecameCandidate    // a real election
	BecamePreCandidate // starts a pre-vote
	BecameLeader       // the most reliable sign of a leader
	StartedElection    // starts a new election at Term, its old term
	AskedForVote       // requests Peer's vote
	GotVote            // got Peer's vote
	GotRefusal         // got a refusal from Peer
	Voted              // grants Peer its vote
	RefusedVote        // refuses Peer its vote
	IgnoredVoteRequest // ignores Peer's vote request, because it still hears from a leader
	HeardHigherTerm    // got a message from Peer with the higher term PeerTerm
	IgnoredLowerTerm   // ignored a message from Peer with the lower term PeerTerm
	LostQuorum         // a leader steps down because it hears no majority
	LearnedLeader      // knows that Peer leads
	ChangedLeader      // saw the leader change from Other to Peer
	LostLeader         // has lost the leader Peer; Term is the writer's current term
	TransferStarted    // starts to transfer leadership to Peer
	GotTimeoutNow      // has received MsgTimeoutNow from Peer
	SwitchedConfig     // has switched to the configuration in Voters and Learners
	RestoredSnapshot   // has installed a snapshot from the leader

	// Messages of the etcd server.
	LateHeartbeat  // a heartbeat was late by Took, for any reason
	SlowDisk       // a write to the WAL took Took
	SlowRequest    // took Took to be applied; Text is what it wrote, if that was a single key
	FailedRequest  // a client's request failed after Took; it may have been a read or a write
	FailedRead     // like FailedRequest, for a read
	FailedWrite    // like FailedRequest, for a write; Text is its key and size
	SlowFailedRead // a slow-request line about a failed read; from 3.5, there is a FailedRead as well
	Disconnected   // lost its connection to Peer
	Connected      // established a connection to Peer
	PeerActive
	PeerInactive
	Unreachable // cannot reach Peer's address
	ClockDiffers
	SnapshotSent
	Signal          // a planned stop; Text is the signal
	Published       // has published its attributes, and so has applied all entries from before its start
	Launched        // one of the first lines of a process
	Named           // Text is the writer's name; Took is its election timeout
	ElectionTimeout // Took is the election timeout
	InitialCluster  // the initial cluster; Text is name=URL,name=URL
	AddedMember     // added Peer as a voter or a learner
	PromotedMember  // promoted the learner Peer
	RemovedMember   // removed Peer
	Alarm           // an alarm was raised; Text is its name
	FatalError      // a fatal error; Text is the message

	// Secondary messages, which only Classify finds.
	Routine           // harmless
	PeerSymptom       // a symptom of the absence of Peer or of the writer
	StopSymptom       // a symptom of a planned stop
	LeaderlessSymptom // a symptom of a missing leader
	SlowResponse      // a request was answered after Took

	KindCount // the number of kinds
)

// IsSecondary reports whether facts of this kind are harmless or only symptoms of other facts.
func (k Kind) IsSecondary() bool { return k >= Routine }
