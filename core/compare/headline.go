package compare

import (
	"math"

	"glassraft/core/say"
)

// Headline says how B differs from A. It names each incident first. Then one sentence gives the write outage, even if
// that is the same, and the one other figure that changes most. If neither differs, a last sentence says how much was seen.
func (c *Comparison) Headline() say.Text {
	sides := c.summary()
	var sentences []say.Text
	for _, incident := range c.Incidents {
		sentences = append(sentences, say.Fill("{incident} in {count} of {repeats} repeats {side}, and in {other} {otherSide}.",
			incident.What, len(incident.Moments[B]), len(c.Repeats), sides.names[B], len(incident.Moments[A]), sides.names[A]))
	}
	outage := c.Outage()
	if outage.Verdict == Unmeasured {
		return say.Sentences(append(sentences, say.Text("Too few repeats count to compare any figure."))...)
	}
	finding := outage.clause()
	other, hasOther := c.largestChange(outage)
	if hasOther {
		finding = say.Fill("{finding}, and {other}", finding, other.clause())
	} else {
		finding = say.Fill("{finding}, and nothing else that clients notice differs clearly", finding)
	}
	sentences = append(sentences, say.Fill("{side}, {finding}.", say.Capitalise(sides.contrast), finding))
	if !hasOther && !outage.Differs() {
		sentences = append(sentences, c.seen())
	}
	return say.Sentences(sentences...)
}

// Outage returns the row of the write outage. If no client keeps writing, the time without a leader stands in for it.
func (c *Comparison) Outage() Row {
	if c.Rows[writeOutage].Verdict == Unmeasured {
		return c.Rows[noLeader]
	}
	return c.Rows[writeOutage]
}

// largestChange returns the row, other than the outage, whose means clearly differ by the largest ratio. Failed requests
// come before any other figure, and it returns a minor one only if no other differs.
func (c *Comparison) largestChange(outage Row) (largest Row, exists bool) {
	if failed := c.Rows[failedRequests]; failed.Differs() {
		return failed, true
	}
	size := func(r Row) float64 {
		a, b := r.Mean[A].Amount, r.Mean[B].Amount
		if r.IsMinor {
			return math.Abs(a-b)/max(a, b) - 1
		}
		return math.Abs(a-b) / max(a, b)
	}
	for _, r := range c.Rows {
		isCandidate := r.Differs() && r.subject != "" && r.Figure != outage.Figure
		if isCandidate && (!exists || size(r) > size(largest)) {
			largest, exists = r, true
		}
	}
	return largest, exists
}

// clause says how the figure changes from A to B.
func (r Row) clause() say.Text {
	a, b := r.Format(r.Mean[A]), r.Format(r.Mean[B])
	switch {
	case r.Verdict == Higher:
		return say.Fill("{figure} rises from {before} to {after}", r.subject, a, b)
	case r.Verdict == Lower:
		return say.Fill("{figure} falls from {before} to {after}", r.subject, a, b)
	case r.Verdict == Undecided:
		return say.Fill("{figure} goes from {before} to {after} (which may be luck)", r.subject, a, b)
	case r.IsAlwaysZero():
		return r.none
	case r.Mean[B].IsCutOff:
		return say.Fill("{figure} is still {value}", r.subject, b)
	}
	return say.Fill("{figure} stays at about {value}", r.subject, b)
}

// seen says for how long the sides were observed, and whether the leader ever changed.
func (c *Comparison) seen() say.Text {
	seconds, changes := c.observedSeconds(), c.Rows[leaderChanges]
	if changes.IsAlwaysZero() {
		return say.Fill("The leader never changed in {time} simulated seconds on each side, so a longer fault or a rare event might still show a difference.", seconds)
	}
	return say.Fill("The leader changed in {count} of {runs} runs, during {time} simulated seconds on each side.",
		changes.aboveZero(A)+changes.aboveZero(B), 2*len(changes.Points[A]), seconds)
}

// Basis says how much was observed. It is "" if no repeat counts.
func (c *Comparison) Basis() say.Text {
	counted, _ := c.Observed()
	if counted == 0 {
		return ""
	}
	return say.Fill("The figures are means of {count} repeats, which cover {time} simulated seconds on each side.", counted, c.observedSeconds())
}

func (c *Comparison) observedSeconds() int {
	_, span := c.Observed()
	return max(int(math.Round(milliseconds(span)/1000)), 1)
}
