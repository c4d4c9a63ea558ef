package logview_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/logs/recording"
	"glassraft/core/script"
	"glassraft/wasm/app/logview"
	"glassraft/web"
)

// Every log of the parser's tests is recognised, and no script or saved run is taken for one.
func TestRecognizesLogs(t *testing.T) {
	t.Parallel()
	heads := func(pattern string) map[string][]byte {
		files, err := filepath.Glob(pattern)
		require.NoError(t, err)
		require.NotEmpty(t, files, pattern)
		all := map[string][]byte{}
		for _, file := range files {
			content, err := os.ReadFile(file)
			require.NoError(t, err)
			all[file] = content[:min(len(content), logview.HeadBytes)]
		}
		return all
	}
	for _, pattern := range []string{"*/*.log", "*/*.gz", "*/*host*.txt", "made-up/*.txt"} {
		for name, head := range heads("../../../core/logs/testdata/" + pattern) {
			require.True(t, logview.IsLog(head), name)
		}
	}
	for _, pattern := range []string{"script/testdata/*.run", "script/testdata/*/*.run", "testdata/play/*.txt"} {
		for name, head := range heads("../../../core/" + pattern) {
			require.False(t, logview.IsLog(head), name)
		}
	}
	for _, lesson := range web.Lessons() {
		require.False(t, logview.IsLog([]byte(lesson.Text)), lesson.Name)
	}
	h, err := history.New(core.Defaults(), nil)
	require.NoError(t, err)
	for _, text := range []string{"", "add-nodes 3 voters=(1,2,3)\n", "glassraft 1\n# 16:06:15.340 in the logs\n", string(script.Save(h)), "\x89PNG\r\n\x1a\n"} {
		require.False(t, logview.IsLog([]byte(text)), text)
	}
}

func TestAnswersThatHoldNothing(t *testing.T) {
	t.Parallel()
	for _, bytes := range [][]byte{nil, []byte("x"), recording.Encode(nil)} {
		_, err := logview.Decode(bytes)
		require.ErrorIs(t, err, recording.ErrDamaged)
	}
}

// A vote for nobody is not an unknown vote.
func TestUnknownValuesAreMarked(t *testing.T) {
	t.Parallel()
	mark := history.Mark{Node: 1, Up: true, Nodes: 2}
	r := &recording.Recording{Names: []string{"a", "b"}, Moments: []recording.Moment{
		{Mark: mark, State: recording.State{Up: true}},
		{Mark: mark, State: recording.State{Up: true, KnowsVote: true}},
		{Mark: mark, State: recording.State{Up: true, KnowsVote: true, Vote: 2}},
	}}
	m, err := logview.Decode(recording.Encode([]*recording.Account{{Recording: r}}))
	require.NoError(t, err)
	vote := func(event int) string {
		f := m.Frame(event)
		for _, fact := range logview.Facts(f, &f.Nodes[0]) {
			if fact.Name == "vote" {
				return fact.Value
			}
		}
		return "missing"
	}
	require.Equal(t, []string{"?", "nobody", "b"}, []string{vote(1), vote(2), vote(3)})
	changes := logview.Changes(m.Frame(1), m.Frame(2))
	require.Len(t, changes, 1)
	require.Equal(t, "?", changes[0].Before)
	require.Equal(t, "nobody", changes[0].After)
}
