package words_test

import (
	"encoding/json"
	"encoding/xml"
	"flag"
	"io"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/script"
	"glassraft/tools/internal/words"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/autosave"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/link"
	"glassraft/wasm/app/navigation"
	"glassraft/wasm/app/panels"
	"glassraft/wasm/app/session"
	"glassraft/wasm/app/share"
	"glassraft/wasm/app/stage"
	"glassraft/wasm/scene"
	"glassraft/web"
)

var rewrite = flag.Bool("rewrite", false, "rewrite web/page.words")

const pageWords = "../../../web/page.words"

const header = `# What the page can say, one piece per line. tools/internal/words writes this file: go test ./tools/internal/words -rewrite. Values are in braces.
# Translations are in files next to this one: page.de.words has each of these lines and, below it, "= " and its translation.

`

// TestSlowPageWordsIsComplete walks through the page and checks that page.words holds exactly the pieces that the page shows.
func TestSlowPageWordsIsComplete(t *testing.T) {
	if testing.Short() {
		t.Skip("walks through every lesson and dialog")
	}
	defer debug.SetGCPercent(debug.SetGCPercent(800)) // The walk makes much garbage and keeps little.
	g := &gatherer{t: t, found: map[string]string{}, seen: map[seenText]bool{}, lessons: lessonTexts(t), unsaid: map[string]bool{}}
	g.static()
	g.beginning()
	g.browser()
	g.scripts()
	g.coursePage()
	g.lessonsStepByStep()
	g.plays()
	g.dialogs()
	g.anythingAtAll()
	g.rare()
	g.stageStates()
	g.logs()
	g.grades()
	g.challengeScreen()
	g.searches()
	pieces := slices.Sorted(maps.Keys(g.found))
	if *rewrite {
		require.NoError(t, os.WriteFile(pageWords, []byte(header+strings.Join(pieces, "\n")+"\n"), 0o644))
		return
	}
	text, err := os.ReadFile(pageWords)
	require.NoError(t, err)
	known := words.ParseOriginal(string(text))
	for _, piece := range pieces {
		require.True(t, slices.Contains(known, piece), "page.words lacks %q, seen at %s: run go test ./tools/internal/words -rewrite", piece, g.found[piece])
	}
	for _, piece := range known {
		require.NotEmpty(t, g.found[piece], "the page doesn't show %q: run go test ./tools/internal/words -rewrite", piece)
	}
	for _, u := range unsaid {
		require.True(t, g.unsaid[u.what], "no piece matches this row of unsaid: %s", u.what)
	}
	require.Greater(t, len(pieces), 1000)
	t.Logf("%d pieces", len(pieces))
}

// gatherer walks through the page and collects the pieces of its texts.
type gatherer struct {
	t       *testing.T
	found   map[string]string // the pieces, and where each was first seen
	seen    map[seenText]bool // whole texts that need no second look
	lessons map[string]bool   // the lessons' texts, which are translated in files of their own
	unsaid  map[string]bool   // which rows of unsaid have matched a piece

	model   *app.Model // the page that was looked at last
	painter *scene.Painter
	looked  map[*scene.Group]bool
}

type seenText struct {
	text     string
	inLesson bool
}

func (g *gatherer) text(text, where string) {
	// A lesson's own texts are translated in its own file, so they are skipped wherever the page shows a lesson.
	lesson := ofLesson.MatchString(where)
	key := seenText{text, lesson}
	if g.seen[key] {
		return
	}
	g.seen[key] = true
	if lesson && g.lessons[strings.TrimLeft(text, "✓✗ ")] || isCommand(text) {
		return
	}
	for _, piece := range piecesOf(text) {
		if _, known := g.found[piece]; !known && !(lesson && g.lessons[piece]) && !g.isUnsaid(piece) {
			g.found[piece] = where
		}
	}
}

var ofLesson = regexp.MustCompile(`^(run|lesson|library|script)\b`)

// unsaid lists pieces that stay in English, and what they are: mostly values and a program's output. Every row must match a
// piece.
var unsaid = []struct {
	what   string
	pieces *regexp.Regexp
}{
	{"a request in the form of a script, in a log, a list or a message", regexp.MustCompile(`^(\{\d+\} )*(set|append|get|cas) [a-z]\b[^:]*$`)},
	{"a value that was appended to, or a key with its value", regexp.MustCompile(`^[a-z]+[=+][a-z]`)},
	{"a letter: a key, a value or a key of the keyboard", regexp.MustCompile(`^[a-z]$`)},
	{"a value that a script appends to", regexp.MustCompile(`^(ba|anna)$`)},
	{"the name of one of etcd/raft's scripts", regexp.MustCompile(`^(campaign|prevote|checkquorum|[a-z]+(_[a-z]+)+)(\.txt)?$`)},
	{"a message as raft prints it", regexp.MustCompile(`\{\d+\}->\{\d+\}`)},
	{"an entry as raft prints it", regexp.MustCompile(`Entry`)},
	{"a snapshot as raft prints it", regexp.MustCompile(`ConfState`)},
	{"the message of a panic in raft", regexp.MustCompile(`out of range`)},
	{"Go's error for an invalid number", regexp.MustCompile(`strconv|parsing ""|invalid syntax`)},
	{"the script language's error for an unknown verb", regexp.MustCompile(`unknown verb`)},
	{"the error for an empty branch name, which only a program can ask for", regexp.MustCompile(`branch ""`)},
	{"a condition that a search looks for", regexp.MustCompile(`^leaders = `)},
	{"a sentence whose end is cut off", regexp.MustCompile(`alr…`)},
}

// isUnsaid reports whether a piece stays in English.
func (g *gatherer) isUnsaid(piece string) bool {
	found := false
	for _, u := range unsaid {
		if u.pieces.MatchString(piece) {
			g.unsaid[u.what], found = true, true
		}
	}
	return found
}

// isCommand reports whether a text is a command of the script language.
func isCommand(text string) bool {
	_, err := script.Parse("glassraft 1\n" + text)
	return err == nil
}

// unspoken are the elements that web/src/patch.js doesn't translate, besides those with translate=no.
var unspoken = []string{"code", "pre", "kbd", "textarea"}

// spoken are the attributes whose text people see or hear; web/src/translate.js has the same list.
var spoken = []string{"aria-label", "aria-valuetext", "placeholder", "title"}

// look collects the texts in those parts of the page that have changed since the last look.
func (g *gatherer) look(m *app.Model) {
	if g.model != m {
		g.model, g.painter, g.looked = m, &scene.Painter{}, map[*scene.Group]bool{}
	}
	m.Timeline.LanesOpen = true
	groups := g.painter.Draw(m)
	if tab := m.Panels.Tab; m.Lessons.HasLesson() { // In a lesson, the lanes are a tab.
		m.Panels.Tab = panels.TabTimeline
		groups = slices.Concat(groups, g.painter.Draw(m))
		m.Panels.Tab = tab
	}
	for _, group := range groups {
		if !g.looked[group] {
			g.looked[group] = true
			g.group(group)
		}
	}
}

func (g *gatherer) group(group *scene.Group) {
	silent := map[string]bool{}
	for _, e := range (scene.Scene{group}).All() {
		silent[e.Key] = silent[e.Parent] || slices.Contains(unspoken, e.Tag) || slices.Contains(e.Attrs, scene.Attr{Name: "translate", Value: "no"})
		if !silent[e.Key] {
			g.text(e.Text, e.Key)
		}
		for _, a := range e.Attrs {
			if slices.Contains(spoken, a.Name) {
				g.text(a.Value, e.Key+"@"+a.Name)
			}
		}
	}
}

func (g *gatherer) page() *app.Model {
	m, err := app.New(core.Defaults(), 3)
	require.NoError(g.t, err)
	m.Course.Lessons = web.Lessons()
	m.Appearance.ReducedMotion = true
	return m
}

func (g *gatherer) act(m *app.Model, id action.ID, arg string) {
	_ = m.Update(app.Act{ID: id, Arg: arg}) // The page shows the error.
}

// through steps from the current event to a later one and looks at the page after each.
func (g *gatherer) through(m *app.Model, to int) {
	for m.Session.Frame.Event < to {
		require.NoError(g.t, m.Forward(1))
		if m.Session.Frame.Event%3 == 0 && len(m.Session.Frame.Nodes) > 0 {
			g.act(m, action.SelectNode, strconv.FormatUint(uint64(m.Session.Frame.Nodes[m.Session.Frame.Event/3%len(m.Session.Frame.Nodes)].ID), 10))
		}
		g.look(m)
	}
}

// static collects the texts of index.html and notes.html, and the sentences in the page's scripts.
func (g *gatherer) static() {
	for _, piece := range []string{"and", "or", "then"} { // translate.js uses these to translate lists.
		g.found[piece] = "translate.js"
	}
	for _, name := range []string{"index.html", "notes.html"} {
		text, err := web.Files.ReadFile("src/" + name)
		require.NoError(g.t, err)
		d := xml.NewDecoder(strings.NewReader(string(text)))
		d.Strict, d.AutoClose, d.Entity = false, xml.HTMLAutoClose, xml.HTMLEntity
		inBody := false
		for {
			token, err := d.Token()
			if err == io.EOF {
				break
			}
			require.NoError(g.t, err, name)
			switch token := token.(type) {
			case xml.StartElement:
				inBody = inBody || token.Name.Local == "body"
				for _, a := range token.Attr {
					if slices.Contains(spoken, a.Name.Local) {
						g.text(a.Value, name)
					}
				}
			case xml.CharData:
				if inBody {
					g.text(strings.TrimSpace(string(token)), name)
				}
			}
		}
	}
	g.sentences("boot.js", regexp.MustCompile(`(?s)fail\(([^;]*)\);`))
	g.sentences("status.js", regexp.MustCompile(`(?s)translate\(([^;]*)\);`))
	g.sentences("download.js", regexp.MustCompile(`(?s)(?:Advice = |userError\(|stop\(controller, )([^;]*);`))
	g.sentences("offline-client.js", regexp.MustCompile(`(?s)showNotice\((.*?)\);`))
	g.sentences("worker-client.js", regexp.MustCompile(`(?s)(?:name: |new Error\()([^;]*)[,;]`))
}

var (
	literal  = regexp.MustCompile("`[^`]*`|\"[^\"]*\"")
	inserted = regexp.MustCompile(`\$\{[^{}]*\}`)
)

// sentences collects the string literals in the parts of a script that match. Inserted expressions count as values.
func (g *gatherer) sentences(name string, where *regexp.Regexp) {
	text, err := web.Files.ReadFile("src/" + name)
	require.NoError(g.t, err)
	found := 0
	for _, match := range where.FindAllStringSubmatch(string(text), -1) {
		for _, l := range literal.FindAllString(match[1], -1) {
			l = strings.Trim(l, "`\"")
			for inserted.MatchString(l) {
				l = inserted.ReplaceAllString(l, "1")
			}
			g.text(l, name)
			found++
		}
	}
	require.Greater(g.t, found, 1, name)
}

// beginning collects what the page shows to a new visitor.
func (g *gatherer) beginning() {
	m, err := app.New(core.Defaults(), 5)
	require.NoError(g.t, err)
	m.Course.Lessons = web.Lessons()
	g.look(m)
	m.Session.Playing = true
	m.Session.Revision++
	g.look(m)
}

// browser collects the messages about the clipboard, the storage, links and files.
func (g *gatherer) browser() {
	const three = "glassraft 1\nadd-nodes 3 voters=(1,2,3)\n"
	m := g.page()
	now := int64(0)
	update := func(msgs ...app.Msg) {
		for _, msg := range msgs {
			_ = m.Update(msg) // The page shows the error.
			g.look(m)
		}
	}
	update(app.Start{Window: browser.Window{Address: "https://example.org/", TabID: "a", Clock: func() int64 { return now }}, Visit: navigation.Visit{RunLocked: true}})
	require.NoError(g.t, m.Session.Load(three))
	update(app.SaveNow{})
	var kept browser.StoreRun
	for _, request := range m.Window.TakeRequests() {
		if keep, is := request.(browser.StoreRun); is {
			kept = keep
		}
	}
	require.NotEmpty(g.t, kept.Value)
	for _, problem := range []autosave.Problem{autosave.ProblemNone, autosave.ProblemFull, autosave.ProblemDenied} {
		update(app.RunStored{ID: kept.ID, Problem: problem})
	}
	for _, age := range []int64{0, 90_000, 2 * 3_600_000, 50 * 3_600_000} {
		now = age
		update(app.Act{ID: action.ListSavedRuns}, app.RunsListed{Entries: []autosave.Entry{{ID: kept.ID, Value: kept.Value}, {ID: "b", Value: kept.Value, Open: true}}}, app.Act{ID: action.CloseDialog})
	}
	update(app.Act{ID: action.ListSavedRuns}, app.RunsListed{}, app.Act{ID: action.CloseDialog})
	update(app.Act{ID: action.Share})
	update(app.Copied{Text: m.Dialogs.Current.Values[share.ValueLink], Done: true}, app.Copied{Text: m.Dialogs.Current.Values[share.ValueLink]}, app.Act{ID: action.CloseDialog})
	update(app.Act{ID: action.OpenLesson, Arg: web.Lessons()[0].Name}, app.Act{ID: action.LessonNext}, app.Act{ID: action.Share}, app.Act{ID: action.CloseDialog})
	update(app.Act{ID: action.GoHome}, app.Act{ID: action.Next}, app.Act{ID: action.Next}, app.Act{ID: action.GoHome}) // banners lead back to the lesson and to the run
	update(app.Act{ID: action.NewScript}, app.EditorInput{Text: "glassraft 1\n"}, app.Act{ID: action.OpenLesson, Arg: web.Lessons()[0].Name})
	update(app.OpenLink{Fragment: lessonOf(g.t, web.Lessons()[0].Text)}, app.Act{ID: action.Share})
	for _, way := range []string{share.WayEmbed, share.WayQRCode, share.WayHandout} {
		update(app.Act{ID: action.ShareAs, Arg: way})
	}
	m.Dialogs.Current.Values[share.ValueLesson] += strings.Repeat("x", share.QRCodeLengthMax)
	update(app.Act{ID: action.ShareAs, Arg: share.WayQRCode})
	m.Dialogs.Current.Values[share.ValueLesson] = ""
	update(app.Resize{}, app.Act{ID: action.CloseDialog})
	for _, fragment := range []string{"run1.broken", "run9.new", "lesson1.1.broken", lessonOf(g.t, "nonsense"), lessonOf(g.t, "glassraft 1\n"), "lesson.none.1", "anything", "lesson.", "lesson.a%20b", "lesson.01a", "lesson.01a.x", "lesson.01a.999", "lesson.01a.a%20b", "lesson.one-cpoy"} {
		update(app.OpenLink{Fragment: fragment}, app.Act{ID: action.DismissBanner})
	}
	for _, content := range []string{"", "\x00\x01", "no script", "glassraft 1\nnonsense", "glassraft 2\n"} {
		update(app.FileOpened{Name: "file.txt", Content: []byte(content)}, app.Act{ID: action.DismissBanner})
	}
	// These runs open only in part, or not at all.
	faulty, err := filepath.Glob("../../../core/script/testdata/release1/fault-*.run")
	require.NoError(g.t, err)
	others, err := filepath.Glob("../../../core/script/testdata/*.run")
	require.NoError(g.t, err)
	for _, file := range append(faulty, others...) {
		content, err := os.ReadFile(file)
		require.NoError(g.t, err)
		update(app.FileOpened{Name: file, Content: content}, app.Act{ID: action.DismissBanner})
	}
	update(app.Act{ID: action.ListScripts}, app.FileFetched{Path: web.ScriptsIndex, Error: "the server answered 404"}, app.Act{ID: action.CloseDialog})
	for _, page := range []string{"file:///glassraft.html", "http://127.0.0.1:8080/"} {
		m.Window.Address = page
		update(app.Act{ID: action.Share}, app.Act{ID: action.CloseDialog})
	}
}

// lessonOf returns the link to a user's own lesson.
func lessonOf(t *testing.T, text string) string {
	t.Helper()
	lesson, err := link.WrapLesson(text)
	require.NoError(t, err)
	return lesson.At(1)
}

// scripts collects the names of the groups of etcd/raft's scripts, and the description of each script.
func (g *gatherer) scripts() {
	text, err := os.ReadFile("../../site/scripts.txt")
	require.NoError(g.t, err)
	var list []web.Script
	for paragraph := range strings.SplitSeq(strings.TrimSpace(string(text)), "\n\n") {
		first, about, _ := strings.Cut(paragraph, "\n")
		switch group, is := strings.CutPrefix(first, "group "); {
		case is:
			list = append(list, web.Script{Group: group})
		case !strings.HasPrefix(first, "#"):
			list = append(list, web.Script{Name: first, Group: list[len(list)-1].Group, About: about})
		}
	}
	content, err := json.Marshal(list)
	require.NoError(g.t, err)
	m := g.page()
	g.act(m, action.ListScripts, "")
	require.NoError(g.t, m.Update(app.FileFetched{Path: web.ScriptsIndex, Content: content}))
	g.look(m)
}

func (g *gatherer) lessonsStepByStep() {
	for _, l := range web.Lessons() {
		m := g.page()
		g.act(m, action.ToggleMotion, "") // each step is done at once
		g.act(m, action.OpenLesson, l.Name)
		g.look(m)
		next, _ := m.Dispatcher.ByID("lesson-next")
		for next.Enabled() {
			if len(m.Lessons.Player().Slide().Choices) > 0 {
				g.act(m, action.LessonAnswer, "0")
				g.look(m)
			}
			from := m.Session.Frame.Event
			g.act(m, action.LessonNext, "")
			if to := m.Session.Frame.Event; to > from {
				require.NoError(g.t, m.Seek(from))
				g.through(m, to)
			}
			g.look(m)
		}
	}
}

func (g *gatherer) plays() {
	files, err := filepath.Glob("../../../core/testdata/play/*.txt")
	require.NoError(g.t, err)
	require.NotEmpty(g.t, files)
	for _, r := range core.AllRules() {
		files = append(files, "../../../core/testdata/rules/"+r.String()+".txt")
	}
	for _, file := range files {
		text, err := os.ReadFile(file)
		require.NoError(g.t, err)
		if play, err := script.Parse(string(text)); err == nil {
			maps.Copy(g.lessons, textsOf(g.t, play))
		}
		m := g.page()
		_ = m.Navigation.OpenFile(filepath.Base(file), text) // Some scripts are meant to fail.
		g.look(m)
		end := m.Session.Frame.Event
		if m.Seek(0) == nil && end < 1000 {
			g.through(m, end)
		}
		if mend, _ := m.Dispatcher.ByID("mend"); mend.Enabled() {
			g.act(m, action.ScriptRunToEnd, "")
			g.act(m, mend.ID, "")
			g.look(m)
			require.NoError(g.t, m.Seek(1))
			g.look(m)
		}
	}
}

// dialogs collects the dialog of each action, with and without a leader, and the menus.
func (g *gatherer) dialogs() {
	const three = "glassraft 1\nadd-nodes 3 voters=(1,2,3)\n"
	for _, text := range []string{three, three + "campaign 1\nstabilize log-level=none\npropose 1 set x 1\nstabilize log-level=none\n"} {
		for _, a := range g.page().Dispatcher.All() {
			m := g.page()
			require.NoError(g.t, m.Session.Load(text))
			g.text(a.Label, string(a.ID))
			g.text(a.Help, string(a.ID))
			g.act(m, a.ID, "")
			g.look(m)
			_ = m.Update(app.Submit{})
			g.look(m)
		}
	}
	for _, menu := range action.Menus {
		for _, node := range []string{"", "2"} { // The cluster's menu depends on the selection.
			m := g.page()
			require.NoError(g.t, m.Session.Load(three+"campaign 1\nstabilize log-level=none\npropose 1 set x 1\nstabilize log-level=none\n"))
			if node != "" {
				g.act(m, action.SelectNode, node)
			}
			g.act(m, action.ToggleMenu, menu.Name)
			g.look(m)
		}
	}
}

// anythingAtAll makes random choices among everything that can happen, with faults and clients, in both disk modes.
func (g *gatherer) anythingAtAll() {
	for seed := range uint64(6) {
		random := rand.New(rand.NewPCG(seed, 0))
		m := g.page()
		config := ""
		if seed%2 == 1 {
			config = "config async-storage-writes=true prevote=true checkquorum=true\n"
		}
		require.NoError(g.t, m.Session.Load("glassraft 1\n"+config+"add-nodes 4 voters=(1,2,3) learners=(4)\nadd-clients 2 operations=20 reads=25%\n"))
		for range 600 {
			list := m.Session.Choices()
			var chosen []session.Choice
			for _, c := range list {
				if !c.Fault || random.IntN(40) == 0 {
					chosen = append(chosen, c)
				}
			}
			if len(chosen) == 0 {
				chosen = list
			}
			g.act(m, action.ChooseEvent, chosen[random.IntN(len(chosen))].Event.String())
			g.look(m)
		}
	}
}

// rare collects texts that random runs hardly ever show.
func (g *gatherer) rare() {
	m := g.page()
	require.NoError(g.t, m.Session.Load("glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nprocess-ready 1\nwait until-us=45000\n"))
	g.look(m) // The clock jumps past the time at which messages were due.
	for _, options := range []string{"", "config async-storage-writes=true\n"} {
		require.NoError(g.t, m.Session.Load("glassraft 1\n"+options+"add-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize log-level=none\n"))
		g.act(m, action.SelectNode, "1")
		for _, line := range []string{"disk 1 hang", "propose 1 set x 1", "stabilize log-level=none", "disk 1 100%"} {
			require.NoError(g.t, m.Do(line))
			g.look(m)
		}
	}
	require.NoError(g.t, m.Session.Load("glassraft 1\nconfig break=messages-shared\nadd-nodes 2 voters=(1,2)\ncampaign 1\nstabilize log-level=none\n"+
		"read 2 x\nprocess-ready 2\ndeliver-msgs 1\n"))
	g.look(m)
	for _, rules := range []string{"one-vote", core.RulesOf(core.AllRules()...).String()} {
		require.NoError(g.t, m.Session.Load("glassraft 1\nconfig without="+rules+"\nadd-nodes 3 voters=(1,2,3)\n"))
		g.act(m, action.SelectNode, "1")
		g.look(m)
	}
	for _, nodes := range []string{"3 voters=(1,2,3)", "10 voters=(1,2,3)"} { // the table of logs, with entries and with strips
		require.NoError(g.t, m.Session.Load("glassraft 1\nadd-nodes "+nodes+"\ncampaign 1\nstabilize log-level=none\npartition 1,2 | 3\n"))
		for _, line := range []string{"propose-conf-change 1 u1 u2 u3", "propose 1 set x 1"} {
			for range 10 {
				require.NoError(g.t, m.Do(line))
				g.look(m)
			}
		}
	}
	require.Error(g.t, m.Atomically(func() error { panic("a fault") }))
	g.look(m)

	m = g.page() // a run that is too long for the story's panel and for the lanes
	require.NoError(g.t, m.Do("run for 8s log-level=none"))
	for i := 0; i < 1000 && m.Session.Story().Len() < 100; i++ {
		require.NoError(g.t, m.Do("crash "+strconv.Itoa(i%3+1)))
		require.NoError(g.t, m.Do("restart "+strconv.Itoa(i%3+1)))
	}
	g.act(m, action.TimelineShowAll, "")
	g.look(m)
	g.act(m, action.First, "")
	g.look(m)

	m = g.page()
	require.NoError(g.t, m.Session.Load("glassraft 1\nconfig async-storage-writes=true\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\n"))
	g.act(m, action.ShowTab, panels.TabInspector)
	for _, line := range []string{"propose 2 set x 1", "run until S2.last = 2", "run until S2.commit = 2", "read 3 x", "partition 3"} { // why requests wait
		require.NoError(g.t, m.Do(line))
		g.look(m)
	}
	require.Error(g.t, m.Update(app.DrawLine{To: stage.Point{X: 1}, Done: true}))
	g.look(m)
	g.act(m, action.ShowTab, panels.TabReference)
	g.look(m)
	require.NoError(g.t, m.Do("campaign 3"))
	g.look(m)
	g.act(m, action.Play, "")
	g.look(m)
	g.act(m, action.OpenLesson, "lesson.figure-8-overwritten.8") // a step that is gone
	g.act(m, action.NewScript, "")
	const says = "glassraft 1\nsay {leader}\n"
	require.NoError(g.t, m.Update(app.EditorInput{Text: says, Caret: len(says)}))
	g.look(m)
	g.act(m, action.Share, "")
	g.look(m)

	const three = "glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize log-level=none\npropose 1 set x 1\nstabilize log-level=none\n"
	for _, line := range []string{ // an operator's actions
		"crash 3\nrestart 3 prevote=true checkquorum=true\n",
		"copy-disk 3\ncrash 3\nrestore-disk 3\ncrash 2\nrestore-disk 2 copy=1\n",
		"copy-disk 3\ncopy-disk 2\npropose 1 set x 2\nprocess-ready 1\nstabilize log-level=none\ncrash 3\nrestore-disk 3\n",
		"crash 3\nforce-new-cluster 3\n",
		"propose 1 set x 2\nprocess-ready 1\ncrash 1\nforce-new-cluster 1\n",
		"propose 1 set x 2\npropose 1 set x 3\nprocess-ready 1\ncrash 1\nforce-new-cluster 1\n",
		"copy-disk 3\ncampaign 3\nprocess-ready 3\ncrash 3\nrestore-disk 3\n",
		"copy-disk 3\ncampaign 3\nstabilize log-level=none\ncrash 3\nrestore-disk 3\n",
	} {
		m := g.page()
		require.NoError(g.t, m.Session.Load(three+line))
		end := m.Session.Frame.Event
		require.NoError(g.t, m.Seek(max(end-strings.Count(line, "\n"), 1)))
		g.through(m, end)
	}
}

// lessonTexts returns all texts of the lessons.
func lessonTexts(t *testing.T) map[string]bool {
	all := map[string]bool{}
	for _, l := range web.Lessons() {
		lesson, err := script.Parse(l.Text)
		require.NoError(t, err)
		maps.Copy(all, textsOf(t, lesson))
	}
	return all
}

// emptyForm matches a text in the form for translators, with no translation yet.
var emptyForm = regexp.MustCompile(`(?m)^(\S+ )(.*)\n= \n`)

// textsOf returns all texts of a lesson. It also checks that a translation into English leaves them unchanged.
func textsOf(t *testing.T, lesson *script.File) map[string]bool {
	said, err := script.Translate(lesson, emptyForm.ReplaceAllString(script.Words(lesson), "$1$2\n= $2\n"))
	require.NoError(t, err)
	all := map[string]bool{}
	for text, same := range said {
		require.Equal(t, text, same)
		all[text] = true
	}
	runner, err := script.NewRunner(lesson)
	require.NoError(t, err)
	for o, more := runner.Step(); more; o, more = runner.Step() { // the same texts with their values
		for _, text := range (script.Say{Text: o.Said}).Paragraphs() {
			all[text] = true
		}
	}
	return all
}
