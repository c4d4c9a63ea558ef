package given

import (
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/script"
)

func parsed(t testing.TB, text string, nodes int) Question {
	t.Helper()
	q, err := Parse(text, nodes)
	require.NoError(t, err)
	return q
}

func questionOf(logs []Log) Question { return Question{Logs: logs, Typed: len(logs)} }

// answerTo answers with every step of the run checked. Options are written as in scripts.
func answerTo(t require.TestingT, q Question, options ...string) Answer {
	file, err := script.Parse("glassraft 1\nconfig check-steps=true " + strings.Join(options, " "))
	require.NoError(t, err)
	a, err := q.Answer(file.Config, func() core.Observer { return check.New() })
	require.NoError(t, err)
	return a
}

func continueWith(t require.TestingT, a Answer, lines ...string) {
	runner := script.NewRunnerIn(a.Run, &script.File{})
	runner.Mute()
	for _, line := range lines {
		command, err := script.ParseCommand(line)
		require.NoError(t, err)
		require.NoError(t, runner.Do(command).Err, line)
	}
}

// votersIn returns the voters that a list names for a node, or nil if the node isn't in it.
func votersIn(list []Candidates, id core.NodeID) []core.NodeID {
	for _, w := range list {
		if slices.Contains(w.Nodes, id) {
			return w.Voters
		}
	}
	return nil
}

// requireElectionsAgree lets each node campaign on the engine, and compares the outcome and the votes with the answer.
func requireElectionsAgree(t require.TestingT, q Question, a Answer) {
	require.Equal(t, Yes, a.Verdict, "%v: %s", q.Logs, a.Sentence)
	end := a.Run.At()
	for node := range q.Logs {
		continueWith(t, a, fmt.Sprint("campaign ", node+1), "stabilize")
		var voters []core.NodeID
		nodes := a.Run.Cluster().Nodes()
		for _, n := range nodes {
			if core.NodeID(n.Saved().Raft().GetVote()) == idOf(node) {
				voters = append(voters, n.ID())
			}
		}
		list, other := a.Losers, a.Winners
		if nodes[node].IsLeader() {
			list, other = other, list
		}
		require.Nil(t, votersIn(other, idOf(node)))
		require.Equal(t, voters, votersIn(list, idOf(node)), "%v in %v", idOf(node), q.Logs)
		require.NoError(t, a.Run.Seek(end))
	}
}

// The file names each example's source. The transcriptions are model-labelled, and an illustration counts as possible.
func TestPublishedExamples(t *testing.T) {
	t.Parallel()
	table, err := os.ReadFile("testdata/examples.tsv")
	require.NoError(t, err)
	rows := strings.Split(strings.TrimSpace(string(table)), "\n")[1:]
	require.Len(t, rows, 36)
	for _, row := range rows {
		fields := strings.Split(row, "\t")
		t.Run(fields[0], func(t *testing.T) {
			t.Parallel()
			number := func(text string) int {
				n, err := strconv.Atoi(text)
				require.NoError(t, err)
				return n
			}
			firstIndex, highestTerm, claims := number(fields[3]), number(fields[4]), strings.Fields(fields[5])
			q := parsed(t, fields[2], 0)
			for node := range q.Logs {
				for range firstIndex - 1 {
					q.Logs[node] = slices.Insert(q.Logs[node], 0, q.Logs[node][0])
				}
			}
			a := answerTo(t, q)
			if claims[0] == "impossible" {
				require.Equal(t, No, a.Verdict)
				require.NotEmpty(t, a.Cells)
				return
			}
			requireElectionsAgree(t, q, a)
			if highestTerm > 0 {
				continueWith(t, a, fmt.Sprint("expect term <= ", highestTerm))
			}
			down := 0
			for _, claim := range claims[1:] {
				name, value, _ := strings.Cut(claim, "=")
				switch name {
				case "down":
					down = number(value)
				case "safe":
					require.Len(t, a.Safe, number(value))
				default:
					voters := slices.Clone(votersIn(a.Winners, core.NodeID(number(value))))
					voters = slices.DeleteFunc(voters, func(id core.NodeID) bool { return int(id) == down })
					require.Equal(t, name == "wins", 2*len(voters) > len(q.Logs), claim)
				}
			}
		})
	}
}

func TestSentences(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		logs     string
		nodes    int
		verdict  Verdict
		sentence string
		cells    []Cell
	}{
		{"1 _ 2", 0, No, "^S1 has a gap at index 2", []Cell{{1, 2}}},
		{"1 / 3 2", 0, No, "^S2 has term 2 after term 3", []Cell{{2, 1}, {2, 2}}},
		{"1 1 3 / 1 2 3", 0, No, "same entry at index 3.* differ at index 2", []Cell{{1, 2}, {1, 3}, {2, 2}, {2, 3}}},
		{"1 3 / 1 2 3", 0, No, "^Term 3 begins at index 2 on S1 and at index 3 on S2", []Cell{{1, 2}, {2, 3}}},
		{"1 2 / 1 3 / 1 4", 0, No, "^With 3 nodes, nobody can have won term 4: by then, 2 nodes", []Cell{{3, 2}, {1, 2}, {2, 2}}},
		{"1 2 / 1 3 / 1 4", 5, Yes, "^$", nil},
		{"1 2 / 1 3", 2, No, "^With 2 nodes", []Cell{{2, 2}, {1, 2}}},
		{"1 2 / 1 3", 0, Yes, "^$", nil},
		{"1 2 / 1 2 / 1 3", 0, Yes, "^With 3 nodes, these logs need a leader after term 3", nil},
		{"1 2 / 1 2 / 1 3 5", 0, Yes, "term 4 has a leader that left no entry", nil},
		{"-", 0, Yes, "^$", nil},
		{"3 7", 1, Yes, "^$", nil},
	} {
		a := answerTo(t, parsed(t, test.logs, test.nodes))
		require.Equal(t, test.verdict, a.Verdict, "%s: %s", test.logs, a.Sentence)
		require.Regexp(t, test.sentence, a.Sentence, test.logs)
		require.Equal(t, test.cells, a.Cells, test.logs)
	}
}

// No plan ends in these logs, but a leader may have owed its votes to an entry that is gone. So a No would be unfounded.
func TestAVanishedEntryLeavesTheAnswerUnknown(t *testing.T) {
	t.Parallel()
	a := answerTo(t, parsed(t, "2 / 3 3 / 3 3 / 1 / 4 5 / 4 4 / 1", 0))
	require.Equal(t, Unknown, a.Verdict, a.Sentence)
}

// S1 can cut S3 back to 1 2 2. Then S4 wins, and overwrites index 2.
func TestAnEntryThatAllWinnersShareNeedNotBeSafe(t *testing.T) {
	t.Parallel()
	a := answerTo(t, parsed(t, "1 2 2 5 / 1 2 2 5 / 1 2 4 / 1 3 / 1", 0))
	require.Nil(t, votersIn(a.Winners, 4))
	require.Equal(t, Log{1}, a.Safe)
}

const figure8 = "1 2 4 / 1 2 / 1 2 / 1 / 1 3"

func TestChosenOptionsTakeOverAtTheEnd(t *testing.T) {
	t.Parallel()
	for _, options := range []string{"seed=7", "prevote=true checkquorum=true loss=50%", "async-storage-writes=true max-size-per-msg=100"} {
		q := parsed(t, figure8, 0)
		a := answerTo(t, q, options)
		require.Equal(t, Yes, a.Verdict, a.Sentence)
		for _, n := range a.Run.Cluster().Nodes() {
			require.Equal(t, a.Run.Config().Options, n.Options())
		}
		require.Equal(t, strings.Contains(options, "loss"), strings.Contains(a.script, "\nlink loss=50%\n"))

		file, err := script.Parse(q.Report(a))
		require.NoError(t, err)
		runner, err := script.NewRunner(file)
		require.NoError(t, err)
		require.Empty(t, runner.Run().Differences)
		require.Equal(t, a.Run.Trace(), runner.History().Trace(), "the printed script is the same run")
	}
}

func TestAnUnsafeEntryOnAMajority(t *testing.T) {
	t.Parallel()
	for logs, sentence := range map[string]string{
		figure8:                               "^A majority has index 2 of term 2, but S5 can win without it",
		"1 / 1 / 2":                           "index 1 of term 1, but S3 can win",
		"1 2 2 5 / 1 2 2 5 / 1 2 4 / 1 3 / 1": "index 2 of term 2, but a leader after the next",
		"1 2 / 1 3 / 1":                       "^$",
		"1 / 1":                               "^$",
	} {
		q := parsed(t, logs, 0)
		a := answerTo(t, q)
		require.Regexp(t, sentence, q.UnsafeMajority(a.Safe), logs)
		require.Contains(t, q.Report(a), q.UnsafeMajority(a.Safe))
	}
}
