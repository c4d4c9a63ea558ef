package view_test

import "testing"

// Sentences about links, clocks, disks and simulated clients.
func TestSentencesOfTheNetwork(t *testing.T) {
	t.Parallel()
	requireSentences(t, []sentenceRow{
		{"a message held", three, []string{"propose 1 set x 5", "process-ready 1", "keep MsgApp 1 2"}, "The network holds back S1’s append request to S2 until it’s released."},
		{"a message released", three, []string{"propose 1 set x 5", "process-ready 1", "keep MsgApp 1 2", "free MsgApp 1 2"}, "The network releases S1’s append request to S2. It’s due now."},
		{"a message released early", slow, []string{"campaign 1", "process-ready 1", "keep MsgVote 1 2", "free MsgVote 1 2"}, "The network releases S1’s vote request to S2. It’s due in 13 ms."},
		{"every link", three, []string{"link loss=5% duplicate=1% reorder=12.5% long-tail=true"}, "Every link takes 10 to 20 ms (now and then much longer), and loses 5%, duplicates 1% and reorders 12.5% of its messages. That applies to messages sent from now on."},
		{"every link, those set apart too", three, []string{"link 1 2 loss=5%", "link"}, "Every link, even if it had its own settings, takes 10 to 20 ms. That applies to messages sent from now on."},
		{"one link", three, []string{"link 1 2 latency-min-us=0 latency-max-us=1500 loss=5%"}, "The link from S1 to S2 takes 0 to 1.5 ms, and loses 5% of its messages. That applies to messages sent from now on."},
		{"a link of one latency", three, []string{"link 1 2 latency-min-us=5000 latency-max-us=5000"}, "The link from S1 to S2 takes 5 ms. That applies to messages sent from now on."},
		{"a link of no latency", three, []string{"link 1 2 latency-min-us=0 latency-max-us=0"}, "The link from S1 to S2 takes no time. That applies to messages sent from now on."},
		{"a cut", three, []string{"cut 1 2"}, "The link from S1 to S2 is cut, so no message gets through. The other direction still works."},
		{"a cut both ways", three, []string{"cut 1 2", "cut 2 1"}, "The link from S2 to S1 is cut, so no message gets through. The other direction is cut as well."},
		{"a partition", three, []string{"partition 1,2"}, "The network splits into 2 parts: S1 and S2; S3. No message gets from one part to another."},
		{"another partition", three, []string{"partition 1,2", "partition 1 | 2,3"}, "The network splits into 2 parts: S1; S2 and S3. No message gets from one part to another. 2 links within the parts work again."},
		{"a partition of one part", three, []string{"partition 1,2", "partition 1,2,3"}, "The partition has healed: every link works again."},
		{"heal", three, []string{"partition 1,2", "heal"}, "The network is whole again. Messages sent while it was cut stay lost."},
		{"heal one", three, []string{"partition 1,2", "heal 1 3"}, "The link from S1 to S3 works again. Messages sent while it was cut stay lost."},
		{"heal the only one", three, []string{"cut 1 2", "heal"}, "The link that was cut works again. Messages sent while it was cut stay lost."},
		{"a message on a cut link", three, []string{"tick 1 count=50", "process-ready 1", "cut 1 2", "arrive MsgHeartbeat 1 2"}, "S1’s heartbeat to S2 is lost: the link is cut."},
		{"a message sent on a cut link", three, []string{"cut 1 2", "tick 1 count=50", "process-ready 1", "heal", "arrive MsgHeartbeat 1 2"}, "S1’s heartbeat to S2 is lost: the link was cut when it was sent."},
		{"a message that the link loses", three, []string{"link loss=100%", "tick 1 count=50", "process-ready 1", "arrive MsgHeartbeat 1 2"}, "S1’s heartbeat to S2 is lost on the way."},
		{"a forwarded proposal that the link loses", three, []string{"link loss=100%", "propose 2 set x 5", "process-ready 2", "arrive MsgProp 2 1"}, "S2’s forwarded proposal to S1 is lost on the way. The request “set x 5” is in doubt: it was lost on its way to the leader."},
		{"a message that the link doubles", three, []string{"link 1 2 duplicate=100%", "tick 1 count=50", "process-ready 1"}, "S1 sends S2 and S3 a heartbeat. The network duplicates S1’s heartbeat to S2."},
		{"a wrong clock", three, []string{"clock 2 50%"}, "From its next tick on, S2’s clock runs at 50% of the right speed."},
		{"a clock set right", three, []string{"clock 2 50%", "clock 2 100%"}, "From its next tick on, S2’s clock runs at the right speed."},
		{"a slow disk", async, []string{"disk 2 10%"}, "S2’s disk and state machine work at 10% of their usual speed. That applies to work queued from now on."},
		{"a disk as usual", async, []string{"disk 2 10%", "disk 2 100%"}, "S2’s disk and state machine work at their usual speed. That applies to work queued from now on."},
		{"a slow disk that nobody notices", three, []string{"disk 2 10%"}, "S2’s disk and state machine work at 10% of their usual speed. That changes nothing, because S2 writes synchronously, which takes no time here."},
		{"a disk that hangs", async, []string{"disk 2 hang"}, "S2’s disk hangs: it writes nothing until it works again. Raft keeps running in the meantime."},
		{"a disk that hangs already", async, []string{"disk 2 hang", "disk 2 hang"}, "S2’s disk already hangs."},
		{"a disk that works again", async, []string{"disk 1 hang", "propose 1 set x 5", "process-ready 1", "disk 1 100%"}, "S1’s disk works again. It will do the waiting writes in order."},
		{"a disk that hangs with synchronous writes", three, []string{"disk 2 hang"}, "S2’s disk hangs: it writes nothing until it works again. S2 keeps running until it has to write something."},
		{"a disk that hangs when it is needed", three, []string{"propose 1 set x 5", "disk 1 hang"}, "S1’s disk hangs: it writes nothing until it works again. S1 has to write before it can do anything else, but its disk hangs. So S1 is stuck: it takes no messages, sends nothing, and its clock stops."},
		{"a node that was stuck", three, []string{"disk 1 hang", "propose 1 set x 5", "disk 1 100%"}, "S1’s disk works again. S1 was stuck in a write, and now continues. Its clock never catches up on the ticks it missed."},
		{"a node that was stuck and is paused", three, []string{"disk 1 hang", "propose 1 set x 5", "pause 1", "disk 1 100%"}, "S1’s disk works again."},
		{"a node that resumes and is stuck", three, []string{"disk 1 hang", "propose 1 set x 5", "pause 1", "resume 1"}, "S1 is no longer frozen, but it’s still stuck in a write, because its disk hangs."},
		{"wait", three, []string{"wait until-us=12500"}, "13 ms pass. Nothing else happens."},
		{"wait while a message is due", three, []string{"propose 1 set x 5", "process-ready 1", "wait until-us=45000"}, "45 ms pass. Nothing else happens, although some messages or writes are due."},
		{"wait while a message is held", three, []string{"cut 1 3", "propose 1 set x 5", "process-ready 1", "keep MsgApp 1 2", "arrive MsgApp 1 3", "wait until-us=45000"}, "45 ms pass. Nothing else happens."},
		{"wait while a write is due", async, []string{"propose 1 set x 5", "process-ready 1", "cut 1 2", "cut 1 3", "arrive MsgApp 1 2", "arrive MsgApp 1 3", "wait until-us=45000"}, "25 ms pass. Nothing else happens, although some messages or writes are due."},
		{"a leader forgotten", three, []string{"forget-leader 2"}, "S2 forgets that S1 is the leader for term 1. It stays a follower, and its election timer keeps running."},
		{"a leader that leads itself", three, []string{"forget-leader 1"}, "S1 is told to forget its leader, but it’s the leader itself. Nothing changes."},
		{"no leader to forget", three, []string{"forget-leader 2", "forget-leader 2"}, "S2 is told to forget its leader, but it doesn’t know one. Nothing changes."},
		{"a leader not forgotten", lease, []string{"forget-leader 2"}, "S2 is told to forget its leader, but reads may rely on S1’s lease. Nothing changes."},
		{"unreachable", three, []string{"report-unreachable 1 2"}, "S1 is told that it can’t reach S2. So S1 will send one append request at a time, until S2 acknowledges one."},
		{"unreachable for a follower", three, []string{"report-unreachable 2 1"}, "S2 is told that it can’t reach S1. Nothing changes."},
		{"a snapshot reported as arrived", behind, []string{"report-snapshot 1 3 delivered=true"}, "S1 is told that its snapshot has reached S3. S1 will continue from index 4 once it hears from S3."},
		{"a snapshot reported as lost", behind, []string{"report-snapshot 1 3 delivered=false"}, "S1 is told that its snapshot didn’t reach S3. S1 will try again once it hears from S3."},
		{"a report that nobody waits for", three, []string{"report-snapshot 1 3 delivered=true"}, "S1 is told that its snapshot has reached S3. S1 isn’t waiting for that, so nothing changes."},
		{"clients", three, []string{"add-clients 2"}, "Clients c1 and c2 start using the cluster, one operation at a time. 40% of the operations are reads, and they give up on one after 20 attempts of 500 ms each."},
		{"a client", three, []string{"add-clients 1 operations=1 attempts=1 reads=0%"}, "Client c1 starts using the cluster, one operation at a time. 0% of the operations are reads, and it gives up on one after 1 attempt of 500 ms. It stops after 1 operation."},
	})
}

// Sentences about the attempts of simulated clients, and how those end.
func TestSentencesOfClients(t *testing.T) {
	t.Parallel()
	requireSentences(t, []sentenceRow{
		{"a client asks a node that is down", three, []string{"add-clients 1 reads=0% keys=1", "crash 3", "client 1"}, "Client c1 starts operation 1: it asks S3 to “@c1/1 get a”. But S3 is down. Client c1 will try again in 20 ms."},
		{"a client asks a node that stands still", three, []string{"add-clients 1 reads=0% keys=1", "pause 3", "client 1"}, "Client c1 starts operation 1: it asks S3 to “@c1/1 get a”. But S3 is frozen."},
		{"a client asks a node that is stuck", three, []string{"add-clients 1 reads=0% keys=1", "disk 3 hang", "campaign 3", "client 1"}, "Client c1 starts operation 1: it asks S3 to “@c1/1 get a”. But S3 is stuck in a write."},
		{"a client waits for a node that stands still", three, []string{"add-clients 1 reads=0% keys=1", "pause 3", "client 1", "client 1"}, "Client c1 times out waiting for S3. S3 never took the request. Client c1 will try again in 20 ms."},
		{"a client asks a follower", three, []string{"add-clients 1 reads=0% keys=1", "client 1"}, "Client c1 starts operation 1: it asks S3 to “@c1/1 get a”. S3 isn’t the leader, so it will forward the request to S1."},
		{"a client asks a follower that knows no leader", three, []string{"add-clients 1 reads=0% keys=1", "forget-leader 3", "client 1"}, "Client c1 starts operation 1: it asks S3 to “@c1/1 get a”. S3 refuses: it knows no leader. Client c1 will try again in 20 ms."},
		{"a client reads", three, []string{"add-clients 1 reads=100% keys=1", "client 1"}, "Client c1 starts operation 1: it asks S3 for a. S3 will ask S1 which index it has to apply before it can reply."},
		{"a client waits for a write", three, []string{"add-clients 1 reads=0% keys=1", "client 1", "client 1"}, "Client c1 times out waiting for S3. The request may have taken effect, or it still might. Client c1 will try again in 20 ms."},
		{"a client waits for a read", three, []string{"add-clients 1 reads=100% keys=1", "client 1", "client 1"}, "Client c1 times out waiting for S3. Client c1 will try again in 20 ms."},
		{"a client tries to write again", three, []string{"add-clients 1 reads=0% keys=1", "client 1", "client 1", "client 1"}, "Client c1 tries operation 1 again (attempt 2): it asks S1 to “@c1/1 get a”. S1 is the leader, so it appends the request to its log as entry 2 (term 1), for now only in memory. The request has the same sequence number as before, so it takes effect at most once."},
		{"a client tries to read again", three, []string{"add-clients 1 reads=100% keys=1", "client 1", "client 1", "client 1"}, "Client c1 tries operation 1 again (attempt 2): it asks S1 for a. S1 is the leader, but before it replies, it checks with the others that it still is. This is read 1 of its term."},
		{"a client tries again in vain", three, []string{"add-clients 1 reads=0% keys=1", "client 1", "client 1", "crash 1", "client 1"}, "Client c1 tries operation 1 again (attempt 2): it asks S1 to “@c1/1 get a”. But S1 is down. Client c1 will try again in 40 ms."},
		{"a client whose node crashes", three, []string{"add-clients 1 reads=0% keys=1", "client 1", "crash 3"}, "S3 crashes. Its role, its timers and its state machine were only in memory, so they’re gone. Its disk keeps term 1, a vote for S1 and the log up to index 1. Unlike in the paper, it also keeps the commit index, 1. The request “@c1/1 get a” is in doubt: the node crashed. Client c1 will try again in 20 ms."},
		{"a client that gives up a write that had no effect", three, []string{"add-clients 1 reads=0% keys=1 attempts=1", "crash 3", "client 1"}, "Client c1 starts operation 1: it asks S3 to “@c1/1 get a”. But S3 is down. Client c1 gives up on operation 1. It had no effect, and never will."},
		{"a client that gives up a write in doubt", three, []string{"add-clients 1 reads=0% keys=1 attempts=1", "client 1", "client 1"}, "Client c1 times out waiting for S3. Client c1 gives up on operation 1, and is left in doubt: one of its attempts may have taken effect, or still might."},
		{"a client that gives up a read", three, []string{"add-clients 1 reads=100% keys=1 attempts=1", "crash 3", "client 1"}, "Client c1 starts operation 1: it asks S3 for a. But S3 is down. Client c1 gives up on operation 1 without a reply."},
		{"a client whose node crashes at its last attempt", three, []string{"add-clients 1 reads=100% keys=1 attempts=1", "client 1", "crash 3"}, "S3 crashes. Its role, its timers and its state machine were only in memory, so they’re gone. Its disk keeps term 1, a vote for S1 and the log up to index 1. Unlike in the paper, it also keeps the commit index, 1. The read of a is refused: the node crashed. Client c1 gives up on operation 1 without a reply."},
		{"a client that is answered", alone, []string{"add-clients 1 reads=0% keys=1", "client 1", "process-ready 1", "process-ready 1"}, "S1 writes commit index 2 to disk, then applies entry 2 (get a). S1 replies to the request “@c1/1 get a”: not found. That completes operation 1 of client c1."},
	})
}
