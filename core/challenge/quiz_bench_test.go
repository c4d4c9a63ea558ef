package challenge

import "testing"

// BenchmarkDrawQuiz draws twelve cases for a new seed, which is most of the work of grading one result.
func BenchmarkDrawQuiz(b *testing.B) {
	for seed := uint64(0); b.Loop(); seed++ {
		for round := range 12 {
			if _, err := generateCase(seed, []string{"votes", "appends", "commits"}, round); err != nil {
				b.Fatal(err)
			}
		}
	}
}
