// Package challenge is the web app's mode for playing a challenge. Package core/challenge defines the moves and the
// goals. This package plays the moves in the session's history, and adds the state of the user interface: undo, hints,
// replays and handing in. The player's moves and each replay are branches of that one history.
//
//	err := challenges.Open(challenge.Source{Text: text})
//	err = challenges.Play("campaign 1")
//	fmt.Println(challenges.Attempt().Verdict())
//
// # Terms
//
// The glossary in wasm/doc.go defines move, result, course, stop and other shared words. This package also uses:
//
//	attempt      the immutable state of a challenge after some moves (challenge.Attempt)
//	budget       the maximum number of moves
//	step         an attempt together with its position in the session's history; unrelated to a lesson's step
//	piece        a node or a message in flight, as in a board game; its Go type is panels.Selection
//	row          an entry in the list of possible moves; a piece's row opens to show a button for each of its moves
//	reason       a multiple-choice answer to "This is impossible because"; choosing the right one solves the challenge
//	dead end     an unsolved attempt in which no move is possible
//	losing move  the move after which the goals could no longer be reached
//	replay       a read-only view of the best solution, or of the player's moves with Raft's rules switched back on
//	quiz         a challenge in which the player acts as one node, and predicts how etcd/raft handles messages
//	case         one such message, with the receiver's state and the questions; each round of a quiz has one case
//	worker       the background program in wasm/worker, which searches for the losing move
//
// # Files
//
// Read mode.go (the state of an open challenge) first, then challenge.go, open.go, moves.go and actions.go. rows.go
// builds the list of possible moves, choosing.go selects a row, and details.go writes the text of an open row.
// recorder.go, outcome.go and facts.go describe a move in one line, and words.go explains it in full sentences.
// replay.go, result.go, dead_end.go and quiz.go each implement the feature that they are named after.
package challenge
