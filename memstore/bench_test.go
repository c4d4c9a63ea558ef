//go:build unix

package memstore_test

import (
	"testing"

	"glassraft/memstore"
	"glassraft/tools/suite"
)

// BenchmarkOverwrite reports the cost of a million entries as a multiple of the cost of 100,000. Each entry is appended
// and then shared, and the latest entries are replaced at regular intervals.
func BenchmarkOverwrite(b *testing.B) {
	fetch := func(s *memstore.Store, index uint64) error {
		_, err := s.SharedEntries(index, index+1, noLimit)
		return err
	}
	clone := func(s *memstore.Store, _ uint64) error {
		s.Clone()
		return nil
	}
	for _, row := range []struct {
		name            string
		share           func(*memstore.Store, uint64) error
		every, replaced uint64
	}{
		{"every tenth", fetch, 10, 1},
		{"long suffixes", fetch, 500, 300},
		{"after a clone", clone, 7, 1},
	} {
		b.Run(row.name, func(b *testing.B) {
			fill := func(entries uint64) {
				s := memstore.New(nil)
				for index := uint64(1); index <= entries; index++ {
					err := s.Append(logFrom(index, 1))
					if err == nil {
						err = row.share(s, index)
					}
					if err == nil && index%row.every == 0 {
						err = s.Append(logFrom(index-row.replaced+1, repeat(2, int(row.replaced))...))
					}
					if err != nil {
						b.Fatal(err)
					}
				}
			}
			suite.ReportRatio(b, "10x/1x", func() { fill(100_000) }, func() { fill(1_000_000) })
		})
	}
}
