package fact

// aside is a message that tells a report nothing new: it is harmless, or it comes with something that other lines show.
type aside struct {
	kind    Kind
	message string // a pattern as in table.go, for every form of logs
	cause   string // what the field "error" of a Routine message contains; empty: it has no such field
}

// asides are the warnings and errors that need no sentence of their own.
var asides = []aside{
	// About the configuration, at each start.
	{Routine, "simple token is not cryptographically signed", ""},
	{Routine, "Running http and grpc server on single port. This is not recommended for production.", ""},
	{Routine, "Deprecated '--logger=capnslog' flag is set; <*>", ""},
	{Routine, "it isn't recommended to use default name, <*>", ""},
	{Routine, "'data-dir' was empty; using default", ""},
	{Routine, "no data-dir provided, using default data-dir <*>", ""},
	{Routine, "check file permission", "The recommended permission is"},
	{Routine, "check file permission: directory <*> The recommended permission is <*>", ""},
	// A new member of 3.6 tries again once it has stored a term.
	{Routine, "Failed to detect schema version", "missing term information"},
	{Routine, "failed to update storage version", "missing term information"},
	// A client asks for a compaction that is done already, or a member repeats one after its start.
	{Routine, "failed to apply request", "mvcc: required revision has been compacted"},
	{Routine, "failed to apply request <*> to execute, err is mvcc: required revision has been compacted", ""},
	// A client has gone without a word, as etcdctl does.
	{Routine, "transport: http2Server.HandleStreams failed to read frame: read tcp <*>: read: connection reset by peer", ""},
	// The line before it is about a late heartbeat.
	{Routine, "server is likely overloaded", ""},
	// The member itself ends a stream. If one breaks, other lines say so.
	{Routine, "closed TCP streaming connection with remote peer", ""},
	{Routine, "stopped TCP streaming connection with remote peer", ""},
	{Routine, "closed an existing TCP streaming connection with peer <*>", ""},
	{Routine, "closed the TCP streaming connection with peer <*>", ""},

	{AboutPeer, "prober detected unhealthy status", ""},
	{AboutPeer, "health check for peer <peer> could not connect: <fault>", ""},
	{AboutPeer, "failed to get version", ""},
	{AboutPeer, "cannot get the version of member <peer> (<fault>", ""},
	{AboutPeer, "failed to reach the peerURL(<*>) of member <peer> (<fault>", ""},
	{AboutPeer, "failed to find remote peer in cluster", ""},
	{AboutPeer, "failed to find member <peer> in cluster <*>", ""},

	{Stopping, "setting up serving from embedded etcd failed.", ""},
	{Stopping, "stopping <*> grpc server due to error", ""},
	{Stopping, "stopped <*> grpc server due to error", ""},
	{Stopping, "transport: http2Server.HandleStreams failed to read frame: read tcp <*>: use of closed network connection", ""},

	{Leaderless, "waiting for ReadIndex response took too long, retrying", ""},
	{Leaderless, "timed out waiting for read index response<*>", ""},
	{Leaderless, "<me> no leader at term <*>; dropping <*>", ""},
	{Leaderless, "<me> [term <*>] transfer leadership to <*> is in progress; dropping proposal", ""},

	{SlowAnswer, "request stats", ""}, // with a response
}

// routine are messages of the level info. They matter where lines have no level, as in the journal up to 3.4.
var routine = []string{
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
	"skipped leadership transfer for <*>", "/health OK (status code 200)",

	// The words of the journal, systemd, grep and Markdown.
	"-- Logs begin at <*>", "-- Journal begins at <*>", "-- No entries --", "Starting etcd<*>", "Started etcd<*>", "Starting Etcd<*>", "Started Etcd<*>", "--", "```",
}

// routineRaft are those that begin with an id.
var routineRaft = []string{
	"<me> starts leadership transfer from <*>", "<me> finished leadership transfer from <*>", "<me> sends MsgTimeoutNow to <*>",
	"<me> has received <*> vote rejections", "<me> [q<*>] has received <*> vote rejections",
	"<me> initial<*> peer connection; fast-forwarding <*>", "<me> as single-node; fast-forwarding <*>",
}
