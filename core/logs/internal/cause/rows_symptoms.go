package cause

import "slices"

// These steps belong to several remedies.
var (
	checkMajority  = Step{Text: "Check that a majority of the members are running and connected. Run `etcdctl endpoint status` with the endpoints of all members, and read the logs of the members that don't respond.", Docs: "op-guide/failures/#majority-failure", General: CheckMembers}
	checkSpeed     = Step{Text: "Check the disks and the network if the cluster has a leader. Look at `etcd_disk_wal_fsync_duration_seconds` and `etcd_network_peer_round_trip_time_seconds`.", Docs: "metrics/#disk", General: "Check the disks and the network if the cluster has a leader."}
	stopOneAtATime = Step{Text: "Stop one member at a time, while the others are healthy. A leader transfers leadership only to a member that it is connected to. If the transfer fails, the other members must wait for an election.", Docs: "op-guide/failures/#leader-failure", General: AsItIs}
)

// symptomRows match lines that show a problem but not its cause. They come last, so that a row for a more specific
// error in the same line wins.
var symptomRows = []Row{
	{
		ID: "not-published", Label: "could not register", Rank: Symptom, Topic: availability, EndsWithLeader: true,
		Messages: []Message{{"3.4-3.7", "failed to publish local member to cluster through raft"}, {"3.0-3.4", "publish error"}},
		Unless:   []string{"request cancelled", "server stopped"},
		Says:     "{member} could not register with the cluster after starting, which usually means that a majority of the members could not be reached.",
		Remedy:   []Step{checkMajority, checkSpeed},
	},
	{
		ID: "no-leader", Label: "no leader", Rank: Symptom, Topic: availability, EndsWithLeader: true,
		Messages: []Message{
			{"3.0-3.7", "etcdserver: no leader"}, {"3.5-3.7", "serving /health false; no leader"}, {"3.2-3.4", "health error; no leader"},
			{"3.0-3.7", "no leader at term <*>; dropping"},
		},
		Says:   "A member had no leader, so it could not serve a request.",
		Remedy: []Step{checkMajority},
	},
	{
		ID: "leader-changed", Label: "leader changed", Rank: Symptom, Topic: availability, EndsWithLeader: true,
		Messages: []Message{{"3.3-3.7", "etcdserver: leader changed"}, {"3.0-3.7", "possibly due to previous leader failure"}},
		Says:     "A request failed around the time of a leader change.",
		Remedy:   []Step{{Text: "Collect the logs of all members for the same time period. These logs show why the leader changed. After a planned restart, the client only needs to retry.", Docs: "op-guide/failures/#leader-failure", General: "Collect the logs of all members for the same time period. These logs show why the leader changed."}},
	},
	{
		ID: "slow-read-index", Label: "slow reads", Rank: Symptom, Topic: availability, EndsWithLeader: true,
		Messages: []Message{
			{"3.4-3.7", "waiting for ReadIndex response took too long"}, {"3.1-3.7", "timed out waiting for read index response"},
			{"3.1-3.7", "ignored out-of-date read index response"},
		},
		Says:   "Reads on {member} waited too long for the leader: either there was no leader, or the leader or the network was slow.",
		Remedy: []Step{checkMajority, checkSpeed},
	},
	{
		ID: HandoverTimedOut, Label: "leader transfer timed out", Rank: Symptom,
		Messages: []Message{{"3.1-3.7", "etcdserver: request timed out, leader transfer took too long"}},
		Says:     "A leadership transfer timed out, because the chosen member did not take over in time.",
		Remedy: []Step{
			{Text: "Check that the chosen member was running, connected and up to date. Its log from the same minute shows why it did not take over.", General: AsItIs},
			stopOneAtATime,
		},
	},
	{
		ID: "request-timed-out", Label: "request timed out", Rank: Symptom, Topic: availability, EndsWithLeader: true,
		Messages: []Message{{"3.0-3.7", "etcdserver: request timed out"}},
		Says:     "A request timed out in etcd, which usually means that there was no quorum or that a disk was slow.",
		Neutral:  "A request timed out, which usually means that there was no quorum or that a disk was slow.",
		Remedy:   []Step{checkMajority, checkSpeed},
	},
	{
		ID: "request-abandoned", Label: "request abandoned", Rank: Symptom, Topic: availability, EndsWithLeader: true,
		Messages: []Message{{"3.4-3.7", "apply request took too long"}, {"3.1-3.4", "took too long (<took>) to execute"}},
		With:     []string{"context canceled", "deadline exceeded"},
		Says:     "A client abandoned a request to {member} after waiting {took} for a response.",
		Remedy:   []Step{checkMajority, checkSpeed},
	},
	{
		ID: "health-check-failed", Label: "health check failed", Rank: Symptom, Topic: availability, EndsWithLeader: true,
		Messages: []Message{{"3.4-3.7", "serving /health false"}, {"3.2-3.7", "health error"}, {"3.4-3.7", "Health check error"}},
		Says:     "A health check on {member} failed.",
		Remedy:   []Step{checkMajority, checkSpeed},
	},
	{
		ID: "client-timed-out", Label: "client timed out", Rank: Symptom, Topic: availability,
		Messages: clientFailures,
		With:     []string{"deadline exceeded", "exceeded header timeout"},
		Says:     "A client timed out waiting for etcd.",
		Neutral:  "A client timed out waiting for a response.",
		Remedy: []Step{
			checkEndpoints,
			{Text: "Check the client's certificates if etcd uses TLS. `etcdctl` needs `--cacert`, and often `--cert` and `--key`. Without them, it simply times out.", Docs: "op-guide/security/#example-2-client-to-server-authentication-with-https-client-certificates"},
			checkMajority,
		},
	},
	{
		ID: "endpoint-unhealthy", Label: "unhealthy endpoint", Rank: Symptom, Topic: availability,
		Messages: etcdctlFailures,
		Says:     "At least one endpoint did not respond successfully to `etcdctl`.",
		Neutral:  "At least one endpoint did not respond successfully to a client.",
		Remedy:   []Step{checkEndpoints, checkMajority},
	},
	{
		ID: "embedded-etcd-silent", Label: "no response from etcd", Rank: Symptom, Topic: availability, Info: true, EndsWithLeader: true,
		Messages: []Message{
			{"", "Failed to check local etcd status"}, {"", "Waiting for etcd server to become available"},
			{"", "Failed to test etcd connection"}, {"", "Failed to test data store connection"},
		},
		Says:    "The k3s or RKE2 server got no response from its embedded etcd.",
		Neutral: "The server got no response from its own data store.",
		Remedy:  []Step{{Text: "Check that etcd is running on every server node. A few of these messages are normal during startup. If they continue, the last error or etcd's own log lines may say why. The servers must be able to reach each other on port 2380." + Caution}},
	},
	{
		ID: "handover-failed", Label: "leadership transfer failed", Rank: Symptom,
		Messages: []Message{{"3.4-3.7", "leadership transfer failed"}, {"3.1-3.4", "failed to transfer leadership"}},
		Says:     "{member} could not transfer leadership before stopping.",
		Remedy:   []Step{stopOneAtATime},
	},
	{
		ID: "stopping", Label: "member stopping", Rank: Symptom, EndsWithLeader: true,
		Messages: []Message{{"3.4-3.7", "stopped publish because server is"}, {"3.0-3.7", "etcdserver: server stopped"}, {"3.0-3.7", "raft: stopped"}},
		Says:     "A request or message was abandoned because the member was shutting down.",
		Remedy:   []Step{{Text: "Read the preceding log lines, unless the shutdown was planned. They show a signal or an error.", General: AsItIs}},
	},
	{
		ID: "client-stream-broken", Label: "client stream interrupted", Rank: Symptom,
		Messages: []Message{{"3.2-3.7", "request from gRPC stream"}, {"3.2-3.7", "response to gRPC stream"}},
		Says:     "A client's watch or lease stream was interrupted.",
		Remedy:   []Step{{Text: "Check whether the client restarted, or a proxy closed the connection. Clients reconnect automatically, so a few of these warnings are harmless.", Docs: "learning/api/#watch-streams", General: AsItIs}},
	},
	{
		ID: "slow-response", Label: "slow response", Rank: Symptom, Topic: Load,
		Messages: []Message{{"3.3-3.7", "request stats"}},
		Says:     "{member} warned about a request that took {took}.",
		Remedy:   []Step{checkDisk, checkProcessor},
	},
	{
		ID: PeerUnknown, Label: "unknown peer", Rank: Symptom,
		Messages: []Message{{"3.4-3.7", "failed to find remote peer in cluster"}, {"3.0-3.4", "failed to find member <peer> in cluster"}},
		Says:     "{member} received a request from a peer that was not in its member list.",
		Remedy:   []Step{{Text: "Run `etcdctl member list` against each member and compare the results. A few of these warnings are normal while a member is starting or being added.", Docs: "op-guide/runtime-configuration/#add-a-new-member"}},
	},
	{
		ID: "peer-connection-lost", Label: "peer connection lost", Rank: Symptom, Peers: Silent,
		Messages: slices.Concat(peerLosses, []Message{{"3.0-3.4", "lost the TCP streaming connection with peer <peer> ("}}),
		Unless:   []string{"x509", "tls: "},
		Says:     "The connection between {member} and {peer} failed or was closed.",
		Remedy:   []Step{{Text: "Read the log of {peer} from the same minute. That log shows whether the peer stopped. If the peer kept running, check the network between the members.", Docs: "op-guide/failures/#minor-followers-failure", General: AsItIs}},
	},
}
