// Package reading turns log files into facts, and works out which etcd process logged each fact, and when. It knows
// nothing about elections or their causes; package analysis does.
//
//	var logs reading.Logs
//	logs.NoteErrors(logs.ReadLogs("etcd-1.log", file)...)
//	logs.Finish()
//	for f := range logs.Facts {
//		fmt.Println(f.Kind, logs.ProcessOf(f).Name)
//	}
//
// Start with logs.go. It splits each file into streams (streams.go), and each stream into processes (processes.go).
// Once all files are read, Finish makes their times comparable and assigns each fact to a member.
//
// # Terms
//
//   - A record is one parsed log message, and a stray line is a line without a record, such as a line of a Go panic.
//     Package record finds both.
//   - A fact is the meaning of a record, such as a vote. A known cause is a row of cause.Rows. Package fact finds both.
//   - A line's writer is the member that logged it. Stream.Writer is different: it is the host, pod or container that
//     the line's prefix names.
//   - A stream is a sequence of lines in one file, usually from one member. It is mixed if several members wrote it.
//   - A process is one run of etcd, from start to exit.
//   - A template groups warnings that differ only in details such as numbers (warnings.go).
//
// # Local times
//
// Some lines have a local time without a zone. Such a log may skip or repeat an hour on a day when North America,
// Europe, Australia or New Zealand change their clocks. If the gap in the log is otherwise at most ten minutes, the jump
// is attributed to daylight saving time, and later times are converted to the clock from before the change. If the gap
// is longer, no times are corrected. The report mentions the jump in both cases.
//
// The systemd journal's short format also lacks the year, so February is assumed to have 28 days unless a line or
// another log shows otherwise. Month names may be in most European languages, Turkish, Chinese, Japanese or Korean.
package reading
