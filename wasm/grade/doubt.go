package grade

import (
	"slices"

	"glassraft/core/say"
)

// doubt is a sign that a submission is somebody else's.
type doubt struct {
	reason say.Text // the template of text, which is the same for all doubts of one kind
	text   string

	isWeakMatch    bool   // text says that the match rests on a single weak clue
	textAfterFirst string // replaces text if an earlier doubt has already called the match weak; may be ""
}

var noDoubt doubt

// newDoubt takes the same arguments as say.Fill.
func newDoubt(template say.Text, values ...any) doubt {
	return doubt{reason: template, text: say.Fill(template, values...)}
}

// newWeakMatch is like newDoubt, for a doubt which says that the match rests on a single weak clue.
func newWeakMatch(template say.Text, values ...any) doubt {
	d := newDoubt(template, values...)
	d.isWeakMatch = true
	return d
}

// addDoubt records a doubt, unless it is noDoubt or a duplicate.
func (m *match) addDoubt(d doubt) {
	if d != noDoubt && !slices.Contains(m.doubts, d) {
		m.doubts = append(m.doubts, d)
	}
}

// textsOf returns the sentences for the teacher. Several checks can find the same match weak, but only the first says so.
func textsOf(doubts []doubt) (texts []string) {
	first := slices.IndexFunc(doubts, func(d doubt) bool { return d.isWeakMatch })
	for i, d := range doubts {
		switch {
		case !d.isWeakMatch || i == first:
			texts = append(texts, d.text)
		case d.textAfterFirst != "":
			texts = append(texts, d.textAfterFirst)
		}
	}
	return texts
}

// batchKeyOf returns a key that is the same for lists with the same kinds of doubt.
func batchKeyOf(doubts []doubt) (key string) {
	for _, d := range doubts {
		key += d.reason + "\n"
	}
	return key
}
