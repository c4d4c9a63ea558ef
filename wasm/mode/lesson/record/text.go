package record

import (
	"slices"
	"strings"

	"glassraft/core/say"
	"glassraft/core/scenario"
)

const (
	lineMax   = 90 // same as in package lint
	wrapWidth = 64 // fits into the editor
)

// writer writes a lesson: a run's commands, and the narration between them.
type writer struct {
	*scenario.Writer
	usedSentences []say.Text // the explanations that the narration has already used
}

// writeText writes a step's say command, and omits sentence if an earlier step has used it. The parser could mistake a
// brace for a placeholder, or a backslash for a line continuation, so a sentence with either becomes a comment (a
// speaker's note) instead. The caption below the picture still shows it.
func (w *writer) writeText(headline, sentence say.Text) {
	var paragraphs []string
	if slices.Contains(w.usedSentences, sentence) {
		sentence = ""
	}
	w.usedSentences = append(w.usedSentences, sentence)
	w.Lines = append(w.Lines, "")
	for _, text := range []say.Text{say.Fill("{text}.", headline), sentence} {
		switch shown := say.Shown(text); {
		case text == "":
		case !strings.ContainsAny(shown, `{}\`):
			paragraphs = append(paragraphs, wrap(shown, "\n  "))
		default:
			w.Lines = append(w.Lines, wrap("# "+shown, "\n# "))
		}
	}
	if paragraphs == nil {
		paragraphs = []string{say.Shown(say.Text("See what happens here."))}
	}
	w.Lines = append(w.Lines, "say "+strings.Join(paragraphs, "\n  "))
}

// wrap breaks a text at single spaces. It doesn't break after a sentence or a colon, which would start a paragraph.
func wrap(text, lineBreak string) string {
	words := strings.Split(text, " ")
	wrapped, width := words[0], len(words[0])
	for i, word := range words[1:] {
		mayBreak := word != "" && words[i] != "" && strings.TrimRight(words[i], ".:?!") == words[i]
		if width += 1 + len(word); width > wrapWidth && mayBreak {
			wrapped, width = wrapped+lineBreak+word, len(word)
		} else {
			wrapped += " " + word
		}
	}
	return wrapped
}
