package script

import (
	"glassraft/core"
	"glassraft/core/schedule"
)

// The following lists are only for suggestions in errors and for the reference. Package core validates
// the values.

const readOnlyOption = "read-only"

// enumerations maps the name of an argument to its legal values.
var enumerations = map[string][]string{
	"how":          stringsOf(core.CrashLost, core.CrashClean, core.CrashTorn),
	"transition":   stringsOf(core.TransitionAuto, core.TransitionImplicit, core.TransitionExplicit),
	"machine":      stringsOf(core.MachineKV, core.MachineAppender),
	readOnlyOption: {"safe", "lease-based"},
	"break":        stringsOf(core.AllBreaks()...),
	"without":      stringsOf(core.AllRules()...),
}

// hostilities are the names of all values of schedule.Hostility.
var hostilities = stringsOf(schedule.Calm, schedule.Lossy, schedule.Rough, schedule.Cruel)

func stringsOf[T interface{ String() string }](list ...T) []string {
	texts := make([]string, len(list))
	for i, v := range list {
		texts[i] = v.String()
	}
	return texts
}
