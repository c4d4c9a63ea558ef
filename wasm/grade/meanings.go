package grade

import (
	"cmp"
	"slices"

	"glassraft/core/say"
	"glassraft/core/script"
	"glassraft/wasm/grade/table"
)

// A student can edit a result's mark, so only the meanings of the teacher's challenge give points. An honest result from
// another release may need that release's meanings, though, and only the teacher can tell the two cases apart.

// meanings returns the challenge's own meanings: those of its mark, or else today's.
func (k *knownChallenge) meanings() script.Meanings {
	if k.mark == script.MeaningsUnknown {
		return script.MeaningsToday
	}
	return k.mark
}

// takeMarkOf gives a challenge the mark of another copy of it, if that has one. It fails if their marks differ.
func (k *knownChallenge) takeMarkOf(other *knownChallenge) error {
	switch {
	case other.mark == script.MeaningsUnknown || other.mark == k.mark:
		return nil
	case k.mark != script.MeaningsUnknown:
		return say.Error("it is marked “meanings {release}”, but the same challenge from {source} is marked “meanings {other}”; give only the copy that your students got",
			other.mark.String(), clean(k.source, sourceLengthMax), k.mark.String())
	}
	k.text, k.mark = script.WithMark(k.text, other.mark), other.mark
	return k.parse()
}

func validateAlsoMeanings(releases []string) error {
	for _, release := range releases {
		if m, err := script.ParseMeanings(release); release != table.NoOtherMeanings && (err != nil || m == script.MeaningsUnknown) {
			return say.Error("“{release}” names no meanings; expected a release from 1.6 to {latest}, or none", quoted(release), script.MeaningsToday.String())
		}
	}
	return nil
}

// judgeClaim applies the teacher's answer to a result that solves its challenge only with the meanings that it claims,
// and returns the row's note.
func (s *challengeSet) judgeClaim(c *checked) say.Text {
	claimed := c.outcome.Claimed
	release := claimed.Meanings.String()
	s.claims = cmp.Or(s.claims, &table.Claims{})
	s.claims.Results++
	if i, isListed := slices.BinarySearch(s.claims.Releases, release); !isListed {
		s.claims.Releases = slices.Insert(s.claims.Releases, i, release)
	}
	fact := say.Fill("These moves solve it only in release {number} of Glassraft.", release)
	switch {
	case slices.Contains(s.alsoMeanings, release):
		c.outcome = claimed
		return say.Sentences(fact, say.Text("You have accepted that."))
	case slices.Contains(s.alsoMeanings, table.NoOtherMeanings):
		return say.Sentences(c.outcome.Note, fact)
	}
	c.row.IsUndecided, s.claims.IsOpen = true, true
	return say.Sentences(fact, say.Text("You decide whether that counts."))
}
