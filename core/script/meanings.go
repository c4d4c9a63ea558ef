package script

import "glassraft/core/internal/meanings"

// Meanings selects the release whose meanings a script's commands and conditions have. A script file has today's, which
// is the zero value, and can't ask for others. Those are for stored results and links, which must keep their outcome.
type Meanings = meanings.Release

// The meanings that a script can have. docs/formats.md lists the differences.
const (
	Meanings16    = meanings.V16 // of release 1.6 and all earlier ones
	Meanings17    = meanings.V17
	MeaningsToday = meanings.Today
)
