package script

// subjectDoc holds what only the reference says about a subject: the fields of the same names in Subject.
type subjectDoc struct{ meaning, example string }

// subjectDocs describes the subjects by their names.
func subjectDocs() map[string]subjectDoc {
	return map[string]subjectDoc{
		"NODE.role": {
			meaning: "The node's role in its term, or that it is down.",
			example: "S1.role = leader",
		},
		"NODE.term": {
			meaning: "The node's term. If the node is down, the term on its disk.",
			example: "every.term >= 2",
		},
		"NODE.vote": {
			meaning: "The node's vote in its term. If the node is down, the vote on its disk.",
			example: "S2.vote = S1",
		},
		"NODE.leader": {
			meaning: "The node that this node considers the leader of its term. It has no value while the node is down.",
			example: "leader != none and every.leader = leader",
		},
		"NODE.commit": {
			meaning: "The highest index that the node knows to be committed. If the node is down, the commit index on its disk.",
			example: "every.commit >= leader.commit",
		},
		"NODE.applied": {
			meaning: "The highest index that the node has applied to its state machine. It has no value while the node is down.",
			example: "S3.applied = S3.commit",
		},
		"NODE.first": {
			meaning: "The index of the first entry in the node's log. If the log is empty, the index of its next entry.",
			example: "S1.first > 1",
		},
		"NODE.last": {
			meaning: "The index of the last entry in the node's log.",
			example: "S1.last > S2.last",
		},
		"NODE.last-term": {
			meaning: "The term of the last entry in the node's log.",
			example: "S1.last-term = 2",
		},
		"NODE.log": {
			meaning: "The terms of all entries in the node's log, including those that are not on disk yet.",
			example: "S1.log = [1 1 2]",
		},
		"NODE.copies(REQUEST)": {
			meaning: "The number of entries in the node's log that hold this request, written as in `propose`. Compacted entries don't count.",
			example: `leader.copies("set x 5") = 0`,
		},
		"NODE.snapshot": {
			meaning: "The index of the last entry that the snapshot on the node's disk covers; 0 without a snapshot.",
			example: "leader.snapshot >= 10",
		},
		"NODE.saved-term": {
			meaning: "The term on the node's disk.",
			example: "S1.saved-term < S1.term",
		},
		"NODE.saved-vote": {
			meaning: "The vote on the node's disk.",
			example: "S1.saved-vote != none",
		},
		"NODE.saved-commit": {
			meaning: "The commit index on the node's disk.",
			example: "S1.saved-commit <= S1.commit",
		},
		"NODE.up": {
			meaning: "The node is up. With `every` and `any` this says little, because they only include nodes that are up.",
			example: "not S1.up",
		},
		"NODE.panic": {
			meaning: "The panic message that took the node down, or any part of it; none if it did not panic or is up again. `every` and `any` include nodes that are down.",
			example: `S1.panic = "removed all voters"`,
		},
		"NODE.paused": {
			meaning: "The node is paused: it does nothing while time passes for the others.",
			example: "S1.paused",
		},
		"NODE.stuck": {
			meaning: "The node does nothing, because it writes synchronously and its disk hangs.",
			example: "S1.stuck",
		},
		"NODE.ready": {
			meaning: "The node's raft has something to write, send or apply.",
			example: "not any.ready",
		},
		"NODE.pending": {
			meaning: "The number of writes and applies that are queued for the node's threads.",
			example: "every.pending = 0",
		},
		"NODE.votes": {
			meaning: "The number of votes that the node was granted so far. It has a value only while the node campaigns.",
			example: "S1.votes >= 2",
		},
		"NODE.standing": {
			meaning: "Whether the configuration that the node knows includes it as a voter, as a learner or not at all.",
			example: "S4.standing = learner",
		},
		"NODE.joint": {
			meaning: "The configuration that the node knows is joint, so decisions need two majorities.",
			example: "leader.joint",
		},
		"NODE.voters": {
			meaning: "The voters in the configuration that the node knows, by number. If it is joint, these are the new voters.",
			example: "every.voters = [1 2 3]",
		},
		"NODE.value(KEY)": {
			meaning: "The value of a key in the node's key-value machine, or none if there is no such key. It has no value while the node is down.",
			example: "every.value(x) = 5",
		},
		"NODE.match(NODE)": {
			meaning: "The highest index up to which this node, as leader, knows the other node's log to equal its own.",
			example: "leader.match(S2) = leader.last",
		},
		"NODE.next(NODE)": {
			meaning: "The index of the next entry that this node, as leader, sends to the other node.",
			example: "S1.next(S3) > 4",
		},
		"NODE.progress(NODE)": {
			meaning: "How this node, as leader, sends its log to the other node.",
			example: "S1.progress(S3) = snapshot",
		},
		"NODE.inflight(NODE)": {
			meaning: "The number of messages with entries that this node, as leader, has sent to the other node and that are not answered yet.",
			example: "S1.inflight(S2) < 3",
		},
		"NODE.transferee": {
			meaning: "The node to which this node, as leader, is transferring its leadership.",
			example: "S1.transferee = S2",
		},
		"NODE.outcome": {
			meaning: "How the last request to the node ended, as far as the node can know; none if there was no request.",
			example: "S1.outcome != refused",
		},
		"NODE.answer": {
			meaning: "The answer to the last request to the node: ok, or the value read; none if it was not answered.",
			example: "S1.answer = ok",
		},
		"leader": {
			meaning: "The node that leads the highest term.",
			example: "leader = none",
		},
		"leaders": {
			meaning: "The number of nodes that consider themselves leaders, each in its own term.",
			example: "leaders = 2",
		},
		"term": {
			meaning: "The highest term of any node, whether it is up or down.",
			example: "term > 3",
		},
		"commit": {
			meaning: "The highest index that any node knows to be committed, whether it is up or down.",
			example: "commit >= 5",
		},
		"time": {
			meaning: "The virtual time since the run began.",
			example: "time >= 1500ms",
		},
		"events": {
			meaning: "The number of events in the run so far.",
			example: "events = 100",
		},
		"in-flight": {
			meaning: "The number of messages in flight.",
			example: "in-flight = 0",
		},
		"in-flight(TYPE)": {
			meaning: "The number of messages of one type in flight.",
			example: "in-flight(MsgApp) > 1",
		},
		"cut": {
			meaning: "The number of cut links. The two directions between two nodes count separately.",
			example: "cut = 0",
		},
		"up": {
			meaning: "The number of nodes that are up.",
			example: "up < 3",
		},
		"waiting": {
			meaning: "The number of requests that have no result yet, at all nodes together.",
			example: "waiting = 0",
		},
		"applied-in-doubt": {
			meaning: "The number of requests that took effect although they ended in doubt, so that nobody who sent them can know it.",
			example: "applied-in-doubt > 0",
		},
		"split-votes": {
			meaning: "The number of split votes since the last leader was elected: terms in which several nodes campaigned and none could win. Unlike the story and the timeline, this also counts campaigns that did not overlap.",
			example: "split-votes = 3",
		},
		"mistakes": {
			meaning: "The number of times that a driver has broken its contract on purpose (break=), or that a node has decided otherwise because a rule is off (without=).",
			example: "mistakes > 0",
		},
		"safe": {
			meaning: "No property has been violated so far. Linearizability counts as kept if checking it would take too long, or if the state machine is not the key-value store.",
			example: "not safe",
		},
		"violated": {
			meaning: "The number of violations found so far, of all properties except Linearizability.",
			example: "violated > 1",
		},
		"violated(PROPERTY)": {
			meaning: "The number of violations of one property, or of one rule for single steps (check-steps). For Linearizability, the number of keys with an impossible answer.",
			example: "violated(Election Safety) = 0",
		},
	}
}
