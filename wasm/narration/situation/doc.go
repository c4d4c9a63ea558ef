// Package situation says what holds in a cluster that is at rest or goes round in circles, and suggests one or two moves.
//
// A situation is the first row of a table that fits. It begins with the consequence, and then gives the causes. Who can answer whom
// comes from check.ReachOf. The package doesn't decide when a cluster is at rest (wasm/app/session does).
//
// Read table.go and facts.go. blocked.go has the row for a cluster without a working leader, and requests.go those for requests.
// circles.go sums up a run that never rests, timing.go and speeds.go say what is too slow, and costs.go and clients.go how long writes took.
// causes.go has the words for the other faults, repairs.go the moves that end them, and suggestions.go the moves for a healthy cluster.
//
//	now := situation.Of(situation.Run{History: h, Frame: frame, Requests: requests, Occasion: situation.Quiet})
package situation
