// Package recording exists for the page; programs that read logs don't need it. It holds the timeline that the logs
// of a real cluster show, in the form in which the page shows a simulated run: view.Frame and history.Mark.
//
// It doesn't read logs; package logs does, and makes a Recording of them. This package is separate and
// small, because the page needs it in its main program.
//
// Read recording.go (Moment, State and Frame), report.go (the report's text), chart.go (its
// timeline), account.go (all of these together) and encode.go (accounts as bytes).
//
//	for i := range r.Moments {
//		fmt.Println(r.Moments[i].Clock, r.Moments[i].Sentence)
//	}
//	frame := r.Frame(len(r.Moments) - 1)
package recording
