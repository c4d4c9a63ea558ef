package syntax

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
)

func TestTimesAreWholeMicrosecondsUpToTheLimit(t *testing.T) {
	for text, want := range map[string]core.Time{"250us": 250, "3.0us": 3, "1.234ms": 1234, "1.5s": 1_500_000, "0.000001s": 1, fmt.Sprintf("%dus", core.TimeMax): core.TimeMax} {
		got, ok := ParseTime(text)
		require.True(t, ok, text)
		require.Equal(t, want, got, text)
	}
	for _, text := range []string{"5", "ms", ".5s", "1.5us", "1.2345ms", "-1s", fmt.Sprintf("%dus", uint64(core.TimeMax)+1)} {
		_, ok := ParseTime(text)
		require.False(t, ok, text)
	}
}
