package script

import (
	"glassraft/core"
	"glassraft/core/internal/syntax"
	"glassraft/core/schedule"
)

// The following lists are only for suggestions in errors and for the reference. Package core validates
// the values.

const readOnlyOption = "read-only"

// enumerations maps the name of an argument to its legal values.
var enumerations = map[string][]string{
	"how":          syntax.Names(core.CrashLost, core.CrashClean, core.CrashTorn),
	"transition":   syntax.Names(core.TransitionAuto, core.TransitionImplicit, core.TransitionExplicit),
	"machine":      syntax.Names(core.MachineKV, core.MachineAppender),
	readOnlyOption: {"safe", "lease-based"},
	"break":        syntax.Names(core.AllBreaks()...),
	"without":      syntax.Names(core.AllRules()...),
}

// hostilities are the names of all values of schedule.Hostility.
var hostilities = syntax.Names(schedule.Calm, schedule.Lossy, schedule.Rough, schedule.Cruel)
