package logs

import (
	"slices"

	"glassraft/core/internal/english"
	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/quote"
)

// summariseMixing says which files hide who wrote their lines, and what the report leaves out for that reason.
func (w *reportWriter) summariseMixing() []Claim {
	if !w.isMixed() {
		return nil
	}
	var names []string
	for _, file := range w.mixedFiles {
		names = append(names, quote.File(w.files[file]))
	}
	open := "tell whether all is well, or whose data needs repair"
	if w.hidesStops {
		open = "tell who stopped, whether that was planned, or whose data needs repair"
	}
	const text = "%s %s the lines of several members, and some do not say who wrote them, so this report cannot %s."
	return []Claim{w.claim(nil, text, listFiles(names), english.Choose(len(w.mixedFiles), "has", "have"), open)}
}

var separateLogs = Advice{
	Text: "Give each member's log as a file of its own, in place of the mixed one. One file also works if each line " +
		"begins with its pod or host, as with `kubectl logs --prefix`. Until then, change no member's data folder.",
	general: cause.AsItIs,
}

// safeSteps returns the steps of a remedy that are safe to give. If the report may not know whose data a step would
// destroy, it leaves out a last resort, and the whole of a repair that needs such a step.
func (w *reportWriter) safeSteps(remedy []Advice) []Advice {
	if !w.isMixed() {
		return remedy
	}
	if slices.ContainsFunc(remedy, func(a Advice) bool { return a.replacesData }) {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(remedy), func(a Advice) bool { return a.isLastResort })
}
