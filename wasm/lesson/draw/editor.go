package draw

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"glassraft/core/say"
	"glassraft/wasm/app/action"
	"glassraft/wasm/lesson/editor"
	"glassraft/wasm/ui"
)

// drawEditor shows the script as text that the user can change, next to the line numbers.
// The text does not wrap, so that each number stays with its line.
func drawEditor(b *ui.Builder, e *editor.Model) {
	b.AddGroup("script.edit", editorStamp(e), func() {
		b.Add(ui.RootScript, "script.edit", "div", "class", "editor")
		numbers := b.Add("script.edit", "script.numbers", "div", "class", "numbers", "aria-hidden", "true")
		drawLineNumbers(b, numbers, e)
		b.Control("script.edit", "script.input", "textarea", e.Text, "data-input", editor.Field, "data-testid", "script-input",
			"rows", strconv.Itoa(e.Lines()+1), "wrap", "off", "spellcheck", "false", "autocomplete", "off", "autocapitalize", "off",
			"aria-label", "The script", "aria-invalid", ui.When(e.Error != "", "true"), "aria-describedby", "script-error",
			"data-caret", strconv.Itoa(e.CaretTarget))
	})
	b.AddGroup("script.help", editorStamp(e), func() {
		b.Add(ui.RootScript, "script.help", "div", "class", "typing")
		text := say.Text("No errors.")
		switch {
		case e.ErrorLine > 0:
			text = say.Fill("line {line}: {error}", e.ErrorLine, e.Error)
		case e.Error != "":
			text = e.Error
		}
		b.Text("script.help", "script.error", "p", text, "id", "script-error", "class", ui.When(e.Error != "", "error")+ui.When(e.Error == "", "hint"), "data-testid", "script-error")
		// The row is drawn even without completions, so that the editor keeps its height.
		row := b.Add("script.help", "script.words", "div", "class", "words", "role", "group", "aria-label", "What you can write here")
		for _, word := range e.Completions {
			b.Text(row, "script.word."+word, "button", word, "type", "button", "data-act", string(action.CompleteWord), "data-arg", word, "translate", "no", "data-testid", "script-word")
		}
	})
}

// editorState is the stamp of the editor's groups.
type editorState struct {
	text, err, words, preview string
	line, caret, at           int
}

func editorStamp(e *editor.Model) editorState {
	return editorState{
		text:    e.Text,
		err:     e.Error,
		words:   strings.Join(e.Completions, " "),
		preview: fmt.Sprint(e.Preview),
		line:    e.ErrorLine,
		caret:   e.CaretTarget,
		at:      e.Line(),
	}
}

// drawLineNumbers draws the line numbers. It marks the line with the error, and keeps the caret's line in view after each change.
func drawLineNumbers(b *ui.Builder, parent string, e *editor.Model) {
	from, lines := 1, e.Lines()
	upTo := func(key string, last int) {
		if from <= last {
			b.Text(parent, "script.numbers."+key, "pre", lineNumbersText(from, last))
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
		b.Text(parent, fmt.Sprintf("script.numbers.%d", i), "pre", text, "class", class, "data-in-view", seen)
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
