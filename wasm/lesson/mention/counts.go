package mention

import (
	"slices"
	"unicode"
)

// Counts says which kinds of majorities a text talks about.
type Counts struct {
	Votes    bool
	Copies   bool // entries that are stored or committed
	General  bool // a majority of either kind
	AlsoLogs bool // it talks about one of these, and also about logs, writes or several majorities
}

// CountsOf returns what one English text of a lesson counts.
func CountsOf(text string) Counts {
	w := split(text).withoutTitles()
	c := Counts{
		Votes:   w.has("vote", "votes", "voted", "voting", "elect", "elects", "elected", "wins", "witness"),
		Copies:  w.has("commit", "commits", "committed", "committing", "copies", "stored"),
		General: w.has("majority", "majorities", "minority", "quorum"),
	}
	numbers := []string{"two", "three", "four", "five"}
	for i := range w {
		c.Votes = c.Votes || w.is(i, "won") && !w.is(i+1, "'")
		c.General = c.General || w.is(i-1, numbers...) && w.is(i, "of") && w.is(i+1, numbers...)
	}
	c.AlsoLogs = c != Counts{} && w.has("witness", "majorities", "entry", "entries", "write", "writes", "log", "logs", "=")
	return c
}

// withoutTitles removes the quotations that begin with a capital letter and don't end like a sentence.
func (w words) withoutTitles() words {
	for start := 0; start < len(w); start++ {
		if w[start] != "“" {
			continue
		}
		length := slices.Index(w[start:], "”")
		if length > 1 && unicode.IsUpper(rune(w[start+1][0])) && !w.is(start+length-1, ".", "?", "!") {
			w = slices.Delete(w, start+1, start+length)
		}
	}
	return w
}
