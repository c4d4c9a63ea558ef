package scene_test

import (
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"unicode"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/dialog"
	"glassraft/wasm/app/dispatch"
	"glassraft/wasm/app/session"
	"glassraft/wasm/lesson/intro"
	"glassraft/wasm/scene"
	"glassraft/wasm/shape"
	"glassraft/wasm/share"
	"glassraft/wasm/ui"
	"glassraft/web"
)

func TestRootsStandInTheDocument(t *testing.T) {
	t.Parallel()
	index, err := web.Files.ReadFile("src/index.html")
	require.NoError(t, err)
	var roots []string
	for _, m := range regexp.MustCompile(`data-root="([^"]*)"`).FindAllStringSubmatch(string(index), -1) {
		roots = append(roots, m[1])
	}
	require.ElementsMatch(t, append([]string{"source"}, rootKeys...), roots, "wasm/source/panel draws the first")
}

// wellFormed checks what patch.js and Patch rely on.
func wellFormed(t require.TestingT, l lists, s shape.Scene) {
	known := map[string]*shape.Element{}
	for _, key := range rootKeys {
		known[key] = &shape.Element{Key: key}
	}
	all := s.All()
	for i := range all {
		e := &all[i]
		if e.Parent == "" {
			require.Contains(t, rootKeys, e.Key)
			continue
		}
		require.Nil(t, known[e.Key], "there are two elements with the key %s", e.Key)
		require.NotNil(t, known[e.Parent], "%s comes before its parent", e.Key)
		require.Empty(t, known[e.Parent].Text, "the parent of %s also has text", e.Key)
		require.True(t, l.tags[e.Tag], "patch.js refuses <%s>", e.Tag)
		names := map[string]bool{}
		for _, a := range e.Attrs {
			require.True(t, l.allowsAttribute(a.Name), "patch.js refuses %s=", a.Name)
			require.False(t, names[a.Name], "%s has %s= twice", e.Key, a.Name)
			require.NotEmpty(t, a.Value, "%s of %s", a.Name, e.Key)
			names[a.Name] = true
		}
		known[e.Key] = e
	}
}

// repeated are the data-testids that several elements may share.
var repeated = []string{"quiz-source", "source-at", "story-item", "strip.number", "strip.leader", "strip.fork", "choice", "message", "violation", "match", "fork", "kept-run", "site-script", "lesson", "lesson-say", "lesson-choice", "lesson-section", "lesson-error", "script-word", "script-differs",
	"quiz-question", "quiz-verdict", "quiz-why", "quiz-hint", "quiz-step", "quiz-recap",
	"challenge-goal", "challenge-move", "challenge-step", "challenge-reason", "challenge-rule", "challenge-hint-text", "challenge-onward", "challenge-popover"}

var knownActions = sync.OnceValue(func() map[action.ID]bool {
	m, err := app.New(core.Defaults(), 1)
	if err != nil {
		panic(err)
	}
	known := map[action.ID]bool{}
	for _, a := range m.Dispatcher.All() {
		known[a.ID] = true
	}
	return known
})

// controlsMeanSomething checks everything that users can press or fill in.
func controlsMeanSomething(t require.TestingT, s shape.Scene) {
	testids, ids := map[string]bool{}, map[string]bool{"dialog-title": true}
	all := s.All()
	for _, e := range all {
		if id := attr(e, "id"); id != "" {
			require.True(t, !ids[id] || id == "dialog-title", "there are two elements with the id %q", id)
			ids[id] = true
		}
	}
	for _, e := range all {
		if id := attr(e, "data-testid"); id != "" && !slices.Contains(repeated, id) && !strings.HasPrefix(id, "mark.") {
			require.False(t, testids[id], "there are two elements with the data-testid %q", id)
			testids[id] = true
		}
		for _, name := range []string{"aria-describedby", "aria-activedescendant"} {
			if id := attr(e, name); id != "" {
				require.True(t, ids[id], "%s of %s names %q, which is not there", name, e.Key, id)
			}
		}
		role := attr(e, "role")
		presses := e.Tag == "button" || role == "button" || role == "option" || e.Tag == "td"
		for _, name := range []string{"data-act", "data-change"} {
			if act := attr(e, name); act != "" {
				require.True(t, knownActions()[action.ID(act)], "%s is for the unknown action %q", e.Key, act)
				require.True(t, presses || e.Tag == "select", "%s can only be pressed with the mouse", e.Key)
			}
		}
		submits := attr(e, "type") == "submit"
		switch {
		case e.Tag == "button":
			require.True(t, submits || attr(e, "type") == "button", e.Key)
			require.True(t, submits || attr(e, "data-act") != "", e.Key)
		case role == "button":
			require.Equal(t, "0", attr(e, "tabindex"), "%s is out of reach of the keyboard", e.Key)
		case role == "option":
			require.NotEmpty(t, attr(e, "aria-selected"), e.Key)
		case role == "listbox":
			require.True(t, attr(e, "tabindex") == "0" || e.Key == "palette.list", "%s is out of reach of the keyboard", e.Key)
		}
		fills := e.Tag == "input" || e.Tag == "select"
		if fills {
			require.True(t, attr(e, "data-input") != "" || attr(e, "data-change") != "" || attr(e, "readonly") != "", "%s fills in no field", e.Key)
		}
		if presses && e.Tag != "td" || fills {
			require.True(t, strings.ContainsFunc(nameOf(s, e), unicode.IsLetter) || attr(e, "data-act") == "select-entry", "%s has no name for screen readers", e.Key)
		}
	}
}

// labelsSaySomething checks that every element that needs text has some.
func labelsSaySomething(t require.TestingT, s shape.Scene) {
	full := map[string]bool{}
	for _, e := range s.All() {
		full[e.Parent] = true
	}
	for _, e := range s.All() {
		if !full[e.Key] && !wordless(e) {
			require.NotEmpty(t, strings.TrimSpace(e.Text), "%s <%s>", e.Key, e.Tag)
		}
	}
}

// nameOf returns the accessible name of a control.
func nameOf(s shape.Scene, e shape.Element) string {
	if label := attr(e, "aria-label"); label != "" {
		return label
	}
	if e.Tag == "button" && e.Text != "" { // An element with text has no children.
		return e.Text
	}
	of := e.Key
	if e.Tag == "input" || e.Tag == "select" {
		if around, ok := find(s, e.Parent); ok && around.Tag == "label" {
			of = around.Key
		}
	}
	return textIn(s, of)
}

// textIn returns the text of an element and of everything inside it.
func textIn(s shape.Scene, key string) string {
	inside := map[string]bool{key: true} // parents come before their children
	text := ""
	for _, g := range s {
		for _, e := range g.Elements {
			if inside[e.Key] || inside[e.Parent] {
				inside[e.Key] = true
				text += e.Text
			}
		}
	}
	return text
}

// wordless reports whether an element may be without text.
func wordless(e shape.Element) bool {
	switch e.Tag {
	case "svg:text", "svg:title":
		return false
	case "input", "textarea", "tbody", "select", "progress":
		return true
	case "td":
		return attr(e, "class") == "none" || attr(e, "class") == ""
	case "span":
		shape, _, _ := strings.Cut(attr(e, "class"), " ")
		return slices.Contains([]string{"was", "now", "band", "tray", "box", "lid", "slab", "lesson-mark", "tick"}, shape)
	case "div", "dl": // an empty list
		return attr(e, "role") == "listbox" || e.Key == "why.text" || e.Key == "script.words" || attr(e, "class") == "facts" ||
			strings.HasPrefix(e.Key, "quiz.picture.") || // a shape in an image that has a label
			attr(e, "class") == "outcome" // a live region of a challenge
	case "p":
		return e.Key == "share.state" || e.Key == "quiz.status" // a live region, which is empty at first
	case "dd", "code", "dt":
		return strings.HasPrefix(e.Key, "machine.")
	}
	return strings.HasPrefix(e.Tag, "svg:") || e.Parent == ""
}

// Every action with a label has a button or a menu item wherever it applies,
// and is in the palette. The help lists every key.
func TestEveryActionCanBeReachedOnThePage(t *testing.T) {
	t.Parallel()
	reached := map[action.ID]bool{}
	look := func(m *app.Model) {
		for _, e := range scene.Draw(m).All() {
			reached[action.ID(attr(e, "data-up"))], reached[action.ID(attr(e, "data-down"))] = true, true
			id := action.ID(attr(e, "data-act") + attr(e, "data-change"))
			a, ok := m.Dispatcher.ByID(id)
			if !ok {
				continue
			}
			reached[id] = true
			if strings.HasPrefix(e.Key, "button.") || strings.HasPrefix(e.Key, "menu."+action.MenuOf(id)+"."+string(id)) {
				require.Equal(t, !a.Enabled(), attr(e, "aria-disabled") == "true", e.Key)
				require.Contains(t, attr(e, "title"), a.Help)
			}
		}
	}
	m := page(t, 3)
	look(page(t, 3)) // where the tour begins
	require.NoError(t, m.Update(app.Act{ID: action.TimelineLanes}))
	require.NoError(t, m.Do("add-clients 1"))
	until(t, m, hasLeader)
	until(t, m, hasMessages(2))
	for _, menu := range action.Menus {
		require.NoError(t, m.Update(app.Act{ID: action.ToggleMenu, Arg: menu.Name}))
		look(m)
		for _, a := range m.Dispatcher.All() {
			if action.MenuOf(a.ID) == menu.Name && menu.Name != action.ClusterMenu { // menus_test.go has that menu.
				e, ok := find(scene.Draw(m), "menu."+menu.Name+"."+string(a.ID))
				require.True(t, ok, "%s is not in its menu", a.ID)
				if a.MenuTestID != "" {
					require.Equal(t, "menu."+a.MenuTestID+"."+string(a.ID), attr(e, "data-testid"))
				}
			}
		}
	}
	require.NoError(t, m.Update(app.Act{ID: action.ToggleMenu, Arg: "View"})) // closes it
	for _, act := range []app.Act{{ID: "select", Arg: "1"}, {ID: "crash"}, {ID: "restart"}, {ID: "pause"}, {ID: "resume"}, {ID: "deselect"}, {ID: "select-message"}, {ID: "hold"}, {ID: "deselect"}, {ID: "tab", Arg: "figure-2"}, {ID: "source"}, {ID: "source"}, {ID: "palette"}} {
		require.NoError(t, m.Update(act))
		look(m)
	}
	for _, a := range m.Dispatcher.All() { // The palette offers each action of the cluster by its label, whenever it is possible.
		if slices.ContainsFunc(m.Commands.Actions(), func(c action.Action) bool { return c.ID == a.ID }) && a.Label != "" {
			require.NoError(t, m.Update(app.Input{Field: dialog.QueryField, Text: a.Label}))
			reached[a.ID] = true
			require.Equal(t, a.Enabled(), slices.ContainsFunc(m.Dispatcher.Matches(), func(o dispatch.Match) bool { return o.Action.ID == a.ID }), a.ID)
		}
	}
	require.NoError(t, m.Update(app.Act{ID: action.CloseDialog}))
	require.NoError(t, m.Update(app.Act{ID: action.StartIntro}))
	for m.Intro.Turn() != intro.TurnLeave {
		look(m)
		require.NoError(t, m.Update(app.Act{ID: action.LessonNext}))
	}
	look(m)
	for _, act := range []app.Act{{ID: "share"}, {ID: "share-way", Arg: share.WayQRCode}, {ID: "share-way", Arg: share.WayHandout}, {ID: "close"}, {ID: "lessons"}, {ID: "course-close"}, {ID: "scripts"}, {ID: "close"}, {ID: "first-lesson"}, {ID: "lesson-next"}, {ID: "lesson-next"}, {ID: "tab", Arg: "script"}, {ID: "script-next"}, {ID: "crash", Arg: "1"}, {ID: "tab", Arg: "lesson"}, {ID: "tab", Arg: "script"}, {ID: "script-edit"}, {ID: "script-cancel"}, {ID: "script-close"}} {
		_ = m.Update(act) // The page must also be right after an action that is impossible.
		look(m)
	}
	visitChallengeScreens(t, look)
	require.NoError(t, m.Update(app.Act{ID: action.ShowHelp}))
	s := scene.Draw(m)
	elsewhere := []action.ID{
		"find-end",                                                         // search_test.go
		"lesson-hint",                                                      // lesson_test.go
		"challenge-edit", "challenge-keep-solution", "save-full-challenge", // course_test.go
		"course-clear", "open-challenge", // course_test.go
		"quiz-choose", "quiz-ask", "quiz-next", "quiz-back", "quiz-round", "quiz-again", "quiz-run", "quiz-source", // quiz_test.go
		"message-next", // only a key: challenge_test.go of wasm/app
		"close", "select-client", "deselect", "mend",
		"home",                                                           // index.html
		"open-kept", "forget-kept", "start-anew", "dismiss", "copy-link", // autosave_test.go and links_test.go of wasm/app
		"grade-choose", "grade-against", "grade-own", "grade-link", "grade-open", "grade-save", "grade-clear", // grades_test.go
		"logs-again", "logs-close", "logs-copy", "logs-copy-anonymous", "logs-passage", "logs-play", "logs-more", "logs-cluster", // report_test.go
		"open-script", "lesson-answer", "lesson-onward", "script-return", "script-complete", "script-load", "script-look", "branch", // script_test.go, the walks and tools/e2e
	}
	for _, a := range m.Dispatcher.All() {
		require.True(t, reached[a.ID] || a.Key != "" && a.Label != "" || slices.Contains(elsewhere, a.ID), "%s cannot be reached", a.ID)
		if a.Where != "" && a.Where != action.WhereMessage && a.Where != action.WhereNode {
			key := map[action.Where]string{
				action.WhereToolbar: "button.toolbar.", action.WhereBar: "button.menus.", action.WhereCluster: "button.context.", action.WhereTimeline: "button.timeline.tools.",
			}[a.Where]
			if root, atEnd := map[action.ID]string{action.First: ui.RootStripFirst, action.Last: ui.RootStripLast}[a.ID]; atEnd {
				key = "button." + root + "."
			}
			e, ok := find(s, key+string(a.ID))
			require.True(t, ok, a.ID)
			require.Equal(t, string(a.ID), attr(e, "data-testid"))
		}
		if a.Key != "" {
			e, ok := find(s, "help."+string(a.ID)+".text")
			require.True(t, ok, a.ID)
			require.Equal(t, a.Help, e.Text)
		}
	}
}

func TestHostileTextStaysText(t *testing.T) {
	t.Parallel()
	const hostile = `set x <img src=x onerror=alert(1)>`
	m := page(t, 3)
	until(t, m, hasLeader)
	n, _ := m.Session.Frame.Leader()
	require.NoError(t, m.Do(core.Propose{Node: n.ID, Request: hostile}.String()))
	proposed := scene.Draw(m).All()
	require.NoError(t, m.Forward(1))
	l := listsOfPatch(t)
	found := 0
	for _, e := range slices.Concat(proposed, scene.Draw(m).All()) {
		if strings.Contains(e.Text, "<img") {
			found++
		}
		require.True(t, e.Parent == "" || l.tags[e.Tag])
	}
	require.Positive(t, found)
}

// What users write may look like the key of another element.
func TestKeysStayApartWhateverIsWritten(t *testing.T) {
	t.Parallel()
	l := listsOfPatch(t)
	m := page(t, 3)
	require.NoError(t, m.Session.Load("glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize log-level=none\n"))
	names := []string{"a", "a.value", "a.was", "a.now", "a.what", "a.who", "a.wait", "none"}
	for _, name := range names { // branches that all begin at this event
		require.NoError(t, m.Do("propose 1 set x "+name))
		require.NoError(t, m.Back(1))
	}
	wellFormed(t, l, scene.Draw(m))
	for _, name := range names {
		require.NoError(t, m.Do("propose 1 set "+name+" 1"))
	}
	require.NoError(t, m.Do("stabilize log-level=none"))
	require.NoError(t, m.Update(app.Act{ID: action.SelectNode, Arg: "1"}))
	require.Len(t, m.Session.Frame.Nodes[0].Values, len(names))
	wellFormed(t, l, scene.Draw(m))
}

// A change that is not on a node says itself what it is about.
func TestChangeThatIsOnNoNode(t *testing.T) {
	t.Parallel()
	m := page(t, 3)
	require.NoError(t, m.Do("link loss=5%"))
	e, ok := find(scene.Draw(m), "why.change.0")
	require.True(t, ok)
	require.Equal(t, "every link", e.Text)
}

// A script can do more than the page has controls for.
func TestPageOfARunWithOperationsClientsAndFaults(t *testing.T) {
	t.Parallel()
	l := listsOfPatch(t)
	m := page(t, 3)
	require.NoError(t, m.Session.Load("glassraft 1\nconfig async-storage-writes=true durable-machine=true\nadd-nodes 3 voters=(1,2,3)\nadd-clients 2\nlink loss=5%\ncut 1 2\n"))
	groups := map[string]bool{}
	for i := range 300 {
		switch i {
		case 200:
			require.NoError(t, m.Do("pause 2"))
		case 250:
			require.NoError(t, m.Do("crash 3"))
		default:
			require.NoError(t, m.Forward(1))
		}
		for _, c := range m.Session.Choices() {
			groups[c.Group] = true
		}
		if i%10 == 0 {
			wellFormed(t, l, scene.Draw(m))
		}
	}
	require.Equal(t, map[string]bool{"S1": true, "S2": true, "S3": true, session.GroupClients: true}, groups)
}
