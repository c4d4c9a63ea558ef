// Package challenge plays and grades challenges: puzzles in which a player must bring a simulated Raft cluster into a
// given state. A challenge is written as a script, in the format that docs/challenges.md describes.
//
//	c, err := challenge.Parse(text)
//	attempt, err := c.Replay([]string{"campaign 1", "deliver 1>2", "deliver 2>1"})
//	solved := attempt.Verdict() == challenge.Solved
//
// To play one move at a time, use [Challenge.Start], [Attempt.Moves] and [Attempt.Play].
//
// # Terms
//
//   - The setup is the commands that prepare the cluster before the first move.
//   - A goal is a condition on the cluster. The player must make the "reach" goals true, in order, while the "keep"
//     goals stay true.
//   - A move is one action by the player, such as delivering a message. It expands to ordinary simulator events. The
//     script's "allow" lines list the moves that the player may make.
//   - A claim is the move that declares the challenge impossible, for one of several multiple-choice reasons.
//   - A result is what a player submits: the script plus the player's moves. It is graded by replaying the moves,
//     with the meanings (script.Meanings) of the teacher's challenge.
//
// # Quizzes
//
// A challenge with a "be-a-node" line is a quiz of up to 20 rounds. Each round shows a [Case], which is a message and
// its receiver's state, and asks three questions. The round is right if all three answers match what etcd/raft did. The
// first move, "seed N", determines the cases; the web app picks a new seed for each attempt. Each later move, such as
// "answer 1 3 2", selects one choice per question.
//
// Quizzes omit two situations in which etcd/raft and the Raft paper decide differently: a vote request to a node that
// hasn't voted but knows the term's leader, and an append that starts below the receiver's commit index. Two other
// differences are pointed out in [Question.Why]: etcd/raft ignores a stale request instead of rejecting it, and its
// heartbeats don't check a previous entry.
package challenge

// To work on the package, start with challenge.go, which reads a challenge from a script, and attempt.go, which plays
// it. moves.go finds the possible moves, perform.go turns them into events, and labels.go describes them for the
// player. quiz.go plays quizzes, whose cases are generated in quiz_draw.go. The package knows nothing about the web
// app, files or links.
