package cause

import (
	"slices"
	"strings"
)

// Row describes one known trouble. A line shows it if it has one of Messages and, unless With is empty, one of With. They may be
// in its message or in the fields error, alarm, reason and output.
type Row struct {
	ID         string // names the cause in Report.Causes, and so never changes
	Label      string // a few words for the chart and for the title of the incident
	Rank       Rank
	Topic      Topic
	Peers      Separation
	Messages   []Message
	With       []string // phrases of Go or the system, such as "connection refused"
	Unless     []string // phrases that rule this row out
	Info       bool     // etcd logs the message as information, not as a warning
	Passes     bool     // the trouble is over once its writer has found a leader
	AtStart    bool     // only a process that is starting writes the line
	ProvesPeer bool     // only a peer that runs can have caused the line
	Ends       bool     // the line shows that the troubles of its topic are over; it is no cause, and its remedy replaces theirs

	// Says is one sentence in the past tense, which must be true of a single such line. {member} stands for those who wrote the
	// lines, {peer} for those that the lines are about, and {took} for the longest duration in them. The first two can be lists, so the
	// sentence must fit both singular and plural.
	Says    string
	Neutral string // replaces Says for other programs; needed if that names etcd or a flag
	Guess   bool   // the line does not prove all that the sentence says
	Remedy  []Step // the steps that destroy nothing
	MayNeed Need   // what may be necessary beyond them; the gate in package advice decides whether it is
}

// The ids of the rows that other packages treat specially.
const (
	ClockDrift        = "clock-drift"
	ClusterIDMismatch = "cluster-id-mismatch"
	DatabaseFull      = "database-full"
	DatabasePanic     = "database-panic"
	EntriesDiscarded  = "wal-entries-discarded"
	LearnerNotReady   = "learner-not-ready"
	LateHeartbeat     = "late-heartbeat"
	MemberExists      = "member-exists"
	ChangeRefused     = "reconfiguration-refused"
	TooManyLearners   = "too-many-learners"
	MemberRemoved     = "member-removed"
	PeerRefused       = "peer-refused"
	PeerUnknown       = "peer-unknown"
	RemovedPeerCalls  = "removed-peer-calls"
	SlowDisk          = "slow-disk"
	SlowRequests      = "slow-requests"
)

// Clause returns the row's sentence without its full stop, for etcd or for another program.
func (r *Row) Clause(etcd bool) string {
	if !etcd && r.Neutral != "" {
		return r.Neutral[:len(r.Neutral)-1]
	}
	return r.Says[:len(r.Says)-1]
}

// IsAboutWriter reports whether those who wrote the lines are the subject of the row's sentence.
func (r *Row) IsAboutWriter() bool { return strings.HasPrefix(r.Says, "{member}") }

// RaisesAlarm reports whether the trouble lasts until somebody clears its alarm, even if no line shows it meanwhile.
func (r *Row) RaisesAlarm() bool { return r.Topic == corruption || r.Topic == quota }

// IsAboutCallers reports whether a process outside the cluster can be the reason for the row's lines.
func (r *Row) IsAboutCallers() bool { return r.Topic == certificates || r.ID == ClusterIDMismatch }

// Need is what a trouble may need beyond its harmless remedy. The gate in package advice acts on it.
type Need uint8

const (
	ReplaceData      Need = iota + 1 // the member cannot use its data again
	ReplaceLog                       // like ReplaceData, but its database file is intact
	ReplaceIfAgain                   // like ReplaceData, but only if the next start fails in the same way
	ReplaceIfKnown                   // like ReplaceData if the member has run before, because only one without data tries to join
	ReplaceDiffering                 // one member's data differs from the others'
	AddAgain                         // the member has been removed
	MakeRoom                         // old versions of the keys have to go
)

// IsAboutOwnData reports whether the member that wrote the line may be unable to use its data.
func (n Need) IsAboutOwnData() bool {
	return n == ReplaceData || n == ReplaceLog || n == ReplaceIfAgain
}

// TornRecord is in the error about a write-ahead log whose last record is incomplete. etcd repairs that from 3.5.7 on.
const TornRecord = "max entry size limit exceeded"

// Message is a phrase in a line. It begins with a word and ends with fixed text. In between, <*> stands for any text, <peer> and
// <me> for members' ids, <peercluster> for the id of the peer's cluster, and <took> for a duration. Each fixed part must be one piece
// of text in etcd's source. Where etcd puts a message together from several, write <*> at the seam, which also matches nothing, or
// leave the other pieces to Row.With.
//
// Other programs write the phrases of Go and the system too. A phrase without Releases therefore counts only if it names etcd or
// the data store of k3s, is in one of etcd's own lines, or begins a line without a level.
type Message struct {
	Releases string // those of etcd that have the phrase in their source or their libraries', as in "3.4-3.7" or "3.5"; "" if others write it
	Phrase   string
}

// Ambiguous are the phrases of etcd that other programs write too. They count only in a log that is known to be etcd's.
var Ambiguous = []string{
	"discovery failed", "bootstrap failed", "failed to commit tx", "failed to open database", "failed to get version", "rejected connection",
	"invalid auth token", "lease not found", "health error", "Health check error", "publish error",
	"could not resolve host", "version <*> is not supported", "sending buffer is full", "cluster ID mismatch",
}

// Step is one thing to do. The first sentence of its text is a short instruction, which the page shows as a title.
type Step struct {
	Text    string // may have the placeholders of Row.Says; commands, flags and metrics are between backticks
	Docs    string // the page of etcd's documentation, relative to its root; "" if it has none on the subject
	General string // replaces Text for other programs, which don't get the step if this is empty
}

// Caution is part of each step that leads to starting a member. No log can prove that a start is safe: a leader that lacks a write
// overwrites it on the member that comes back, and a member without its volume starts empty.
const Caution = " Before you start any member, check that its volume is mounted, and copy its data directory, which may hold the only copy of a write. " +
	"Don't start any member under its old member ID with an emptied or outdated data directory. Afterwards, compare the members' data."

// Special values of Step.General.
const (
	AsItIs       = "="                                                                           // the step's own text fits any program
	CheckMembers = "Check that every member is running and that the other members can reach it." // package advice adds the program's command for that
)

// Rank orders troubles. A trouble can be the reason for those of later ranks, so a report begins with the first.
type Rank uint8

const (
	Fatal      Rank = iota // a member cannot start, or ends by itself
	Blocking               // members cannot talk to each other, or the cluster refuses writes
	NoMajority             // too few members run; package analysis infers this from many lines
	LostLeader             // the cluster lost its leader for a known reason; inferred, too
	Degraded               // the cluster may work, but slowly, or with no member to spare
	Client                 // the trouble is a client's
	Symptom                // the line shows trouble, but not its reason
)

// Separation says whether a trouble keeps members from talking to each other, and so can be why a candidate gets no votes.
type Separation uint8

const (
	Silent     Separation = iota + 1 // the line only shows that a peer does not answer
	Obstructed                       // the line names what is in the way, such as a certificate
)

// Topic groups rows that tend to be sides of one trouble, such as the two ends of a failed handshake. In a report, the first of
// them stands for the trouble, and the others are its symptoms. Rows without a topic stand alone.
type Topic uint8

const (
	files Topic = iota + 1
	corruption
	quota
	removal
	names
	certificates
	Load
	availability
)

// Rows is the table. The first row that fits a line counts, so the more specific rows come first.
var Rows = slices.Concat(
	hostRows, dataRows, memberRows, settingRows, certificateRows, peerRows, loadRows, clientRows, symptomRows,
)

// Find returns the row with an id, which must exist.
func Find(id string) *Row {
	return &Rows[slices.IndexFunc(Rows, func(r Row) bool { return r.ID == id })]
}
