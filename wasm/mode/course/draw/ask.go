package draw

import (
	"cmp"
	"fmt"
	"strconv"

	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/mode/course"
	"glassraft/wasm/mode/course/ask"
	"glassraft/wasm/ui"
)

var exampleQueries = []say.Text{"Why not four nodes?", "What is split brain?", "Can a request run twice?"}

// drawAsk draws the search field, and below it the matching questions or some example queries.
func drawAsk(b *ui.Builder, m *app.Model, page string) {
	c := &m.Course
	box := b.Add(page, "course.ask", "div", "class", "course-ask", "role", "search", "data-reveal", ui.When(c.HasQuery(), "yes"))
	b.Text(box, box+".title", "h2", "Ask about Raft")
	field := b.Add(box, box+".field", "div", "class", "ask-field")
	b.LineIcon(field, ui.IconSearch)
	b.Control(field, "course.query", "input", c.Query, "type", "text", "role", "searchbox", "data-input", course.QueryField, "data-testid", course.QueryField,
		"data-focus", ui.When(c.QueryChanges > 0, strconv.Itoa(c.QueryChanges)), "data-enter", string(action.OpenAnswer),
		"aria-label", "Ask about Raft", "placeholder", "Type a question or a word", "autocomplete", "off", "spellcheck", "false")
	row := b.Add(box, box+".row", "div", "class", "ask-row")
	b.Text(row, box+".status", "p", askStatus(c), "role", "status", "data-testid", "ask-status")
	replace := string(action.ReplaceQuery)
	if c.HasQuery() {
		b.LineIcon(b.Add(field, box+".clear", "button", "type", "button", "aria-label", "Clear the question", "data-act", replace, "data-testid", replace), ui.IconCross)
	} else {
		for i, text := range exampleQueries {
			b.Text(row, fmt.Sprint(row, i), "button", text, "type", "button", "data-act", replace, "data-arg", say.Shown(text))
		}
	}
	if c.HasQuery() && c.QuestionsError != "" {
		b.Text(row, box+".retry", "button", "Try again", "type", "button", "data-act", string(action.ListLessons), "data-arg", "ask", "data-testid", "ask-retry")
	}
	if m.Window.HasSite() {
		b.ActionButton(row, m, action.OpenQuestions, "All questions")
	}
	if len(c.Results) > 0 {
		list := b.Add(box, "course.results", "ul", "class", "ask-results")
		for i, r := range c.Results {
			drawResult(b, m, b.Add(list, fmt.Sprintf("%s.%d", list, i), "li"), r)
		}
	}
}

func askStatus(c *course.Model) say.Text {
	switch {
	case !c.HasQuery():
		return "Try asking"
	case c.QuestionsError != "":
		return say.Fill("The questions could not be loaded: {error}", c.QuestionsError)
	case len(c.Questions) == 0 || c.IsIndexing():
		return "Loading the questions …"
	case len(c.Results) == 0:
		return say.Fill("Nothing is close to “{query}”. Try other words.", say.Verbatim(c.Query))
	}
	return say.Count(len(c.Results), "The closest question", "The {n} closest questions")
}

// drawResult draws a question and its answer, as a button that opens the lesson's step or the manual's section. If the
// web app runs from a local file, there is no manual, so buttons that lead there are disabled.
func drawResult(b *ui.Builder, m *app.Model, item string, r ask.Result) {
	opens := r.Lesson != "" || m.Window.HasSite()
	button := b.Add(item, item+".button", "button", "type", "button", "data-act", string(action.OpenAnswer), "data-arg", r.ID,
		"data-testid", "result."+cmp.Or(r.Lesson, "manual-"+r.Page), "aria-disabled", ui.When(!opens, "true"))
	question := b.Add(button, item+".question", "span", "class", "ask-question")
	for i, part := range r.Parts {
		if part != "" {
			b.Add(question, fmt.Sprint(question, i), []string{"span", "b"}[i%2])
			b.LastElement().Text = part // It is already translated.
		}
	}
	b.Text(button, item+".answer", "span", r.Answer, "class", "ask-answer")
	if !opens {
		return
	}
	place := b.Add(button, item+".place", "span", "class", "ask-place")
	b.Text(place, item+".title", "span", cmp.Or(m.Course.Lesson(r.Lesson).Title, "Manual"), "class", "name")
	b.Text(place, item+".step", "span", ui.Either(r.Lesson == "", "opens in a new tab", say.Fill("step {number} of {total}", r.Step, r.Steps)))
	b.LineIcon(button, ui.IconArrow)
}
