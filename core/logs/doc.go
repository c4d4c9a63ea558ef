// Package logs explains what happened in a real etcd cluster, from the logs of its members.
// It recognises the formats of etcd 2.2 to today, also behind the prefixes of other tools.
//
// It reads files as streams and keeps only what matters: who led which term, who voted for
// whom, which processes and disks failed. It draws nothing, and it never guesses silently:
// each Claim names the lines that prove it, or says that it is a guess.
//
// Read story.go first (the steps), then reader.go (files), limits.go, streams.go (who wrote what), runs.go
// (processes), clocks.go, elections.go, absences.go, gaps.go and outages.go (what happened), report.go (the
// parts of a report) and write_summary.go (its first sentences; the other write_*.go have the rest).
// remarks.go (worrying lines), accounted.go (which of them the report explains) and unexplained.go (the
// rest) decide whether it may reassure. quoting.go quotes the logs.
// record.go makes the moments of the timeline. accounts.go puts everything together for the page.
// The folder internal has the formats and the messages of etcd.
//
//	r := logs.NewReader()
//	err := r.Read("etcd-1.log", file)
//	fmt.Println(r.Explain(logs.Options{}))
package logs
