package lessons_test

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/anishathalye/porcupine"
	"github.com/stretchr/testify/require"

	"glassraft/core/script"
)

// bar is an operation on a register that holds a colour. Times run from 0 to historyEnd.
type bar struct {
	client     int // an index of clientNames
	sets       bool
	colour     string // the colour that was set or read
	start, end int64
	inDoubt    bool // the client gave up at end, without a reply
}

const (
	historyEnd         = 100
	alice, bob, carol  = 0, 1, 2
	sets, reads, doubt = true, false, true
)

var clientNames = []string{"Alice", "Bob", "Carol"}

// histories are those of the lesson “Is it linearizable?”, in its order. Their verdicts and dots come from Porcupine.
var histories = [][]bar{
	{{alice, sets, "green", 2, 30, false}, {bob, sets, "blue", 36, 62, false}, {carol, reads, "green", 68, 98, false}},
	{{alice, sets, "green", 2, 98, false}, {bob, reads, "red", 12, 42, false}, {carol, reads, "green", 54, 86, false}},
	{{alice, sets, "green", 2, 98, false}, {carol, reads, "green", 12, 44, false}, {bob, reads, "red", 56, 86, false}},
	{{alice, sets, "green", 2, 48, false}, {bob, sets, "blue", 16, 62, false}, {carol, reads, "green", 68, 98, false}},
	{{alice, sets, "green", 2, 28, doubt}, {bob, reads, "red", 34, 60, false}, {bob, reads, "green", 70, 98, false}},
	{{alice, sets, "green", 0, 24, doubt}, {carol, reads, "green", 16, 44, false}, {bob, sets, "blue", 47, 69, false}, {carol, reads, "green", 72, 100, false}},
}

var register = porcupine.Model{
	Init: func() any { return "red" },
	Step: func(state, input, _ any) (bool, any) {
		b := input.(bar)
		return b.sets || state == b.colour, b.colour
	},
}

// judge returns whether a history is linearizable, and its longest order that fits.
func judge(history []bar) (linearizable bool, order []int) {
	var operations []porcupine.Operation
	for _, b := range history {
		if b.inDoubt {
			b.end = 2 * historyEnd // after everything else, where it has no visible effect
		}
		operations = append(operations, porcupine.Operation{ClientId: b.client, Input: b, Call: b.start, Return: b.end})
	}
	result, info := porcupine.CheckOperationsVerbose(register, operations, 0)
	return result == porcupine.Ok, slices.MaxFunc(info.PartialLinearizations()[0], func(a, b []int) int {
		return cmp.Or(len(a)-len(b), slices.Compare(b, a))
	})
}

// drawHistory returns a history in the format of web.Figure. If it is judged, each operation in the order has a dot.
func drawHistory(t *testing.T, history []bar, judged bool) string {
	t.Helper()
	linearizable, order := judge(history)
	title, dots := "The colour is red at first", map[int]int64{}
	if judged {
		title = map[bool]string{true: "Linearizable: every operation has its instant", false: "Not linearizable: no instant fits the marked read"}[linearizable]
		const gap = 7
		var at int64
		for _, i := range order {
			at = max(at, history[i].start) + gap
			require.True(t, at < history[i].end || history[i].inDoubt, "the dot is inside its bar")
			dots[i] = at
		}
	}
	x := func(time int64) int64 { return 50 + 3*time }
	var shapes strings.Builder
	var spoken []string
	for row, name := range clientNames {
		if slices.ContainsFunc(history, func(b bar) bool { return b.client == row }) {
			fmt.Fprintf(&shapes, " svg:text|%s|y|%d|class|name\n", name, 30+44*row)
		}
	}
	for i, b := range history {
		y, label, class := 20+44*b.client, "reads "+b.colour, "bar"
		if b.sets {
			label = "sets " + b.colour
		}
		words := fmt.Sprintf("%s %s from time %d to %d", clientNames[b.client], label, b.start, b.end)
		if b.inDoubt {
			label, words = label+", no reply", words+", without a reply"
			fmt.Fprintf(&shapes, " svg:path||class|open|d|M%d %dH%d\n", x(b.end), y+6, x(historyEnd))
		}
		at, placed := dots[i]
		switch {
		case placed:
			words += fmt.Sprintf(", with its dot at %d", at)
		case judged:
			label, class, words = "✗ "+label, "bar misfit", words+", and no instant fits"
		}
		fmt.Fprintf(&shapes, " svg:rect||class|%s|x|%d|y|%d|width|%d|height|12|rx|3\n", class, x(b.start), y, x(b.end)-x(b.start))
		fmt.Fprintf(&shapes, " svg:text|%s|x|%d|y|%d|class|name\n", label, x(b.start), y-5)
		if placed {
			fmt.Fprintf(&shapes, " svg:circle||cx|%d|cy|%d|r|4\n", x(at), y+6)
		}
		spoken = append(spoken, words+".")
	}
	return fmt.Sprintf("p|%s|class|title\nsvg:svg||viewBox|0 0 360 150|role|img|aria-label|%s|class|history\n%s", title, strings.Join(spoken, " "), &shapes) +
		" svg:path||d|M50 134H350\n svg:text|time →|x|316|y|147\n"
}

// The figures of histories show Porcupine's verdicts.
func TestFiguresOfHistoriesAreCurrent(t *testing.T) {
	t.Parallel()
	for _, name := range script.Figures {
		var n int
		if _, err := fmt.Sscanf(name, "history-%d", &n); err != nil {
			continue
		}
		file, want := "../../../web/lessons/figures/"+name+".txt", drawHistory(t, histories[n-1], strings.HasSuffix(name, "-judged"))
		if *rewrite {
			require.NoError(t, os.WriteFile(file, []byte(want), 0o644))
		}
		got, err := os.ReadFile(file)
		require.NoError(t, err)
		require.Equal(t, want, string(got), "go test ./tools/internal/lessons -run Histories -rewrite")
	}
}

// The right answer about each history says yes exactly if Porcupine does.
func TestAnswersAboutHistoriesAreTheCheckers(t *testing.T) {
	t.Parallel()
	file, err := script.Parse(lessonText(t, "histories"))
	require.NoError(t, err)
	first, _ := judge(histories[0])
	require.False(t, first, "the lesson's example")
	shown, asked := "", 1
	for _, c := range file.Commands {
		switch a := c.Action.(type) {
		case script.Figure:
			shown = a.Name
		case script.Ask:
			asked++
			require.Equal(t, fmt.Sprint("history-", asked), shown)
			linearizable, _ := judge(histories[asked-1])
			right := a.Choices[slices.IndexFunc(a.Choices, func(c script.Choice) bool { return c.Right })]
			require.Equal(t, linearizable, strings.HasPrefix(right.Text, "yes:"), a.Question)
		}
	}
	require.Len(t, histories, asked)
}
