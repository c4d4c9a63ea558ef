package cause

// These steps belong to several remedies.
var (
	StopStranger   = Step{Text: "Stop the process that is trying to connect, or correct its `--initial-cluster`. That process belongs to an old cluster, or was never added to this cluster. You don't need to change any member because of these connection attempts.", Docs: "faq/#what-does-the-etcd-warning-request-ignored-cluster-id-mismatch-mean", General: "Stop the process that is trying to connect, or correct its list of peers. You don't need to change any member because of these connection attempts."}
	JoinInstead    = Step{Text: "Stop {member}, and start it with a new data directory and `--initial-cluster-state=existing`. The flag alone changes nothing, because the current data directory contains the other cluster's ID. Keep that directory. For the remaining flags, use the values that `etcdctl member add` printed.", Docs: "op-guide/runtime-configuration/#add-a-new-member"}
	UpdatePeerURL  = Step{Text: "Register the new peer URL with the cluster, or go back to the old URL. `etcdctl member list` shows the member ID and the old URL, and `etcdctl member update ID --peer-urls URL` changes the URL. To go back, set `--listen-peer-urls` to the old URL.", Docs: "op-guide/runtime-configuration/#update-advertise-peer-urls"}
	compareMembers = Step{Text: "Compare `--initial-cluster` with `etcdctl member list`. A new member must first be added (`etcdctl member add NAME --peer-urls URL`), and then started with exactly the values that this command prints.", Docs: "op-guide/runtime-configuration/#error-cases-when-adding-members"}
)

// memberRows are about joining a cluster, and about changes of its membership.
var memberRows = []Row{
	{
		ID: MemberRemoved, Label: "removed from the cluster", Rank: Fatal, Topic: removal,
		Messages: []Message{
			{"3.0-3.7", "the member has been permanently removed from the cluster"}, {"3.0-3.7", "data-dir used by this member must be removed"},
		},
		Says:    "{member} had been removed from the cluster and could not keep running.",
		Remedy:  []Step{{Text: "Disable the service on {member} if the removal was intentional. A removed member can never run with its old data again. Keep that data anyway: if another member has forced a new cluster, the old data may hold the only copy of some writes.", Docs: "op-guide/runtime-configuration/#remove-a-member", General: "Disable the service on {member} if the removal was intentional."}},
		MayNeed: AddAgain,
	},
	{
		ID: RemovedPeerCalls, Label: "removed member connecting", Rank: Degraded, Topic: removal,
		Messages: []Message{
			{"3.4-3.7", "rejected stream from remote peer because it was removed"},
			{"3.0-3.4", "rejected the stream from peer <peer> since it was removed"}, {"3.4-3.7", "rejected Raft message from removed member"},
			{"3.0-3.4", "reject message from removed member"},
		},
		Says:   "{member} rejected traffic from a member that had been removed from the cluster.",
		Remedy: []Step{{Text: "Stop the removed member if it keeps trying to connect. It can rejoin only as a new member, not under its old member ID. A few of these warnings right after a removal are harmless.", Docs: "op-guide/runtime-configuration/#remove-a-member", General: "Stop the removed member if it keeps trying to connect."}},
	},
	{
		ID: "unknown-peer-removed", Label: "removal of unknown peer", Rank: Fatal, Guess: true,
		Messages: []Message{{"3.4-3.5", "unexpected removal of unknown remote peer"}},
		Says:     "{member} crashed, probably while replaying the removal of another member.",
		Remedy:   []Step{{Text: "Copy the data directory of {member}, and upgrade to the latest patch version. etcd 3.5.0 has a bug that causes this crash. If a distribution such as k3s bundles this etcd, upgrade the distribution." + Caution, Docs: "upgrades/"}},
	},
	{
		ID: "already-bootstrapped", Label: "started without data", Rank: Fatal, ProvesPeer: true,
		Messages: []Message{{"3.0-3.7", "member <me> has already been bootstrapped"}},
		Says:     "{member} started without data, although a member with the same ID had already been bootstrapped in the cluster.",
		Remedy:   []Step{checkVolume},
		MayNeed:  ReplaceData,
	},
	{
		ID: ClusterIDMismatch, Label: "cluster ID mismatch", Rank: Blocking, Peers: Obstructed,
		Messages: []Message{
			{"3.2-3.4", "request sent was ignored (cluster ID mismatch: <*>[<peer>]=<peercluster>, local"},
			{"3.0-3.7", "request cluster ID mismatch"}, {"3.0-3.7", "request sent was ignored<*>cluster ID mismatch"},
			{"3.0-3.7", "cluster ID mismatch"},
		},
		Says: "Members of two different clusters tried to talk to each other, but their cluster IDs did not match.",
		Remedy: []Step{
			{Text: "Find the member that has a different cluster ID. Run `etcdctl endpoint status -w json` against each member and compare `cluster_id`. Usually a member lost its data and bootstrapped a new cluster, or a member of an old cluster is still running. If you have just added the member, check that it was started with `--initial-cluster-state=existing`. Without that flag, it bootstraps a cluster of its own. Stop the member that has the different ID, keep its data directory, and run this report again with its log included.", Docs: "faq/#what-does-the-etcd-warning-request-ignored-cluster-id-mismatch-mean", General: "Find the member that has a different cluster ID. Usually a member lost its data and bootstrapped a new cluster, or a member of an old cluster is still running."},
		},
	},
	{
		ID: "member-count-unequal", Label: "member count differs", Rank: Fatal,
		Messages: []Message{{"3.0-3.7", "member count is unequal"}},
		Says:     "{member} could not join because `--initial-cluster` listed more or fewer members than the cluster had.",
		Neutral:  "{member} could not join because the settings listed more or fewer members than the cluster had.",
		Remedy:   []Step{compareMembers},
		MayNeed:  ReplaceIfKnown,
	},
	{
		ID: "peer-urls-differ", Label: "peer URLs differ", Rank: Fatal,
		Messages: []Message{{"3.0-3.7", "error validating peerURLs"}},
		Says:     "{member} could not join because the peer URLs in `--initial-cluster` did not match those of the cluster, or did not resolve.",
		Neutral:  "{member} could not join because the peer URLs in the settings did not match those of the cluster, or did not resolve.",
		Remedy:   []Step{compareMembers},
		MayNeed:  ReplaceIfKnown,
	},
	{
		ID: "cannot-fetch-cluster", Label: "no cluster to join", Rank: Fatal,
		Messages: []Message{{"3.0-3.7", "cannot fetch cluster info from peer urls"}},
		Says:     "{member} could not join because no peer in `--initial-cluster` returned the member list.",
		Neutral:  "{member} could not join because no peer returned the member list.",
		Remedy:   []Step{{Text: "Check that another member is running and reachable. `--initial-cluster-state=existing` needs a running cluster at the peer URLs in `--initial-cluster`. To bootstrap a cluster that has never run, set the state to `new` instead.", Docs: "op-guide/runtime-configuration/#add-a-new-member", General: "Check that another member is running and reachable."}},
		MayNeed:  ReplaceIfKnown,
	},
	{
		ID: "unknown-own-id", Label: "unknown member", Rank: Fatal,
		Messages: []Message{{"3.4-3.7", "failed to update; member unknown"}, {"3.4-3.7", "failed to find local ID in cluster members"}},
		Says:     "{member} crashed because its stored member list had no entry for itself, or for a member whose details were being updated.",
		MayNeed:  ReplaceIfAgain,
	},
	{
		ID: "peer-id-mismatch", Label: "misdirected messages", Rank: Degraded,
		Messages: []Message{
			{"3.4-3.7", "ignored streaming request; ID mismatch"}, {"3.0-3.4", "streaming request ignored (ID mismatch"},
			{"3.4-3.7", "rejected Raft message to mismatch member"},
		},
		Says:   "{member} received messages that were meant for another member.",
		Remedy: []Step{{Text: "Compare the peer URLs in `etcdctl member list` with your actual hosts. Two members may share an address, a DNS name may point to the wrong host, or an old member may still be listed.", Docs: "op-guide/runtime-configuration/#update-advertise-peer-urls"}},
	},
	{
		ID: ChangeRefused, Label: "membership change rejected", Rank: Client,
		Messages: []Message{
			{"3.1-3.7", "rejecting member add"}, {"3.4-3.7", "rejecting member remove"}, {"3.4-3.7", "rejecting member promote"},
			{"3.1-3.4", "rejecting remove member"}, {"3.0-3.7", "etcdserver: unhealthy cluster"},
			{"3.0-3.7", "re-configuration failed due to not enough started members"},
		},
		Unless: []string{"transfer"},
		Says:   "A membership change was rejected because too few members had started or were connected.",
		Remedy: []Step{{Text: "Bring back the member that is down first. `etcdctl endpoint health --cluster` shows which member that is. Then change one member at a time, and wait a few seconds after each change." + Caution, Docs: "op-guide/runtime-configuration/#strict-reconfiguration-check-mode--strict-reconfig-check"}},
	},
	{
		ID: MemberExists, Label: "member already exists", Rank: Client,
		Messages: []Message{{"3.0-3.7", "Peer URLs already exists"}, {"3.0-3.7", "member ID already exist"}, {"3.0-3.7", "peerURL exists"}},
		Says:     "A membership change was rejected because an existing member already had the same peer URL or member ID.",
		Remedy:   []Step{{Text: "Look for the old entry in `etcdctl member list`. If the entry is left over from an earlier attempt and the member never started, start that member instead of adding it again." + Caution, Docs: "op-guide/runtime-configuration/#add-a-new-member"}},
	},
	{
		ID: "member-not-found", Label: "member not found", Rank: Client,
		Messages: []Message{{"3.0-3.7", "etcdserver: member not found"}},
		Says:     "A request referred to a member that was not in the cluster.",
		Remedy:   []Step{{Text: "Look up the member ID with `etcdctl member list`. `etcdctl` expects the ID in hexadecimal, and a member gets a new ID each time it is added.", Docs: "op-guide/runtime-configuration/#remove-a-member"}},
	},
	{
		ID: LearnerNotReady, Label: "learner not ready", Rank: Client,
		Messages: []Message{{"3.4-3.7", "can only promote a learner member which is in sync with leader"}, {"3.6-3.7", "rejecting promote learner"}},
		Says:     "A learner was not promoted because it had not caught up with the leader.",
		Remedy:   []Step{{Text: "Wait, then try to promote the learner again. If the learner never catches up, check that it is running and that the leader can reach its peer URL.", Docs: "op-guide/runtime-configuration/#error-cases-when-promoting-a-learner-member", General: AsItIs}},
	},
	{
		ID: "learners-after-upgrade", Label: "too many learners", Rank: Fatal,
		Messages: []Message{{"3.4-3.7", "discovery failed"}, {"3.0-3.7", "bootstrap failed"}},
		With:     []string{"too many learner members"},
		Says:     "{member} could not start because the database listed too many learners, probably because it had not recorded their promotion to voters.",
		Guess:    true,
		Remedy: []Step{
			{Text: "If the problem began with the upgrade to 3.6, go back to 3.5 first. Copy the data directory, and run the latest patch version of 3.5 (at least 3.5.32) on all members. That version corrects the member list. Upgrade again once all members are healthy. This works as long as at least one member is still on 3.5.", Docs: "upgrades/upgrade_3_6/"},
			{Text: "Otherwise, check `--max-learners`. It must be high enough for the learners that `etcdctl member list` shows.", Docs: "op-guide/configuration/"},
		},
	},
	{
		ID: "no-voter-left", Label: "no voters left", Rank: Fatal,
		Messages: []Message{{"3.4-3.7", "removed all voters"}},
		Says:     "{member} crashed on a membership change that left no voters, probably because `--force-new-cluster` was used on a learner.",
		Neutral:  "{member} crashed on a membership change that left no voters.",
		Guess:    true,
		Remedy: []Step{
			{Text: "Bring the voters back, and remove the flag that forces a new cluster. A learner cannot form a cluster on its own." + Caution, General: CheckMembers},
			{Text: "Keep a copy of this member's data directory. If the voters are lost for good, this member's `member/snap/db` may hold the newest data.", Docs: "op-guide/recovery/"},
		},
	},
	{
		ID: "server-not-a-member", Label: "server not a member", Rank: Blocking, Info: true, EndsWithLeader: true,
		Messages: []Message{{"", "not a member of the etcd cluster"}},
		Says:     "The k3s or RKE2 server did not find its own name and address in the member list.",
		Remedy:   []Step{{Text: "Compare the member that the log message expects with the members that it lists as found. Usually the host's address has changed. Give the host its old address back, or set `--node-ip` to the old address."}},
	},
	{
		ID: "server-cannot-join", Label: "server cannot join", Rank: Fatal,
		Messages: []Message{{"", "etcd cluster join failed"}},
		Says:     "The k3s or RKE2 server gave up trying to join the cluster.",
		Remedy:   []Step{{Text: "Read the reason at the end of the log message. If the reason is a duplicate name, `kubectl get nodes` shows which server already has that name. Otherwise, check that all servers are running, and that this server can reach them on ports 2379 and 2380."}},
	},
	{
		ID: TooManyLearners, Label: "too many learners", Rank: Client,
		Messages: []Message{{"3.4-3.7", "too many learner members in cluster"}},
		Says:     "A learner was not added because the cluster already had the maximum number of learners.",
		Remedy:   []Step{{Text: "Promote the existing learner first. `etcdctl member list` shows which member that is. By default, a cluster can have only one learner.", Docs: "op-guide/runtime-configuration/#error-cases-when-adding-a-learner-member"}},
	},
	{
		ID: "request-to-learner", Label: "request to a learner", Rank: Client,
		Messages: []Message{{"3.4-3.7", "rpc not supported for learner"}},
		Says:     "A client sent a request to a learner, which serves only status requests and serializable reads.",
		Remedy:   []Step{{Text: "Send requests to the voting members. Use the learner only after `etcdctl member promote`.", Docs: "op-guide/runtime-configuration/#add-a-new-member-as-learner", General: "Send requests to the voting members."}},
	},
	{
		ID: "discovery-token-used", Label: "discovery token used up", Rank: Fatal,
		Messages: []Message{
			{"3.0-3.6", "discovery: found duplicate"}, {"3.0-3.7", "discovery: cluster is full"},
			{"3.4-3.7", "failed to bootstrap; discovery token was already used"}, {"3.0-3.6", "member with duplicated name has"},
			{"3.0-3.4", "has previously registered with discovery service token"},
		},
		Says:   "{member} could not start because the discovery token was used up, or the same name or member ID was already registered under it.",
		Remedy: []Step{{Text: "Use a new discovery token for a new cluster. Give each member its own `--name`. To join a running cluster, use `etcdctl member add NAME --peer-urls URL` instead of discovery.", Docs: "op-guide/clustering/#lifetime-of-a-discovery-url"}},
	},
	{
		ID: "discovery-unreachable", Label: "discovery unreachable", Rank: Blocking, Info: true,
		Messages: []Message{{"2.2-3.3", "error connecting to <*>, retrying in"}, {"2.0", "connection to <*> timed out, retrying in"}, {"3.4-3.6", "retry connecting to discovery service"}},
		Says:     "{member} could not reach the discovery service.",
		Remedy:   []Step{{Text: "Check the connection to the discovery service, including DNS and any proxy. If you know the members' addresses, you can list them in `--initial-cluster` and do without discovery.", Docs: "op-guide/clustering/#discovery", General: "Check the connection to the discovery service, including DNS and any proxy."}},
	},
	{
		ID: "discovery-unusable", Label: "discovery failed", Rank: Fatal,
		Messages: []Message{
			{"3.0-3.7", "discovery: size key"}, {"3.0-3.6", "discovery: bad discovery endpoint"}, {"3.0-3.6", "discovery: token not found"},
			{"3.0-3.7", "discovery: too many retries"}, {"3.0-3.7", "cannot find local etcd member <*> in SRV records"},
			{"3.4-3.7", "failed to resolve during SRV discovery"}, {"3.2-3.4", "couldn't resolve during SRV discovery"},
		},
		Says:   "{member} could not find the cluster through discovery.",
		Remedy: []Step{{Text: "Check the discovery settings. The discovery service must be reachable, and the cluster size must be stored under the token. With `--discovery-srv`, the SRV records must list every member's peer URL.", Docs: "op-guide/clustering/#discovery", General: "Check the discovery settings."}},
	},
}
