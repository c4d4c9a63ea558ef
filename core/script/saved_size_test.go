package script_test

import (
	"bytes"
	"compress/flate"
	"io"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
)

// Go's default level makes a run a fifth larger, and the browser's storage is small.
func TestASavedRunIsNearlyAsSmallAsDeflateCanMakeIt(t *testing.T) {
	t.Parallel()
	saved := script.Save(runOf(t, "add-nodes 5 voters=(1,2,3,4,5)\nadd-clients 3\nrun for 3s\n"))
	_, packed, _ := bytes.Cut(saved, []byte("\n"))
	var best bytes.Buffer
	w, err := flate.NewWriter(&best, flate.BestCompression)
	require.NoError(t, err)
	_, err = io.Copy(w, flate.NewReader(bytes.NewReader(packed)))
	require.NoError(t, err)
	require.NoError(t, w.Close())
	require.Less(t, float64(len(packed))/float64(best.Len()), 1.1)
}
