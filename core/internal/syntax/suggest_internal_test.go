package syntax

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestDistance(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name, a, b string
		want       int
	}{
		{"equal", "serve", "serve", 0},
		{"empty", "", "play", 4},
		{"one missing", "srve", "serve", 1},
		{"one more", "servee", "serve", 1},
		{"one other", "sorve", "serve", 1},
		{"two swapped", "sevre", "serve", 1},
		{"nothing alike", "abc", "xyz", 3},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			require.Equal(t, row.want, editDistance(row.a, row.b))
			require.Equal(t, row.want, editDistance(row.b, row.a))
		})
	}
}

func TestNearest(t *testing.T) {
	t.Parallel()
	legal := []string{"serve", "play", "bench"}
	best, found := Nearest("sevre", legal)
	require.True(t, found)
	require.Equal(t, "serve", best)
	_, found = Nearest("wxyz", legal)
	require.False(t, found)
}

func TestAGuessChangesLessThanHalfOfAWord(t *testing.T) {
	t.Parallel()
	legal := []string{"wait", "up", "role", "commit", "card", "campaign", "wipe-disk"}
	for name, want := range map[string]string{
		"write": "", "x": "", "room": "", "": "", "c": "",
		"rol": "role", "comit": "commit", "cmapiagn": "campaign", "UP": "up", "camp": "campaign", "wipe": "wipe-disk",
	} {
		best, found := Nearest(name, legal)
		require.Equal(t, want, best, name)
		require.Equal(t, want != "", found, name)
	}
}

func TestADifferentWordIsNotAMisspelling(t *testing.T) {
	t.Parallel()
	for name, other := range map[string]string{
		"learner": "leader", "leader": "learner", "learners": "leaders", "reset": "result", "never": "level",
		"unpartition": "partition", "unapplied": "applied", "end": "mend", "teach": "reach", "block": "clock",
		"lost": "last", "head": "heal", "rule": "role", "MsgAck": "MsgApp", "S26": "S16", "S31": "S13",
	} {
		_, found := Nearest(name, []string{other})
		require.False(t, found, name)
	}
}

func TestAnySlipOfOneLetterGetsItsSuggestion(t *testing.T) {
	t.Parallel()
	for _, meant := range []string{"heal", "term", "tick", "crash", "cut", "commit", "role"} {
		typos := []string{"z" + meant}
		for i := range meant {
			typos = append(typos, meant[:i]+"z"+meant[i+1:])
		}
		for _, typed := range typos {
			best, _ := Nearest(typed, []string{meant})
			require.Equal(t, meant, best, typed)
		}
	}
	for typed, meant := range map[string]string{"heel": "heal", "tern": "term", "tock": "tick", "vrash": "crash", "estart": "restart"} {
		best, _ := Nearest(typed, []string{"heal", "read", "term", "tick", "crash", "restart"})
		require.Equal(t, meant, best, typed)
	}
}
