// Package logs explains what happened in a real etcd cluster, from the logs of its members: who led which term, which
// processes and disks failed, and what to do now. It reads the log formats of etcd 2.2 and later, including lines with
// a prefix from a tool such as journalctl or kubectl. It reads files as streams, and keeps only the relevant lines.
//
// Pass each file to [Reader.Read]. [Reader.Explain] then returns a [Report] for each cluster:
//
//	r := logs.NewReader()
//	if err := r.Read("etcd-1.log", file); err != nil {
//		log.Fatal(err)
//	}
//	reports, err := r.Explain(logs.Options{})
//	if err != nil {
//		log.Fatal(err)
//	}
//	for _, report := range reports {
//		fmt.Println(report)
//	}
//
// The sentences of a report are of type [Claim]. A claim cites the log lines that support it, and says whether it is a
// guess.
//
// Other programs that use etcd/raft, such as PD and CockroachDB, also get reports, but only with general advice.
package logs

// Notes for contributors
//
// The work has four stages. Each has a package below internal, whose doc.go says where to begin:
//
//   - reading turns files into facts, and finds out which process wrote each line. It uses package record to parse the
//     log formats.
//   - analysis infers elections, absences and gaps, and ranks the cluster's problems as findings.
//   - advice says what to do about the findings.
//   - wording formats member names, file names and times. The write_*.go files here use it to write the report.
//
// report.go defines the parts of a report. accounts.go combines a report with a timeline for the web app.
//
// Two tables list etcd's messages, and a line can match both. The table in package fact has the lines that only mean
// something together with others, such as votes, starts and broken connections. The table in package cause has the
// lines that identify a problem by themselves.
//
// For example, this is what happens to the line "walpb: crc mismatch":
//
//  1. reading calls fact.MatchSign, which finds the line's row in the table of causes. reading also records the line
//     as the Cause of its process.
//  2. In analysis, findSigns keeps the line because no incident explains it, and addKnownCauses makes it a finding.
//  3. describeCause, in this package, writes the verdict.
//  4. If the member is still down, Cluster.Casualties lists it. In advice, planLostData then allows a repair, and
//     replaceSteps writes the commands.
//
// Terms, which the packages below this one also use:
//
//   - A fact (fact.Fact) is the parsed content of one log line, so the code often calls it a line. Its writer is the
//     member or process that logged it. The proofs of a claim are the facts that it cites.
//   - A known cause is a row in the table of causes. A sign is a line that matches such a row.
//   - A finding is a problem that analysis has found. The summary and the advice concentrate on the main findings,
//     which are the few most important ones. A finding is over if the problem ended before the logs did.
//   - The verdict is the first sentence of the summary.
//   - A gap is a period in which the cluster had no working leader.
//   - An absence is a period in which a member was down or unreachable.
//   - An outage is a period in which client requests failed.
//   - A candidacy is one attempt to be elected. A campaign is a series of failed attempts by one member.
//   - A split is a set of separate clusters whose servers should form a single cluster.
//   - A mixed file has lines from several members, and doesn't always show who wrote them.
//
// Tests
//
// The logs in testdata come from small clusters of real etcd servers, each with one deliberate fault or change.
// TestCutLogsSayNothingFalse takes random excerpts of them, and checks each report against truths.txt. The -cuts flag
// sets the number of excerpts, and -show-cuts prints the reports. TestCombinedLogsGetNoNeedlessRepair combines the logs
// of two scenarios, and allows only the destructive steps that repairs.txt lists. The -combinations flag sets the
// number of pairs.
