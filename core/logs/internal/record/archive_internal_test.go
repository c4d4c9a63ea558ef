package record

import (
	"archive/zip"
	"bytes"
	"io"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTheMembersOfAnArchiveShareItsLimits(t *testing.T) {
	t.Parallel()
	var archive bytes.Buffer
	z := zip.NewWriter(&archive)
	for range 20 {
		member, err := z.Create("a.log")
		require.NoError(t, err)
		_, err = member.Write(bytes.Repeat([]byte("\n"), 100_000))
		require.NoError(t, err)
	}
	require.NoError(t, z.Close())
	for want, w := range map[error]walker{errLines: {lines: linesMax - 250_000}, errFileBytes: {bytes: fileBytesMax - 250_000}, errMembers: {members: membersMax - 2}} {
		var errs []error
		w.names, w.visit = map[string]int{}, func(_ string, content io.Reader, err error) bool {
			if err == nil {
				_, err = io.Copy(io.Discard, content)
			}
			errs = append(errs, err)
			return true
		}
		w.walk("bomb.zip", bytes.NewReader(archive.Bytes()), 0)
		require.Equal(t, []error{nil, nil, want}, errs)
	}
}
