package compare

import (
	"math"

	"glassraft/core/say"
)

// Table returns the rows as cells of text, below a row of headings. It leaves out the figures that weren't measured,
// and those that are 0 in every repeat.
func (c *Comparison) Table() [][]say.Text {
	table := [][]say.Text{{"", "A", "A at worst", "B", "B at worst", "B is"}}
	for _, r := range c.Rows {
		if r.Verdict != Unmeasured && !r.IsAlwaysZero() {
			table = append(table, []say.Text{r.Name, r.Format(r.Mean[A]), r.formatWorst(A), r.Format(r.Mean[B]), r.formatWorst(B), r.Answer()})
		}
	}
	return table
}

// Legend says what the table's A and B stand for.
func (c *Comparison) Legend() say.Text {
	names := c.Names()
	return say.Sentences(say.Fill("A is the side {side}, and B is the side {otherSide}.", names[A], names[B]), SettingsOfA(c.Scripts[A]), c.UnnamedChanges())
}

// Answer returns the verdict in words, with the bounds of the difference.
func (r Row) Answer() say.Text {
	size := func(amount float64) say.Text { return r.Format(Value{Amount: math.Abs(amount)}) }
	between := func(least, most float64) say.Text {
		if r.Mean[A].IsCutOff || r.Mean[B].IsCutOff {
			return r.Format(Value{Amount: math.Abs(least), IsCutOff: true})
		}
		if size(least) == size(most) {
			return size(least)
		}
		return say.Fill("between {first} and {last}", size(least), size(most))
	}
	switch r.Verdict {
	case Higher:
		return say.Fill("{amount} higher", between(r.Low, r.High))
	case Lower:
		return say.Fill("{amount} lower", between(r.High, r.Low))
	case Same:
		return say.Fill("the same within {margin}", size(r.Margin))
	case Undecided:
		return say.Fill("undecided: from {less} lower to {more} higher", size(r.Low), size(r.High))
	}
	return "not measured"
}

func (r Row) formatWorst(side int) say.Text {
	worst := r.Worst[side]
	if worst.Amount == 0 {
		return r.Format(worst.Value)
	}
	return say.Fill("{value} (#{repeat})", r.Format(worst.Value), worst.Moment.Repeat)
}
