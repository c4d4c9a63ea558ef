// Package english formats plurals and lists and truncates long text, for the errors, explanations and reports of the
// packages under core.
//
// It knows only regular plurals; use [Choose] for the others and for verbs. Packages outside core cannot import it.
//
//	english.Count(2, "entry")                // 2 entries
//	english.List([]string{"S1", "S2", "S3"}) // S1, S2 and S3
//	english.Clip("set x 12345", 8)           // set x 1…
package english
