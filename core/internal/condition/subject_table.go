package condition

import (
	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/internal/hooks"
	"glassraft/core/internal/syntax"
	"glassraft/core/recovery"
	"glassraft/core/view"
)

// subjects lists the subjects of a node, and then those of the cluster.
var subjects = []subject{
	{
		word: "role", perNode: true, kind: nameKind, names: roles,
		meaning: "The node's role in its term, or that it is down.",
		example: "S1.role = leader",
		read:    func(p scope) value { return value{word: p.node.Role} },
	},
	{
		word: "term", perNode: true, kind: numberKind,
		meaning: "The node's term. If the node is down, the term on its disk.",
		example: "every.term >= 2",
		read:    func(p scope) value { return numberValue(p.node.Term) },
	},
	{
		word: "vote", perNode: true, kind: nodeKind,
		meaning: "The node's vote in its term. If the node is down, the vote on its disk.",
		example: "S2.vote = S1",
		read:    func(p scope) value { return numberValue(p.node.Vote) },
	},
	{
		word: "leader", perNode: true, kind: nodeKind,
		meaning: "The node that this node considers the leader of its term. It has no value while the node is down.",
		example: "leader != none and every.leader = leader",
		read:    func(p scope) value { return p.ifUp(numberValue(p.node.Leader)) },
	},
	{
		word: "commit", perNode: true, kind: numberKind,
		meaning: "The highest index that the node knows to be committed. If the node is down, the commit index on its disk.",
		example: "every.commit >= leader.commit",
		read:    func(p scope) value { return numberValue(p.node.Commit) },
	},
	{
		word: "applied", perNode: true, kind: numberKind,
		meaning: "The highest index that the node has applied to its state machine. It has no value while the node is down.",
		example: "S3.applied = S3.commit",
		read:    func(p scope) value { return p.ifUp(numberValue(p.node.Applied)) },
	},
	{
		word: "first", perNode: true, kind: numberKind, parts: hooks.PartLog,
		meaning: "The index of the first entry in the node's log. If the log is empty, the index of its next entry.",
		example: "S1.first > 1",
		read:    func(p scope) value { return numberValue(p.node.Log.Compacted.Index + 1) },
	},
	{
		word: "last", perNode: true, kind: numberKind, parts: hooks.PartLog,
		meaning: "The index of the last entry in the node's log.",
		example: "S1.last > S2.last",
		read:    func(p scope) value { return numberValue(p.node.Log.Last().Index) },
	},
	{
		word: "last-term", perNode: true, kind: numberKind, parts: hooks.PartLog,
		meaning: "The term of the last entry in the node's log.",
		example: "S1.last-term = 2",
		read:    func(p scope) value { return numberValue(p.node.Log.Last().Term) },
	},
	{
		word: "log", perNode: true, kind: listKind, parts: hooks.PartLog,
		meaning: "The terms of all entries in the node's log, including those that are not on disk yet.",
		example: "S1.log = [1 1 2]",
		read:    func(p scope) value { return value{runs: p.node.Log.TermRuns()} },
	},
	{
		word: "copies", perNode: true, argument: requestArgument, kind: numberKind, parts: hooks.PartLog,
		meaning: "The number of entries in the node's log that hold this request, written as in `propose`. Compacted entries don't count.",
		example: `leader.copies("set x 5") = 0`,
		read:    scope.copies,
	},
	{
		word: "snapshot", perNode: true, kind: numberKind, parts: hooks.PartLog,
		meaning: "The index of the last entry that the snapshot on the node's disk covers; 0 without a snapshot.",
		example: "leader.snapshot >= 10",
		read:    func(p scope) value { return numberValue(p.node.Log.Snapshot.ID.Index) },
	},
	{
		word: "saved-term", perNode: true, kind: numberKind,
		meaning: "The term on the node's disk.",
		example: "S1.saved-term < S1.term",
		read:    func(p scope) value { return numberValue(p.node.Saved.Term) },
	},
	{
		word: "saved-vote", perNode: true, kind: nodeKind,
		meaning: "The vote on the node's disk.",
		example: "S1.saved-vote != none",
		read:    func(p scope) value { return numberValue(p.node.Saved.Vote) },
	},
	{
		word: "saved-commit", perNode: true, kind: numberKind,
		meaning: "The commit index on the node's disk.",
		example: "S1.saved-commit <= S1.commit",
		read:    func(p scope) value { return numberValue(p.node.Saved.Commit) },
	},
	{
		word: "up", perNode: true, kind: boolKind,
		meaning: "The node is up. With `every` and `any` this says little, because they only include nodes that are up.",
		example: "not S1.up",
		read:    func(p scope) value { return boolValue(p.node.Up) },
	},
	{
		word: "panic", perNode: true, kind: textKind, includesDown: true, matchesSubstring: true,
		meaning: "The panic message that took the node down, or any part of it; none if it did not panic or is up again. `every` and `any` include nodes that are down.",
		example: `S1.panic = "removed all voters"`,
		read:    func(p scope) value { return value{word: p.node.DownReason, none: p.node.DownReason == ""} },
	},
	{
		word: "paused", perNode: true, kind: boolKind,
		meaning: "The node is paused: it does nothing while time passes for the others.",
		example: "S1.paused",
		read:    func(p scope) value { return boolValue(p.node.Paused) },
	},
	{
		word: "stuck", perNode: true, kind: boolKind,
		meaning: "The node does nothing, because it writes synchronously and its disk hangs.",
		example: "S1.stuck",
		read:    func(p scope) value { return boolValue(p.node.Stuck) },
	},
	{
		word: "ready", perNode: true, kind: boolKind, parts: hooks.PartWork,
		meaning: "The node's raft has something to write, send or apply.",
		example: "not any.ready",
		read:    func(p scope) value { return boolValue(p.node.Ready) },
	},
	{
		word: "pending", perNode: true, kind: numberKind, parts: hooks.PartWork,
		meaning: "The number of writes and applies that are queued for the node's threads.",
		example: "every.pending = 0",
		read:    func(p scope) value { return numberValue(len(p.node.Pending)) },
	},
	{
		word: "votes", perNode: true, kind: numberKind, parts: hooks.PartRole,
		meaning: "The number of votes that the node was granted so far. It has a value only while the node campaigns.",
		example: "S1.votes >= 2",
		read:    scope.votes,
	},
	{
		word: "standing", perNode: true, kind: nameKind, names: standings, parts: hooks.PartMembership,
		meaning: "Whether the configuration that the node knows includes it as a voter, as a learner or not at all.",
		example: "S4.standing = learner",
		read:    func(p scope) value { return value{word: p.node.Standing} },
	},
	{
		word: "joint", perNode: true, kind: boolKind, parts: hooks.PartMembership,
		meaning: "The configuration that the node knows is joint, so decisions need two majorities.",
		example: "leader.joint",
		read:    func(p scope) value { return boolValue(len(p.node.Membership.Outgoing) > 0) },
	},
	{
		word: "voters", perNode: true, kind: listKind, parts: hooks.PartMembership,
		meaning: "The voters in the configuration that the node knows, by number. If it is joint, these are the new voters.",
		example: "every.voters = [1 2 3]",
		read:    func(p scope) value { return nodeListValue(p.node.Membership.Voters) },
	},
	{
		word: "value", perNode: true, argument: keyArgument, kind: textKind, parts: hooks.PartValues,
		meaning: "The value of a key in the node's key-value machine, or none if there is no such key. It has no value while the node is down. A machine of your own needs a method Get or All.",
		example: "every.value(x) = 5",
		read:    func(p scope) value { return p.ifUp(p.valueOfKey()) },
	},
	{
		word: "match", perNode: true, argument: nodeArgument, kind: numberKind, parts: hooks.PartRole,
		meaning: "The highest index up to which this node, as leader, knows the other node's log to equal its own.",
		example: "leader.match(S2) = leader.last",
		read:    progressField(func(p view.Progress) value { return numberValue(p.Match) }),
	},
	{
		word: "next", perNode: true, argument: nodeArgument, kind: numberKind, parts: hooks.PartRole,
		meaning: "The index of the next entry that this node, as leader, sends to the other node.",
		example: "S1.next(S3) > 4",
		read:    progressField(func(p view.Progress) value { return numberValue(p.Next) }),
	},
	{
		word: "progress", perNode: true, argument: nodeArgument, kind: nameKind, names: progressStates, parts: hooks.PartRole,
		meaning: "How this node, as leader, sends its log to the other node.",
		example: "S1.progress(S3) = snapshot",
		read:    progressField(progressState),
	},
	{
		word: "inflight", perNode: true, argument: nodeArgument, kind: numberKind, parts: hooks.PartRole,
		meaning: "The number of messages with entries that this node, as leader, has sent to the other node and that are not answered yet.",
		example: "S1.inflight(S2) < 3",
		read:    progressField(func(p view.Progress) value { return numberValue(p.Inflight) }),
	},
	{
		word: "transferee", perNode: true, kind: nodeKind, parts: hooks.PartRole,
		meaning: "The node to which this node, as leader, is transferring its leadership.",
		example: "S1.transferee = S2",
		read:    func(p scope) value { return p.ifUp(numberValue(p.node.Transferee)) },
	},
	{
		word: "outcome", perNode: true, kind: nameKind, names: outcomes, parts: hooks.PartRequests,
		meaning: "How the last request to the node ended, as far as the node can know; none if there was no request. A forwarded change that the leader replaces with an empty entry counts as refused, although a real follower isn't told.",
		example: "S1.outcome != refused",
		read:    scope.outcome,
	},
	{
		word: "answer", perNode: true, kind: textKind, parts: hooks.PartRequests,
		meaning: "The answer to the last request to the node: ok, or the value read; none if it was not answered.",
		example: "S1.answer = ok",
		read:    scope.answer,
	},

	{
		word: "leader", kind: nodeKind,
		meaning: "The node that leads the highest term.",
		example: "leader = none",
		read:    scope.leader,
	},
	{
		word: "leaders", kind: numberKind,
		meaning: "The number of nodes that consider themselves leaders, each in its own term.",
		example: "leaders = 2",
		read: func(p scope) value {
			return countMatching(p.frame().Nodes, func(n *view.Node) bool { return n.Role == core.Leader.String() })
		},
	},
	{
		word: "term", kind: numberKind,
		meaning: "The highest term of any node, whether it is up or down.",
		example: "term > 3",
		read:    func(p scope) value { return p.highest(func(n *view.Node) uint64 { return uint64(n.Term) }) },
	},
	{
		word: "commit", kind: numberKind,
		meaning: "The highest index that any node knows to be committed, whether it is up or down.",
		example: "commit >= 5",
		read:    func(p scope) value { return p.highest(func(n *view.Node) uint64 { return uint64(n.Commit) }) },
	},
	{
		word: "time", kind: timeKind,
		meaning: "The virtual time since the run began.",
		example: "time >= 1500ms",
		read:    func(p scope) value { return numberValue(p.frame().Now) },
	},
	{
		word: "events", kind: numberKind,
		meaning: "The number of events in the run so far.",
		example: "events = 100",
		read:    func(p scope) value { return numberValue(p.frame().Event) },
	},
	{
		word: "in-flight", kind: numberKind, parts: hooks.PartMessages,
		meaning: "The number of messages in flight.",
		example: "in-flight = 0",
		read:    func(p scope) value { return numberValue(len(p.frame().Messages)) },
	},
	{
		word: "in-flight", argument: typeArgument, kind: numberKind, parts: hooks.PartMessages,
		meaning: "The number of messages of one type in flight.",
		example: "in-flight(MsgApp) > 1",
		read: func(p scope) value {
			return countMatching(p.frame().Messages, func(m *view.Message) bool { return m.Type == p.argument.word })
		},
	},
	{
		word: "cut", kind: numberKind, parts: hooks.PartLinks,
		meaning: "The number of cut links. The two directions between two nodes count separately.",
		example: "cut = 0",
		read: func(p scope) value {
			return countMatching(p.frame().Links, func(l *view.Link) bool { return l.Cut })
		},
	},
	{
		word: "up", kind: numberKind,
		meaning: "The number of nodes that are up.",
		example: "up < 3",
		read:    func(p scope) value { return countMatching(p.frame().Nodes, func(n *view.Node) bool { return n.Up }) },
	},
	{
		word: "waiting", kind: numberKind, parts: hooks.PartRequests,
		meaning: "The number of requests that have no result yet, at all nodes together.",
		example: "waiting = 0",
		read:    scope.waiting,
	},
	{
		word: "applied-in-doubt", kind: numberKind,
		meaning: "The number of requests that took effect although they ended in doubt, so that nobody who sent them can know it.",
		example: "applied-in-doubt > 0",
		read:    func(p scope) value { return p.counter((*check.Checker).AppliedInDoubt) },
	},
	{
		word: "split-votes", kind: numberKind,
		meaning: "The number of split votes since the last leader was elected: terms in which several nodes campaigned and none could win. Unlike the story and the timeline, this also counts campaigns that did not overlap.",
		example: "split-votes = 3",
		read:    func(p scope) value { return p.counter((*check.Checker).SplitVotes) },
	},
	{
		word: "mistakes", kind: numberKind,
		meaning: "The number of times that a driver has broken its contract on purpose (break=), or that a node has decided otherwise because a rule is off (without=).",
		example: "mistakes > 0",
		read:    func(p scope) value { return p.counter((*check.Checker).Mistakes) },
	},
	{
		word: "safe", kind: boolKind,
		meaning: "No property has been violated so far. Linearizability counts as kept if checking it would take too long, or if the state machine is not the key-value store.",
		example: "not safe",
		read:    scope.safe,
	},
	{
		word: "recovers", kind: boolKind,
		meaning: "If the faults stopped now, the cluster would not be stuck. That is tried on a copy, without any new fault. It also holds where Raft promises nothing, as after a wiped disk, or until a removed node is shut down. A search asks whether it fails only at the end of each run, and so does a script that runs until it fails.",
		example: "not recovers",
		read: func(p scope) value {
			return p.recovery(func(o recovery.Outcome) value { return boolValue(o != recovery.Stuck) })
		},
	},
	{
		word: "recovery", kind: nameKind, names: syntax.Names(recovery.Works, recovery.Slow, recovery.NotPromised, recovery.Stuck),
		meaning: "The whole answer behind `recovers`. A cluster is slow if it needs more than 40 election timeouts, and stuck if it makes no progress after 400, or after 40 at a known dead end.",
		example: "recovery = works",
		read: func(p scope) value {
			return p.recovery(func(o recovery.Outcome) value { return value{word: o.String()} })
		},
	},
	{
		word: "violated", kind: numberKind,
		meaning: "The number of violations found so far, of all properties except Linearizability.",
		example: "violated > 1",
		read:    func(p scope) value { return numberValue(len(p.Violations)) },
	},
	{
		word: "violated", argument: propertyArgument, kind: numberKind,
		meaning: "The number of violations of one property, or of one rule for single steps (check-steps). For Linearizability, the number of keys with an impossible answer.",
		example: "violated(Election Safety) = 0",
		read:    scope.violations,
	},
}
