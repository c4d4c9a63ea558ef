package narration_test

import (
	"runtime"
	"testing"
	"weak"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/view"
	"glassraft/wasm/narration"
)

func TestMomentsKeepFewCopiesOfLongLogs(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct{ entries, stride, kept int }{
		"neighbours":           {10_000, 1, 20},
		"jumps":                {10, 2, 20},
		"jumps with long logs": {10_000, 2, 5},
	} {
		h, err := history.New(core.Defaults(), nil)
		require.NoError(t, err)
		var cache narration.Moments
		var added []weak.Pointer[narration.Moment]
		frame := &view.Frame{Nodes: []view.Node{{Log: view.Log{Entries: make([]view.Entry, row.entries)}}}}
		for range 20 {
			for range row.stride {
				_, err := h.Do(core.Wait{Until: h.Cluster().Now() + 1})
				require.NoError(t, err)
			}
			added = append(added, weak.Make(cache.Add(h, frame, frame)))
		}
		runtime.GC()
		for i, m := range added {
			require.Equal(t, i >= len(added)-row.kept, m.Value() != nil, "%s: moment %d", name, i)
		}
		runtime.KeepAlive(&cache)
	}
}
