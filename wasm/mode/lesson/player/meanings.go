package player

import (
	"strings"

	"glassraft/core/history"
	"glassraft/core/script"
)

// ChooseMeanings returns the meanings for a lesson that was stored with m. If those are unknown, it chooses the meanings
// of release 1.7, unless a line fails with them and none does with those of 1.6. checkAbort is as for GiveUpWhen.
func ChooseMeanings(m script.Meanings, text string, checkAbort func(*history.History) error) script.Meanings {
	if m != script.MeaningsUnknown {
		return m
	}
	mayDiffer := strings.Contains(text, "hostility") // The two releases agree on everything else.
	if mayDiffer && hasFailure(script.Meanings17, text, checkAbort) && !hasFailure(script.Meanings16, text, checkAbort) {
		return script.Meanings16
	}
	return script.Meanings17
}

// hasFailure reports whether a command of a lesson, or an option of a try, fails within the default limits.
func hasFailure(m script.Meanings, text string, checkAbort func(*history.History) error) bool {
	f, err := script.ParseAs(m, text)
	if err != nil {
		return true
	}
	r, err := script.NewRunner(f)
	if err != nil {
		return true
	}
	h, limits := r.History(), DefaultLimits()
	r.Watch(func(int) error { return checkAbort(h) })
	for o, more := r.Step(); more && h.Len() <= limits.Events && h.Work() <= limits.Work; o, more = r.Step() {
		if o.Differs {
			return true
		}
		try, _ := o.Command.Action.(script.Try)
		start := h.At()
		for _, option := range try.Options {
			if r.PlayOption(option, r.Weather()).Differs || h.Seek(start) != nil {
				return true
			}
		}
	}
	return false
}
