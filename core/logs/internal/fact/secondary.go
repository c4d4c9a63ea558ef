package fact

// secondaryMessage describes a warning that adds nothing to a report, because it is harmless or only a
// symptom of a problem that other lines show.
type secondaryMessage struct {
	kind      Kind
	message   string // a pattern as in table.go, for every log format
	errorText string // a substring of the field "error" of a Routine message; empty if it has no such field
}

// secondaryMessages are the warnings and errors that a report does not describe individually.
var secondaryMessages = []secondaryMessage{
	// Warnings about the configuration, which etcd repeats at each start.
	{Routine, "simple token is not cryptographically signed", ""},
	{Routine, "Running http and grpc server on single port. This is not recommended for production.", ""},
	{Routine, "Deprecated '--logger=capnslog' flag is set; <*>", ""},
	{Routine, "it isn't recommended to use default name, <*>", ""},
	{Routine, "'data-dir' was empty; using default", ""},
	{Routine, "no data-dir provided, using default data-dir <*>", ""},
	{Routine, "unrecognized environment variable<*>", ""}, // Kubernetes sets many for a service called etcd.
	{Routine, "running etcd on unsupported architecture <*>is set", ""},
	{Routine, "ignored file <*>", ""}, // in the data directory, such as leftovers from a repair
	{Routine, "found invalid file under data directory", ""},
	{Routine, "found invalid file/dir <*>", ""},
	{Routine, "forgot to set Type=notify in systemd service file?", ""},
	{Routine, "check file permission", "The recommended permission is"},
	{Routine, "check file permission: directory <*> The recommended permission is <*>", ""},
	// In etcd 3.6, a new member logs these until it has stored its first term.
	{Routine, "Failed to detect schema version", "missing term information"},
	{Routine, "failed to update storage version", "missing term information"},
	// The compaction has already been done: a client repeated it, or a member replayed it after a restart.
	{Routine, "failed to apply request", "mvcc: required revision has been compacted"},
	{Routine, "failed to apply request <*> to execute, err is mvcc: required revision has been compacted", ""},
	// A client disconnected abruptly, as etcdctl does.
	{Routine, "transport: http2Server.HandleStreams failed to read frame: read tcp <*>: read: connection reset by peer", ""},
	// The sender of a message closed the connection, as it does when it gets a snapshot.
	{Routine, "failed to process Raft message", "context canceled"},
	// etcd logs this after each warning about a late heartbeat.
	{Routine, "server is likely overloaded", ""},
	// etcd 3.0 and 3.1 log this after each warning about a slow request.
	{Routine, "avoid queries with large range/delete range!", ""},
	// The member closed a connection on purpose. Broken connections have different messages.
	{Routine, "closed TCP streaming connection with remote peer", ""},
	{Routine, "stopped TCP streaming connection with remote peer", ""},
	{Routine, "closed an existing TCP streaming connection with peer <*>", ""},
	{Routine, "closed the TCP streaming connection with peer <*>", ""},

	{PeerSymptom, "prober detected unhealthy status", ""},
	{PeerSymptom, "health check for peer <peer> could not connect: <fault>", ""},
	{PeerSymptom, "failed to get version", ""},
	{PeerSymptom, "cannot get the version of member <peer> (<fault>", ""},
	{PeerSymptom, "failed to reach the peerURL(<*>) of member <peer> (<fault>", ""},
	{PeerSymptom, "failed to find remote peer in cluster", ""},
	{PeerSymptom, "failed to find member <peer> in cluster <*>", ""},

	{StopSymptom, "setting up serving from embedded etcd failed.", ""},
	{StopSymptom, "leadership transfer failed", ""}, // A stopping leader first tries to transfer leadership.
	{StopSymptom, "<me> failed to transfer leadership (<*>", ""},
	{StopSymptom, "failed to process Raft message", ""},
	{StopSymptom, "failed to process raft message (raft: stopped)", ""},
	{StopSymptom, "stopping <*> grpc server due to error", ""},
	{StopSymptom, "stopped <*> grpc server due to error", ""},
	{StopSymptom, "transport: http2Server.HandleStreams failed to read frame: read tcp <*>: use of closed network connection", ""},

	{LeaderlessSymptom, "waiting for ReadIndex response took too long, retrying", ""},
	{LeaderlessSymptom, "timed out waiting for read index response<*>", ""},
	{LeaderlessSymptom, "<me> no leader at term <*>; dropping <*>", ""},
	{LeaderlessSymptom, "<me> [term <*>] transfer leadership to <*> is in progress; dropping proposal", ""},

	{SlowResponse, "request stats", ""}, // a successful request; failed ones are matched in table.go
}

// routineMessages are harmless messages that etcd logs at info level. They must be listed because some
// lines have no level, such as those of etcd 3.4 and older in the systemd journal.
var routineMessages = []string{
	"Git SHA: <*>", "Go Version: <*>", "Go OS/Arch: <*>", "setting maximum number of CPUs to <*>", "recognized and used environment variable <*>",
	"data dir = <*>", "member dir = <*>", "dedicated WAL dir = <*>", "heartbeat = <*>", "snapshot count = <*>", "advertise client URLs = <*>",
	"initial advertise peer URLs = <*>", "peerTLS: cert = <*>", "ClientTLS: cert = <*>", "resolving <*> to <*>",
	"listening for peers on <*>", "listening for client requests on <*>", "listening for metrics on <*>", "starting server... [<*>]",
	"ready to serve client requests", "serving client requests on <*>", "serving insecure client requests on <*>", "started to purge file, <*>",
	"setting up the initial cluster version to <*>", "set the initial cluster version to <*>", "set the cluster version to <*> from store",
	"updating the cluster version from <*>", "updated the cluster version from <*>", "enabled capabilities for version <*>",
	"starting peer <*>...", "started peer <peer>", "added peer <peer>", "started HTTP pipelining with peer <peer>", "started streaming with peer <*>",
	"stopping peer <*>...", "stopped peer <peer>", "removed peer <peer>", "stopped HTTP pipelining with peer <peer>", "stopped streaming with peer <*>",
	"recovered store from snapshot at index <index>", "restore compact to <index>", "start to snapshot (<*>)", "saved snapshot at index <index>",
	"compacted raft log at <index>", "store.index: compact <index>", "finished scheduled compaction at <*>", "purged file <*> successfully",
	"segmented wal file <*> is created", "starting to defragment the storage backend...", "finished defragmenting the storage backend",
	"/health OK (status code 200)",

	// Lines that the journal, systemd, grep and Markdown add.
	"-- <*>", "░░<*>", "Started Service for <*>", "Stopped etcd<*>", "Starting etcd<*>", "Started etcd<*>", "Starting Etcd<*>", "Started Etcd<*>", "--", "```",
}

// routineRaftMessages are the routine messages that begin with a member's id.
var routineRaftMessages = []string{
	"<me> starts leadership transfer from <*>", "<me> finished leadership transfer from <*>", "<me> sends MsgTimeoutNow to <*>",
	"<me> has received <*> vote rejections", "<me> [q<*>] has received <*> vote rejections",
	"<me> initial<*> peer connection; fast-forwarding <*>", "<me> as single-node; fast-forwarding <*>",
}
