// Package challenge plays challenges. A challenge is a script with goals, which are conditions, and with the moves that a
// player may make. A result is that script with the player's moves, and grading it is playing them again.
//
// The package adds nothing to the engine: a move is a few ordinary events. It knows nothing of the page, of files or of links.
//
// Start with challenge.go, which reads a challenge from a script, and attempt.go, which plays it. moves.go finds the moves that
// are possible, and labels.go puts them into words. quiz.go plays the challenges in which the player is a node, on cases
// from quiz_draw.go. docs/challenges.md describes the format.
//
//	c, err := challenge.Parse(text)
//	...
//	attempt, err := c.Replay([]string{"campaign 1", "deliver 1>2", "deliver 2>1"})
//	fmt.Println(attempt.Verdict() == challenge.Solved)
package challenge
