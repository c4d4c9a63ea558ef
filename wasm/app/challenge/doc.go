// Package challenge plays a challenge on the page. Package core/challenge knows the moves and the goals; this package makes the
// moves in the session's history, and holds what only the page has: hints, the chosen reason, and the replays after the end.
//
// Read mode.go (the state of an open challenge) and open.go first.
//
//	err := challenges.Open(challenge.Source{Text: text})
//	fmt.Println(challenges.Attempt().Verdict())
package challenge
