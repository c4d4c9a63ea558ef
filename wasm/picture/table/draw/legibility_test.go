package draw_test

import (
	"fmt"
	"maps"
	"math"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/tools/suite"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	lessondraw "glassraft/wasm/mode/lesson/draw"
	"glassraft/wasm/picture/stage"
	"glassraft/wasm/picture/table"
	"glassraft/wasm/ui"
	"glassraft/wasm/vdom"
)

// legibility is what a reader can make out of the logs in one step of a lesson.
type legibility struct {
	text, term float64 // presented at 1280 × 720: the smallest font in the table, and the smallest of an entry's term, in CSS pixels
	lacksTerm  bool    // on a phone, some entry doesn't show its term
}

var entrysTerm = regexp.MustCompile(`^(log\.\d+\.\d+)\.\d+(\.saved)?\.(head|digit|inline)$`)

// readTexts returns the sizes of legibility, and the keys of the entries that show their terms. A size is 0 if there is no such text.
func readTexts(t *testing.T, m *app.Model) (text, term float64, withTerm map[string]bool) {
	withTerm = map[string]bool{}
	lower := func(least *float64, size float64) {
		if *least == 0 || size < *least {
			*least = size
		}
	}
	for _, e := range scenetest.Drawn(drawn(m), "log.") {
		if scenetest.Attr(e, "font-size") == "" {
			continue
		}
		size := scenetest.Number(t, scenetest.Attr(e, "font-size"))
		if 12 <= size && size < 14 { // as in table.css
			size = 14
		}
		size = math.Round(10*size*m.Stage.Plan().Scale) / 10
		lower(&text, size)
		if match := entrysTerm.FindStringSubmatch(e.Key); match != nil {
			withTerm[match[1]] = true
			lower(&term, size)
		}
	}
	return text, term, withTerm
}

// presentAt720 presents a page in a window of 1280 × 720, in which its picture has the given size.
func presentAt720(t *testing.T, m *app.Model, picture stage.Size) {
	pagetest.Press(t, m, action.TogglePresenting)
	pagetest.Send(t, m, app.Resize{Root: ui.RootMain, Size: stage.Size{Width: 1280, Height: 720}})
	pagetest.Send(t, m, app.Resize{Root: ui.RootStage, Size: picture})
}

// measureLesson returns the legibility of each step. It calls visit with the step presented, and on a phone.
func measureLesson(t *testing.T, name string, visit func(m *app.Model, step int)) (steps []legibility) {
	m := scenetest.LessonAt(t, name, phone)
	for i := range m.Lessons.Player().StepNames() {
		if i > 0 {
			require.NoError(t, m.Lessons.GoToCommand(m.Lessons.Player().CursorAtStep(i+1)))
		}
		var l legibility
		presentAt720(t, m, stage.Size{Width: 876, Height: 680})
		l.text, l.term, _ = readTexts(t, m)
		visit(m, i+1)

		pagetest.Press(t, m, action.TogglePresenting)
		pagetest.Send(t, m, app.Resize{Root: ui.RootStage, Size: phone})
		_, _, withTerm := readTexts(t, m)
		visit(m, i+1)
		for _, n := range table.WithRaftLogs(m.Session.Frame).Nodes {
			for _, e := range n.Log.Entries {
				l.lacksTerm = l.lacksTerm || m.Table.Layout() != nil && !withTerm[fmt.Sprintf("log.%d.%d", n.ID, e.ID.Index)]
			}
		}
		steps = append(steps, l)
	}
	return steps
}

// measureFreePlay returns the legibility after each command of a presented run: some writes, a repair and a snapshot.
func measureFreePlay(t *testing.T, nodes int, window, picture stage.Size) (steps []legibility) {
	m := logsAfter(t, nodes, "")
	presentAt720(t, m, picture)
	pagetest.Send(t, m, app.Resize{Root: ui.RootMain, Size: window})
	for _, command := range []string{
		"propose 1 set x 2", "partition 1", "propose 1 set x 3", "campaign 2", "propose 2 set y 4", "heal",
		"propose 2 set y 5", "crash 3", "propose 2 set y 6", "snapshot 2", "restart 3", "propose 2 set y 7",
	} {
		require.NoError(t, m.Do(command))
		require.NoError(t, m.Do("stabilize"))
		var l legibility
		l.text, l.term, _ = readTexts(t, m)
		steps = append(steps, l)
	}
	return steps
}

// legibilityOf18 returns what was measured in release 1.8, by the names in a file.
func legibilityOf18(t *testing.T, file string) map[string][]legibility {
	text, err := os.ReadFile("testdata/" + file)
	require.NoError(t, err)
	lessons := map[string][]legibility{}
	for line := range strings.Lines(string(text)) {
		if strings.HasPrefix(line, "#") {
			continue
		}
		var name string
		var steps int
		var l legibility
		_, err := fmt.Sscan(line, &name, &steps, &l.text, &l.term, &l.lacksTerm)
		require.NoError(t, err, line)
		for range steps {
			lessons[name] = append(lessons[name], l)
		}
	}
	return lessons
}

func TestEveryStepIsAsLegibleAsIn18(t *testing.T) {
	t.Parallel()
	for name, was := range legibilityOf18(t, "legibility-1.8-free-play.txt") {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var nodes int
			var window stage.Size
			_, err := fmt.Sscanf(name, "%d-nodes-at-%fx%f", &nodes, &window.Width, &window.Height)
			require.NoError(t, err)
			picture := map[float64]stage.Size{720: {Width: 947, Height: 671}, 768: {Width: 1024, Height: 495}}[window.Height]
			for i, is := range measureFreePlay(t, nodes, window, picture) {
				if is.text < was[i].text || is.term < was[i].term {
					t.Errorf("step %d has %+v, and had %+v", i+1, is, was[i])
				}
			}
		})
	}
	lessons := legibilityOf18(t, "legibility-1.8.txt")
	for _, name := range suite.Sample(slices.Sorted(maps.Keys(lessons)), 12) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			steps := measureLesson(t, name, func(m *app.Model, step int) { requireSubjectStandsOut(t, m, step) })
			hasLoad := name == "what-clients-see" || name == "rolling-restart" // They trade large text for the ring.
			lacked, lacks, count := 0, 0, map[bool]int{true: 1}
			for i, is := range steps {
				was := lessons[name][min(i, len(lessons[name])-1)] // A lesson may have gained steps.
				if !hasLoad && (is.text < was.text || is.term < was.term) {
					t.Errorf("step %d has %+v, and had %+v", i+1, is, was)
				}
				lacked, lacks = lacked+count[was.lacksTerm], lacks+count[is.lacksTerm]
			}
			require.LessOrEqual(t, lacks, lacked, "steps in which a phone lacks a term")
		})
	}
}

// requireSubjectStandsOut checks that the entries that a step talks about are framed, and that the step's other tiles
// don't keep one of them from being a tile.
func requireSubjectStandsOut(t *testing.T, m *app.Model, step int) {
	if m.Table.Layout() == nil {
		return
	}
	s, marks := drawn(m), lessondraw.Look(m).Marks
	elements := scenetest.Elements(s)
	isFrame := func(e vdom.Element) bool { return scenetest.Attr(e, "class") == "frame" }
	tileWidth := func(index core.Index) float64 {
		key := fmt.Sprint("log.index.", index)
		if _, isTile := elements[key+".button"]; !isTile {
			return 0
		}
		return scenetest.Number(t, scenetest.Attr(elements[key+".hit"], "width"))
	}
	for _, e := range marks.Entries {
		for _, n := range table.WithRaftLogs(m.Session.Frame).Nodes {
			_, isHeld := n.Log.At(e.Index)
			needsFrame := isHeld && (e.Node == n.ID || e.Node == 0 && tileWidth(e.Index) == 0)
			row := fmt.Sprint("log.", uint64(n.ID), ".")
			isFramed := isFrame(elements[fmt.Sprint(row, e.Index, ".frame")]) || slices.ContainsFunc(scenetest.Drawn(s, row+"ribbon."), isFrame)
			require.True(t, isFramed || !needsFrame, "%v in step %d", e, step)
		}
		if tileWidth(e.Index) > 0 || e.Index > table.LastIndex(m.Session.Frame) {
			continue
		}
		needed := m.Table.Grid([]core.Index{e.Index}, 0).At(e.Index)
		for index := core.Index(1); index <= table.LastIndex(m.Session.Frame); index++ {
			isSubject := marks.HasColumn(index) || strings.Contains(scenetest.Attr(elements[fmt.Sprint("log.index.", index, ".button")], "class"), "named")
			for id := range m.Session.Frame.Nodes {
				isSubject = isSubject || marks.HasEntry(core.NodeID(id+1), index) || isFrame(elements[fmt.Sprintf("log.%d.%d.frame", id+1, index)])
			}
			require.True(t, isSubject || tileWidth(index) < needed.Right-needed.Left-0.5, "index %d has the room of %v in step %d", index, e, step)
		}
	}
}

func TestPresentedFreePlayIsAsLegibleAsIn18(t *testing.T) {
	t.Parallel()
	for nodes, was := range map[int]legibility{3: {text: 22.7, term: 27.6}, 5: {text: 19.7, term: 24}, 7: {text: 17.9, term: 21.7}, 9: {text: 19.7, term: 19.7}} {
		m := logsAfter(t, nodes, "")
		presentAt720(t, m, stage.Size{Width: 947, Height: 671})
		text, term, _ := readTexts(t, m)
		require.GreaterOrEqual(t, text, was.text, nodes)
		require.GreaterOrEqual(t, term, was.term, nodes)
	}
}
