// Package challenge plays a challenge on the page. Package core/challenge knows the moves and the goals. This package makes the
// moves in the session's history, and holds what only the page has: undo, hints, the chosen reason, and the replays after the end.
// The player's moves, the best solution and the replay with every rule on are branches of that one history.
//
// Read mode.go (the state of an open challenge, and what it locks) first, then challenge.go, open.go, moves.go and actions.go.
// rows.go has the list of possible moves, choosing.go how the player gets to a row, and details.go what an open row says.
// replay.go and result.go have what follows the end, dead_end.go the search for the move that lost, and words.go what the player
// is told. recorder.go, outcome.go and facts.go find the few words for what a move did.
// quiz.go has the challenges in which the player is a node.
//
//	err := challenges.Open(challenge.Source{Text: text})
//	err = challenges.Play("campaign 1")
//	fmt.Println(challenges.Attempt().Verdict())
package challenge
