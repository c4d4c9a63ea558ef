package grade

import (
	"slices"

	"glassraft/core/say"
)

// doubt is a sign that a submission is somebody else's.
type doubt struct {
	reason say.Text // the template of text, which is the same for all doubts of one kind
	text   string
}

var noDoubt doubt

// newDoubt takes the same arguments as say.Fill.
func newDoubt(template say.Text, values ...any) doubt {
	return doubt{reason: template, text: say.Fill(template, values...)}
}

// addDoubt records a doubt, unless it is noDoubt or a duplicate.
func (m *match) addDoubt(d doubt) {
	if d != noDoubt && !slices.Contains(m.doubts, d) {
		m.doubts = append(m.doubts, d)
	}
}

func textsOf(doubts []doubt) (texts []string) {
	for _, d := range doubts {
		texts = append(texts, d.text)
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
