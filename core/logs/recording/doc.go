// Package recording holds the result of analysing a real cluster's logs, in the form that Glassraft's web app displays.
// Programs that only want a report can use package logs alone.
//
// logs.Accounts returns an [Account] for each cluster. An account contains a [Report], a [Chart] that gives an overview
// of the period, and a [Recording], which lists the events one by one. A recording uses the same types as a simulated
// run (view.Frame and history.Mark), so the web app can display both in the same way:
//
//	r := account.Recording
//	for i := range r.Moments {
//		fmt.Println(r.Moments[i].Clock, r.Moments[i].Sentence)
//	}
//	frame := r.Frame(len(r.Moments) - 1) // the cluster's state after the last event
package recording

// This package is separate from package logs, and small, because the web app's main WebAssembly module needs it. The
// logs are analysed in a worker, which sends the accounts with Encode.
//
// Read recording.go first, then report.go, chart.go, account.go and encode.go.
