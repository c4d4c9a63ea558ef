package english_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/english"
)

func TestCount(t *testing.T) {
	t.Parallel()
	require.Equal(t, "0 votes", english.Count(0, "vote"))
	require.Equal(t, "1 vote", english.Count(1, "vote"))
	require.Equal(t, "2 votes", english.Count(2, "vote"))
}

func TestClippingCountsCharactersNotBytes(t *testing.T) {
	t.Parallel()
	require.Equal(t, "größe", english.Clip("größe", 5))
	require.Equal(t, "grö…", english.Clip("größe", 4))
	require.Equal(t, "größe", english.ClipStart("größe", 5))
	require.Equal(t, "…öße", english.ClipStart("größe", 4))
}
