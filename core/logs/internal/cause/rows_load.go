package cause

// These steps belong to several remedies.
var (
	checkDisk      = Step{Text: "Check the disk on {member}. The 99th percentile of `etcd_disk_wal_fsync_duration_seconds` should be below 10 ms. If it is higher, give etcd a dedicated SSD.", Docs: "op-guide/hardware/#disks", General: "Check the disk on {member}. `iostat -x` shows how long writes take."}
	checkProcessor = Step{Text: "Check that etcd gets enough CPU. Look for CPU throttling, swapping and noisy neighbours on the host.", Docs: "tuning/#cpu", General: "Check that the process gets enough CPU. Look for CPU throttling, swapping and noisy neighbours on the host."}
	checkReceiver  = Step{Text: "Check that the receiving member is running and has disk space for a copy of the database. The leader retries automatically.", Docs: "tuning/#snapshots", General: AsItIs}
	checkBandwidth = Step{Text: "Check the network between the members. Look at `etcd_network_peer_round_trip_time_seconds`, and check for packet loss or a saturated link.", Docs: "tuning/#network", General: "Check the network between the members. Look for packet loss or a saturated link."}
)

// loadRows are about slow disks, processors and networks.
var loadRows = []Row{
	{
		ID: SlowDisk, Label: "slow disk", Rank: Degraded, Topic: Load,
		Messages: []Message{{"3.4-3.7", "slow fdatasync"}, {"3.0-3.4", "sync duration of <took>, expected less than"}},
		Says:     "The disk on {member} was slow: one write took {took}.",
		Remedy:   []Step{checkDisk},
	},
	{
		ID: LateHeartbeat, Label: "late heartbeats", Rank: Degraded, Topic: Load,
		Messages: []Message{{"3.0-3.7", "failed to send out heartbeat on time"}},
		Says:     "{member} sent heartbeats late, which usually means a slow disk or not enough CPU.",
		Remedy:   []Step{checkDisk, checkProcessor},
	},
	{
		ID: SlowRequests, Label: "slow requests", Rank: Degraded, Topic: Load,
		Messages: []Message{
			{"3.4-3.7", "apply request took too long"}, {"3.1-3.4", "took too long (<took>) to execute"},
			{"3.0", "apply entries took too long [<took> for"},
		},
		Unless: []string{"context canceled", "deadline exceeded", "etcdserver: "},
		Says:   "Requests were slow on {member}: one request took {took}.",
		Remedy: []Step{
			checkDisk,
			checkProcessor,
			{Text: "Look for requests that read many keys. The warnings about slow requests show the keys and the size of the response.", Docs: "faq/#what-does-the-etcd-warning-apply-entries-took-too-long-mean", General: AsItIs},
		},
	},
	{
		ID: "raft-stalled", Label: "blocked Raft loop", Rank: Degraded, Topic: Load,
		Messages: []Message{{"3.0-3.7", "A tick missed to fire"}},
		Says:     "The Raft loop on {member} was blocked for many heartbeat intervals.",
		Remedy:   []Step{checkDisk, checkProcessor},
	},
	{
		ID: "too-many-requests", Label: "too many requests", Rank: Degraded, Topic: Load,
		Messages: []Message{{"3.1-3.7", "etcdserver: too many requests"}},
		Says:     "Requests were rejected because etcd had fallen far behind in applying earlier requests.",
		Neutral:  "Requests were rejected because a member had fallen far behind in applying earlier requests.",
		Remedy:   []Step{{Text: "Send fewer writes, and check the disks. The gap between `etcd_server_proposals_committed_total` and `etcd_server_proposals_applied_total` shows the backlog.", Docs: "metrics/#server", General: "Send fewer writes, and check the disks."}},
	},
	{
		ID: "receive-buffer-full", Label: "receive buffer full", Rank: Degraded, Topic: Load,
		Messages: []Message{{"3.0-3.7", "since receiving buffer is full"}},
		Says:     "{member} dropped incoming messages because they arrived faster than etcd could handle them.",
		Neutral:  "{member} dropped incoming messages because they arrived faster than they could be handled.",
		Remedy:   []Step{checkDisk, checkProcessor},
	},
	{
		ID: "send-buffer-full", Label: "send buffer full", Rank: Symptom,
		Messages: []Message{{"3.0-3.7", "sending buffer is full"}},
		Says:     "{member} dropped messages to {peer} because the peer or the network was down or slow.",
		Remedy: []Step{
			{Text: "Check that {peer} is running and keeping up. `etcdctl endpoint status --cluster` shows each member's progress.", Docs: "tuning/#network", General: "Check that {peer} is running and keeping up."},
			checkBandwidth,
		},
	},
	{
		ID: "slow-snapshot", Label: "slow snapshot transfer", Rank: Degraded, Topic: Load,
		Messages: []Message{{"3.4-3.7", "snapshotting taking too long to transfer"}, {"3.2-3.4", "snapshotting is taking more than"}},
		Says:     "{member} took unusually long to send a snapshot.",
		Remedy:   []Step{checkBandwidth, checkDisk},
	},
	{
		ID: "snapshot-failed", Label: "snapshot transfer failed", Rank: Degraded,
		Messages: []Message{
			{"3.4-3.7", "failed to send database snapshot"}, {"3.0-3.4", "database snapshot [index: <*>, to: <peer>] failed to be sent out"},
			{"3.4-3.7", "failed to save incoming database snapshot"},
		},
		Says:   "A snapshot transfer failed.",
		Remedy: []Step{checkReceiver, checkBandwidth},
	},
	{
		ID: "snapshot-repeated", Label: "snapshot not sent", Rank: Symptom, Info: true,
		Messages: []Message{{"3.0-3.7", "snapshot failed, resumed sending replication messages to <peer> ["}},
		Says:     "The leader failed to send a snapshot that {peer} needed in order to catch up.",
		Remedy:   []Step{checkReceiver, checkBandwidth},
	},
}
