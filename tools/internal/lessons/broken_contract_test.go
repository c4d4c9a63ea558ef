package lessons_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/history"
	"glassraft/core/script"
	"glassraft/web"
)

// experiment describes what goes wrong in a lesson of “Break the contract”.
type experiment struct {
	lesson, name string
	violated     string // the only violated property, if any
	panicked     string // the message of the only panic, if any
}

// If no property is violated and no node panics, the lesson's own expectations check what goes
// wrong.
var experiments = []experiment{
	{lesson: "vote-not-on-disk", name: "vote-not-persisted", violated: "Election Safety"},
	{lesson: "acknowledged-too-early", name: "acknowledged-before-write", violated: "Durable Commit"},
	{lesson: "hard-state-first", name: "hard-state-first", panicked: "3 state.commit 2 is out of range [0, 0]"},
	{lesson: "applied-unset", name: "applied-unset", violated: "Exactly Once"},
	{lesson: "applied-too-high", name: "applied-too-high", violated: "Exactly Once"},
	{lesson: "confchange-not-applied", name: "confchange-not-applied", violated: "Leader Completeness"},
	{lesson: "snapshot-of-old-membership", name: "snapshot-of-old-membership", violated: "Election Safety"},
	{lesson: "compacted-past-snapshot", name: "compacted-past-snapshot", panicked: "applied(2) is out of range [prevApplied(4), committed(4)]"},
	{lesson: "messages-shared", name: "messages-shared"},
	{lesson: "snapshot-not-reported", name: "snapshot-not-reported"},
	{lesson: "responses-out-of-order", name: "responses-out-of-order", panicked: "tocommit(3) is out of range [lastIndex(2)]. Was the raft log corrupted, truncated, or lost?"},
	{lesson: "change-after-snapshot", name: "change-after-snapshot", violated: "Election Safety"},
}

// Each lesson goes wrong with the broken driver and well with the correct one. The library is the same.
func TestEachLessonOfTheLaboratoryBreaksWhatItSays(t *testing.T) {
	t.Parallel()
	for _, e := range experiments {
		t.Run(e.lesson, func(t *testing.T) {
			t.Parallel()
			require.Empty(t, e.wrong(t, lessonText(t, e.lesson)))
		})
	}
	for _, l := range web.Lessons() {
		if l.Chapter == "Break the contract" {
			require.True(t, slices.ContainsFunc(experiments, func(e experiment) bool { return e.lesson == l.Name }), l.Name)
		}
	}
	for _, b := range core.AllBreaks() {
		if b == core.BreakAppliedUnsetGuarded { // The state machine's guard catches it, as a try shows.
			require.Contains(t, lessonText(t, "applied-unset"), "restart 3 break="+b.String())
			continue
		}
		require.True(t, slices.ContainsFunc(experiments, func(e experiment) bool { return e.name == b.String() }), b)
	}
}

func lessonText(t *testing.T, name string) string {
	t.Helper()
	i := slices.IndexFunc(web.Lessons(), func(l web.Lesson) bool { return l.Name == name })
	require.GreaterOrEqual(t, i, 0, name)
	return web.Lessons()[i].Text
}

// wrong describes how a lesson's result differs from the expected one. Up to the command
// “again”, exactly what e names must go wrong; after it, nothing.
func (e experiment) wrong(t *testing.T, text string) []string {
	t.Helper()
	f, err := script.Parse(text)
	require.NoError(t, err)
	r, err := script.NewRunner(f)
	require.NoError(t, err)
	h := r.History()
	var panics, broke []string // in order
	seen := map[history.EventID]bool{history.Start: true}
	r.Watch(func(int) error {
		if seen[h.At()] {
			return nil
		}
		seen[h.At()] = true
		for _, fx := range h.Effects() {
			switch fx := fx.(type) {
			case core.NodePanicked:
				panics = append(panics, fx.Reason)
			case core.ContractBroken:
				broke = append(broke, fx.Break.String())
			}
		}
		return nil
	})
	var wrong []string
	say := func(format string, a ...any) { wrong = append(wrong, fmt.Sprintf(format, a...)) }
	mended := false
	hold := func(what string, got []string, want string) {
		if mended {
			want = ""
		}
		if text := strings.Join(got, "; "); text != want {
			say("mended: %v, %s: %q, not %q", mended, what, text, want)
		}
	}
	end := func() {
		var violated []string
		for _, v := range h.Observer().(*check.Checker).Violations() {
			violated = append(violated, v.Property.String())
		}
		hold("the contract", slices.Compact(broke), e.name)
		hold("panics", panics, e.panicked)
		hold("violated", violated, e.violated)
		panics, broke = nil, nil
	}
	for {
		if next := r.Next(); next != nil && next.Action == (script.Again{}) {
			end()
			mended = true
		}
		o, more := r.Step()
		if !more {
			break
		}
		if o.Differs {
			say("line %d: %v", o.Command.Line, o.Err)
		}
	}
	end()
	if mended != (e.name != "") {
		say("again: %v", mended)
	}
	return wrong
}

// The test and lint.Lesson can both fail. If a disk is wiped, not even the correct driver
// helps.
func TestABadExperimentIsRefused(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name       string
		experiment int
		from, to   string
		wrong      string
	}{
		{"a wiped disk", 0, "you restart 2\n", "wipe-disk 2\nyou restart 2\n", `mended: true, violated: "Election Safety", not ""`},
		{"a disk that was wiped before", 3, "you restart 2\n", "wipe-disk 2\nyou restart 2\n", `mended: false, violated: "", not "Exactly Once"`},
		{"another mistake", 0, "break=vote-not-persisted", "break=hard-state-first", `mended: false, the contract: "", not "vote-not-persisted"`},
		{"nothing mended", 2, "again\n", "", "again: false"},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			e := experiments[row.experiment]
			text := lessonText(t, e.lesson)
			require.Equal(t, 1, strings.Count(text, row.from))
			text = strings.Replace(text, row.from, row.to, 1)
			require.Contains(t, strings.Join(e.wrong(t, text), "\n"), row.wrong)
			require.NotEmpty(t, mistakes(t, text))
		})
	}
}

// quoted matches a text that quotes the library, and captures the name of the file and the sentence.
var quoted = regexp.MustCompile(`raft/(\w+\.(?:go|md))[^"]*:\n"([^"]+)"$`)

// Each lesson quotes the sentence in the library's documentation that forbids what it shows,
// once and word for word.
func TestTheLaboratoryQuotesTheLibrary(t *testing.T) {
	t.Parallel()
	for _, e := range experiments {
		t.Run(e.lesson, func(t *testing.T) {
			t.Parallel()
			f, err := script.Parse(lessonText(t, e.lesson))
			require.NoError(t, err)
			quotes := 0
			for _, c := range f.Commands {
				say, _ := c.Action.(script.Say)
				if match := quoted.FindStringSubmatch(say.Text); match != nil {
					quotes++
					require.Contains(t, librarySource(t, match[1]), plain(match[2]))
					require.NotContains(t, librarySource(t, match[1]), plain(match[2])+" not")
				}
			}
			require.Equal(t, 1, quotes)
		})
	}
}

// librarySource returns a file of the library in the form of plain.
func librarySource(t *testing.T, file string) string {
	t.Helper()
	dir, err := exec.Command("go", "list", "-m", "-f", "{{.Dir}}", "go.etcd.io/raft/v3").Output()
	require.NoError(t, err)
	text, err := os.ReadFile(filepath.Join(strings.TrimSpace(string(dir)), file))
	require.NoError(t, err)
	return plain(string(text))
}

// plain returns a text in one line, without comment markers.
func plain(text string) string {
	var words []string
	for line := range strings.Lines(text) {
		words = append(words, strings.Fields(strings.TrimPrefix(strings.TrimSpace(line), "//"))...)
	}
	return strings.Join(words, " ")
}
