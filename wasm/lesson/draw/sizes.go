package draw

import (
	"glassraft/wasm/lesson/player"
	"glassraft/wasm/ui"
)

// A lesson's text has the same room in every step, so a long one gets a class for smaller type: "long", "longer" or
// "longest". The numbers of letters are those that fit in DejaVu Sans, the widest of the page's fonts.

func sizeClass(l player.Slide) string {
	if extra := extraLines(l); extra > 0 {
		switch {
		case l.Question != "":
			return " long" + ui.When(l.Prediction != nil || ui.ShownLength(l.Question) > 72, " longer longest")
		case countLines(l.Paragraphs, 74)+extra <= 4:
			return " long"
		case countLines(l.Paragraphs, 92)+extra <= 5:
			return " long longer"
		}
		return " long longer longest"
	}
	letters := 40 * max(len(l.Paragraphs)-1, 0) // Count 40 letters for each paragraph break.
	for _, text := range l.Paragraphs {
		letters += ui.ShownLength(text)
	}
	longAbove, longerAbove := 180, 290
	if l.Prediction != nil { // The previous answer takes up a line.
		longAbove, longerAbove = 100, 190
	}
	longQuestion := ui.ShownLength(l.Question) > 72
	isLong := letters > longAbove || longQuestion
	isLonger := letters > longerAbove || longQuestion && l.Prediction != nil
	return ui.When(isLong, " long") + ui.When(isLonger, " longer")
}

// extraLines returns the lines of small type that a step needs if it explains an answer or has goals, and otherwise 0.
func extraLines(l player.Slide) int {
	lines := 0
	if revealedWhy(l) != "" || l.Prediction != nil && l.Prediction.Why != "" {
		lines += 2
	}
	if l.Task.Goals != nil {
		lines += 2 + countLines([]string{taskNote(l.Task)}, 92)
		if l.Prediction != nil && l.Prediction.Why == "" {
			lines++
		}
	}
	return lines
}

// presentedSizeClass is sizeClass for a presentation, where a question has the whole width and two lines.
func presentedSizeClass(l player.Slide) string {
	answer := 0 // the lines of the previous answer
	if l.Prediction != nil {
		answer = 1
	}
	switch extra := extraLines(l); {
	case extra > 0 && (l.Question != "" || countLines(l.Paragraphs, 80)+extra > 5):
		return " long longer longest"
	case extra > 0:
		return " long longer"
	case l.Question != "":
		return ui.When(countLines([]string{l.Question}, 56)+answer > 2, " long")
	case countLines(l.Paragraphs, 66)+answer <= 4:
		return ""
	case countLines(l.Paragraphs, 80)+answer <= 4:
		return " long"
	}
	return " long longer"
}

// answersSizeClass returns the class of answers that need smaller type to fit in one row of a presentation.
func answersSizeClass(l player.Slide) string {
	letters := 0
	for _, c := range l.Choices {
		letters += ui.ShownLength(c.Text) + 6 // An answer's own letter and margins are as wide as six more.
	}
	return ui.When(letters > 84, " long")
}

// countLines estimates how many lines some paragraphs take.
func countLines(paragraphs []string, lettersPerLine int) int {
	lines := 0
	for _, text := range paragraphs {
		lines += (ui.ShownLength(text) + lettersPerLine - 1) / lettersPerLine
	}
	return lines
}
