package action_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/wasm/app/action"
)

func TestATimeMayHaveAUnit(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]core.Time{"50": 50_000, " 50 ms ": 50_000, "1.5S": 1_500_000, ".5": 500, "20us": 20} {
		got, err := action.ParseAmount(action.Values{"f": text}, "f", action.TimeUnits(core.Millisecond), 1, core.DelayMax)
		require.NoError(t, err, text)
		require.Equal(t, want, got, text)
	}
}

// An accepted time is in range, and reads back as itself.
func FuzzParseAmount(f *testing.F) {
	for _, text := range []string{"50", " 50 ms ", "1.5S", ".5", "1e99", "NaN", "-1", "1,000", "1.2.3", "ms", ""} {
		f.Add(text)
	}
	parse := func(text string) (core.Time, error) {
		return action.ParseAmount(action.Values{"f": text}, "f", action.TimeUnits(core.Millisecond), 1, core.DelayMax)
	}
	f.Fuzz(func(t *testing.T, text string) {
		amount, err := parse(text)
		if err != nil {
			return
		}
		require.True(t, amount >= 1 && amount <= core.DelayMax, amount)
		again, err := parse(amount.String())
		require.NoError(t, err)
		require.Equal(t, amount, again)
	})
}
