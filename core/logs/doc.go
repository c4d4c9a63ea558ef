// Package logs explains what happened in a real etcd cluster, from the logs of its members.
// It recognises the formats of etcd 2.2 to today, also behind the prefixes of other tools.
//
// It reads files as streams and keeps only what matters: who led which term, who voted for
// whom, which processes and disks failed. It draws nothing, and it never guesses silently:
// each Claim names the lines that prove it, or says that it is a guess.
//
// Start with [NewReader]. Give each file to [Reader.Read], and [Reader.Explain] returns a [Report] for each cluster.
//
// The work has four stages. Each has a package below internal, with a doc.go that says where to begin:
//
//   - reading turns files into facts, and finds out which process wrote each line.
//   - analysis infers elections, absences and periods without a leader, and ranks the troubles as findings.
//   - advice says what to do about them.
//   - wording names members, files and times. With it, the files write_*.go here write the sentences of a report.
//
// report.go has the parts of a report, and accounts.go puts everything together for the page, with package internal/timeline.
//
// Package internal/record parses the log formats. Two tables know etcd's messages. That of internal/fact takes the lines
// that mean something only together with others, such as votes, starts and broken connections. That of internal/cause takes the
// lines that name a trouble by themselves, with a sentence and a remedy for each. A line can be in both.
//
// Follow one line, such as "walpb: crc mismatch": reading passes its record to fact.MatchSign, which finds its row of causes.
// In analysis, findSigns keeps it because no incident accounts for it, and addKnownCauses makes it a finding. describeCause here
// writes the verdict. reading has also noted the line as the Cause of its process. If that is still down, Cluster.Casualties lists
// it, planLostData in advice's gate.go allows a repair, and replace in repairs.go prints its commands.
//
// Other programs that use etcd's raft library, such as PD and CockroachDB, get reports, too, but only the advice that fits any program.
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
// # Tests
//
// The logs in testdata come from small clusters of real etcd servers, each with one deliberate fault or change.
// TestCutLogsSayNothingFalse cuts them at random, and compares the report with truths.txt; -cuts sets how often, and -show-cuts
// prints the reports. TestCombinedLogsGetNoNeedlessRepair combines two situations, and allows only the destructive steps that
// repairs.txt lists; -combinations sets how many.
package logs
