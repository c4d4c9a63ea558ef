package script

import (
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/check"
)

func TestLanguagePageIsUpToDate(t *testing.T) {
	t.Parallel()
	const file = "../../docs/language.md"
	want := referenceMarkdown()
	if flag.Lookup("rewrite").Value.String() == "true" { // package datadriven defines the flag
		require.NoError(t, os.WriteFile(file, []byte(want), 0o644))
	}
	got, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Equal(t, want, string(got), "run go test ./core/script -run TestLanguagePage -rewrite")
}

func optionNames(options []optionDoc) (names []string) {
	for _, o := range options {
		names = append(names, o.name)
	}
	return names
}

func TestEveryOptionIsDescribed(t *testing.T) {
	t.Parallel()
	var shared []optionDoc
	for _, table := range optionTables() {
		shared = append(shared, table.options...)
	}
	require.Equal(t, slices.Concat(core.ConfigNames(), core.ClientOptionNames()), optionNames(shared))

	all, unused := shared, verbOptions()
	for _, v := range verbs {
		own := unused[v.Name]
		delete(unused, v.Name)
		all = append(all, own...)
		require.Subset(t, optionNames(shared), v.sharedOptions(), v.Name)
		require.Subset(t, append(optionNames(own), v.sharedOptions()...), v.named, "an argument of %s is missing in verbOptions", v.Name)
	}
	require.Empty(t, unused, "there are no such verbs")
	for _, o := range all {
		require.True(t, strings.HasSuffix(o.meaning, "."), "%s needs a sentence", o.name)
		require.NotEmpty(t, o.unit, o.name)
		require.NotEmpty(t, fmt.Sprint(o.byDefault), o.name)
	}
}

// Writing an option with its documented default is the same as omitting it.
func TestDocumentedDefaultsChangeNothing(t *testing.T) {
	t.Parallel()
	for _, table := range optionTables() {
		for _, o := range table.options {
			config, client := core.BaseConfig(), core.BaseClient()
			set := config.SetOption
			if slices.Contains(core.ClientOptionNames(), o.name) {
				set = client.SetOption
			}
			require.NoError(t, set(o.name, fmt.Sprint(o.byDefault)))
			require.Equal(t, core.BaseConfig(), config, o.name)
			require.Equal(t, core.BaseClient(), client, o.name)
		}
	}

	commands := map[string]string{
		"add-nodes": "1", "tick": "1", "propose-conf-change": "1 v2", "crash": "1", "report-snapshot": "1 2", "restore-disk": "1", "hostility": "rough",
		"quiet": "all",
	}
	for verb, options := range verbOptions() {
		for _, o := range options {
			// The runner, not the parser, fills in WithinUsual.
			if _, inWords := o.byDefault.(defaultInWords); inWords || o.byDefault == WithinUsual {
				continue
			}
			without, err := ParseCommand(verb + " " + commands[verb])
			require.NoError(t, err)
			with, err := ParseCommand(fmt.Sprintf("%s %s %s=%v", verb, commands[verb], o.name, o.byDefault))
			require.NoError(t, err)
			require.Equal(t, without, with)
		}
	}
}

// referenceMarkdown returns the content of docs/language.md.
func referenceMarkdown() string {
	var m markdown
	m.paragraph("<!-- Generated from the tables in core/script: go test ./core/script -run TestLanguagePage -rewrite -->")
	m.paragraph("# The script language")
	m.paragraph("This page lists every command, option and condition, and the deliberate bugs (*breaks*) that you can turn on.\n" +
		"For an introduction, read [Scripts](scripts.md). The [glossary](page.md#glossary) defines Glassraft's own words.")
	m.paragraph("`glassraft play -language` prints this reference, except for its last section. To print a single topic, add its name,\n" +
		"as in `glassraft play -language crash`.")
	m.paragraph("[Events](#events) · [Many events](#many-events) · [Settings](#settings) · [Output](#output) · [Lessons](#lessons) ·\n" +
		"[Options](#options-of-the-cluster) · [Conditions](#conditions) · [Breaks](#breaks) · [Rules of Raft](#rules-of-raft) ·\n" +
		"[Single steps](#checks-of-single-steps)")
	m.paragraph(fmt.Sprintf("A script begins with the line `%s %s`, optionally followed by a `%s name=value ...` line.\n", versionVerb, version, configVerb) +
		escapeMarkdown(referenceIntro))
	for group, heading := range groupHeadings {
		m.section(heading)
		for _, v := range Verbs() {
			if v.Group == Group(group) {
				m.verb(v)
			}
		}
	}
	for _, table := range optionTables() {
		m.section(table.heading)
		m.options(table.options)
	}
	m.paragraph("## Conditions")
	m.paragraph(escapeMarkdown(conditionsIntro))
	var subjects, breaks [][]string
	for _, s := range Subjects() {
		subjects = append(subjects, []string{code(s.Name), s.Values, s.Meaning, code("expect " + s.Example)})
	}
	m.table([]string{"subject", "values", "meaning", "example"}, subjects)
	m.section(breaksHeading)
	for _, b := range core.AllBreaks() {
		breaks = append(breaks, []string{code(b.String()), b.Does(), b.Rule(), b.Source()})
	}
	m.table([]string{"break", "what the driver does", "the rule that it violates", "source"}, breaks)
	m.section(rulesHeading)
	var rules [][]string
	for _, r := range core.AllRules() {
		rules = append(rules, []string{code(r.String()), r.Says(), r.Without(), r.Protects(), r.Source()})
	}
	m.table([]string{"rule", "what it requires", "without it", "the property that it protects", "source"}, rules)
	m.section("Checks of single steps: the invariants that [a search](find.md#single-step-checks) and `check-steps=true` check whenever a node makes a decision")
	var steps [][]string
	for _, rule := range check.StepRules() {
		demand, source, _ := strings.Cut(strings.TrimSuffix(rule.Meaning(), ")"), " (")
		steps = append(steps, []string{rule.String(), demand, source})
	}
	m.table([]string{"rule", "what it requires", "source"}, steps)
	return strings.TrimSuffix(m.String(), "\n")
}

type markdown struct{ strings.Builder }

func (m *markdown) paragraph(text string) { m.WriteString(strings.TrimSuffix(text, "\n") + "\n\n") }

// section writes a heading of the form "Title: explanation".
func (m *markdown) section(heading string) {
	title, about, _ := strings.Cut(heading, ": ")
	m.paragraph("## " + title)
	m.paragraph(strings.ToUpper(about[:1]) + about[1:] + ".")
}

func (m *markdown) verb(v Verb) {
	m.paragraph("### " + escapeMarkdown(v.Name))
	m.paragraph("```text\n" + strings.TrimSpace(v.Name+" "+v.Usage) + "\n```")
	m.paragraph(escapeMarkdown(v.Meaning))
	if options := verbOptions()[v.Name]; options != nil {
		m.options(options)
	}
	for _, table := range optionTables() {
		if slices.Equal(optionNames(table.options), v.sharedOptions()) {
			title, _, _ := strings.Cut(strings.ToLower(table.heading), ":")
			m.paragraph(fmt.Sprintf("It takes the [%s](#%s).", title, strings.ReplaceAll(title, " ", "-")))
		}
	}
	switch {
	case strings.Contains(v.Example, "\n"):
		m.paragraph("```text\n" + v.Example + "\n```")
	case v.Example != v.Name:
		m.paragraph("Example: " + code(v.Example))
	}
}

func (m *markdown) options(options []optionDoc) {
	var rows [][]string
	for _, o := range options {
		byDefault := fmt.Sprint(o.byDefault)
		if _, inWords := o.byDefault.(defaultInWords); !inWords {
			byDefault = code(byDefault)
		}
		rows = append(rows, []string{code(o.name), o.unit, byDefault, o.meaning})
	}
	m.table([]string{"name", "unit or values", "default", "meaning"}, rows)
}

func (m *markdown) table(header []string, rows [][]string) {
	lines := []string{"| " + strings.Join(header, " | ") + " |", strings.Repeat("|---", len(header)) + "|"}
	for _, row := range rows {
		lines = append(lines, "| "+strings.Join(row, " | ")+" |")
	}
	m.paragraph(strings.Join(lines, "\n"))
}

func code(text string) string { return "`" + text + "`" }

var escapeMarkdown = strings.NewReplacer(`\`, `\\`, "<", `\<`, "_", `\_`, "*", `\*`).Replace
