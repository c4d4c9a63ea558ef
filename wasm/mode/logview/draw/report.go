package draw

import (
	"strconv"
	"strings"

	"glassraft/core/logs/recording"
	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/mode/logview"
	"glassraft/wasm/picture/panels"
	"glassraft/wasm/ui"
)

// drawReport draws the report: the verdict, what to do now, and the evidence.
func drawReport(b *ui.Builder, m *app.Model) {
	stamp := [4]uint64{
		uint64(m.Session.Generation),
		uint64(m.LogView.Cluster()),
		uint64(m.LogView.Passage),
		m.LogView.Opened,
	}
	report, top := m.LogView.Report(), 0 // top is the number of passages above the evidence
	for i, p := range report {
		if p.Kind == recording.Summary || p.Kind == recording.Step {
			top = i + 1
		}
	}
	b.AddGroup("report.top", stamp, func() {
		b.Add(ui.RootReport, "report.top", "div", "class", "top", "data-testid", "report", "data-page", strconv.Itoa(m.Session.Generation))
		drawReportBar(b, m)
		drawReportSummary(b, m, report[:top])
		drawAdvice(b, report[:top])
	})
	b.AddGroup("report.closer", true, func() {
		b.Text(ui.RootCloser, "report.closer", "button", "Look closer", "type", "button", "class", "more", "title", "Show every event, and what is known of each member",
			"data-act", string(action.ShowTab), "data-arg", panels.TabWhy, "data-testid", "logs-closer")
	})
	drawChart(b, m)
	b.AddGroup("report.rest", stamp, func() {
		b.Add(ui.RootIncidents, "report.rest", "div", "translate", "no", "data-testid", "evidence")
		drawSections(b, m, top)
	})
}

// drawReportBar draws the line above the verdict.
func drawReportBar(b *ui.Builder, m *app.Model) {
	bar := b.Add("report.top", "report.bar", "div", "class", "bar")
	line := b.Add(bar, "report.basis", "p")
	b.Text(line, "report.name", "b", "Verdict")
	b.Text(line, "report.logs", "span", say.Shown(m.LogView.Basis()), "translate", "no")
	b.Text(line, "report.private", "span", "nothing has left this browser")
	if of := m.LogView.Clusters(); of > 1 {
		group := b.Add(bar, "report.clusters", "div", "class", "clusters", "role", "group", "aria-label", "Reports")
		for i := 1; i <= of; i++ {
			b.Text(group, "report.cluster."+strconv.Itoa(i), "button", m.LogView.Label(i), "type", "button", "title", "Show this report",
				"data-act", string(action.ShowCluster), "data-arg", strconv.Itoa(i), "aria-pressed", strconv.FormatBool(m.LogView.Cluster() == i))
		}
	}
	buttons := b.Add(bar, "report.buttons", "div", "class", "copies")
	b.ActionButton(buttons, m, action.CopyReport, "")
	b.ActionButton(buttons, m, action.CopyNamedReport, "")
	b.ActionButton(buttons, m, action.CloseLogs, "Close")
}

// verdictLengthLong is the number of bytes above which a verdict gets a smaller font.
const verdictLengthLong = 110

// drawReportSummary draws the verdict, then the summary's sentences that are marked as working or as a risk, and then
// its other sentences.
func drawReportSummary(b *ui.Builder, m *app.Model, passages recording.Report) {
	const summaryKey = "report.summary"
	b.Add("report.top", summaryKey, "div", "class", "finding", "translate", "no")
	if len(passages) > 0 {
		headline := b.Add(summaryKey, "report.headline", "h2", "class", ui.When(len(passages[0].Text) > verdictLengthLong, "long"))
		drawSentence(b, m, headline, 1, "")
		drawQuotes(b, m, summaryKey, 1)
	}
	chips := b.Add(summaryKey, "report.chips", "div", "class", "chips")
	for i, p := range passages {
		switch works := p.Status == recording.Working; {
		case i == 0 || p.Kind != recording.Summary:
		case p.Status == recording.NoStatus:
			drawSentence(b, m, summaryKey, i+1, "gist")
			drawQuotes(b, m, summaryKey, i+1)
		default:
			chip := b.Add(chips, passageKey(p, i+1)+".chip", "p", "class", "chip "+ui.Either(works, "working", "risk"))
			// Translators: stands before something in the cluster that is in order.
			b.Text(chip, chip+".status", "b", ui.Spaced(ui.Either(works, "Working:", "Still a risk:")))
			drawSentence(b, m, chip, i+1, "")
			drawQuotes(b, m, chips, i+1)
		}
	}
	if len(passages) > 0 {
		drawPassageLinks(b, summaryKey, 1, passages[0])
	}
}

// drawAdvice draws the numbered steps. The first sentence of a step is its title.
func drawAdvice(b *ui.Builder, passages recording.Report) {
	list := ""
	for i, p := range passages {
		if p.Kind != recording.Step {
			continue
		}
		if list == "" {
			box := b.Add("report.top", "report.advice", "div", "class", "advice", "translate", "no")
			b.Text(box, "report.advice.title", "h2", passages[max(i-1, 0)].Text)
			list = b.Add(box, "report.steps", "ol")
		}
		key := b.Add(list, passageKey(p, i+1), "li")
		title, rest := cutSentence(p.Text)
		drawTextWithCode(b, key, key+".title", "strong", title)
		body := b.Add(key, key+".body", "p")
		drawTextWithCode(b, body, key+".text", "span", rest)
		drawPassageLinks(b, body, i+1, p)
	}
}

// cutSentence splits text after its first sentence. It ignores full stops between backticks.
func cutSentence(text string) (first, rest string) {
	for i := range len(text) {
		if strings.HasPrefix(text[i:], ". ") && strings.Count(text[:i], "`")%2 == 0 {
			return text[:i+1], text[i+2:] + " "
		}
	}
	return text, ""
}

// drawSections draws the passages starting at index from: the incidents, and then the other sections.
func drawSections(b *ui.Builder, m *app.Model, from int) {
	report, section, opened := m.LogView.Report(), "report.rest", false
	for i := from; i < len(report); i++ {
		p, key := report[i], passageKey(report[i], i+1)
		switch p.Kind {
		case recording.Section:
			if i+1 == len(report) || report[i+1].Kind != recording.Incident { // Omit the section title above the incidents, which have their own.
				section = b.Add("report.rest", key, "div", "class", "section")
				b.Text(section, key+".title", "h3", p.Text)
			}
		case recording.Incident:
			opened = m.LogView.IsOpened(i + 1)
			section = drawIncident(b, report[i:], i+1, opened)
		case recording.Note:
			drawTextWithCode(b, "report.rest", key, "p", p.Text, "class", "hint")
		default:
			if p.Kind != recording.Sentence || opened {
				drawSentence(b, m, section, i+1, "claim")
				drawQuotes(b, m, section, i+1)
			}
		}
	}
}

// drawIncident draws the title row of the incident at passages[0], and returns the key of the element that will hold
// its sentences.
func drawIncident(b *ui.Builder, passages recording.Report, number int, opened bool) string {
	p, key, lines := passages[0], passageKey(passages[0], number), 0
	for i := 1; i < len(passages) && passages[i].Kind == recording.Sentence; i++ {
		lines += len(passages[i].Lines)
	}
	row := b.Add("report.rest", key+".row", "div", "class", "incident"+ui.When(p.When == "", " timeless"))
	b.Add(row, key, "button",
		"type", "button",
		"aria-expanded", strconv.FormatBool(opened),
		"data-act", string(action.ShowEvidence),
		"data-arg", strconv.Itoa(number),
		"data-testid", "incident")
	b.Text(key, key+".when", "span", p.When+" ", "class", "clock-time")
	drawTextWithCode(b, key, key+".title", "span", p.Title, "class", "what")
	drawPassageLinks(b, row, number, p)
	if lines > 0 && p.Script == "" {
		b.Text(row, key+".count", "span", say.Count(lines, "{n} line", "{n} lines"), "class", "hint")
	}
	return b.Add(row, key+".sentences", "div", "class", "sentences")
}

// passageKey returns the key of a passage's element. The key includes the passage's kind, because different kinds are
// drawn in different groups, and a key must not move to another group when another report opens.
func passageKey(p recording.Passage, number int) string {
	return "report." + strconv.Itoa(number) + "." + strconv.Itoa(int(p.Kind))
}

// drawSentence draws a sentence of the report. If it cites lines, it is a button that shows them.
func drawSentence(b *ui.Builder, m *app.Model, parent string, number int, class string) {
	p := m.LogView.Report()[number-1]
	key := passageKey(p, number)
	class = strings.TrimSpace(class + " statement" + ui.When(p.Guess, " guess"))
	if len(p.Lines) == 0 {
		drawTextWithCode(b, parent, key, "span", p.Text, "class", class)
		return
	}
	drawTextWithCode(b, parent, key, "button", p.Text, "type", "button", "class", class, "aria-expanded", strconv.FormatBool(m.LogView.Passage == number),
		"data-act", string(action.ShowEvidence), "data-arg", strconv.Itoa(number), "data-testid", "passage")
}

// drawPassageLinks draws the buttons that lead from a passage to documentation, a lesson and a simulation.
func drawPassageLinks(b *ui.Builder, parent string, number int, p recording.Passage) {
	link := func(target string, label say.Text, id action.ID, suffix string) {
		if arg := strconv.Itoa(number) + suffix; target != "" {
			b.Text(parent, passageKey(p, number)+"."+string(id)+suffix, "button", label,
				"type", "button",
				"class", "more",
				"data-act", string(id),
				"data-arg", arg,
				"data-testid", string(id))
		}
	}
	link(p.Link, "The documentation", action.ReadMore, "")
	link(p.Lesson, "The lesson about it", action.ReadMore, logview.LessonSuffix)
	link(p.Script, "Try it in a simulation", action.SimulateElection, "")
}

// longCommandBytes is the length above which a command fills whole lines. drawTextWithCode drops the full stop after
// such a command, because it would appear at the start of the next line.
const longCommandBytes = 120

// drawTextWithCode adds an element with text, in which the parts between backticks are set as code.
func drawTextWithCode(b *ui.Builder, parent, key, tag, text string, pairs ...string) {
	parts := strings.Split(text, "`")
	if len(parts) == 1 {
		b.Text(parent, key, tag, text, pairs...)
		return
	}
	b.Add(parent, key, tag, pairs...)
	for i, part := range parts {
		if i > 0 && i%2 == 0 && len(parts[i-1]) > longCommandBytes {
			part = strings.TrimPrefix(part, ".")
		}
		b.Text(key, key+".part."+strconv.Itoa(i), ui.Either(i%2 == 0, "span", "code"), part)
	}
}

// quotedLinesMax limits the lines that are shown for one sentence.
const quotedLinesMax = 12

// drawQuotes draws the log lines that a passage cites, if the user has expanded the passage. For a collapsed sentence
// of an incident, it draws only the first line, starting at its "msg" field if it has one.
func drawQuotes(b *ui.Builder, m *app.Model, parent string, number int) {
	p := m.LogView.Report()[number-1]
	key, open := passageKey(p, number), m.LogView.Passage == number
	if len(p.Lines) == 0 || !open && p.Kind != recording.Sentence {
		return
	}
	list, shown := b.Add(parent, key+".lines", "div", "class", "quotes"+ui.When(!open, " brief"), "data-testid", ui.When(open, "quotes")), p.Lines[:1]
	if open {
		shown = p.Lines[:min(len(p.Lines), quotedLinesMax)]
	}
	for i, l := range shown {
		line, text := key+".line."+strconv.Itoa(i), m.LogView.Quote(l)
		if at := strings.Index(text, `"msg":`); at >= 0 && !open {
			text = strings.TrimSuffix(text[at:], "}")
		}
		b.Text(list, line+".place", "span", l.String())
		b.Text(list, line, "code", text)
	}
	if more := len(p.Lines) - len(shown); more > 0 {
		b.Text(list, key+".rest", "span", say.Count(more, "and {n} more line", "and {n} more lines"), "class", "rest")
	}
}
