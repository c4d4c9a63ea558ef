package core_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
)

// BenchmarkClone clones five nodes whose logs hold 1,000 entries, on 10 keys.
func BenchmarkClone(b *testing.B) {
	w := ledWorld(b, 5)
	for i := range 1000 {
		w.Do(core.Propose{Node: 1, Request: fmt.Sprintf("set x%d %d", i%10, i)})
		w.Settle()
	}
	_, last := w.Node(5).Disk().LogState()
	require.Greater(b, last.Index, core.Index(1000))
	w.Do(core.Propose{Node: 2, Request: "set x 1"}) // to be forwarded
	b.ReportAllocs()
	for b.Loop() {
		if _, err := w.C.Clone(); err != nil {
			b.Fatal(err)
		}
	}
}
