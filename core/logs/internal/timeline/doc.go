// Package timeline converts the analysis of a cluster into what the web app draws: a list of events, called moments
// (moments.go and states.go), and the chart above the report (chart.go). It infers nothing itself.
//
//	for _, m := range timeline.Moments(voice).Moments {
//		fmt.Println(m.Clock, m.Sentence)
//	}
//
// Package recording defines the result types. core/logs/doc.go defines terms such as fact, absence and gap.
package timeline
