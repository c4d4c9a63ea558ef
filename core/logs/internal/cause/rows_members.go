package cause

// These steps belong to several remedies.
var (
	StopStranger   = Step{Text: "Stop the process that calls, or correct its `--initial-cluster`. It belongs to an old cluster, or was never added. These calls are no reason to change a member.", Docs: "faq/#what-does-the-etcd-warning-request-ignored-cluster-id-mismatch-mean", General: "Stop the process that calls, or correct its list of peers. These calls are no reason to change a member."}
	JoinInstead    = Step{Text: "Stop {member}, and start it with a new data folder and `--initial-cluster-state=existing`. The flag alone changes nothing, because the present folder has the other cluster id. Keep that folder. Take the other flags from what `etcdctl member add` printed.", Docs: "op-guide/runtime-configuration/#add-a-new-member"}
	UpdatePeerURL  = Step{Text: "Tell the cluster the new peer URL, or go back to the old one. `etcdctl member list` shows the id and the old URL, and `etcdctl member update ID --peer-urls URL` changes it. To go back, put the old one into `--listen-peer-urls`.", Docs: "op-guide/runtime-configuration/#update-advertise-peer-urls"}
	compareMembers = Step{Text: "Compare `--initial-cluster` with `etcdctl member list`. A new member must first be added (`etcdctl member add NAME --peer-urls URL`), and then started with exactly the values that this command prints.", Docs: "op-guide/runtime-configuration/#error-cases-when-adding-members"}
)

// memberRows are about joining a cluster, and about changes of its membership.
var memberRows = []Row{
	{
		ID: MemberRemoved, Label: "removed from the cluster", Rank: Fatal, Topic: removal,
		Messages: []Message{
			{"3.0-3.7", "the member has been permanently removed from the cluster"}, {"3.0-3.7", "data-dir used by this member must be removed"},
		},
		Says:    "{member} had been removed from the cluster, and so could not go on.",
		Remedy:  []Step{{Text: "Disable the service of {member} if the removal was on purpose. It can never run with its old data again. Keep that data: if another member has forced a new cluster, it may have the only copy of some writes.", Docs: "op-guide/runtime-configuration/#remove-a-member", General: "Disable the service of {member} if the removal was on purpose."}},
		MayNeed: AddAgain,
	},
	{
		ID: RemovedPeerCalls, Label: "call from removed member", Rank: Degraded, Topic: removal,
		Messages: []Message{
			{"3.4-3.7", "rejected stream from remote peer because it was removed"},
			{"3.0-3.4", "rejected the stream from peer <peer> since it was removed"}, {"3.4-3.7", "rejected Raft message from removed member"},
			{"3.0-3.4", "reject message from removed member"},
		},
		Says:   "{member} turned away a member that had been removed from the cluster.",
		Remedy: []Step{{Text: "Stop the removed member if it keeps calling. It cannot come back under its old id, only as a new member. A few such lines right after a removal are harmless.", Docs: "op-guide/runtime-configuration/#remove-a-member", General: "Stop the removed member if it keeps calling."}},
	},
	{
		ID: "already-bootstrapped", Label: "started without data", Rank: Fatal, ProvesPeer: true,
		Messages: []Message{{"3.0-3.7", "member <me> has already been bootstrapped"}},
		Says:     "{member} started without data, although the cluster already knew a member with that id.",
		Remedy:   []Step{checkVolume},
		MayNeed:  ReplaceData,
	},
	{
		ID: ClusterIDMismatch, Label: "cluster ids differ", Rank: Blocking, Peers: Obstructed,
		Messages: []Message{
			{"3.2-3.4", "request sent was ignored (cluster ID mismatch: <*>[<peer>]=<peercluster>, local"},
			{"3.0-3.7", "request cluster ID mismatch"}, {"3.0-3.7", "request sent was ignored<*>cluster ID mismatch"},
			{"3.0-3.7", "cluster ID mismatch"},
		},
		Says: "Members of two different clusters tried to talk to each other: their cluster ids differed.",
		Remedy: []Step{
			{Text: "Find the member with the other cluster id. Compare `etcdctl endpoint status -w json` of each. Usually one lost its data and founded a cluster of its own, or one of an old cluster still runs. If you have just added the member, check that it was started with `--initial-cluster-state=existing`; without that flag, it starts a cluster of its own. Stop that member, keep its data folder, and add its log to this report.", Docs: "faq/#what-does-the-etcd-warning-request-ignored-cluster-id-mismatch-mean", General: "Find the member with the other cluster id. Usually one lost its data and founded a cluster of its own, or one of an old cluster still runs."},
		},
	},
	{
		ID: "member-count-unequal", Label: "member count differs", Rank: Fatal,
		Messages: []Message{{"3.0-3.7", "member count is unequal"}},
		Says:     "{member} could not join, because `--initial-cluster` listed more or fewer members than the cluster had.",
		Neutral:  "{member} could not join, because the settings listed more or fewer members than the cluster had.",
		Remedy:   []Step{compareMembers},
		MayNeed:  ReplaceIfKnown,
	},
	{
		ID: "peer-urls-differ", Label: "peer URLs differ", Rank: Fatal,
		Messages: []Message{{"3.0-3.7", "error validating peerURLs"}},
		Says:     "{member} could not join, because the peer URLs in `--initial-cluster` did not match those of the cluster, or did not resolve.",
		Neutral:  "{member} could not join, because the peer URLs in the settings did not match those of the cluster, or did not resolve.",
		Remedy:   []Step{compareMembers},
		MayNeed:  ReplaceIfKnown,
	},
	{
		ID: "cannot-fetch-cluster", Label: "no cluster to join", Rank: Fatal,
		Messages: []Message{{"3.0-3.7", "cannot fetch cluster info from peer urls"}},
		Says:     "{member} could not join, because no peer in `--initial-cluster` supplied the list of members.",
		Neutral:  "{member} could not join, because no peer supplied the list of members.",
		Remedy:   []Step{{Text: "Check that another member runs and can be reached. `--initial-cluster-state=existing` needs a running cluster at the peer URLs in `--initial-cluster`. Members of a cluster that never ran need the value `new`.", Docs: "op-guide/runtime-configuration/#add-a-new-member", General: "Check that another member runs and can be reached."}},
		MayNeed:  ReplaceIfKnown,
	},
	{
		ID: "unknown-own-id", Label: "unknown member", Rank: Fatal,
		Messages: []Message{{"3.4-3.7", "failed to update; member unknown"}, {"3.4-3.7", "failed to find local ID in cluster members"}},
		Says:     "{member} crashed because a member was missing from the saved membership.",
		MayNeed:  ReplaceIfAgain,
	},
	{
		ID: "peer-id-mismatch", Label: "misdirected messages", Rank: Degraded,
		Messages: []Message{
			{"3.4-3.7", "ignored streaming request; ID mismatch"}, {"3.0-3.4", "streaming request ignored (ID mismatch"},
			{"3.4-3.7", "rejected Raft message to mismatch member"},
		},
		Says:   "{member} got messages that were meant for another member.",
		Remedy: []Step{{Text: "Compare the peer URLs in `etcdctl member list` with the hosts. Two members may share an address, a name may lead to the wrong host, or an old member may still be listed.", Docs: "op-guide/runtime-configuration/#update-advertise-peer-urls"}},
	},
	{
		ID: ChangeRefused, Label: "member change refused", Rank: Client,
		Messages: []Message{
			{"3.1-3.7", "rejecting member add"}, {"3.4-3.7", "rejecting member remove"}, {"3.4-3.7", "rejecting member promote"},
			{"3.1-3.4", "rejecting remove member"}, {"3.0-3.7", "etcdserver: unhealthy cluster"},
			{"3.0-3.7", "re-configuration failed due to not enough started members"},
		},
		Unless: []string{"transfer"},
		Says:   "A change of the membership was refused, because too few members were started or connected.",
		Remedy: []Step{{Text: "Bring back the member that is down first. `etcdctl endpoint health --cluster` shows it. Then change one member at a time, and wait a few seconds after each." + Caution, Docs: "op-guide/runtime-configuration/#strict-reconfiguration-check-mode--strict-reconfig-check"}},
	},
	{
		ID: MemberExists, Label: "member exists already", Rank: Client,
		Messages: []Message{{"3.0-3.7", "Peer URLs already exists"}, {"3.0-3.7", "member ID already exist"}, {"3.0-3.7", "peerURL exists"}},
		Says:     "A change of the membership was refused, because a member already had that peer URL or id.",
		Remedy:   []Step{{Text: "Look for the old entry in `etcdctl member list`. If it is from an earlier attempt and never started, start that member instead of adding it again." + Caution, Docs: "op-guide/runtime-configuration/#add-a-new-member"}},
	},
	{
		ID: "member-not-found", Label: "member not found", Rank: Client,
		Messages: []Message{{"3.0-3.7", "etcdserver: member not found"}},
		Says:     "A request named a member that was not in the cluster.",
		Remedy:   []Step{{Text: "Take the id from `etcdctl member list`. `etcdctl` expects it in hexadecimal, and a member gets a new id each time it is added.", Docs: "op-guide/runtime-configuration/#remove-a-member"}},
	},
	{
		ID: LearnerNotReady, Label: "learner not ready", Rank: Client,
		Messages: []Message{{"3.4-3.7", "can only promote a learner member which is in sync with leader"}, {"3.6-3.7", "rejecting promote learner"}},
		Says:     "A learner was not promoted, because it had not caught up with the leader.",
		Remedy:   []Step{{Text: "Wait, and promote it again. If it never catches up, check that it runs and that the leader can reach its peer URL.", Docs: "op-guide/runtime-configuration/#error-cases-when-promoting-a-learner-member", General: AsItIs}},
	},
	{
		ID: "learners-after-upgrade", Label: "too many learners", Rank: Fatal,
		Messages: []Message{{"3.4-3.7", "discovery failed"}, {"3.0-3.7", "bootstrap failed"}},
		With:     []string{"too many learner members"},
		Says:     "{member} could not start, because the database listed more learners than allowed, probably members whose promotion was not saved.",
		Guess:    true,
		Remedy: []Step{
			{Text: "Go back to 3.5 first, if this began with the upgrade to 3.6. Copy the data folder, and run the latest patch release of 3.5 on all members, at least 3.5.32. It corrects the list. Upgrade again once all are healthy. This works as long as one member is still on 3.5.", Docs: "upgrades/upgrade_3_6/"},
			{Text: "Check `--max-learners` otherwise. It must allow for the learners that `etcdctl member list` shows.", Docs: "op-guide/configuration/"},
		},
	},
	{
		ID: "no-voter-left", Label: "no voter left", Rank: Fatal,
		Messages: []Message{{"3.4-3.7", "removed all voters"}},
		Says:     "{member} crashed on a member change that left no voter, probably because `--force-new-cluster` was used on a learner.",
		Neutral:  "{member} crashed on a member change that left no voter.",
		Guess:    true,
		Remedy: []Step{
			{Text: "Bring the voters back, and take the flag out. A learner cannot become a cluster of its own." + Caution, General: CheckMembers},
			{Text: "Keep a copy of this member's data folder. If the voters are lost for good, its `member/snap/db` may have the newest data.", Docs: "op-guide/recovery/"},
		},
	},
	{
		ID: "server-not-a-member", Label: "server not a member", Rank: Blocking, Info: true, Passes: true,
		Messages: []Message{{"", "not a member of the etcd cluster"}},
		Says:     "The server did not find its own name and address among the members.",
		Remedy:   []Step{{Text: "Compare the expected member in the line with those that were found. Usually the address of the host has changed. Give it the old one back, or set `--node-ip` to that."}},
	},
	{
		ID: "server-cannot-join", Label: "server cannot join", Rank: Fatal,
		Messages: []Message{{"", "etcd cluster join failed"}},
		Says:     "The server gave up joining the cluster.",
		Remedy:   []Step{{Text: "Read the reason at the end of the line. For a duplicate name, `kubectl get nodes` shows the server that has it. Otherwise check that all servers run, and that this one reaches their ports 2379 and 2380."}},
	},
	{
		ID: TooManyLearners, Label: "too many learners", Rank: Client,
		Messages: []Message{{"3.4-3.7", "too many learner members in cluster"}},
		Says:     "A learner was not added, because the cluster had as many as it allows.",
		Remedy:   []Step{{Text: "Promote the present learner first. `etcdctl member list` shows it. By default a cluster may have one.", Docs: "op-guide/runtime-configuration/#error-cases-when-adding-a-learner-member"}},
	},
	{
		ID: "request-to-learner", Label: "request to a learner", Rank: Client,
		Messages: []Message{{"3.4-3.7", "rpc not supported for learner"}},
		Says:     "A client sent a request to a learner, which serves only status and serializable reads.",
		Remedy:   []Step{{Text: "Send requests to the voting members. Use the learner only after `etcdctl member promote`.", Docs: "op-guide/runtime-configuration/#add-a-new-member-as-learner", General: "Send requests to the voting members."}},
	},
	{
		ID: "discovery-token-used", Label: "discovery token used up", Rank: Fatal,
		Messages: []Message{
			{"3.0-3.6", "discovery: found duplicate"}, {"3.0-3.7", "discovery: cluster is full"},
			{"3.4-3.7", "failed to bootstrap; discovery token was already used"}, {"3.0-3.6", "member with duplicated name has"},
			{"3.0-3.4", "has previously registered with discovery service token"},
		},
		Says:   "{member} could not start, because the discovery token was used up, or already had that name or id.",
		Remedy: []Step{{Text: "Use a new discovery token for a new cluster. Give each member its own `--name`. To join a cluster that runs, use `etcdctl member add NAME --peer-urls URL` instead of discovery.", Docs: "op-guide/clustering/#lifetime-of-a-discovery-url"}},
	},
	{
		ID: "discovery-unreachable", Label: "discovery unreachable", Rank: Blocking, Info: true,
		Messages: []Message{{"2.2-3.3", "error connecting to <*>, retrying in"}, {"2.0", "connection to <*> timed out, retrying in"}, {"3.4-3.6", "retry connecting to discovery service"}},
		Says:     "{member} could not reach the discovery service.",
		Remedy:   []Step{{Text: "Check the connection to the discovery service, with its DNS name and any proxy. If you know the members' addresses, `--initial-cluster` needs no such service.", Docs: "op-guide/clustering/#discovery", General: "Check the connection to the discovery service, with its DNS name and any proxy."}},
	},
	{
		ID: "discovery-unusable", Label: "discovery failed", Rank: Fatal,
		Messages: []Message{
			{"3.0-3.7", "discovery: size key"}, {"3.0-3.6", "discovery: bad discovery endpoint"}, {"3.0-3.6", "discovery: token not found"},
			{"3.0-3.7", "discovery: too many retries"}, {"3.0-3.7", "cannot find local etcd member <*> in SRV records"},
			{"3.4-3.7", "failed to resolve during SRV discovery"}, {"3.2-3.4", "couldn't resolve during SRV discovery"},
		},
		Says:   "{member} could not find the cluster through discovery.",
		Remedy: []Step{{Text: "Check the discovery settings. The service must be reachable and have the cluster's size under the token. With `--discovery-srv`, the SRV records must list every member's peer URL.", Docs: "op-guide/clustering/#discovery", General: "Check the discovery settings."}},
	},
}
