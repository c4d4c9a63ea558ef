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
package record
