package script

// verbDoc holds what only the reference says about a verb: the fields of the same names in Verb.
type verbDoc struct{ meaning, before, example string }

// These commands set up the cluster for the verbs' examples.
const (
	setupThreeNodes = "add-nodes 3 voters=(1,2,3)\n"
	setupVoting     = setupThreeNodes + "campaign 1\nprocess-ready 1\n"
	setupElected    = setupThreeNodes + "campaign 1\nstabilize\n"
	setupAsyncWrite = "config async-storage-writes=true\n" + setupElected + "propose 1 set x 5\nprocess-ready 1\n"
)

// verbDocs describes the verbs by their names.
func verbDocs() map[string]verbDoc {
	return map[string]verbDoc{
		"add-nodes": {
			meaning: "Adds new nodes. The first ones form a cluster of the given voters. With an index, they start from a snapshot that ends there. If you set any option, the others have the same values as without a config line.",
			example: "add-nodes 3 voters=(1,2,3) prevote=true",
		},
		"tick": {
			meaning: "Lets a node's clock tick.",
			before:  setupThreeNodes,
			example: "tick 1 count=150",
		},
		"set-randomized-election-timeout": {
			meaning: "Sets how many ticks a node waits without a leader before it starts an election. This lasts until the node draws another timeout.",
			before:  setupThreeNodes,
			example: "set-randomized-election-timeout 1 timeout=5",
		},
		"campaign": {
			meaning: "Makes a node start an election now.",
			before:  setupElected,
			example: "campaign 1",
		},
		"propose": {
			meaning: "Sends a client's request to a node: set x 5, get x, delete x, cas x 5 6 or append x abc. With @CLIENT/SEQUENCE before it, the request takes effect only once, however often it is sent.",
			before:  setupElected,
			example: "propose 1 set x 5",
		},
		"read": {
			meaning: "Reads a key from a node, with a linearizable read.",
			before:  setupElected,
			example: "read 2 x",
		},
		"propose-conf-change": {
			meaning: "Proposes a change of the cluster's members: v adds a voter, l adds a learner, and r removes a node. Without any of these, it leaves a joint configuration.",
			before:  setupElected + "add-nodes 1\n",
			example: "propose-conf-change 1 v4 r2 transition=explicit",
		},
		"transfer-leadership": {
			meaning: "Asks a leader to transfer its leadership to another node.",
			before:  setupElected,
			example: "transfer-leadership from=1 to=2",
		},
		"deliver": {
			meaning: "Delivers a message in flight at the time when it is due. With now, it arrives at once and no time passes.",
			before:  setupVoting,
			example: "deliver 1.1",
		},
		"drop": {
			meaning: "Drops a message in flight.",
			before:  setupVoting,
			example: "drop 1.2",
		},
		"duplicate": {
			meaning: "Makes the network duplicate a message in flight.",
			before:  setupVoting,
			example: "duplicate 1.1",
		},
		"hold": {
			meaning: "Holds a message in flight, so that it doesn't arrive by itself.",
			before:  setupVoting,
			example: "hold 1.2",
		},
		"release": {
			meaning: "Releases a held message, so that it can arrive.",
			before:  setupVoting + "hold 1.1\n",
			example: "release 1.1",
		},
		"process-ready": {
			meaning: "Processes what a node's raft has ready: the node writes, sends and applies it. With asynchronous storage writes, the writes and applies are queued for the node's threads.",
			before:  setupThreeNodes + "campaign 1\n",
			example: "process-ready 1",
		},
		"process-append-thread": {
			meaning: "Does the next write of a node with asynchronous storage writes, at the time when it is due. With now, it is done at once.",
			before:  setupAsyncWrite,
			example: "process-append-thread 1",
		},
		"process-apply-thread": {
			meaning: "Does the next apply of a node with asynchronous storage writes, at the time when it is due. With now, it is done at once.",
			before:  setupAsyncWrite + "process-append-thread 1\nstabilize 2 3\ndeliver-msgs 1\nprocess-ready 1\n",
			example: "process-apply-thread 1",
		},
		"crash": {
			meaning: "Crashes a node. Its pending writes are lost. With how=clean, it completes them first. With how=torn, the disk keeps only the given number of records of the next write.",
			before:  setupElected + "propose 1 set x 5\npropose 1 set y 6\n",
			example: "crash 1 how=torn keep=1",
		},
		"restart": {
			meaning: "Starts a node that is down again, with what is on its disk. The given options change; all others stay as they were on this node.",
			before:  setupElected + "crash 1\n",
			example: "restart 1 prevote=true",
		},
		"power-cut": {
			meaning: "Crashes every node that is up.",
			before:  setupThreeNodes,
			example: "power-cut",
		},
		"wipe-disk": {
			meaning: "Replaces the disk of a node that is down with an empty one. The node keeps its id, but forgets its vote and the entries it acknowledged, which breaks Raft.",
			before:  setupElected + "crash 1\n",
			example: "wipe-disk 1",
		},
		"pause": {
			meaning: "Pauses a node: it does nothing while time passes for the others.",
			before:  setupElected,
			example: "pause 1",
		},
		"resume": {
			meaning: "Resumes a paused node.",
			before:  setupElected + "pause 1\n",
			example: "resume 1",
		},
		"snapshot": {
			meaning: "Saves a snapshot of a node's state machine to its disk.",
			before:  setupElected,
			example: "snapshot 1",
		},
		"send-snapshot": {
			meaning: "Makes a node send a snapshot that its raft didn't ask for.",
			before:  "add-nodes 3 voters=(1,2,3) index=5 content=\"set x 1\"\n",
			example: "send-snapshot 1 3",
		},
		"compact": {
			meaning: "Discards a node's log up to and including an index that its snapshot covers.",
			before:  setupElected + "propose 1 set x 5\nstabilize\nsnapshot 1\n",
			example: "compact 1 2",
		},
		"forget-leader": {
			meaning: "Makes a follower forget its leader.",
			before:  setupElected,
			example: "forget-leader 1",
		},
		"report-unreachable": {
			meaning: "Tells a node that a message didn't reach a peer.",
			before:  setupElected,
			example: "report-unreachable 1 2",
		},
		"report-snapshot": {
			meaning: "Tells a node whether a snapshot reached a peer.",
			before:  setupElected,
			example: "report-snapshot 1 2 delivered=true",
		},
		"link": {
			meaning: "Sets the properties of one link, or of every link if no nodes are given, for messages sent from now on. Options that you don't set have the same values as without a config line.",
			before:  setupThreeNodes,
			example: "link 1 2 loss=5% reorder=12.5%",
		},
		"cut": {
			meaning: "Cuts the link from one node to another, in this direction only.",
			before:  setupThreeNodes,
			example: "cut 1 2",
		},
		"partition": {
			meaning: "Cuts every link between the groups and repairs all other links. Nodes that are not named form another group.",
			before:  "add-nodes 5 voters=(1,2,3,4,5)\n",
			example: "partition 1,2 | 3,4,5",
		},
		"heal": {
			meaning: "Repairs the link from one node to another, or every link if no nodes are given.",
			before:  setupThreeNodes + "cut 1 2\n",
			example: "heal",
		},
		"clock": {
			meaning: "Sets the speed of a node's clock.",
			before:  setupThreeNodes,
			example: "clock 1 50%",
		},
		"disk": {
			meaning: "Sets the speed of the operations that a node queues from now on. With hang, the disk hangs until the next disk command (or until the weather set by hostility repairs it). Synchronous writes take no time here, so their speed has no effect, but a disk that hangs stops the whole node at its next write.",
			before:  setupThreeNodes,
			example: "disk 1 hang",
		},
		"wait": {
			meaning: "Lets virtual time pass until the given time. Nothing else happens.",
			example: "wait until-us=1500000",
		},
		"add-clients": {
			meaning: "Adds simulated clients, which write, read, time out and retry.",
			before:  setupThreeNodes,
			example: "add-clients 2 operations=10 reads=25%",
		},
		"client": {
			meaning: "Lets a client take its next step: send a request, give up waiting, or retry.",
			before:  setupElected + "add-clients 1\n",
			example: "client 1",
		},
		"mend": {
			meaning: "Makes every driver keep its contract, whatever break= says, and keeps every rule on, whatever without= says. This is only possible before the first node is added; again does it for a run in progress.",
			example: "mend",
		},
		"copy-disk": {
			meaning: "Copies what is on a node's disk now, like a backup. The copies of a run are numbered from 1.",
			before:  setupElected,
			example: "copy-disk 1",
		},
		"restore-disk": {
			meaning: "Replaces the disk of a node that is down with a copy: the one with the given number, or the latest of this node. This breaks Raft if the node has voted or acknowledged entries since.",
			before:  setupElected + "copy-disk 2\npropose 1 set x 5\nstabilize\ncrash 2\n",
			example: "restore-disk 2",
		},
		"force-new-cluster": {
			meaning: "Makes a node that is down the only voter of a new cluster, as etcd --force-new-cluster does when a majority is lost for good. Committed entries may be lost.",
			before:  setupElected + "crash 1\n",
			example: "force-new-cluster 1",
		},
		"deliver-msgs": {
			meaning: "Takes the given nodes in order, and delivers all messages in flight to a node, or drops them if the node is in drop=. This includes held messages.",
			before:  setupVoting,
			example: "deliver-msgs 2 drop=(3) type=MsgVote",
		},
		"stabilize": {
			meaning: "Does everything that is ready, in flight or pending on the given nodes, or on all nodes, until only held messages are left. No time passes.",
			before:  setupThreeNodes + "campaign 1\n",
			example: "stabilize 1 2 log-level=NONE",
		},
		"tick-election": {
			meaning: "Lets a node's clock tick for the shortest election timeout.",
			before:  setupThreeNodes,
			example: "tick-election 1",
		},
		"tick-heartbeat": {
			meaning: "Lets a node's clock tick for one heartbeat interval.",
			before:  setupElected,
			example: "tick-heartbeat 1",
		},
		"run": {
			meaning: "Runs the cluster for some virtual time, or until a condition holds. The condition must become true within a minute of virtual time, or within the given time.",
			before:  setupThreeNodes,
			example: "run until leader != none within 2s",
		},
		"hostility": {
			meaning: "Sets the faults that happen during run commands from now on, for a minute or the given time. Rough and cruel weather also repairs what you break yourself, even after that time; hostility calm ends it. With compact-after, each node takes a snapshot after that many entries.",
			before:  setupThreeNodes,
			example: "hostility rough for=2s seed=7",
		},
		"again": {
			meaning: "Repeats all events from the beginning with a driver that keeps its contract and with every rule on (see mend). It skips events that are impossible in the new run.",
			before:  "add-nodes 3 voters=(1,2,3) break=vote-not-persisted\ncampaign 1\n",
			example: "again",
		},
		"log-level": {
			meaning: "Sets which of the library's log lines are shown from now on. NONE also hides all other output, except errors.",
			example: "log-level WARN",
		},
		"raft-log": {
			meaning: "Prints the log on a node's disk.",
			before:  setupElected,
			example: "raft-log 2",
		},
		"raft-state": {
			meaning: "Prints every node's role, term and leader.",
			before:  setupElected,
			example: "raft-state",
		},
		"status": {
			meaning: "Prints what a leader knows about each node: its state (Probe, Replicate or Snapshot), Match and Next.",
			before:  setupElected,
			example: "status 1",
		},
		"_breakpoint": {
			meaning: "Does nothing; a debugger can stop there.",
			example: "_breakpoint",
		},
		"title": {
			meaning: "Sets the title of the lesson.",
			example: "title Electing a leader",
		},
		"goal": {
			meaning: "Says what the reader can do after the lesson, in words that continue “You can”.",
			example: "goal explain why no term has two leaders",
		},
		"level": {
			meaning: "Sets the difficulty of the lesson.",
			example: "level basic",
		},
		"section": {
			meaning: "Starts a section of the lesson.",
			example: "section The leader crashes",
		},
		"step": {
			meaning: "Names the next text or question, for links to it. Steps without a name are numbered, and steps with a name are not counted. So if you insert a step, give it a name: links to the other steps then keep working.",
			example: "step the-leader-is-gone",
		},
		"say": {
			meaning: "Shows the reader a text. Lines that start with a space continue it. {S1.term} is replaced with S1's term at that moment. Other subjects of conditions can be used in braces, too.",
			example: "say S1 asks every node for its vote.\n  Two of them are enough.",
		},
		"figure": {
			meaning: "Shows a graph of measured runs with the next text: one of the two in the Raft paper's Figure 16. Or shows one of the course's histories of clients' operations, with or without its verdict.",
			example: "figure 16-top",
		},
		"ask": {
			meaning: "Asks the reader a question with a choice of answers. An answer's condition is checked before the next text or question: it must hold for a right answer, and must not hold for a wrong one. A line with why explains the answer above it to a reader who chooses it.",
			example: "ask Does S1 lead?\n  - yes | leader = S1\n    why No node has timed out yet.\n  + no, nobody asked for votes | leader != S1",
		},
		"expect": {
			meaning: "Checks that a condition holds at this point.",
			before:  setupElected,
			example: "expect leader = S1 and every.commit = 1",
		},
		"see": {
			meaning: "Names a source where the reader can learn more.",
			example: "see Raft paper §5.2",
		},
		"challenge": {
			meaning: "Makes the script a challenge, and states its task in one sentence. The script's events are the start of the challenge.",
			example: "challenge Make S1 the leader.",
		},
		"reach": {
			meaning: "Sets a goal for the player. Goals must be reached in their order, and each counts as soon as it has held after any event.",
			example: "reach S1 wins | leader = S1",
		},
		"keep": {
			meaning: "Sets a goal that must hold after every event until the other goals are reached.",
			example: "keep S3 never wins | leader != S3",
		},
		"allow": {
			meaning: "Allows a move in a challenge. The command's node can be any, leader or a list like (1,2). Its message can be any, or types like MsgVote and links like 1>2 or any>3.",
			example: "allow 2 times crash any",
		},
		"budget": {
			meaning: "Limits the number of moves in a challenge.",
			example: "budget 12",
		},
		"hint": {
			meaning: "Adds a hint to a challenge. The player sees the hints one at a time, so each should give away more than the last.",
			example: "hint How many votes does S1 need?",
		},
		"impossible": {
			meaning: "Lists the reasons that continue “This is impossible because”. If one is right, the challenge can't be done, and choosing that reason solves it.",
			example: "impossible\n  - S1 is too slow.\n    why Time stands still here.\n  + a term has only one leader.",
		},
		"teaches": {
			meaning: "Says what a challenge teaches. The player sees it after solving the challenge.",
			example: "teaches A majority is enough.",
		},
		"solution": {
			meaning: "Lists the best known moves for a challenge. A move is a command, but names a message by its link: 1>2 is the oldest message from S1 to S2, and 1>2:2 the second oldest.",
			example: "solution\n  campaign 1\n  deliver 1>2",
		},
		"shortcut": {
			meaning: "Lists moves that must not solve a challenge, such as the obvious attempt.",
			example: "shortcut S1 only campaigns\n  campaign 1\n  deliver 1>2",
		},
		"result": {
			meaning: "Lists a player's moves. The page writes this when a player hands in a challenge.",
			example: "result Kim\n  campaign 1\n  deliver 1>2",
		},
		"be-a-node": {
			meaning: "Makes a challenge a quiz, in place of a start, goals and moves. In each round (8 by default) the player gets a message from a seeded run, and says what its receiver does. The topics are votes, appends and commits. By default, every round must be right.",
			example: "be-a-node votes appends rounds=8 right=7",
		},
	}
}
