package scene

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/editor"
	"glassraft/wasm/app/panels"
	"glassraft/wasm/app/player"
	"glassraft/wasm/english"
)

// A script of thousands of lines is shown through a window of at most windowLines
// lines, plus the parts at its ends. The window moves by windowStep, so that most
// steps move only the mark of the current line.
const (
	windowLines = 300
	windowStep  = 100
	// outputLines limits how much of one output is shown.
	outputLines = 400
)

// script draws the panel with the script that is playing or being edited.
func (b *builder) script(m *app.Model) {
	if m.Panels.Tab != panels.TabScript {
		return // a hidden panel needs no lines, and cannot be scrolled
	}
	p := m.Lessons.Player()
	b.scriptBar(m, p)
	switch {
	case m.Editor.Open:
		b.editor(&m.Editor)
	case p.IsOpen():
		b.scriptText(p)
	default:
		b.in("script.none", true, func() {
			b.text(RootScript, "script.none", "p", "No script is open. A script is a run as text: open one, drop it on the page, or turn this run into one.", "class", "hint")
		})
	}
}

// scriptBar draws the panel's buttons, always in the same place, and says how far the
// script has run.
func (b *builder) scriptBar(m *app.Model, p *player.Model) {
	ids := []action.ID{action.NewScript, action.RunToScript, action.OpenFile, action.ListLessons}
	switch {
	case m.Editor.Open:
		ids = []action.ID{action.LoadDraft, action.DiscardDraft}
		if enabled(m, "lesson-help") {
			ids = append(ids, "lesson-help")
		}
	case p.IsOpen():
		ids = []action.ID{action.ScriptBack, action.ScriptNext, action.ScriptRunToEnd, action.ScriptRestart, action.EditScript, action.CloseScript}
	}
	type stamp struct {
		ids, enabled, place string
		left                bool
		version             int
		script              any
	}
	s := stamp{ids: fmt.Sprint(ids), script: p.ID()}
	for _, id := range ids {
		s.enabled += fmt.Sprint(enabled(m, id))
	}
	if p.IsOpen() && !m.Editor.Open {
		s.place, s.left, s.version = fmt.Sprintf("command %d of %d", p.At(), p.Len()), p.Left(), p.Version()
	}
	b.in("script.bar", s, func() {
		b.add(RootScript, "script.bar", "div", "class", "bar")
		row := b.add("script.bar", "script.bar.buttons", "div", "class", "buttons", "role", "group", "aria-label", "Script")
		for _, id := range ids {
			b.act(row, m, id, "")
		}
		if s.place == "" {
			return
		}
		b.text("script.bar", "script.place", "p", s.place, "class", "hint", "data-testid", "script-place")
		if same, stated := p.Compared(); stated > 0 {
			b.text("script.bar", "script.compared", "p", fmt.Sprintf("%d of %d outputs as stated", same, stated), "class", "hint", "data-testid", "script-compared")
		}
		if lines := p.Differing(); len(lines) > 0 {
			b.differing(lines)
		}
		if p.Left() {
			note := b.add("script.bar", "script.left", "p", "class", "left")
			b.text(note, "script.left.text", "span", "You left the script here.")
			b.act(note, m, action.ReturnToScript, "Back to it")
		}
	})
}

// differing lists the lines whose output was not as stated.
func (b *builder) differing(lines []int) {
	const listedMax = 12
	p := b.add("script.bar", "script.differing", "p", "class", "error", "data-testid", "script-differing")
	b.text(p, "script.differing.text", "span", "Not as expected: line ")
	for i, line := range lines[:min(len(lines), listedMax)] {
		text := strconv.Itoa(line)
		b.text(p, fmt.Sprintf("script.differing.%d", i), "button", text, "type", "button", "class", "plain", "data-act", string(action.ScrollScript), "data-arg", text)
	}
	if more := len(lines) - listedMax; more > 0 {
		b.text(p, "script.differing.more", "span", fmt.Sprintf("and %d more", more))
	}
}

// enabled reports whether an action is possible.
func enabled(m *app.Model, id action.ID) bool {
	a, ok := m.Actions.ByID(id)
	return ok && a.Enabled()
}

// shortLabels are for buttons that are next to the thing they are about.
var shortLabels = map[action.ID]string{
	action.ScriptBack: "Back", action.ScriptRunToEnd: "To the end", action.ScriptRestart: "Start over",
	action.EditScript: "Edit", action.CloseScript: "Close", action.LoadDraft: "Load", action.DiscardDraft: "Discard",
	action.LessonBack: "Back",
}

// act draws an action's button inside the current group.
func (b *builder) act(parent string, m *app.Model, id action.ID, label string) {
	a, _ := m.Actions.ByID(id)
	if label == "" {
		label = shortLabels[id]
	}
	if label == "" {
		label = a.Label
	}
	b.text(parent, parent+"."+string(id), "button", label, "type", "button", "data-act", string(id), "data-testid", string(id),
		"title", a.Help+keyHint(a.Key), "aria-disabled", when(!a.Enabled(), "true"))
}

// scriptText shows the lines around the current one, or around the line that the user looks at.
func (b *builder) scriptText(p *player.Model) {
	if p.About != "" {
		b.in("script.about", p.About, func() {
			b.text(RootScript, "script.about", "p", p.About, "class", "about", "data-testid", "script-about")
		})
	}
	parts := p.Parts()
	first, last := scriptWindow(p)
	if first > 0 {
		b.scriptMore("script.above", "above", parts[first].First-1)
	}
	for i := first; i < last; i++ {
		b.scriptPart(p, i)
	}
	if last < len(parts) {
		b.scriptMore("script.below", "below", parts[last].First)
	}
}

// scriptMore draws the button that leads to hidden lines.
func (b *builder) scriptMore(key, where string, line int) {
	b.in(key, line, func() {
		b.text(RootScript, key, "button", "… more "+where, "type", "button", "class", "plain more",
			"data-act", string(action.ScrollScript), "data-arg", strconv.Itoa(line), "data-testid", "script-"+where)
	})
}

// scriptWindow returns the range of the parts that begin in the window.
func scriptWindow(p *player.Model) (first, last int) {
	parts := p.Parts()
	current := p.Looked()
	top := max((current-windowStep)/windowStep*windowStep, 0)
	for first < len(parts)-1 && parts[first+1].First <= top {
		first++
	}
	for last = first; last < len(parts) && parts[last].First <= top+windowLines; last++ {
	}
	return first, last
}

// scriptPart shows a command, the lines before it and its output.
func (b *builder) scriptPart(p *player.Model, i int) {
	type stamp struct {
		script                any
		done, current, passed bool
		inView                int // the version for which it is scrolled into view; 0 if it is not
	}
	part := &p.Parts()[i]
	isCommand := len(part.Lines) > 0
	if !isCommand && len(part.Before) == 0 {
		return // nothing follows the last command
	}
	out, hasOutput := player.Output{}, false
	s := stamp{script: p.ID()}
	if isCommand {
		s.done, s.current, s.passed = i < p.Done(), i == p.At()-1, i < p.At()
	}
	inView := s.current || i == 0 && p.At() == 0
	if next := i + 1; p.LooksElsewhere() {
		inView = part.First <= p.Looked() && (next == len(p.Parts()) || p.Looked() < p.Parts()[next].First)
	}
	if inView {
		s.inView = p.Version()
	}
	key := fmt.Sprintf("script.%d", i)
	b.in(key, s, func() {
		b.add(RootScript, key, "div", "class", "part"+when(s.passed, " passed"), "data-in-view", when(s.inView > 0, strconv.Itoa(s.inView)))
		for j, line := range part.Before {
			b.scriptLine(key, part.First+j, line, "aside-line", "")
		}
		for j, line := range part.Lines {
			kind := "command"
			if s.current {
				kind += " current"
			}
			b.scriptLine(key, part.Line()+j, line, kind, when(s.current && j == 0, "step"))
		}
		if isCommand {
			out, hasOutput = p.Output(i)
		}
		if hasOutput {
			b.scriptOutput(key, out)
		}
	})
}

// scriptLine draws a line and its number. A click on the number runs the script up to that line.
func (b *builder) scriptLine(part string, number int, text, kind, current string) {
	n := strconv.Itoa(number)
	key := "script.line." + n
	b.add(part, key, "div", "class", "line "+kind, "aria-current", current, "data-testid", when(current != "", "script-current"))
	b.text(key, key+".number", "button", n, "type", "button", "class", "number", "tabindex", "-1", "data-act", string(action.ScriptGoTo), "data-arg", n,
		"data-testid", "line-"+n, "title", "Run to here", "aria-label", "Run to line "+n)
	b.text(key, key+".text", "code", text)
}

// scriptOutput shows the output of a command: folded if it is as stated, otherwise as
// a comparison with what was stated.
func (b *builder) scriptOutput(part string, out player.Output) {
	key := part + ".output"
	if !out.Differs {
		b.add(part, key, "details", "class", "output")
		words := "stated output"
		switch {
		case out.Done && out.Stated:
			words = "✓ output as stated"
		case out.Done:
			words = "output"
		}
		b.text(key, key+".summary", "summary", words+", "+english.Count(len(out.Lines), "line"))
		b.text(key, key+".lines", "pre", clipped(out.Lines))
		return
	}
	b.add(part, key, "div", "class", "output differs", "data-testid", "script-differs")
	switch {
	case out.Error != "":
		b.text(key, key+".error", "p", out.Error, "class", "error")
	case len(out.Diff) > 0:
		b.text(key, key+".head", "p", "− expected, + actual", "class", "error")
	}
	diff := nearChanges(out.Diff)
	for i, line := range diff[:min(len(diff), outputLines)] {
		class, mark := "same", "  "
		switch line.Mark {
		case '-':
			class, mark = "expected", "− "
		case '+':
			class, mark = "actual", "+ "
		}
		b.text(key, fmt.Sprintf("%s.%d", key, i), "code", mark+line.Text, "class", "diff "+class)
	}
}

// nearChanges returns a difference with only a few of the equal lines around each change, so that a long output's changes are
// next to its command.
func nearChanges(diff []player.DiffLine) []player.DiffLine {
	const around = 2
	near := make([]bool, len(diff))
	for i, line := range diff {
		if line.Mark != ' ' {
			for j := max(i-around, 0); j < min(i+around+1, len(diff)); j++ {
				near[j] = true
			}
		}
	}
	var list []player.DiffLine
	for i := 0; i < len(diff); i++ {
		from := i
		for i < len(diff) && !near[i] {
			i++
		}
		if i > from {
			list = append(list, player.DiffLine{Mark: ' ', Text: "… " + english.Count(i-from, "line") + " as expected"})
		}
		if i < len(diff) {
			list = append(list, diff[i])
		}
	}
	return list
}

// clipped joins the first outputLines lines of an output, and says how many more there are.
func clipped(lines []string) string {
	if more := len(lines) - outputLines; more > 0 {
		return strings.Join(lines[:outputLines], "\n") + fmt.Sprintf("\n… and %d more lines", more)
	}
	return strings.Join(lines, "\n")
}

// editor shows the script as text that the user can change, next to the line numbers.
// The text does not wrap, so that each number stays with its line.
func (b *builder) editor(e *editor.Model) {
	b.in("script.edit", editorStamp(e), func() {
		b.add(RootScript, "script.edit", "div", "class", "editor")
		numbers := b.add("script.edit", "script.numbers", "div", "class", "numbers", "aria-hidden", "true")
		b.numbers(numbers, e)
		b.control("script.edit", "script.input", "textarea", e.Text, "data-input", editor.Field, "data-testid", "script-input",
			"rows", strconv.Itoa(e.Lines()+1), "wrap", "off", "spellcheck", "false", "autocomplete", "off", "autocapitalize", "off",
			"aria-label", "The script", "aria-invalid", when(e.Error != "", "true"), "aria-describedby", "script-error",
			"data-caret", strconv.Itoa(e.SetCaret))
	})
	b.in("script.help", editorStamp(e), func() {
		b.add(RootScript, "script.help", "div", "class", "typing")
		b.preview(e.Preview, e.Error != "")
		text := "Readable."
		switch {
		case e.ErrorLine > 0:
			text = fmt.Sprintf("line %d: %s", e.ErrorLine, e.Error)
		case e.Error != "":
			text = e.Error
		}
		b.text("script.help", "script.error", "p", text, "id", "script-error", "class", when(e.Error != "", "error")+when(e.Error == "", "hint"), "data-testid", "script-error")
		// The row is there without words too, so that the editor keeps its height.
		row := b.add("script.help", "script.words", "div", "class", "words", "role", "group", "aria-label", "What you can write here")
		for _, word := range e.Words {
			b.text(row, "script.word."+word, "button", word, "type", "button", "data-act", string(action.CompleteWord), "data-arg", word, "translate", "no", "data-testid", "script-word")
		}
	})
}

// preview shows what the reader of a lesson will see at the caret's position. While
// the text has an error, it shows what the reader saw before.
func (b *builder) preview(v editor.Preview, wrong bool) {
	if v.Question == "" && len(v.Paragraphs) == 0 {
		return
	}
	b.add("script.help", "script.preview", "div", "class", "preview", "role", "group", "aria-label", "What the reader sees", "data-testid", "script-preview")
	head := "What the reader sees"
	if wrong {
		head = "What the reader saw before"
	}
	b.text("script.preview", "script.preview.head", "h3", head)
	for i, text := range v.Paragraphs {
		b.text("script.preview", fmt.Sprintf("script.preview.%d", i), "p", text)
	}
	if strings.Contains(v.Question+strings.Join(v.Paragraphs, ""), "{") {
		b.text("script.preview", "script.preview.values", "p", "The reader sees the run's own values in place of the braces.", "class", "hint")
	}
	b.figure("script.preview", "script.preview.figure", v.Figure)
	if v.Question == "" {
		return
	}
	b.text("script.preview", "script.preview.question", "p", v.Question, "class", "question")
	list := b.add("script.preview", "script.preview.choices", "ul")
	for i, c := range v.Choices {
		b.text(list, fmt.Sprintf("%s.%d", list, i), "li", c.Text+when(c.Right, " ✓"))
	}
}

// numbers draws the line numbers. It marks the line with the error, and keeps the caret's line in view after each change.
func (b *builder) numbers(parent string, e *editor.Model) {
	from, lines := 1, e.Lines()
	upTo := func(key string, last int) {
		if from <= last {
			b.text(parent, "script.numbers."+key, "pre", numbersText(from, last))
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

type editing struct {
	text, err, words, preview string
	line, caret, at           int
}

func editorStamp(e *editor.Model) editing {
	return editing{e.Text, e.Error, strings.Join(e.Words, " "), fmt.Sprint(e.Preview), e.ErrorLine, e.SetCaret, e.Line()}
}

func numbersText(from, to int) string {
	var text strings.Builder
	for n := from; n <= to; n++ {
		if n > from {
			text.WriteByte('\n')
		}
		text.WriteString(strconv.Itoa(n))
	}
	return text.String()
}
