package cause

import "slices"

// These steps belong to several remedies.
var (
	checkMajority = Step{Text: "Check that a majority of the members runs and is connected. Run `etcdctl endpoint status` with all their endpoints, and read the logs of those that don't answer.", Docs: "op-guide/failures/#majority-failure", General: CheckMembers}
	checkSpeed    = Step{Text: "Check the disks and the network, if there is a leader. Look at `etcd_disk_wal_fsync_duration_seconds` and `etcd_network_peer_round_trip_time_seconds`.", Docs: "metrics/#disk", General: "Check the disks and the network, if there is a leader."}
)

// symptomRows show trouble without its reason. They come last, so that a row for the error in the same line wins.
var symptomRows = []Row{
	{
		ID: "not-published", Label: "could not register", Rank: Symptom, Topic: availability, Passes: true,
		Messages: []Message{{"3.4-3.7", "failed to publish local member to cluster through raft"}, {"3.0-3.4", "publish error"}},
		Unless:   []string{"request cancelled", "server stopped"},
		Says:     "{member} could not register with the cluster after starting, which usually means that no majority was reachable.",
		Remedy:   []Step{checkMajority, checkSpeed},
	},
	{
		ID: "no-leader", Label: "no leader known", Rank: Symptom, Topic: availability, Passes: true,
		Messages: []Message{
			{"3.0-3.7", "etcdserver: no leader"}, {"3.5-3.7", "serving /health false; no leader"}, {"3.2-3.4", "health error; no leader"},
			{"3.0-3.7", "no leader at term <*>; dropping"},
		},
		Says:   "A member knew no leader, and so could not serve a request.",
		Remedy: []Step{checkMajority},
	},
	{
		ID: "leader-changed", Label: "leader changed", Rank: Symptom, Topic: availability, Passes: true,
		Messages: []Message{{"3.3-3.7", "etcdserver: leader changed"}, {"3.0-3.7", "possibly due to previous leader failure"}},
		Says:     "A request failed around a change of the leader.",
		Remedy:   []Step{{Text: "Collect the logs of all members from the same minutes. They show why the leader changed. After a planned restart, the client only has to try again.", Docs: "op-guide/failures/#leader-failure", General: "Collect the logs of all members from the same minutes. They show why the leader changed."}},
	},
	{
		ID: "slow-read-index", Label: "slow reads", Rank: Symptom, Topic: availability, Passes: true,
		Messages: []Message{
			{"3.4-3.7", "waiting for ReadIndex response took too long"}, {"3.1-3.7", "timed out waiting for read index response"},
			{"3.1-3.7", "ignored out-of-date read index response"},
		},
		Says:   "Reads on {member} waited too long for the leader: there was none, or it or the network was slow.",
		Remedy: []Step{checkMajority, checkSpeed},
	},
	{
		ID: "request-timed-out", Label: "request timed out", Rank: Symptom, Topic: availability, Passes: true,
		Messages: []Message{{"3.0-3.7", "etcdserver: request timed out"}},
		Says:     "A request timed out in etcd, which usually means no majority or a slow disk.",
		Neutral:  "A request timed out, which usually means no majority or a slow disk.",
		Remedy:   []Step{checkMajority, checkSpeed},
	},
	{
		ID: "request-abandoned", Label: "request given up", Rank: Symptom, Topic: availability, Passes: true,
		Messages: []Message{{"3.4-3.7", "apply request took too long"}, {"3.1-3.4", "took too long (<took>) to execute"}},
		With:     []string{"context canceled", "deadline exceeded"},
		Says:     "A request to {member} was given up after {took} without an answer.",
		Remedy:   []Step{checkMajority, checkSpeed},
	},
	{
		ID: "health-check-failed", Label: "health check failed", Rank: Symptom, Topic: availability, Passes: true,
		Messages: []Message{{"3.4-3.7", "serving /health false"}, {"3.2-3.7", "health error"}, {"3.4-3.7", "Health check error"}},
		Says:     "A health check of {member} failed.",
		Remedy:   []Step{checkMajority, checkSpeed},
	},
	{
		ID: "client-timed-out", Label: "client timed out", Rank: Symptom, Topic: availability,
		Messages: clientFailures,
		With:     []string{"deadline exceeded", "exceeded header timeout"},
		Says:     "A client got no answer from etcd in time.",
		Neutral:  "A client got no answer in time.",
		Remedy: []Step{
			checkEndpoints,
			{Text: "Check the client's certificates if etcd uses TLS. `etcdctl` needs `--cacert`, and often `--cert` and `--key`; without them it just times out.", Docs: "op-guide/security/#example-2-client-to-server-authentication-with-https-client-certificates"},
			checkMajority,
		},
	},
	{
		ID: "endpoint-unhealthy", Label: "unhealthy endpoint", Rank: Symptom, Topic: availability,
		Messages: etcdctlFailures,
		Says:     "At least one endpoint gave `etcdctl` no good answer.",
		Neutral:  "At least one endpoint gave a client no good answer.",
		Remedy:   []Step{checkEndpoints, checkMajority},
	},
	{
		ID: "embedded-etcd-silent", Label: "no answer from etcd", Rank: Symptom, Topic: availability, Info: true, Passes: true,
		Messages: []Message{
			{"", "Failed to check local etcd status"}, {"", "Waiting for etcd server to become available"},
			{"", "Failed to test etcd connection"}, {"", "Failed to test data store connection"},
		},
		Says:    "The server got no answer from its own etcd.",
		Neutral: "The server got no answer from its own store.",
		Remedy:  []Step{{Text: "Check that etcd runs on every server. A few such lines are normal during a start. If they go on, the last error or etcd's own lines may say why. The servers must reach each other on port 2380." + Caution}},
	},
	{
		ID: "handover-failed", Label: "handover failed", Rank: Symptom,
		Messages: []Message{{"3.4-3.7", "leadership transfer failed"}, {"3.1-3.4", "failed to transfer leadership"}},
		Says:     "{member} could not hand over the leadership before stopping.",
		Remedy:   []Step{{Text: "Stop one member at a time, while the others are healthy. A leader hands over only to a member that it is connected to; otherwise the others must wait for an election.", Docs: "op-guide/failures/#leader-failure", General: AsItIs}},
	},
	{
		ID: "stopping", Label: "member stopping", Rank: Symptom, Passes: true,
		Messages: []Message{{"3.4-3.7", "stopped publish because server is"}, {"3.0-3.7", "etcdserver: server stopped"}, {"3.0-3.7", "raft: stopped"}},
		Says:     "A request or message was given up, because the member was stopping.",
		Remedy:   []Step{{Text: "Read the lines before this one, unless the stop was planned. They show a signal or an error.", General: AsItIs}},
	},
	{
		ID: "client-stream-broken", Label: "client stream broke", Rank: Symptom,
		Messages: []Message{{"3.2-3.7", "request from gRPC stream"}, {"3.2-3.7", "response to gRPC stream"}},
		Says:     "A client's stream for watches or leases broke.",
		Remedy:   []Step{{Text: "Check whether the client restarted, or a proxy closed the connection. Clients connect again by themselves, so a few such lines are harmless.", Docs: "learning/api/#watch-streams", General: AsItIs}},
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
		Says:     "{member} got a call from a peer that was not in the local list of members.",
		Remedy:   []Step{{Text: "Compare `etcdctl member list` on each member. A few such lines are normal while a member starts or is added.", Docs: "op-guide/runtime-configuration/#add-a-new-member"}},
	},
	{
		ID: "peer-connection-lost", Label: "peer connection lost", Rank: Symptom, Peers: Silent,
		Messages: slices.Concat(peerFailures, []Message{
			{"3.4-3.7", "lost TCP streaming connection with remote peer"}, {"3.0-3.4", "lost the TCP streaming connection with peer <peer> ("},
			{"3.4-3.7", "failed to read <peer> on stream"},
		}),
		Unless: []string{"x509", "tls: "},
		Says:   "The connection of {member} to {peer} failed or ended.",
		Remedy: []Step{{Text: "Read the log of {peer} from the same minute. It shows whether that member stopped. If it did not, check the network between them.", Docs: "op-guide/failures/#minor-followers-failure", General: AsItIs}},
	},
}
