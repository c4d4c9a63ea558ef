// Package timeline turns the analysis of a cluster into what the page draws: its moments (moments.go and states.go), and the chart
// above the report (chart.go). It infers nothing.
//
//	for _, m := range timeline.Moments(voice).Moments {
//		fmt.Println(m.Clock, m.Sentence)
//	}
package timeline
