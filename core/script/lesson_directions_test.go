package script_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"glassraft/core"
	"glassraft/core/script"
	"glassraft/tools/suite"
)

const lessonWithMoves = `glassraft 1
add-nodes 3 voters=(1,2,3)
say An election.
you campaign 1
process-ready 1
you deliver-msgs 2 type=MsgVote
stabilize
ask Is the write committed?
  + yes
  - no
you propose 1 set x 5
stabilize
you read 1 x
say Faults.
you partition 1 | 2,3
you heal
say More faults.
you cut 1 2
you crash leader
say The end.
you restart 1
`

func TestMovesRunAsPlainCommands(t *testing.T) {
	t.Parallel()
	run := func(text string) (moves int, outputs []string) {
		f, err := script.Parse(text)
		require.NoError(t, err)
		r, err := script.NewRunner(f)
		require.NoError(t, err)
		for o, more := r.Step(); more; o, more = r.Step() {
			require.NoError(t, o.Err)
			outputs = append(outputs, o.Command.Action.String(), o.Output)
			if o.Command.You {
				moves++
			}
		}
		return moves, outputs
	}
	moves, got := run(lessonWithMoves)
	plainMoves, want := run(strings.ReplaceAll(lessonWithMoves, "\nyou ", "\n"))
	require.Equal(t, want, got)
	require.Equal(t, 9, moves)
	require.Zero(t, plainMoves)
}

func TestRewritingKeepsMoves(t *testing.T) {
	t.Parallel()
	f, err := script.Parse(lessonWithMoves + "you propose 1 set x \x1b\n")
	require.NoError(t, err)
	result, err := script.Run(f)
	require.NoError(t, err)
	require.Equal(t, 10, strings.Count(f.String(), "\nyou "))
	require.Equal(t, 10, strings.Count(result.Content, "\nyou "))
}

func TestAnyEventOfAMoveSurvivesFormatting(t *testing.T) {
	t.Parallel()
	kinds := rapid.SampledFrom([]core.EventKind{
		core.KindCampaign, core.KindCrash, core.KindRestart, core.KindPartition,
		core.KindCut, core.KindHeal, core.KindPropose, core.KindRead,
	})
	suite.Check(t, func(t *rapid.T) {
		event := eventOf(kinds.Draw(t, "kind")).Draw(t, "event")
		f := script.File{Config: core.BaseConfig(), Commands: []script.Command{
			{Action: script.Say{Text: "Now."}},
			{Action: script.Do{Event: event}, You: true},
		}}
		back, err := script.Parse(f.String())
		require.NoError(t, err)
		require.True(t, back.Commands[1].You)
		require.Equal(t, []core.Event{event}, back.Events())
	})
}

func TestIllegalMoves(t *testing.T) {
	t.Parallel()
	const oneNode = "you: the reader can only deliver to one node, and cannot drop messages"
	for lines, want := range map[string]string{
		"you crash 1":                          "script:2: you: the reader can only make a move in a lesson, after its first say or ask",
		"say A.\nyou":                          "script:3: you: the command is missing; expected campaign, crash,",
		"say A.\nyou stabilize":                `script:3: you: the reader cannot carry out stabilize; remove the word "you", or use campaign, crash,`,
		"say A.\nyou you heal":                 `script:3: you: the reader cannot carry out you`,
		"say A.\nyou crsh 1":                   "did you mean",
		"say A.\nyou crash":                    "script:3: crash: the node is missing",
		"say A.\nYou crash 1":                  `script:3: commands are lower case; replace "You" with you`,
		"say A.\nYou will see.":                "indent it",
		"say A.\nyou deliver-msgs 1 2":         oneNode,
		"say A.\nyou deliver-msgs drop=(2)":    oneNode,
		"say A.\nyou deliver-msgs leader 2":    oneNode,
		"say A.\nyou heal\nyou heal\nyou heal": "script:5: you: a step can have at most 2 moves",
	} {
		_, err := script.Parse("glassraft 1\n" + lines + "\n")
		require.ErrorContains(t, err, want, lines)
	}
	_, err := script.ParseCommand("you crash 1")
	require.ErrorContains(t, err, "you: the reader can only make a move in a lesson")
}

func TestCards(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]script.Card{
		"card none":           {},
		"card 2 read check=1": {Node: 2, Kind: "read", Check: 1},
		"card 2":              {Node: 2},
		"card S3 vote":        {Node: 3, Kind: "vote"},
		"card 1 quorum":       {Node: 1, Kind: "quorum"},
	} {
		f, err := script.Parse("glassraft 1\nsay A.\ncard 1\nsay B.\nexpect safe\nsee a book\n" + line + "\n")
		require.NoError(t, err)
		require.Equal(t, want, f.Commands[5].Action)
		back, err := script.ParseCommand(want.String())
		require.NoError(t, err)
		require.Equal(t, want, back)
	}
	_, err := script.ParseCommand("card 2 check=0")
	require.ErrorContains(t, err, "numbered from 1")
}

func TestShowAndHide(t *testing.T) {
	t.Parallel()
	f, err := script.Parse("glassraft 1\nhide requests logs\nsay A.\ncard 1\nshow copies votes\nsay B.\nshow none\nsay C.\nshow progress states\n")
	require.NoError(t, err)
	for i, want := range map[int]script.Action{
		0: script.Hide{Logs: true, Requests: true},
		3: script.Show{Votes: true, Copies: true},
		5: script.Show{},
		7: script.Show{Progress: true, States: true},
	} {
		require.Equal(t, want, f.Commands[i].Action)
		back, err := script.ParseCommand(want.String())
		require.NoError(t, err)
		require.Equal(t, want, back)
	}
}

func TestIllegalDirections(t *testing.T) {
	t.Parallel()
	for lines, want := range map[string]string{
		"card 1":                 "script:2: card: move this directly below a say, or below the last answer of an ask",
		"say A.\nheal\ncard 1":   "script:4: card: move this directly below a say, or below the last answer of an ask",
		"say A.\ncard 1\ncard 2": "script:4: card: a step can only have one",
		"say A.\ncard":           "card: the node is missing",
		"say A.\ncard 0":         "card: expected a specific node",
		"say A.\ncard leader":    "card: expected a specific node",
		"say A.\ncard 1 poll":    `card: unknown value "poll"; expected term, vote,`,
		"say A.\ncard none vote": `card: unexpected "vote"`,

		"say A.\nheal\nshow votes":        "script:4: show: move this directly below a say, or below the last answer of an ask",
		"say A.\nshow votes\nshow copies": "script:4: show: a step can only have one",
		"say A.\nshow":                    "show: the subject is missing",
		"say A.\nshow none votes":         `show: unknown value "none"; expected votes, copies, progress`,
		"say A.\nhide logs":               "script:3: hide: this applies to the whole lesson",
		"hide logs\nhide requests":        "script:3: hide: a lesson can only have one such line",
		"hide nodes":                      `hide: unknown value "nodes"; expected logs,`,
	} {
		_, err := script.Parse("glassraft 1\n" + lines + "\n")
		require.ErrorContains(t, err, want, lines)
	}
}
