// Package analysis infers what happened in each etcd cluster from the logs of its members, and ranks the problems that
// it finds. It returns only data: other packages write the report and the advice.
//
//	for _, d := range analysis.Analyse(&logs) {
//		fmt.Println(d.Causes)
//	}
//
// Read survey.go first, which splits the input into clusters. For each [Cluster] (called an in the code), inferEvents
// then reconstructs elections, absences and gaps, and diagnose turns them into a ranked list of findings.
//
// # Terms
//
//   - A log is a server's text output, not the Raft log. The writer of a line is the member that logged it.
//   - A fact is a parsed log line; comments also call it a line. Secondary facts are harmless lines and symptoms.
//   - A stream is a part of a file with one host, pod or container in its line prefix, usually one member's log. It is
//     mixed if several members wrote it, so that a line without a member id can't be attributed.
//   - A process is one run of etcd, from start to exit.
//   - A known cause is a row of the table in package cause, such as "database full". A sign is a line that matches a
//     row.
//   - A peer report is another member's line about its connection to a member. It shows either a connection loss or a
//     contact, which is a new connection or a received message.
//   - An [Absence] is a period in which a member was down or unreachable.
//   - A gap ([LeaderGap]) is a period in which the cluster had no working leader. A [LeaderlessPeriod] is one in which
//     a single member knew no leader. The member was isolated if the others still had a leader.
//   - An incident is an event such as an absence, a gap or a restart, which can explain the warnings around it.
//   - A [Candidacy] is one attempt to be elected. A [Campaign] is a series of attempts that failed.
//   - A [Finding] is a diagnosed problem. It is ongoing unless it is marked Over.
//   - A first start is a start in term 0, that is, with an empty data directory. A restored member has started from the
//     output of "etcdutl snapshot restore". A forced restart is a start with --force-new-cluster.
//
// # How findings are ranked
//
// A member that cannot start comes first, then members that cannot talk to each other, a lost majority, a lost leader,
// and a cluster that is slow or has no voter to spare. Problems that have ended come after ongoing ones. A problem that
// is only a consequence of another is never a main finding (see Finding.Main).
//
// A problem counts as ended if the member has since joined its cluster or been removed, the connection has since
// worked, the alarm was cleared, or the log continues for ten minutes without the problem or any lasting effect. The
// report then gives no advice that destroys data. If the messages have merely stopped, it says when the last one was
// logged, and doesn't claim that the problem is over. An alarm can stay active without being logged, so the advice for
// an old alarm is to check it first.
//
// Removing a running member is not a problem, but starting it again is. While all members work, a wrong cluster id or
// certificate is blamed on a process outside the cluster. An error phrase is not a sign if it is part of a key, user
// name or flag that etcd echoes, or of a person's notes that came with the logs.
//
// Without a majority, a leader stays in its role for another election timeout or two, but no write can succeed. So the
// report says "no write could succeed" and counts from the moment when the cluster lost its majority.
//
// # How a process ended
//
// The report uses these phrases (see Absence.Ending):
//
//   - "stopped suddenly": its log ends without a shutdown message or an error, and connections to it break
//     ("unexpected EOF").
//   - "shut down": it logged that it was closing, or closed its connections gracefully ("EOF"), but no line shows a
//     signal.
//   - "shut down after being removed": its member was removed while it was running.
//   - "stopped": connections to it break, and its own log of that time is missing or filtered.
//   - "exited with an error": it logged a fatal error, or found at startup that its member had been removed.
//   - "received a stop signal": it logged "received signal".
//
// A leadership transfer is not a problem. It is recognised by "starts to transfer leadership" or, with less certainty,
// by an election that skips the pre-vote although PreVote is on.
//
// # What incomplete logs can prove
//
//   - A member that only ever refuses connections may never have run, so it doesn't count as stopped.
//   - TLS errors, DNS errors and a cluster id mismatch don't make a peer count as down.
//   - If a process has the name or id of a member but another cluster id, that member counts as absent, even if the
//     process elects itself.
//   - A process that fails before it logs its id belongs to the member with its name.
//   - Membership changes in the first 3 s of a log are ignored, because a starting process logs old changes again.
//   - If all members that have a log are told to stop within the last minute, that is a planned shutdown, not a lost
//     leader or majority.
//   - A term counts as saved if the member ran in it for more than two seconds, or if its vote reached the candidate. raft logs a
//     vote before it saves it, so a vote just before a crash proves nothing, and neither does a pre-vote.
//
// In a mixed stream, warnings that may only be symptoms count as unexplained, and the exit of a process is not
// attributed to any member.
//
// # Unexplained lines
//
// A report lists the warnings and errors that it can't explain. A line is explained if it is known to be harmless, or
// if an incident accounts for it, such as a broken connection while that peer is down.
//
// Lines that differ only in numbers, ids, addresses, paths or quoted text share a template, which is listed once, with
// "..." for the parts that differ. Unknown lines without a level are listed too: a Go panic, plain text among JSON, and
// journald's lines up to etcd 3.4. So are dropped requests and rejected connections, although their level is info. Slow
// requests below a second and slightly late heartbeats are harmless unless they are frequent; see isBelowRateLimit.
package analysis
