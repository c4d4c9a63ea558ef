package scene_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/scene"
)

// The box covers all discarded entries, even if the node's snapshot covers fewer.
func TestACompactedLogSaysHowFarItIsDiscarded(t *testing.T) {
	t.Parallel()
	// Only etcd/raft's scripts discard more than the snapshot covers.
	const text = "add-nodes 3 voters=(1,2,3) index=10\n\ncampaign 1\n\nstabilize\n\npropose 1 x\n\npropose 1 y\n\nstabilize\n"
	for _, row := range []struct{ name, text, want string }{
		{"the snapshot", text, "snapshot up to 10 · term 1"},
		{"more", text + "\ncompact 1 12\n", "discarded up to 12; snapshot up to 10 · term 1"},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			m := page(t, 3)
			require.NoError(t, m.Session.Load(row.text))
			box, _ := find(scene.Draw(m), "log.1.snapshot")
			require.Equal(t, row.want, attr(box, "title"))
		})
	}
}
