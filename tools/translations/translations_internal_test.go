package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chai2010/gettext-go/po"
	"github.com/stretchr/testify/require"

	"glassraft/core/say"
	"glassraft/core/script"
	"glassraft/tools/internal/translation"
	"glassraft/tools/suite"
	"glassraft/wasm/source/reach"
	"glassraft/web"
)

func TestExtractsTextsFromCode(t *testing.T) {
	root := t.TempDir()
	require.NoError(t, os.CopyFS(root, os.DirFS("testdata/module")))
	require.NoError(t, os.WriteFile(filepath.Join(root, "go.mod"), []byte("module glassraft\ngo 1.27\n"), 0o600))
	var all texts
	faults := all.addCode(root)
	var got []string
	for _, text := range all.list {
		got = append(got, text.MsgId+text.MsgIdPlural)
	}
	require.Equal(t, "field|element|label|{n} node{n} nodes|{a} {b}|yes|no|left|right", strings.Join(got, "|"))
	require.Equal(t, "Translators: a note.\nwasm/a.go: table", all.byFile()[page][0].ExtractedComment)
	require.EqualError(t, faults, "wasm/a.go:15: \"{a} {b}\" has 2 names and gets 1 values\nwasm/a.go:16: the template s is neither a constant nor a say.Text")
}

// The page looks up a lesson's texts as the course lists them and as the runner fills them in.
func TestLessonsShowTheExtractedTexts(t *testing.T) {
	var all texts
	require.NoError(t, all.addFiles("../.."))
	catalogue := say.Catalogue{}
	for _, text := range all.list {
		catalogue[text.MsgId] = "‹" + text.MsgId
	}
	say.Use(catalogue)
	defer say.Use(nil)
	check := func(list ...string) {
		for _, text := range list {
			require.True(t, text == "" || strings.HasPrefix(say.Shown(text), "‹"), "%q is not found", text)
		}
	}
	for _, r := range reach.Runs() {
		check(r.Title, r.About)
	}
	questions, err := web.Questions()
	require.NoError(t, err)
	for _, q := range questions {
		check(q.Text, q.Answer)
	}
	for _, c := range web.Challenges() {
		check(c.Chapter, c.Title, c.Task)
	}
	for _, l := range web.Lessons() {
		check(l.Chapter, l.Topics, l.Title, l.Goal)
		if l.Name != "quiz" && !suite.IsFull() {
			continue
		}
		file, err := script.Parse(l.Text)
		require.NoError(t, err)
		runner, err := script.NewRunner(file)
		require.NoError(t, err)
		for o, more := runner.Step(); more; o, more = runner.Step() {
			switch o.Command.Action.(type) {
			case script.Say:
				check(script.Say{Text: o.Said}.Paragraphs()...)
			case script.Ask:
				check(append(strings.Split(o.Whys, "\n"), o.Said)...)
			}
		}
	}
}

func TestUpdateKeepsTranslations(t *testing.T) {
	folder := filepath.Join(t.TempDir(), "pl")
	require.NoError(t, os.Mkdir(folder, 0o700))
	var report strings.Builder
	after := func(file string, entries ...po.Message) string {
		require.NoError(t, update(folder, map[string][]po.Message{file: entries}, &report))
		text, err := os.ReadFile(filepath.Join(folder, file))
		require.NoError(t, err)
		return translation.Normalise(text)
	}
	stop := po.Message{MsgId: "Stop"}
	text := after(page, stop, po.Message{MsgId: "a node", MsgIdPlural: "{n} nodes"})
	require.Contains(t, text, `msgstr[2] ""`)
	require.Contains(t, report.String(), "page.po: 2 of 2 missing")
	text = strings.Replace(text, "msgid \"Stop\"\nmsgstr \"\"", "# mine\nmsgid \"Stop\"\nmsgstr \"Stój\"", 1)
	require.NoError(t, os.WriteFile(filepath.Join(folder, page), []byte(text), 0o600))
	require.Contains(t, after(page, po.Message{MsgId: "Halt"}), "#~ msgid \"Stop\"\n#~ msgstr \"Stój\"\n")
	text = after(engine, stop)
	require.Contains(t, text, "nplurals=3")
	require.Contains(t, text, "# mine\nmsgid \"Stop\"\nmsgstr \"Stój\"\n")
	require.Equal(t, text, after(engine, stop))
}
