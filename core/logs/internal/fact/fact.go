package fact

import (
	"slices"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/record"
)

// ID is a member's id.
type ID uint64

// Entry identifies an entry of the Raft log by its term and index.
type Entry struct{ Term, Index uint64 }

// Newer reports whether a Raft log that ends with e is more up to date than one that ends with f.
func (e Entry) Newer(f Entry) bool {
	return e.Term > f.Term || e.Term == f.Term && e.Index > f.Index
}

// Fact is the structured content of one record. Fields that its kind does not use are zero.
type Fact struct {
	Kind        Kind
	PreVote     bool   // the fact is about a pre-vote
	Learner     bool   // Peer is a learner
	Joint       bool   // Voters and Learners come from a joint configuration
	Mention     bool   // the sign is only quoted in prose, such as somebody's notes about the logs
	HasSnapshot bool   // a starting member has loaded a snapshot
	Fault       Fault  // why a connection failed
	Template    uint16 // the 1-based number of the line's warning template in package reading; 0 if it has none
	Sign        uint16 // the 1-based index in cause.Rows of the line's known cause; 0 if it has none
	Count       uint32 // 1, plus the number of repeats within a second that were merged into this fact

	Member ID // the member that logged the record; 0 if the record does not say
	Peer   ID // the other member that the record is about, such as a message's sender or recipient
	Other  ID // a third member: the previous leader or the previous vote

	Cluster, PeerCluster ID // the ids of the clusters of Member and Peer, if the record has them

	Term     uint64
	PeerTerm uint64 // the peer's term
	Last     Entry  // the last entry in Member's Raft log
	PeerLast Entry  // the last entry in Peer's Raft log
	Commit   uint64 // the commit index with which Member starts
	Took     record.Time
	Bytes    uint64 // the size of the database or of its quota

	Voters, Learners []ID
	Text             string // a name, addresses or a message, depending on the kind
	Quote            string // the error or the message of a line with a Sign

	At     record.Time // the record's timestamp
	Coarse bool        // At has only whole seconds
	Line   int
	Stream int // the index of the log stream that the record came from; set by package reading
}

// Fault classifies the error of a failed connection.
type Fault uint8

const (
	FaultNone      Fault = iota
	FaultClosed          // the connection broke, as happens when the process at its other end dies
	FaultEnded           // the other side closed the connection gracefully, as it does when it shuts down
	FaultCancelled       // the writer itself ended the connection or the request
	FaultUnknown         // the other side runs but does not know the writer, as happens while it starts or shuts down
	FaultSetup           // a name, a certificate or a cluster id is wrong, which doesn't show whether the other side runs
	FaultRefused         // the host answers, but nothing listens there
	FaultTimeout         // no answer at all
	FaultOther
)

// Kind says what a fact is about.
type Kind uint8

const (
	None Kind = iota

	// Messages of the raft library. In the comments below, the subject is the member that logged the line.
	Started            // logged newRaft at startup; if Term is above 0, the member has run before
	BecameFollower     // became a follower; also logged at startup and on seeing a higher term
	BecameCandidate    // campaigns in a real election, as opposed to a pre-vote
	BecamePreCandidate // starts a pre-vote
	BecameLeader       // won the election for Term
	StartedElection    // starts an election; Term is the term before it is incremented
	AskedForVote       // requests Peer's vote
	GotVote            // got Peer's vote
	GotRefusal         // got a refusal from Peer
	Voted              // grants Peer its vote
	RefusedVote        // refuses Peer its vote
	IgnoredVoteRequest // ignores Peer's vote request, because it still hears from a leader
	HeardHigherTerm    // got a message from Peer with the higher term PeerTerm; Text is its type
	IgnoredLowerTerm   // ignored a message from Peer with the lower term PeerTerm
	LostQuorum         // steps down as leader because it has not heard from a majority
	LearnedLeader      // knows that Peer leads
	ChangedLeader      // saw the leader change from Other to Peer
	LostLeader         // has lost the leader Peer; Term is the writer's current term
	TransferStarted    // starts to transfer leadership to Peer
	GotTimeoutNow      // has received MsgTimeoutNow from Peer
	SwitchedConfig     // has switched to the configuration in Voters and Learners
	RestoredSnapshot   // has installed a snapshot from the leader

	// Messages of the etcd server.
	LateHeartbeat  // a heartbeat was late by Took, for any reason
	SlowDisk       // a write to the WAL was slow; Took is its duration
	SlowRequest    // a request was slow to apply; Took is the duration, and Text the key and size if it was a put
	FailedRequest  // a client's request failed after Took; it may have been a read or a write
	FailedRead     // like FailedRequest, for a read
	FailedWrite    // like FailedRequest, for a write; Text is its key and size
	SlowFailedRead // a slow-request warning about a read that failed; etcd 3.5 and later also log a FailedRead
	Disconnected   // lost its connection to Peer
	Connected      // established a connection to Peer
	PeerActive
	PeerInactive
	Unreachable // cannot reach Peer's address
	ClockDiffers
	SnapshotSent
	Signal          // received a signal to shut down; Text is the signal's name
	Closing         // is shutting down gracefully, for any reason
	Published       // has published its attributes, and so has applied all entries from before its start
	Launched        // logged one of the first lines of a new process
	ForcedRestart   // starts with --force-new-cluster, and so drops all other members
	Named           // logged its settings at startup; Text is its name and Took its election timeout
	ElectionTimeout // Took is the election timeout
	InitialCluster  // the initial cluster; Text is name=URL,name=URL
	AddedMember     // added Peer as a voter or a learner
	PromotedMember  // promoted the learner Peer
	RemovedMember   // removed Peer
	Alarm           // an alarm was raised; Text is its name
	FatalError      // an error that ends the process; Text is the error, or else the message

	// Secondary kinds. Classify sets those up to SlowResponse, Match those from KnownPeer to StoreRestored, and
	// MatchSign sets KnownSign.
	Routine           // a message that is known to be harmless
	PeerSymptom       // a symptom of Peer or Member being down or unreachable
	StopSymptom       // a symptom of a planned stop
	LeaderlessSymptom // a symptom of a missing leader
	SlowResponse      // a request succeeded, but slowly; Took is its duration
	KnownPeer         // Peer has the peer URLs in Text
	Quota             // the database may grow to Bytes
	DatabaseSize      // the database has Bytes
	Defragmented      // like DatabaseSize, after a defragmentation
	StoreRestored     // the database has been opened; Last.Index is its revision
	KnownSign         // a message that only the table of causes knows; see MatchSign

	KindCount // the number of kinds
)

// IsSecondary reports whether k is a secondary kind; see the package comment.
func (k Kind) IsSecondary() bool { return k >= Routine }

// IsFromRaft reports whether the raft library writes the lines of a kind, and not the server around it.
func (k Kind) IsFromRaft() bool { return k <= RestoredSnapshot }

// IsAny reports whether the fact has any of the given kinds.
func (f *Fact) IsAny(kinds ...Kind) bool { return slices.Contains(kinds, f.Kind) }

// ShowsLeader reports whether the writer knows a leader from this line on.
func (f *Fact) ShowsLeader() bool { return f.IsAny(BecameLeader, LearnedLeader, ChangedLeader) }

// IsConnectionLoss reports whether the fact is about the loss of a connection that had worked, unlike an Unreachable fact.
func (f *Fact) IsConnectionLoss() bool { return f.IsAny(Disconnected, PeerInactive) }

// EndsProcess reports whether the line says why its process ends.
func (f *Fact) EndsProcess() bool {
	return f.IsAny(Signal, FatalError) || f.Sign > 0 && !f.Mention && f.Cause().Rank == cause.Fatal
}

// IsRestoredStart reports whether the fact is a member's start from a restored backup. Only a restore creates a
// snapshot in term 1.
func (f *Fact) IsRestoredStart() bool { return f.Kind == Started && f.HasSnapshot && f.Term == 1 }
