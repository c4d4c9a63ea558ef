package fact

// row describes a message of etcd. Its pattern has placeholders in <> for the variable parts; see slots
// in pattern.go. <*> matches any text.
type row struct {
	// releases names the first release of etcd with this message. "3.3 until 3.6" means that the message was added in
	// 3.3, and is gone in the last patch release of 3.6 and in all later releases. source_test.go checks this.
	releases string
	kind     Kind
	text     string // the pattern for text logs (etcd 3.4 and older); raft's own messages also use it in JSON logs
	json     string // the exact "msg" field in JSON logs, where the variable parts are separate fields
}

// bySystemd is the value of row.releases for a message that systemd writes.
const bySystemd = "systemd"

// raftRows are the messages of the raft library. <me> is the member that writes the line.
var raftRows = []row{
	{"2.2", Started, "newRaft <me> [peers: [<*>], term: <term>, commit: <commit>, applied: <applied>, lastindex: <index>, lastterm: <logterm>]", ""},
	{"2.2", BecameFollower, "<me> became follower at term <term>", ""},
	{"2.2", StartedElection, "<me> is starting a new election at term <term>", ""},
	{"3.1", BecamePreCandidate, "<me> became pre-candidate at term <term>", ""},
	{"2.2", BecameCandidate, "<me> became candidate at term <term>", ""},
	{"2.2", BecameLeader, "<me> became leader at term <term>", ""},

	{"2.2 until 3.1", AskedForVote, "<me> [logterm: <logterm>, index: <index>] sent vote request to <peer> at term <term>", ""},
	{"3.1", AskedForVote, "<me> [logterm: <logterm>, index: <index>] sent <vote> request to <peer> at term <term>", ""},
	{"2.2 until 3.1", GotVote, "<me> received vote from <peer> at term <term>", ""},
	{"2.2 until 3.1", GotRefusal, "<me> received vote rejection from <peer> at term <term>", ""},
	{"3.1", GotVote, "<me> received <vote>Resp from <peer> at term <term>", ""},
	{"3.1", GotRefusal, "<me> received <vote>Resp rejection from <peer> at term <term>", ""},

	{"2.2 until 3.1", Voted, "<me> [logterm: <logterm>, index: <index>, vote: <other>] voted for <peer> [logterm: <peerlogterm>, index: <peerindex>] at term <term>", ""},
	{"3.1", Voted, "<me> [logterm: <logterm>, index: <index>, vote: <other>] cast <vote> for <peer> [logterm: <peerlogterm>, index: <peerindex>] at term <term>", ""},
	{"2.2 until 3.1", RefusedVote, "<me> [logterm: <logterm>, index: <index>, vote: <other>] rejected vote from <peer> [logterm: <peerlogterm>, index: <peerindex>] at term <term>", ""},
	{"3.1", RefusedVote, "<me> [logterm: <logterm>, index: <index>, vote: <other>] rejected <vote> from <peer> [logterm: <peerlogterm>, index: <peerindex>] at term <term>", ""},
	{"3.0 until 3.1", IgnoredVoteRequest, "<me> [logterm: <logterm>, index: <index>, vote: <other>] ignored vote from <peer> [logterm: <peerlogterm>, index: <peerindex>] at term <term>: <*>", ""},
	{"3.1", IgnoredVoteRequest, "<me> [logterm: <logterm>, index: <index>, vote: <other>] ignored <vote> from <peer> [logterm: <peerlogterm>, index: <peerindex>] at term <term>: <*>", ""},

	{"2.2", HeardHigherTerm, "<me> [term: <term>] received a <text> message with higher term from <peer> [term: <theirs>]", ""},
	{"2.2", IgnoredLowerTerm, "<me> [term: <term>] ignored a <*> message with lower term from <peer> [term: <theirs>]", ""},
	{"2.3", LostQuorum, "<me> stepped down to follower since quorum is not active", ""},
	{"2.2", LearnedLeader, "raft.node: <me> elected leader <peer> at term <term>", ""},
	{"2.2", ChangedLeader, "raft.node: <me> changed leader from <other> to <peer> at term <term>", ""},
	{"2.2", LostLeader, "raft.node: <me> lost leader <peer> at term <term>", ""},
	{"3.0", TransferStarted, "<me> [term <term>] starts to transfer leadership to <peer>", ""},
	{"3.0", GotTimeoutNow, "<me> [term <term>] received MsgTimeoutNow from <peer> and starts an election to get leadership.", ""},
	{"3.4", SwitchedConfig, "<me> switched to configuration voters=<voters>", ""},
	{"2.2", RestoredSnapshot, "<me> [commit: <*>] restored snapshot [index: <index>, term: <logterm>]", ""},
}

// serverRows are the messages of the etcd server itself, as opposed to those of the raft library.
var serverRows = []row{
	{"2.2 until 3.1", LateHeartbeat, "failed to send out heartbeat on time (deadline exceeded for <took>)", ""},
	{"3.0 until 3.3", LateHeartbeat, "failed to send out heartbeat on time (exceeded the <*> timeout for <took>)", ""},
	{"3.4 until 3.4", LateHeartbeat, "", "failed to send out heartbeat on time; took too long, server is overloaded likely from slow disk"},
	{"3.3", LateHeartbeat, "failed to send out heartbeat on time (exceeded the <*> timeout for <took>, to <peer>)", "leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk"},
	{"3.0", SlowDisk, "sync duration of <took>, expected less than <*>", "slow fdatasync"},
	{"3.0 until 3.1", SlowRequest, "apply entries took too long [<took> for <*>", ""},
	{"3.4", SlowRequest, "", "apply request took too long"},
	{"3.2", FailedRead, "read-only range request <*> with result \"error:<*>\" took too long (<took>) to execute", ""},
	{"3.2", SlowRequest, "<*> took too long (<took>) to execute", ""},
	{"2.2", FailedRequest, "got unexpected response error (etcdserver: request timed out<*>", ""},
	{"2.3", FailedRequest, "etcdserver: request timed out, possibly due to <*>", ""},
	{"3.5", FailedRequest, "", "request stats"}, // matches only if the response size is 0; see slotResponse

	{"3.0", Disconnected, "lost the TCP streaming connection with peer <peer> (<*>)", "lost TCP streaming connection with remote peer"},
	{"2.2", Disconnected, "failed to read <peer> on stream <*> (<fault>)", ""},
	{"2.2", Disconnected, "failed to dial <peer> on stream <*> (<fault>)", ""},
	{"2.2", Disconnected, "failed to write <peer> on stream <*> (<fault>)", ""},
	{"3.0", Connected, "established a TCP streaming connection with peer <peer> (<*>)", "established TCP streaming connection with remote peer"},
	{"2.2 until 3.0", PeerActive, "the connection with <peer> became active", ""},
	{"2.2 until 3.0", PeerInactive, "the connection with <peer> became inactive", ""},
	{"3.0", PeerActive, "peer <peer> became active", "peer became active"},
	{"3.0", PeerInactive, "peer <peer> became inactive<*>", "peer became inactive (message send to peer failed)"},
	{"2.2", Unreachable, "failed to reach the peerURL(<*>) of member <peer> (<fault>)", "failed to reach the peer URL"},
	{"3.0", ClockDiffers, "the clock difference against peer <peer> is too high [<took> > <*>", "prober found high clock drift"},

	{"2.2", SnapshotSent, "start to send database snapshot [index: <index>, to <peer>]<*>", "sending database snapshot"},
	{"3.4", SnapshotSent, "", "sending merged snapshot"},
	{"2.2", Signal, "received <text> signal, shutting down<*>", "received signal; shutting down"},
	{"2.2", Published, "published {Name:<text> ClientURLs:<*>", "published local member to cluster through raft"},
	{"3.4", Closing, "", "closing etcd server"},
	{"3.4", Closing, "", "closed etcd server"},
	{"3.4", Closing, "", "stopping serving peer traffic"},
	{"3.1", Closing, "skipped leadership transfer for <*>", "skipped leadership transfer; local server is not leader"},
	{"2.2", FatalError, "the member has been permanently removed from the cluster", "server error"},
	{"2.2", FatalError, "the data-dir used by this member must be removed<*>", "data-dir used by this member must be removed"},
	{bySystemd, FatalError, "etcd.service: Main process exited, code=exited, status=1/<*>", ""},
	{"2.2", Launched, "etcd Version: <*>", ""},
	{"3.5", Launched, "", "Running:"},
	{"2.2 until 3.6", Launched, "the server is already initialized as <*>", "server has been already initialized"},
	{"3.6", Launched, "", "server has already been initialized"},
	{"3.4", Launched, "", "configuring peer listeners"},
	{"3.5", Launched, "", "Running http and grpc server on single port. This is not recommended for production."},
	{"2.2", Launched, "starting member <me> in cluster <cluster>", "starting local member"},
	{"2.2", Launched, "restarting member <me> in cluster <cluster> at <*>", "restarting local member"},
	{"2.2", Launched, "restarting member <me> in cluster <*>", ""},
	{"2.2", ForcedRestart, "forcing restart of member <me> in cluster <cluster> at <*>", "forcing restart member"},
	{"2.2", Named, "name = <text>", "starting an etcd server"},
	{"2.2", ElectionTimeout, "election = <took>", ""},
	{"2.2", InitialCluster, "initial cluster = <text>", ""},
	{"2.2", AddedMember, "added member <peer> [<text>] to cluster <*>", "added member"},
	{"2.2 until 3.1", AddedMember, "added local member <peer> [<text>] to cluster <*>", ""},
	{"2.2", RemovedMember, "removed member <peer> from cluster <*>", "removed member"},
	{"3.4", PromotedMember, "", "promote member"},
	{"3.3 until 3.6", Alarm, "alarm <text> raised by peer <peer>", "alarm raised"},
	{"3.4", KnownPeer, "", "added remote peer"},
	{"3.1", KnownPeer, "updated member <peer> [<text>] in cluster <*>", "updated member"},
	{"3.5", StoreRestored, "", "kvstore restored"},
	{"3.4", Quota, "", "enabled backend quota"},
	{"3.4", Quota, "", "enabled backend quota with default value"},
	{"3.6", DatabaseSize, "", "recovered v3 backend"},
	{"3.4", DatabaseSize, "", "finished scheduled compaction"},
	{"3.4", DatabaseSize, "", "defragmenting"},
	{"3.4 until 3.5", Defragmented, "", "defragmented"},
	{"3.5", Defragmented, "", "finished defragmenting directory"},
}

// fieldSlots maps the field names of JSON records to slots.
var fieldSlots = map[string]slot{
	"local-member-id":          slotSelf,
	"cluster-id":               slotClusterID,
	"local-member-cluster-id":  slotClusterID,
	"remote-peer-cluster-id":   slotPeerClusterID,
	"remote-peer-id":           slotPeer,
	"remote-member-id":         slotPeer,
	"remote-peer-id-from":      slotPeer,
	"peer-id":                  slotPeer,
	"to":                       slotPeer,
	"added-peer-id":            slotPeer,
	"removed-remote-peer-id":   slotPeer,
	"updated-remote-peer-id":   slotPeer,
	"promoted-member-id":       slotPeer,
	"from":                     slotPeer, // the member that raised an alarm
	"took":                     slotTook,
	"time spent":               slotTook, // the duration of a request
	"response type":            slotMethod,
	"response size":            slotResponse,
	"request content":          slotWritten,
	"request":                  slotApplied,
	"retry-timeout":            slotTook,
	"exceeded-duration":        slotTook,
	"clock-drift":              slotTook,
	"election-timeout":         slotTook, // part of the record "starting an etcd server"
	"quota-size-bytes":         slotBytes,
	"backend-size-bytes":       slotBytes,
	"current-db-size-bytes":    slotBytes,
	"snapshot-index":           slotIndex,
	"current-rev":              slotIndex,
	"error":                    slotFault,
	"signal":                   slotText,
	"alarm":                    slotText,
	"name":                     slotText,
	"local-member-attributes":  slotAttributes,
	"added-peer-peer-urls":     slotText,
	"remote-peer-urls":         slotText,
	"updated-remote-peer-urls": slotText,
	"initial-cluster":          slotInitialCluster,
	"added-peer-is-learner":    slotLearner,
}
