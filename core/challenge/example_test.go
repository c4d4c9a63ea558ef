package challenge_test

import (
	"fmt"

	"glassraft/core"
	"glassraft/core/challenge"
	"glassraft/core/check"
	"glassraft/core/history"
)

const electS1 = `glassraft 1
challenge Make S1 the leader.
add-nodes 3 voters=(1,2,3)
allow once campaign 1
allow deliver any
reach S1 leads | leader = S1
`

// Two moves are not enough for an election, but three are.
func Example() {
	c, err := challenge.Parse(electS1)
	if err != nil {
		panic(err)
	}
	moves := []string{"campaign 1", "deliver 1>2", "deliver 2>1"}
	for _, count := range []int{2, 3} {
		attempt, err := c.Replay(moves[:count])
		if err != nil {
			panic(err)
		}
		fmt.Printf("%s: solved=%v\n", attempt.Last.Words, attempt.Verdict() == challenge.Solved)
	}
	// Output:
	// Deliver S1’s vote request to S2: solved=false
	// Deliver S2’s vote to S1: solved=true
}

// playFirstMoves makes the first possible move, until the attempt is decided or has no move left.
func playFirstMoves(c *challenge.Challenge) *challenge.Attempt {
	run, err := history.New(c.Config(), func() core.Observer { return check.New() })
	if err != nil {
		panic(err)
	}
	attempt, err := c.Start(run)
	for err == nil {
		moves := attempt.Moves(run)
		if len(moves) == 0 {
			return attempt
		}
		fmt.Printf("%s (%d possible)\n", moves[0].Text, len(moves))
		attempt, err = attempt.Play(run, moves[0].Text)
	}
	panic(err)
}

// A program can play one move at a time.
func ExampleChallenge_Start() {
	c, err := challenge.Parse(electS1)
	if err != nil {
		panic(err)
	}
	fmt.Println("solved:", playFirstMoves(c).Verdict() == challenge.Solved)
	// Output:
	// campaign 1 (1 possible)
	// deliver 1>2 (2 possible)
	// deliver 1>3 (2 possible)
	// deliver 2>1 (2 possible)
	// solved: true
}

// The first move of a quiz chooses its cases.
func ExampleCase() {
	c, err := challenge.Parse("glassraft 1\nchallenge Be a voter.\nbe-a-node votes rounds=3 right=2\n")
	if err != nil {
		panic(err)
	}
	attempt, err := c.Replay([]string{"seed 1"})
	if err != nil {
		panic(err)
	}
	printAnswers(attempt.Case)
	// Output:
	// S1 asks for your vote. What do you answer?
	// Do you grant the vote? Grant
	//   You haven’t voted in term 5. S1’s log ends in term 4, and yours in term 1, so its log is more up to date, whatever its length.
	// What is your term afterwards? 5
	//   Term 5 is higher than your 3, so you adopt it as a follower. That comes first, whatever you then answer.
	// Who has your vote afterwards? S1
	//   You have your vote for S1 on disk before you answer, so that a crash can’t make you vote twice in term 5.
}

func printAnswers(round *challenge.Case) {
	fmt.Println(round.Task)
	for _, question := range round.Questions {
		fmt.Println(answerTo(question))
	}
}

func answerTo(q challenge.Question) string {
	return fmt.Sprintf("%s %s\n  %s", q.Text, q.Choices[q.Right], q.Why)
}
