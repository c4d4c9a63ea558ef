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
//
// # Quizzes
//
// A round is right if all three of its answers are what the library did. A quiz has up to 20 rounds, in which the topics take
// turns. Each case comes from a short seeded run. The first move is "seed N", which the page chooses again for each attempt. Each
// further move is like "answer 1 3 2", with the place of one choice for each question.
//
// Quizzes omit two situations in which the library and the paper decide differently: a vote request to a node that hasn't voted but
// knows the term's leader, and an append that starts below the receiver's commit index. Where the library ignores a stale request
// instead of refusing it, and where its heartbeat checks no entry, the reason says so.
package challenge
