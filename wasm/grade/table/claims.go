package table

import "glassraft/core/say"

// Claims describes the results that solve their challenge only with the meanings of the release that they claim to be
// from. The teacher decides about all of them at once.
type Claims struct {
	Results  int
	Releases []string // in ascending order, such as "1.7"
	IsOpen   bool     // Settings.AlsoMeanings leaves at least one result undecided
}

// NoOtherMeanings is the value in Settings.AlsoMeanings that answers no.
const NoOtherMeanings = "none"

// Question asks whether the results should get points.
func (c *Claims) Question() string {
	fact := say.Count(c.Results,
		"{n} result solves its challenge only in release {releases} of Glassraft, and may have been made with that release.",
		"{n} results solve their challenge only in release {releases} of Glassraft, and may have been made with that release.",
		say.Alternatives(c.Releases))
	return say.Sentences(fact, say.Text("However, a student can make any result look like that. Do you want to give the points?"))
}
