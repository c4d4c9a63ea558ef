package splitmix

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestMixIsSplitMix64(t *testing.T) {
	t.Parallel()
	require.Equal(t, uint64(0xe220a8397b1dcdaf), mix(0, 0), "the generator's first output for seed 0")
	require.Equal(t, uint64(0x6e789e6aa1b965f4), mix(0, 0x9e3779b97f4a7c15), "and its second")
}
