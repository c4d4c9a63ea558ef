package fact

import "glassraft/core/logs/internal/record"

// ID is a member's id.
type ID uint64

// Entry is the place of a log entry.
type Entry struct{ Term, Index uint64 }

// Newer reports whether a log that ends with e is newer than one that ends with f, so that
// its owner refuses to vote for the other.
func (e Entry) Newer(f Entry) bool {
	return e.Term > f.Term || e.Term == f.Term && e.Index > f.Index
}

// Fact is what one record says. Fields that its kind does not have are zero.
type Fact struct {
	Kind    Kind
	Pre     bool   // about a pre-vote, which is only a question
	Learner bool   // Peer has no vote
	Joint   bool   // Voters and Learners come from a joint configuration
	Fault   Fault  // why a connection failed
	Remark  uint16 // which kind of worrying line it is, as the reader numbers them from 1; 0 for other lines
	Count   uint32 // number of equal facts within a second, which became this one

	Member ID // the writer; 0: the record does not say
	Peer   ID // the other member
	Other  ID // a third one: the leader before, or the vote before

	Term     uint64
	Theirs   uint64 // the peer's term
	Last     Entry  // the end of the writer's log
	PeerLast Entry  // the end of the peer's log
	Took     record.Time

	Voters, Learners []ID
	Text             string // a name, addresses or a message, as the kind says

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
	FaultSilence       // no answer at all
	FaultOther
)

// Kind says what a fact is about.
type Kind uint8

const (
	None Kind = iota

	// The words of raft.
	Started          // newRaft. Term above 0: the member ran before
	BecameFollower   // also at every start and with every higher term
	BecameCandidate  // a real election
	BecamePre        // pre-candidate: asks whether it could win
	BecameLeader     // the surest line
	HeardNobody      // starts a new election at Term, its old term
	AskedForVote     // of Peer
	GotVote          // from Peer
	GotRefusal       // from Peer
	Voted            // for Peer
	Refused          // Peer its vote
	Ignored          // Peer's request, because it hears a leader
	HeardHigherTerm  // from Peer, whose term is Theirs
	IgnoredLowerTerm // a message of Peer, whose term is Theirs
	LostQuorum       // a leader steps down because it hears no majority
	Follows          // knows that Peer leads
	ChangedLeader    // from Other to Peer
	LostLeader       // Peer; Term is the writer's term now
	Transfers        // leadership to Peer
	ToldToLead       // by Peer
	Configured       // Voters and Learners
	RestoredSnapshot // too far behind, takes a full copy

	// The words of the server.
	LateHeartbeat // by Took, for any reason
	SlowDisk      // a write to the log took Took
	SlowRequest   // took Took to be applied; Text is what it wrote, if that was a single key
	FailedRequest // of a client, after Took; nobody knows whether it would have written anything
	FailedRead    // the same, about a request that only reads
	FailedWrite   // the same, about one that writes; Text is what
	BrokenRead    // the server's own word for a slow FailedRead; from 3.5 both are there
	BrokeOff      // the connection with Peer
	Connected     // with Peer
	PeerActive
	PeerInactive
	Unreachable // Peer's address
	ClockDiffers
	SnapshotSent
	Signal         // a planned stop; Text is the signal
	Published      // has applied everything from before the start
	Launched       // one of the first lines of a process
	Named          // Text is the writer's name; Took is its election timeout
	Patience       // Took is the election timeout
	Cluster        // Text is name=URL,name=URL
	AddedMember    // Peer, as a voter or a learner
	PromotedMember // Peer was a learner
	RemovedMember  // Peer, for good
	Alarm          // Text is its name
	Died           // a fatal error; Text is the message

	// Asides, which only Judge finds.
	Routine    // harmless
	AboutPeer  // comes with the absence of Peer or of the writer
	Stopping   // comes with a planned stop
	Leaderless // comes with the lack of a leader
	SlowAnswer // a request was answered after Took

	Kinds // the number of kinds
)

// IsAside reports whether facts of this kind add nothing to what happened.
func (k Kind) IsAside() bool { return k >= Routine }
