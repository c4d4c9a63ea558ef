package cause

import (
	"slices"
	"strings"
)

// Row describes one known problem. A log line matches the row if it contains one of Messages, none of Unless and, if
// With is not empty, one of With. The same goes for AlsoWith. The phrases can be in the line's message, or in its
// error, alarm, reason or output field.
type Row struct {
	ID             string // appears in logs.Report.Causes, so it must never change
	Label          string // a few words for the chart and for the title of the incident
	Rank           Rank
	Topic          Topic
	Peers          Separation
	Messages       []Message
	With           []string // usually errors from Go or the operating system, such as "connection refused"
	AlsoWith       []string // a detail of those errors
	Unless         []string // phrases that rule this row out
	Info           bool     // etcd logs the message at the info level, so even harmless-looking lines can match
	EndsWithLeader bool     // the problem is over once the member that logged it has found a leader
	AtStart        bool     // only a process that is starting writes the line
	ProvesPeer     bool     // the line can only result from contact with a running peer
	EndsTopic      bool     // the line is not a problem, but ends the problems of its Topic; its Remedy replaces theirs

	// Says describes the problem in one sentence in the past tense, which must be true even if only one line matched.
	// {member} is replaced with the members that wrote the lines, {peer} with the peers that the lines are about,
	// {took} with the longest duration in the lines, and {wait} with the time until a certificate becomes valid. The first
	// two can be lists, so the sentence must work in both singular and plural.
	Says    string
	Neutral string // replaces Says for programs other than etcd; required if Says mentions etcd or a flag
	Guess   bool   // the line does not prove all that the sentence says
	Remedy  []Step // the recommended steps, none of which destroys data
	MayNeed Need   // the destructive repair that may also be needed, if any
}

// The ids of the rows that other packages treat specially.
const (
	ClockDrift        = "clock-drift"
	ClusterIDMismatch = "cluster-id-mismatch"
	DatabaseFull      = "database-full"
	DatabasePanic     = "database-panic"
	EntriesDiscarded  = "wal-entries-discarded"
	HandoverTimedOut  = "handover-timed-out"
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
	TokenInvalid      = "token-invalid"
	TokenSignature    = "token-signature"
)

// Clause returns the row's sentence without its full stop, for etcd or for another program.
func (r *Row) Clause(etcd bool) string {
	if !etcd && r.Neutral != "" {
		return r.Neutral[:len(r.Neutral)-1]
	}
	return r.Says[:len(r.Says)-1]
}

// IsAboutWriter reports whether the subject of the row's sentence is the member that logged the line.
func (r *Row) IsAboutWriter() bool { return strings.HasPrefix(r.Says, "{member}") }

// RaisesAlarm reports whether the problem raises an etcd alarm. Such a problem lasts until somebody clears the alarm,
// even if nothing more is logged.
func (r *Row) RaisesAlarm() bool { return r.Topic == corruption || r.Topic == quota }

// IsAboutCallers reports whether the row's lines can be caused by a process outside the cluster that tries to connect.
func (r *Row) IsAboutCallers() bool { return r.Topic == certificates || r.ID == ClusterIDMismatch }

// Need is a destructive repair that a problem may need in addition to its harmless remedy. advice/gate.go decides
// whether to recommend it.
type Need uint8

const (
	ReplaceData      Need = iota + 1 // the member cannot use its data again
	ReplaceLog                       // like ReplaceData, but only the WAL is damaged, not the database file
	ReplaceIfAgain                   // like ReplaceData, but only if the next start fails in the same way
	ReplaceIfKnown                   // like ReplaceData if the member has run before: trying to join again shows that it lost its data
	ReplaceDiffering                 // one member's data differs from the others'
	AddAgain                         // the member has been removed, and can only return as a new member
	MakeRoom                         // the database is full, and must be compacted
)

// IsAboutOwnData reports whether the member that wrote the line may be unable to use its data.
func (n Need) IsAboutOwnData() bool {
	return n == ReplaceData || n == ReplaceLog || n == ReplaceIfAgain
}

// TornRecord is part of etcd's error about a WAL whose last record is incomplete. etcd 3.5.7 and later repair such a
// WAL automatically.
const TornRecord = "max entry size limit exceeded"

// Message is a pattern for a phrase in a log line. It must begin with a word and end with fixed text. In between, <*>
// matches any text, <peer> and <me> match member IDs, <peercluster> matches the peer's cluster ID, and <took> matches a
// duration.
//
// Each fixed part must appear as one piece in etcd's source. If etcd builds a message from several strings, put <*>
// between them (it also matches empty text), or move the other strings to Row.With.
//
// A phrase without Releases may come from Go or the operating system, so any program could log it. It therefore matches
// only if it mentions etcd or k3s's "data store", appears in a line known to be etcd's, or begins a line that has no
// log level.
type Message struct {
	Releases string // the etcd releases whose source or libraries contain the phrase, as in "3.4-3.7" or "3.5"; "" if it isn't etcd's
	Phrase   string
}

// Ambiguous lists phrases of etcd that other programs also write. They only count in a log that is known to be etcd's.
var Ambiguous = []string{
	"discovery failed", "bootstrap failed", "failed to commit tx", "failed to open database", "failed to get version", "rejected connection",
	"invalid auth token", "lease not found", "health error", "Health check error", "publish error",
	"could not resolve host", "version <*> is not supported", "sending buffer is full", "cluster ID mismatch",
}

// Step is one thing to do. The first sentence of its text is a short instruction, which the web app shows as a title.
type Step struct {
	Text    string // may have the placeholders of Row.Says; commands, flags and metrics are between backticks
	Docs    string // the page of etcd's documentation, relative to its root; "" if it has none on the subject
	General string // replaces Text for programs other than etcd; if it is empty, they don't get the step
}

// Caution is included in each step that leads to starting a member. No log can prove that a start is safe. If the
// current leader lacks a write, it overwrites that write on the returning member. And if the member's volume isn't
// mounted, the member starts without data.
const Caution = " Before you start any member, check that its volume is mounted, and copy its data directory, which may hold the only copy of a write. " +
	"Don't start any member under its old member ID with an emptied or outdated data directory. Afterwards, compare the members' data."

// Special values of Step.General.
const (
	AsItIs       = "="                                                                           // use Text for other programs too
	CheckMembers = "Check that every member is running and that the other members can reach it." // package advice appends the program's status command
)

// Rank orders problems. A problem can cause problems of later ranks, so a report begins with the earliest rank.
type Rank uint8

const (
	Fatal      Rank = iota // a member cannot start, or exits by itself
	Blocking               // members cannot talk to each other, or the cluster refuses writes
	NoMajority             // too few members run; package analysis infers this from many lines
	LostLeader             // the cluster lost its leader for a known reason; inferred, too
	Degraded               // the cluster may work, but slowly, or with no member to spare
	Client                 // the problem is on a client's side
	Symptom                // the line shows that something is wrong, but not why
)

// Separation says how a problem keeps members from talking to each other, which can explain why a candidate gets no
// votes. It is 0 for other problems.
type Separation uint8

const (
	Silent     Separation = iota + 1 // the line only shows that a peer does not answer
	Obstructed                       // the line names what is in the way, such as a certificate
)

// Topic groups rows that are often aspects of the same problem, such as the errors at both ends of a failed TLS
// handshake. If several of them match, a report presents the first in the table as the problem, and the others as its
// symptoms, unless they have a more serious rank or show another member's fatal error. Rows with Topic 0 are not
// grouped.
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

// Rows is the table of causes. The first row that matches a line wins, so the more specific rows come first.
var Rows = slices.Concat(
	hostRows, dataRows, memberRows, settingRows, certificateRows, peerRows, loadRows, clientRows, symptomRows,
)

// Find returns the row with an id, which must exist.
func Find(id string) *Row {
	return &Rows[slices.IndexFunc(Rows, func(r Row) bool { return r.ID == id })]
}
