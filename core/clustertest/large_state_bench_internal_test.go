//go:build unix

package clustertest

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/suite"
)

// BenchmarkNewOfWithManyKeys compares tests that write some number of keys, and ten times as many.
func BenchmarkNewOfWithManyKeys(b *testing.B) {
	writes := func(t testing.TB, keys int) {
		c := NewOf(t, 3, Machine{New: newWrappedKV})
		for i := range keys {
			c.Write(1, fmt.Sprint("set k", i, " ", i))
		}
	}
	mixed := func(t testing.TB, keys int) {
		c := NewOf(t, 5, wordSetWith(wordSetBugs{}))
		for i := range keys {
			word := fmt.Sprintf("%x-of-a-longer-word", i*7919)
			c.Write(2, "add "+word)
			c.Read(3, word)
			if i%5 == 0 {
				c.Write(1, "remove "+word)
			}
		}
	}
	for _, row := range []struct {
		name string
		keys int
		test func(t testing.TB, keys int)
	}{{"writes", 300, writes}, {"writes", 1000, writes}, {"reads, removals and State", 500, mixed}} {
		b.Run(fmt.Sprintf("%s from %d", row.name, row.keys), func(b *testing.B) {
			run := func(keys int) {
				output, failed := suite.Rehearse(b, func(t testing.TB) { row.test(t, keys) })
				require.False(b, failed, output)
			}
			suite.ReportRatio(b, "10x/1x", func() { run(row.keys) }, func() { run(10 * row.keys) })
		})
	}
}
