package script_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/script"
)

func TestFilesAndLinksOpenOnTheCurrentBranch(t *testing.T) {
	t.Parallel()
	h, err := history.New(core.Defaults(), nil)
	require.NoError(t, err)
	for i, line := range []string{"add-nodes 3 voters=(1,2,3)", "campaign 1", "crash 2", "crash 3", "campaign 2", "crash 1", "campaign 3"} {
		require.NoError(t, h.Seek([]history.EventID{0, 1, 2, 2, 1, 3, 5}[i]))
		e, err := script.ParseLine(line)
		require.NoError(t, err)
		_, err = h.Do(e)
		require.NoError(t, err)
	}
	for _, end := range []history.EventID{4, 6, 7} {
		for at := end; at != history.Start; at = h.Parent(at) {
			require.NoError(t, h.Seek(end))
			require.NoError(t, h.Seek(at))
			file, err := script.Load(script.SaveOnBranch(h), nil)
			require.NoError(t, err)
			link, err := script.LoadShort(script.SaveShort(h), nil, nil)
			require.NoError(t, err)
			for _, loaded := range []*history.History{file, link} {
				require.Equal(t, h.Len(), loaded.Len())
				require.Equal(t, h.Events(), loaded.Events())
				require.Equal(t, h.Fingerprint(end), loaded.Fingerprint(loaded.End(loaded.At())))
			}
		}
	}
}
