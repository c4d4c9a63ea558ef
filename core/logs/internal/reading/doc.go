// Package reading turns log files into facts, and finds out which process wrote each of them, and when. It knows nothing about
// elections or troubles; package analysis does.
//
// Read logs.go first: a file becomes streams (streams.go), and each stream a list of processes (processes.go). Once all files are read,
// Finish puts their times on one calendar and assigns each line to a member. warnings.go groups the lines without a fact by template.
//
//	var logs reading.Logs
//	logs.NoteErrors(logs.ReadLogs("etcd-1.log", file)...)
//	logs.Finish()
//	for f := range logs.Facts {
//		fmt.Println(f.Kind, logs.ProcessOf(f).Name)
//	}
//
// # Local times
//
// Some lines have a local time without a zone. If a log skips or repeats an hour on a day when North America, Europe, Australia
// or New Zealand change their clocks, with at most ten minutes of silence around it, the report takes that for daylight saving
// time and keeps to the old clock. After a longer silence it corrects nothing. It says so in both cases. The journal's short form
// has no year either, so February has 28 days unless a line or another log shows otherwise. Its month names may be in most
// European languages, Turkish, Chinese, Japanese or Korean.
package reading
