// Package wording formats member names, file names, times, durations and quotations from the logs. The report, the
// advice, the timeline and the election script all use it. All text from the logs must pass through a [Voice], which
// removes the identifying details if the report is anonymous.
//
//	v, done := wording.NewVoice(cluster, anonymous)
//	defer done()
//	fmt.Println(v.Subject(line), "stopped at", v.When(line))
//
// Read voice.go first, and then quote.go. core/logs/doc.go defines terms such as fact, writer and gap.
package wording
