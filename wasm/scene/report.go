package scene

import (
	"fmt"
	"strings"

	"glassraft/core/logs/recording"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/english"
)

// drawReport draws the report about a real cluster. A click on a sentence shows the lines that prove it.
func drawReport(b *builder, m *app.Model) {
	if !m.LogView.IsOpen() {
		return
	}
	b.addGroup("report.all", [3]int{m.Session.Generation, m.LogView.Cluster(), m.LogView.Passage}, func() {
		b.add(RootReport, "report.all", "div")
		bar := b.add("report.all", "report.bar", "div", "class", "bar", "data-in-view", fmt.Sprint(m.Session.Generation)) // Scroll to the top when another report opens.
		for _, id := range []action.ID{action.CopyReport, action.CopyAnonymousReport, action.CloseLogs} {
			drawActionButton(b, bar, m, id, "")
		}
		if of := m.LogView.Clusters(); of > 1 {
			for i := range of {
				b.text(bar, fmt.Sprintf("report.cluster.%d", i+1), "button", m.LogView.Label(i+1), "type", "button",
					"title", "The report of this time", "data-act", string(action.ShowCluster), "data-arg", fmt.Sprint(i+1), "aria-pressed", fmt.Sprint(m.LogView.Cluster() == i+1))
			}
		}
		b.text("report.all", "report.hint", "p", "Click a sentence to see the lines that prove it; a grey one follows from others. Nothing has left this browser. Drop more logs to add them.", "class", "hint")
		b.add("report.all", "report.words", "div", "translate", "no", "data-testid", "report")
		for i, p := range m.LogView.Report() {
			drawPassage(b, m, i+1, p)
		}
	})
}

// passageClasses holds the CSS class of each kind of passage in a report.
var passageClasses = [...]string{
	recording.Summary: "sentence", recording.Section: "section", recording.Incident: "incident",
	recording.Sentence: "claim", recording.Point: "claim point", recording.Note: "hint", recording.Step: "claim point",
}

// drawPassage draws a sentence or a heading of the report and, if it is expanded, the log lines that prove it.
func drawPassage(b *builder, m *app.Model, number int, p recording.Passage) {
	key, arg := fmt.Sprintf("report.%d", number), fmt.Sprint(number)
	class, open := passageClasses[p.Kind]+when(p.Guess, " guess"), m.LogView.Passage == number
	switch {
	case p.Kind == recording.Section:
		b.text("report.words", key, "h3", p.Text)
		return
	case len(p.Lines) > 0 || p.Kind == recording.Incident:
		drawTextWithCode(b, "report.words", key, "button", p.Text, "type", "button", "class", class, "aria-expanded", when(len(p.Lines) > 0, fmt.Sprint(open)),
			"data-act", string(action.ShowEvidence), "data-arg", arg, "data-testid", "passage")
	default:
		drawTextWithCode(b, "report.words", key, "p", p.Text, "class", class)
	}
	if p.Script != "" {
		b.text("report.words", key+".play", "button", "Try it in a simulation", "type", "button", "class", "more", "title", "Repeat this election with the real library", "data-act", string(action.SimulateElection), "data-arg", arg, "data-testid", "logs-play")
	}
	if p.Link != "" || p.Lesson != "" {
		label := "The lesson about it"
		if p.Link != "" {
			label = "etcd’s documentation"
		}
		b.text("report.words", key+".more", "button", label, "type", "button", "class", "more", "data-act", string(action.ReadMore), "data-arg", arg, "data-testid", "logs-more")
	}
	if open && len(p.Lines) > 0 {
		drawEvidence(b, m, key, p.Lines)
	}
}

// drawTextWithCode adds an element with text, in which the parts between backticks are set as code.
func drawTextWithCode(b *builder, parent, key, tag, text string, pairs ...string) {
	parts := strings.Split(text, "`")
	if len(parts) == 1 {
		b.text(parent, key, tag, text, pairs...)
		return
	}
	b.add(parent, key, tag, pairs...)
	for i, part := range parts {
		b.text(key, fmt.Sprintf("%s.part.%d", key, i), [2]string{"span", "code"}[i%2], part)
	}
}

// drawEvidence quotes the log lines that prove a passage.
func drawEvidence(b *builder, m *app.Model, key string, lines []recording.Line) {
	const shownMax = 12
	list := b.add("report.words", key+".lines", "div", "class", "quotes", "data-testid", "quotes")
	for i, l := range lines[:min(len(lines), shownMax)] {
		line := fmt.Sprintf("%s.line.%d", key, i)
		b.text(list, line+".place", "p", l.String(), "class", "hint")
		b.text(list, line, "pre", m.LogView.Quote(l))
	}
	if more := len(lines) - shownMax; more > 0 {
		b.text(list, key+".rest", "p", "and "+english.Count(more, "more line"), "class", "hint")
	}
}

// logCommands are the shell commands that save etcd's logs, for each way of running it.
var logCommands = []struct{ where, command string }{
	{"systemd", `journalctl -u etcd --since "1 hour ago" > etcd-1.txt`},
	{"Kubernetes", "kubectl logs -n kube-system etcd-host1 > etcd-1.txt"},
	{"Kubernetes, before the last restart", "kubectl logs -n kube-system --previous etcd-host1 > etcd-1-before.txt"},
	{"Docker", "docker logs etcd > etcd-1.txt 2>&1"},
}

// drawOpenLogsDialog explains how to open the logs of a real cluster.
func drawOpenLogsDialog(b *builder, m *app.Model) {
	b.addGroup("card", nil, func() {
		drawDialogHeader(b, "What happened in your etcd cluster?", "Drop the logs of its members anywhere on this page, or paste them. One log is often enough; several explain more. This browser reads them, and nothing leaves it.")
		row := b.add("card", "logs.ways", "div", "class", "beside")
		drawActionButton(b, row, m, action.OpenFile, "Choose the logs …")
		if a, _ := m.Dispatcher.ByID(action.ReopenLogs); a.Enabled() {
			drawActionButton(b, row, m, a.ID, "")
		}
		b.text("card", "logs.how", "h3", "How to get them, from a few minutes before the trouble")
		for i, w := range logCommands {
			key := fmt.Sprintf("logs.way.%d", i)
			b.text("card", key, "p", w.where, "class", "hint")
			b.text("card", key+".command", "code", w.command, "class", "line")
		}
		drawDialogFooter(b, "")
	})
}
