package app

import (
	"slices"
	"sort"

	"glassraft/core/check"
)

// Whether the properties hold, up to the current event. The checker checks most of them
// after every event. The answers to requests take more work, so they are judged only when
// the run pauses. While it plays, the last verdict stays.

func (m *Model) checker() *check.Checker { return m.history.Observer().(*check.Checker) }

// verdict reports whether the answers to requests are linearizable.
func (m *Model) verdict() check.Verdict {
	if m.Playing {
		return m.checker().Judged()
	}
	return m.checker().Judge()
}

// Violations returns the violations up to the current event, in the order of their events.
func (m *Model) Violations() []check.Violation {
	if m.Incident.Open {
		return nil // these are the run's, which the logs cover
	}
	found, answers := m.checker().Violations(), m.verdict().Violations
	if len(answers) == 0 {
		return found
	}
	all := slices.Concat(found, answers)
	sort.SliceStable(all, func(i, j int) bool { return all[i].Event < all[j].Event })
	return all
}

// Broken returns the first violation of a property, or false if it has held so far.
func (m *Model) Broken(p check.Property) (check.Violation, bool) {
	violations := m.Violations()
	if i := slices.IndexFunc(violations, func(v check.Violation) bool { return v.Property == p }); i >= 0 {
		return violations[i], true
	}
	return check.Violation{}, false
}

// Undecided reports whether it would take too long to check a property. That happens only
// to Linearizability.
func (m *Model) Undecided(p check.Property) bool {
	return p == check.Linearizability && m.verdict().Undecided != nil
}

// Unchecked reports whether a property can't be checked at all. That happens only to
// Linearizability, if the state machine is not the key-value store.
func (m *Model) Unchecked(p check.Property) bool {
	return p == check.Linearizability && !m.checker().JudgesAnswers()
}

// Properties returns the checked properties.
func (m *Model) Properties() []check.Property { return check.Properties() }
