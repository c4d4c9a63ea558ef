// Package english formats plurals and lists, and truncates long text, for errors, explanations and reports. It is meant
// for Glassraft's own packages and programs.
//
// It knows only regular plurals; use [Choose] for the others and for verbs.
//
//	english.Count(2, "entry")      // 2 entries
//	english.Clip("set x 12345", 8) // set x 1…
package english
