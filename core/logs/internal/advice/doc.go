// Package advice says what to do about a cluster's troubles. It infers nothing from the lines; package analysis has done that.
//
// Read advice.go first, which puts the steps in order, and then findings.go, which has those for each trouble.
//
//	for _, step := range advice.For(voice) {
//		fmt.Println(step.Text)
//	}
package advice
