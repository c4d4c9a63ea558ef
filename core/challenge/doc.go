// Package challenge plays challenges. A challenge is a script with goals, which are conditions, and with the moves that a
// player may make. A result is that script with the player's moves, and grading it is playing them again.
//
// Start with these names:
//
//   - [Parse] reads a [Challenge] from a script.
//   - [Challenge.Replay] plays a list of moves and returns an [Attempt], and [Attempt.Verdict] says whether they solve it.
//   - [Challenge.Start], [Attempt.Moves] and [Attempt.Play] play one move at a time.
//
// The package adds nothing to the engine: a move is a few ordinary events. It knows nothing of the page, of files or of links.
// docs/challenges.md describes the format.
//
// To work on the package, start with challenge.go, which reads a challenge from a script, and attempt.go, which plays it.
// moves.go finds the moves that are possible, and labels.go puts them into words. quiz.go plays the challenges in which the
// player is a node, on cases from quiz_draw.go.
package challenge
