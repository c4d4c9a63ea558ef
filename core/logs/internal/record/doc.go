// Package record finds etcd's own records in a log file, whatever other tools have written
// around them: the journal, kubectl, containerd, Docker, Compose, grep, a chat, a web page.
//
// It doesn't know what a record means; package fact does. It reads a file as a stream, and parses no
// more of a line than it needs to.
//
// A file passes through archive.go (its logs), encoding.go (bytes into text), lines.go (text into lines) and order.go
// (oldest first). Exports in JSON (document.go) and CSV (table.go) become lines through entry.go.
// Then come reader.go and paste.go (lines into records), locate.go (where a record begins in a line), parse.go (time, source and
// message) and envelope.go (log shippers' objects). wrappers.go takes off what k0s and CloudWatch add, stray.go handles the lines without a record, origin.go tells etcd's lines from
// those of other components, and program.go reads other programs that use the raft library.
//
//	r := record.NewReader(file)
//	for r.Next() {
//		fmt.Println(r.Record.Line, r.Record.At, string(r.Record.Message))
//	}
//
// # Archives and exports
//
//   - Each member of a zip or tar archive is a log of its own, cited as host1/etcd.log:82. Members that are not text are skipped,
//     and so are etcd's database and write-ahead files, with a note.
//   - A record in indented JSON is cited by the line of its message.
//   - A log is reversed if the times at its beginning mostly go back. Stack traces stay with their record.
//   - Exports as JSON or CSV are sorted by time. Pods and hosts are kept apart if a field names them.
//
// Line numbers are those of the file. If all entries are in one line, the numbers count entries instead.
//
// # Other programs
//
//   - PD writes brackets, JSON, or the text of PD 2, and etcd's own messages count, too. It has one raft group, and an election
//     timeout of 3 s unless a line states another.
//   - Docker swarm writes text or JSON. It has one group, and a timeout of 3 s.
//   - Hyperledger Fabric writes old or new text, or JSON. It has a group for each channel, and a timeout of 5 s.
//   - Dgraph writes glog. Its groups are the Zeros and the Alphas, with a timeout of 2 s. Older releases have 0.2 s, and their
//     groups are told apart by their terms, so groups in the same term look like one.
//   - CockroachDB writes crdb-v1, crdb-v2 or JSON. It has a group for each range, and a timeout of 2 s.
//
// If there are more than five groups, those with the most unsuccessful elections get a report. Lines beyond 20,000 pairs of node
// and group are only counted.
package record
