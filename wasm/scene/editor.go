package scene

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/lesson/editor"
)

// drawEditor shows the script as text that the user can change, next to the line numbers.
// The text does not wrap, so that each number stays with its line.
func drawEditor(b *builder, e *editor.Model) {
	b.addGroup("script.edit", editorStamp(e), func() {
		b.add(RootScript, "script.edit", "div", "class", "editor")
		numbers := b.add("script.edit", "script.numbers", "div", "class", "numbers", "aria-hidden", "true")
		drawLineNumbers(b, numbers, e)
		b.control("script.edit", "script.input", "textarea", e.Text, "data-input", editor.Field, "data-testid", "script-input",
			"rows", strconv.Itoa(e.Lines()+1), "wrap", "off", "spellcheck", "false", "autocomplete", "off", "autocapitalize", "off",
			"aria-label", "The script", "aria-invalid", when(e.Error != "", "true"), "aria-describedby", "script-error",
			"data-caret", strconv.Itoa(e.CaretTarget))
	})
	b.addGroup("script.help", editorStamp(e), func() {
		b.add(RootScript, "script.help", "div", "class", "typing")
		text := say.Text("No errors.")
		switch {
		case e.ErrorLine > 0:
			text = say.Fill("line {line}: {error}", e.ErrorLine, e.Error)
		case e.Error != "":
			text = e.Error
		}
		b.text("script.help", "script.error", "p", text, "id", "script-error", "class", when(e.Error != "", "error")+when(e.Error == "", "hint"), "data-testid", "script-error")
		// The row is drawn even without completions, so that the editor keeps its height.
		row := b.add("script.help", "script.words", "div", "class", "words", "role", "group", "aria-label", "What you can write here")
		for _, word := range e.Completions {
			b.text(row, "script.word."+word, "button", word, "type", "button", "data-act", string(action.CompleteWord), "data-arg", word, "translate", "no", "data-testid", "script-word")
		}
	})
}

// editorState is the stamp of the editor's groups.
type editorState struct {
	text, err, words, preview string
	line, caret, at           int
}

func editorStamp(e *editor.Model) editorState {
	return editorState{e.Text, e.Error, strings.Join(e.Completions, " "), fmt.Sprint(e.Preview), e.ErrorLine, e.CaretTarget, e.Line()}
}

// drawPreview shows what the reader of a lesson will see at the caret's position, in place of the headline. While the text has
// an error, it shows the last valid preview.
func drawPreview(b *builder, m *app.Model) {
	if e := &m.Editor; m.Preview.IsOpen() {
		b.addGroup("script.preview", editorStamp(e), func() { drawPreviewText(b, e.Preview, e.Error != "") })
	}
}

func drawPreviewText(b *builder, v editor.Preview, invalid bool) {
	b.add(RootHeadline, "script.preview", "div", "class", "preview", "role", "group", "aria-label", "What the reader sees", "data-testid", "script-preview")
	head := say.Text(either(v.IsChallenge, "What the player sees at the start", "What the reader sees"))
	if invalid {
		head = either(v.IsChallenge, "What the player saw before", "What the reader saw before")
	}
	b.text("script.preview", "script.preview.head", "h3", head)
	for i, text := range v.Paragraphs {
		b.text("script.preview", fmt.Sprintf("script.preview.%d", i), "p", text)
	}
	if drawPreviewGoals(b, v); v.IsChallenge {
		return
	}
	if strings.Contains(v.Question+strings.Join(v.Paragraphs, ""), "{") {
		b.text("script.preview", "script.preview.values", "p", "The reader sees the run's own values in place of the braces.", "class", "hint")
	}
	drawFigure(b, "script.preview", "script.preview.figure", v.Figure)
	if v.Question == "" {
		return
	}
	b.text("script.preview", "script.preview.question", "p", v.Question, "class", "question")
	list := b.add("script.preview", "script.preview.choices", "ul")
	for i, c := range v.Choices {
		key := fmt.Sprintf("%s.%d", list, i)
		b.text(list, key, "li", say.Shown(c.Text)+when(c.Right, " ✓"))
		if c.Why != "" {
			b.text(list, key+".why", "li", c.Why, "class", "because")
		}
	}
}

// drawPreviewGoals draws the goals of a challenge or a task, and whether a challenge's solution works.
func drawPreviewGoals(b *builder, v editor.Preview) {
	if len(v.Goals) == 0 {
		return
	}
	list := b.add("script.preview", "script.preview.goals", "ul", "class", "preview-goals", "aria-label", "Goals")
	for i, text := range v.Goals {
		b.text(list, fmt.Sprintf("%s.%d", list, i), "li", text)
	}
	if v.IsChallenge {
		b.text("script.preview", "script.preview.check", "p", v.Check, "class", "hint"+when(v.CheckFailed, " failed"), "role", "status", "data-testid", "challenge-check")
	}
}

// drawLineNumbers draws the line numbers. It marks the line with the error, and keeps the caret's line in view after each change.
func drawLineNumbers(b *builder, parent string, e *editor.Model) {
	from, lines := 1, e.Lines()
	upTo := func(key string, last int) {
		if from <= last {
			b.text(parent, "script.numbers."+key, "pre", lineNumbersText(from, last))
		}
		from = last + 1
	}
	marked := []int{e.ErrorLine, e.Line()}
	slices.Sort(marked)
	for i, line := range slices.Compact(marked) {
		if line < 1 || line > lines {
			continue
		}
		upTo(fmt.Sprintf("before.%d", i), line-1)
		class, text, seen := "", strconv.Itoa(line), ""
		if line == e.ErrorLine {
			class, text = "wrong", "✗ "+text
		}
		if line == e.Line() {
			class, seen = strings.TrimSpace(class+" at"), fmt.Sprintf("%d %d", line, len(e.Text))
		}
		b.text(parent, fmt.Sprintf("script.numbers.%d", i), "pre", text, "class", class, "data-in-view", seen)
		from = line + 1
	}
	upTo("below", lines)
}

func lineNumbersText(from, to int) string {
	var text strings.Builder
	for n := from; n <= to; n++ {
		if n > from {
			text.WriteByte('\n')
		}
		text.WriteString(strconv.Itoa(n))
	}
	return text.String()
}

// drawAuthorBar offers the next steps to somebody who plays the challenge from their editor.
func drawAuthorBar(b *builder, m *app.Model) {
	if !m.Author.PlaysDraft() {
		return
	}
	solved := isEnabled(m, action.KeepSolution)
	b.addGroup("author", solved, func() {
		bar := b.add(RootNotice, "author", "p", "class", "banner", "data-testid", "author-bar")
		b.text(bar, "author.text", "span", either(solved, "Your challenge can be solved.", "You are playing your own challenge, as your students will."))
		if solved {
			drawActionButton(b, bar, m, action.KeepSolution, "")
		}
		b.text(bar, "author.edit", "button", "Back to your text", "type", "button", "data-act", string(action.EditChallenge), "data-testid", "author-edit")
		b.text(bar, "author.share", "button", "Share it", "type", "button", "data-act", string(action.Share), "data-testid", "author-share")
	})
}
