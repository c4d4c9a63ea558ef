package compare

import (
	"slices"

	"glassraft/core/say"
	"glassraft/core/view"
)

// Deviation is an action that couldn't keep its meaning. Only the first one of a side is recorded, because the later
// ones may follow from it.
type Deviation struct {
	What, Why say.Text
	Place     Place // the action in the user's run
}

func (a action) deviation(why say.Text) Deviation {
	what := a.event.String()
	if m := a.message; m != nil {
		what = say.Fill("{verb} “{message}” from {sender} to {receiver}", say.Verbatim(a.event.Kind().String()), view.MessageOf(m).Label, m.From(), m.To())
	}
	return Deviation{What: what, Why: why, Place: Place{Pair: UsersRun, Event: a.number}}
}

// keptMeaning reports whether all actions kept their meaning on both sides.
func (p pair) keptMeaning() bool {
	return p.tallies[Original].deviation == Deviation{} && p.tallies[Changed].deviation == Deviation{}
}

// deviations returns the different deviations of all pairs in the order of the actions, and adds how often each occurred.
func (r results) deviations() (list []Deviation) {
	for _, p := range append([]pair{r.example}, r.repeats...) {
		for _, t := range p.tallies {
			if t.deviation != (Deviation{}) && !slices.Contains(list, t.deviation) {
				list = append(list, t.deviation)
			}
		}
	}
	for i, d := range list {
		has := func(p pair) bool { return p.tallies[Original].deviation == d || p.tallies[Changed].deviation == d }
		if n := count(r.repeats, has); n > 0 {
			list[i].Why = say.Count(n, "In {n} repeat, {reason}.", "In {n} repeats, {reason}.", d.Why)
		} else {
			list[i].Why = say.Fill("In the example, {reason}.", d.Why)
		}
	}
	slices.SortStableFunc(list, func(a, b Deviation) int { return a.Place.Event - b.Place.Event })
	return list
}
