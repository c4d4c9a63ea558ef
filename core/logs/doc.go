// Package logs explains what happened in a real etcd cluster, from the logs of its members.
// It recognises the formats of etcd 2.2 to today, also behind the prefixes of other tools.
//
// It reads files as streams and keeps only what matters: who led which term, who voted for
// whom, which processes and disks failed. It draws nothing, and it never guesses silently:
// each Claim names the lines that prove it, or says that it is a guess.
//
// Start with [NewReader]. Give each file to [Reader.Read], and [Reader.Explain] returns a [Report] for each cluster.
//
// The work has three stages, and each has a prefix for its files:
//
//   - read: read.go turns files into facts. The others find out which member and process wrote each
//     line, put rotated logs in order, and group warnings by template.
//   - infer: infer.go lists the steps, from aligning clocks to finding elections, absences, periods
//     without a leader and failed requests. The last step finds the warnings that none of these explain.
//   - write: report.go has the parts of a report, write_findings.go ranks the troubles for its top, and
//     write_summary.go writes its first sentences. write_recording.go makes the timeline, and
//     write_script.go a script that reproduces an election.
//
// accounts.go puts everything together for the page. Package internal/record parses the log formats.
// Two tables know etcd's messages. That of internal/fact takes the lines that mean something only
// together with others, such as votes, starts and broken connections. That of internal/cause takes the
// lines that name a trouble by themselves, with a sentence and a remedy for each. A line can be in both.
//
// Follow one line, such as "walpb: crc mismatch": read.go passes its record to noteWarning, where
// fact.MatchSign finds its row of causes. findSigns keeps it as a sign, because no incident accounts
// for it. write_signs.go turns the row into a finding, collectFindings ranks that first, and
// writeSummary makes its sentence the verdict.
//
// Other programs that use etcd's raft library, such as PD and CockroachDB, get reports, too.
// read_groups.go keeps their raft groups apart, infer_programs.go names their members, and
// write_programs.go gives them only the advice that has a general form.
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
package logs
