package recording

// Account is the complete result of analysing one cluster's logs. The web app can show it without the logs.
type Account struct {
	Recording *Recording
	Report    Report // flags, metrics, commands and quotations appear between backticks
	Basis     string // what the report is based on: "3 logs, 18 December 2026, UTC"
	Chart     Chart
	Text      string  // the report as text
	Anonymous string  // the report as text, without the names of members, hosts and files
	Quotes    []Quote // the lines that the report and the moments cite
}

// Quote holds the position and the text of a cited log line.
type Quote struct {
	Line

	Text string
}

// Quote returns the text of a line, or "" if the account does not have it.
func (a *Account) Quote(line Line) string {
	for i := range a.Quotes {
		if a.Quotes[i].Line == line {
			return a.Quotes[i].Text
		}
	}
	return ""
}

// MomentOf returns the index of the moment that best matches the lines cited by a passage: a moment that
// cites one of them, or else the last moment before the first line in the same file. It returns -1 if
// neither exists.
func (r *Recording) MomentOf(lines []Line) int {
	before, number := -1, 0
	for i, line := range lines {
		for j := range r.Moments {
			for _, l := range r.Moments[j].Lines {
				if l == line {
					return j
				}
				if i == 0 && l.File == line.File && l.Number < line.Number && l.Number > number {
					before, number = j, l.Number
				}
			}
		}
	}
	return before
}
