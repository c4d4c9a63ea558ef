package main

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/history"
	"glassraft/core/script"
	"glassraft/tools/suite"
	"glassraft/tools/traced/tracedtest"
	"glassraft/wasm/source/replay"
	"glassraft/web"
)

func TestMain(m *testing.M) {
	suite.FullOnlyPackage(m, "the tests compile the engine again, with the traced library")
	tracedtest.Main(m)
}

// play plays a script and returns its run.
func play(t *testing.T, text string) *history.History {
	t.Helper()
	file, err := script.Parse(text)
	require.NoError(t, err)
	runner, err := script.NewRunner(file)
	require.NoError(t, err)
	runner.Mute()
	for more := true; more; {
		_, more = runner.Step()
	}
	return runner.History()
}

// playLesson returns the run of the lesson with this name.
func playLesson(t *testing.T, name string) *history.History {
	t.Helper()
	lessons := web.Lessons()
	i := slices.IndexFunc(lessons, func(l web.Lesson) bool { return l.Name == name })
	require.GreaterOrEqual(t, i, 0, "there is no lesson %s", name)
	return play(t, lessons[i].Text)
}

// record records an event of a run.
func record(t *testing.T, h *history.History, id history.EventID) *replay.Event {
	t.Helper()
	e, err := replay.Record(h, id, h.Fingerprint(id))
	require.NoError(t, err)
	return e
}
