// Package logs explains what happened in a real etcd cluster, from the logs of its members.
// It recognises the formats of etcd 2.2 to today, also behind the prefixes of other tools.
//
// It reads files as streams and keeps only what matters: who led which term, who voted for
// whom, which processes and disks failed. It draws nothing, and it never guesses silently:
// each Claim names the lines that prove it, or says that it is a guess.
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
// accounts.go puts everything together for the page. Package internal/record parses the log formats,
// and internal/fact knows etcd's messages.
//
//	r := logs.NewReader()
//	if err := r.Read("etcd-1.log", file); err != nil {
//		log.Fatal(err)
//	}
//	fmt.Println(r.Explain(logs.Options{}))
package logs
