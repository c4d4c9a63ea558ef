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
package reading
