package mention

// Counts says which kinds of majorities a text talks about.
type Counts struct {
	Votes   bool
	Copies  bool // entries that are stored or committed
	General bool // a majority of either kind
}

// CountsOf returns what one text of a lesson counts. A text that does not seem to be in English counts everything.
func CountsOf(text string) Counts {
	w := split(text)
	if !w.has("the", "a", "an", "is", "are", "has", "it", "and", "to", "of", "does", "what", "who") {
		return Counts{true, true, true}
	}
	c := Counts{
		Votes:   w.has("vote", "votes", "voted", "voting", "elect", "elects", "elected", "wins", "won", "witness"),
		Copies:  w.has("commit", "commits", "committed", "committing", "copies", "stored"),
		General: w.has("majority", "majorities", "minority", "quorum"),
	}
	numbers := []string{"two", "three", "four", "five"}
	for i := range w {
		c.General = c.General || w.is(i-1, numbers...) && w.is(i, "of") && w.is(i+1, numbers...)
	}
	return c
}
