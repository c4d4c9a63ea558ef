// Package record finds etcd's log records in a file, whatever other tools have written around them: the systemd
// journal, kubectl, containerd, Docker, Compose, grep, a chat or a web page.
//
// It doesn't know what a record means; package fact does. It reads a file as a stream, and parses no
// more of a line than it needs to.
//
//	r := record.NewReader(file)
//	for r.Next() {
//		fmt.Println(r.Record.Line, r.Record.At, string(r.Record.Message))
//	}
//
// # Terms
//
//   - A record is one logged message, with its time, level and fields. Its header is the part before the message.
//   - A prefix is the text that another tool has put before a record, such as "Dec 18 16:06:55 host1 etcd[811]: ".
//   - A writer is the host, pod or container that a line came from.
//   - A stray line is a line in which no record was found, such as a line of a Go panic.
//   - An envelope is a JSON object in which a log shipper, such as Fluent Bit, has wrapped a line.
//   - An export is a JSON or CSV download from a log store, such as Loki. It has an entry (not a Raft entry) for each
//     logged line.
//
// # Steps
//
//  1. archive.go opens archives, and encoding.go decompresses and decodes the bytes.
//  2. lines.go splits the text into lines. For an export, document.go (JSON) or table.go (CSV) finds the entries, and
//     entry.go extracts the line from each. reflow.go first undoes the word wrapping of a paste that is run together.
//  3. order.go puts the oldest line first.
//  4. reader.go reads the lines. paste.go and folds.go repair damage from copying and pasting, and wrappers.go removes
//     what k0s and CloudWatch add.
//  5. locate.go finds where the record begins in a line. stray.go handles stray lines.
//  6. parse.go parses the record, with envelope.go for envelopes and program.go for other programs that use etcd/raft.
//     origin.go distinguishes etcd's lines from those of other components.
//
// # Archives and exports
//
//   - Each file in a zip or tar archive is a separate log, which reports cite as host1/etcd.log:82. Binary files are
//     skipped. etcd's database and WAL files are skipped with a NoLog error.
//   - A record in indented JSON is cited by the line of its message.
//   - A log is reversed and sorted if its clock mostly runs backwards; see trend.go. Stack traces stay with their record.
//   - Exports are sorted by time. If a field names the pod or host, it becomes the record's writer.
//
// Reports cite the file's own line numbers. If several entries share a line, the numbers count entries instead.
//
// # Other programs
//
// These programs also use etcd/raft. Reports assume the election timeouts given here.
//
//   - PD, TiKV's placement driver, logs fields in brackets, JSON, or plain text (PD 2). It embeds etcd, so etcd's
//     messages are recognised too. It has one raft group, and a timeout of 3 s unless a line states another.
//   - Docker swarm writes text or JSON. It has one group, and a timeout of 3 s.
//   - Hyperledger Fabric writes JSON or one of two text formats. It has a group for each channel, and a timeout of 5 s.
//   - Dgraph writes glog's format. Its two kinds of server, Zero and Alpha, form separate groups, with a timeout of
//     2 s. Older releases have 0.2 s and don't log the group, so it is guessed from the term: groups in the same term
//     look like one.
//   - CockroachDB writes crdb-v1, crdb-v2 or JSON. It has a group for each range, and a timeout of 2 s.
//
// If there are more than five groups, those with the most unsuccessful elections get a report. After 20,000 pairs of
// node and group, the lines of further pairs are only counted.
package record
