package site

import (
	"testing"

	"github.com/stretchr/testify/require"
)

const wasmHeader = "\x00asm\x01\x00\x00\x00"

// twoSegments has a custom section, and the data "ab" at address 1 and "c" at address 5.
const twoSegments = wasmHeader + "\x00\x02\x01x" + "\x0b\x0e\x02" + "\x00\x41\x01\x0b\x02ab" + "\x00\x41\x05\x0b\x01c"

func TestJoinedSegmentsGiveTheSameMemory(t *testing.T) {
	t.Parallel()
	joined, err := joinSegments([]byte(twoSegments))
	require.NoError(t, err)
	require.Equal(t, wasmHeader+"\x00\x02\x01x"+"\x0b\x0c\x01"+"\x00\x41\x00\x0b\x06\x00ab\x00\x00c", string(joined))

	_, err = joinSegments([]byte(twoSegments[:len(twoSegments)-1]))
	require.ErrorIs(t, err, errUnknownLayout)
}

func FuzzJoinSegments(f *testing.F) {
	f.Add([]byte(twoSegments))
	f.Fuzz(func(t *testing.T, program []byte) {
		once, err := joinSegments(program)
		if err != nil {
			return
		}
		twice, err := joinSegments(once)
		require.NoError(t, err)
		require.Equal(t, once, twice)
	})
}
