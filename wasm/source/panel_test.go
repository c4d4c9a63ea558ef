package main

import (
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/wasm/picture/panels"
	"glassraft/wasm/source/guide"
	"glassraft/wasm/source/mirror"
	"glassraft/wasm/source/panel"
	"glassraft/wasm/source/probe"
	"glassraft/wasm/vdom"
)

// panelUser uses the panel as a user does: by what it draws.
type panelUser struct {
	*testing.T
	model    panel.Model
	history  *history.History
	events   []history.EventID
	scene    vdom.Scene
	elements []vdom.Element
	patch    []byte // the latest one
}

func newPanelUser(t *testing.T, h *history.History) *panelUser {
	return &panelUser{T: t, history: h, events: slices.Clone(h.Line())}
}

// openAtDecision shows the first event of a lesson that this function decides.
func openAtDecision(t *testing.T, lesson, function string) *panelUser {
	u := newPanelUser(t, playLesson(t, lesson))
	for _, id := range u.events {
		if e := record(t, u.history, id); e.Event.Kind() == core.KindDeliver {
			if line := guide.Decision(e); line != nil && line.In.Function.Name == function {
				u.show(u.viewOf(id))
				return u
			}
		}
	}
	require.FailNow(t, "no event is decided by "+function)
	return nil
}

func (u *panelUser) viewOf(id history.EventID) panel.View {
	return panel.View{History: u.history, Event: id, End: u.events[len(u.events)-1], Fingerprint: u.history.Fingerprint(id)}
}

func (u *panelUser) show(v panel.View) {
	u.model.Show(v)
	u.draw()
}

func (u *panelUser) do(command, argument string) {
	u.model.Do(command, argument)
	u.draw()
}

// draw draws the panel, and checks what patch.js and a screen reader rely on.
func (u *panelUser) draw() {
	next := u.model.Draw()
	u.patch, u.scene, u.elements = vdom.Patch(u.scene, next), next, next.All()
	hasText := map[string]bool{panel.Root: false}
	for _, e := range u.elements {
		if _, taken := hasText[e.Key]; taken || !strings.HasPrefix(e.Key, panel.Root+".") {
			u.Fatalf("the key %s is taken or foreign", e.Key)
		}
		if text, exists := hasText[e.Parent]; text || !exists {
			u.Fatalf("the parent of %s is missing or has text", e.Key)
		}
		hasText[e.Key] = e.Text != ""
	}
	require.Len(u, u.all("data-source-home", "true"), 1)
	if tree := u.all("role", "tree"); len(tree) > 0 && attrOf(tree[0], "aria-activedescendant") != "" {
		require.Equal(u, attrOf(tree[0], "aria-activedescendant"), attrOf(u.one("aria-selected", "true"), "id"))
	}
}

func attrOf(e vdom.Element, name string) string {
	for _, a := range e.Attrs {
		if a.Name == name {
			return a.Value
		}
	}
	return ""
}

func (u *panelUser) all(name, value string) (list []vdom.Element) {
	for _, e := range u.elements {
		if attrOf(e, name) == value {
			list = append(list, e)
		}
	}
	return list
}

func (u *panelUser) one(name, value string) vdom.Element {
	u.Helper()
	list := u.all(name, value)
	require.NotEmpty(u, list, "no element has %s=%s", name, value)
	return list[0]
}

// textOf returns the texts in an element, with a space between them.
func (u *panelUser) textOf(outer vdom.Element) string {
	inside, text := map[string]bool{outer.Key: true}, outer.Text
	for _, e := range u.elements {
		if inside[e.Parent] {
			inside[e.Key], text = true, text+" "+e.Text
		}
	}
	return strings.Join(strings.Fields(text), " ")
}

func (u *panelUser) text(testID string) string { return u.textOf(u.one("data-testid", testID)) }

func (u *panelUser) click(e vdom.Element) { u.do(attrOf(e, "data-source"), attrOf(e, "data-arg")) }

func (u *panelUser) press(keys ...string) {
	for _, key := range keys {
		u.do("key", key)
	}
}

func (u *panelUser) pressInTree(keys ...string) {
	for _, key := range keys {
		u.do(attrOf(u.one("role", "tree"), "data-source-key-command"), key)
	}
}

func (u *panelUser) function() string { return strings.Fields(u.text("source-place"))[1] }

func (u *panelUser) line() string { return attrOf(u.one("aria-current", "step"), "data-line") }

func TestPanelOpensAtTheDecision(t *testing.T) {
	u := openAtDecision(t, "a-write", "raftLog.maybeCommit")
	require.Equal(t, "log.go raftLog.maybeCommit", u.text("source-place"))
	require.Equal(t, "raftLog.maybeCommit decides", u.textOf(u.one("aria-selected", "true")))
	require.Equal(t, "Calls on S1", attrOf(u.one("role", "tree"), "aria-label"))
	require.Contains(t, u.text("source-card"), "1 ≠ 0 true")
	require.Contains(t, u.text("source-rule"), "Commit by majority, in your term")
	require.Equal(t, "Figure 2", u.one("data-arg", panels.TabReference).Text)
	require.Equal(t, "Lesson", u.one("data-arg", "figure-8-overwritten").Text)
	require.Contains(t, u.textOf(u.one("class", "ran")), "at = {term:1 index:1}")
	require.NotEmpty(t, u.all("class", "in1 c prose"), "the function's comment is missing")
	require.Len(t, u.all("class", "ran"), 4)

	u.click(u.one("data-testid", "source-licence"))
	require.Contains(t, u.text("source"), "Apache License")
	require.Contains(t, u.text("source"), "etcd/raft "+probe.Library().Version)
}

func TestPanelSteps(t *testing.T) {
	u := openAtDecision(t, "a-write", "raftLog.maybeCommit")
	decided := u.line()
	u.press("ArrowDown")
	require.NotEqual(t, decided, u.line())
	require.Less(t, len(u.patch), 2000)
	u.press("ArrowUp")
	require.Equal(t, decided, u.line())

	u.press("i")
	require.Equal(t, "raftLog.matchTerm", u.function())
	u.press("o")
	require.Equal(t, decided, u.line())
	u.press("i")
	require.Equal(t, "raftLog.maybeCommit", u.function(), "a call that was left is not entered again")
	u.click(u.all("class", "ran")[1])
	require.Equal(t, decided, u.line())

	// A small call has a row while it is selected.
	u.click(u.one("data-testid", "source-enter"))
	u.press("i")
	require.Equal(t, "raftLog.term", u.function())
	rows := len(u.all("role", "treeitem"))
	u.press("o")
	require.Len(t, u.all("role", "treeitem"), rows-1)
	u.click(u.one("data-testid", "source-small"))
	require.Greater(t, len(u.all("role", "treeitem")), rows)

	u.press("o", "o", "o")
	require.Equal(t, "stepLeader", u.function())
	require.Less(t, len(u.patch), 60_000)
	folds := u.all("class", "source-folded")
	u.click(folds[0])
	require.Len(t, u.all("class", "source-folded"), len(folds)-1)
	u.click(u.one("data-testid", "source-whole"))
	u.one("data-line", "1")

	u.press("o", "o")
	require.Equal(t, "true", attrOf(u.one("data-testid", "source-step-out"), "aria-disabled"))
}

func TestPanelTreeKeys(t *testing.T) {
	u := openAtDecision(t, "a-write", "raftLog.maybeCommit")
	for _, step := range []struct{ key, function, expanded string }{
		{"ArrowLeft", "raftLog.maybeCommit", "false"},
		{"ArrowRight", "raftLog.maybeCommit", "true"},
		{"ArrowRight", "raftLog.matchTerm", ""},
		{"ArrowDown", "raftLog.commitTo", ""},
		{"ArrowLeft", "raftLog.maybeCommit", "true"},
		{"Home", "RawNode.Step", "true"},
		{"ArrowUp", "RawNode.Step", "true"},
		{"ArrowDown", "raft.Step", "true"},
	} {
		u.pressInTree(step.key)
		require.Equal(t, step.function, u.function(), step.key)
		require.Equal(t, step.expanded, attrOf(u.one("aria-selected", "true"), "aria-expanded"), step.key)
	}
	u.click(u.one("class", "toggle"))
	require.Equal(t, "RawNode.Step", u.function(), "closing a call moves the selection out of it")
	u.pressInTree("Enter")
	require.NotEmpty(t, attrOf(u.one("data-testid", "source-listing"), "data-focus"))
}

func TestPanelKeepsItsPlaceInTheSameEvent(t *testing.T) {
	u := newPanelUser(t, playLesson(t, "first-election"))
	u.show(u.viewOf(u.events[11]))
	row := u.one("role", "treeitem")
	u.press("ArrowDown")
	u.show(u.viewOf(u.events[11]))
	require.Equal(t, "[]", string(u.patch))

	u.show(u.viewOf(u.events[12]))
	u.click(row)
	require.Equal(t, "[]", string(u.patch), "a click from the event before is ignored")
}

func TestPanelShowsSkippedConditionsAndInterventions(t *testing.T) {
	u := newPanelUser(t, playLesson(t, "first-election"))
	u.show(u.viewOf(u.events[14]))
	u.do(mirror.CommandRule, "one-vote")
	for range 5 {
		if !strings.Contains(u.text("source-listing"), "not evaluated") {
			u.press("ArrowUp")
		}
	}
	require.Contains(t, u.text("source-card"), "not evaluated")

	require.Empty(t, u.all("data-testid", "source-intervention"))
	routine := u.one("data-testid", "source-routine")
	u.click(u.elements[slices.IndexFunc(u.elements, func(e vdom.Element) bool { return e.Parent == routine.Key && e.Tag == "button" })])
	require.Contains(t, u.text("source-intervention"), "random timeout")

	u.do(mirror.CommandRule, "commit")
	require.Equal(t, strconv.Itoa(guide.LineOf("commit").Line), u.line())
	require.Equal(t, "This line didn’t run in this event.", u.text("source-not-run"))
	require.Empty(t, u.all("class", "ran"))
}

func TestPanelSaysWhyItShowsNoLines(t *testing.T) {
	u := newPanelUser(t, play(t, "glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\ncrash 2\n"))
	campaign, crash := u.events[len(u.events)-2], u.events[len(u.events)-1]
	for want, change := range map[string]func(*panel.View){
		"Nothing has happened": func(v *panel.View) { v.Event = history.Start },
		"Make a move":          func(v *panel.View) { v.Event, v.Locked = history.Start, true },
		"Pause the run":        func(v *panel.View) { v.Playing = true },
		"7 events are left":    func(v *panel.View) { v.Behind = 7 },
		"something different":  func(v *panel.View) { v.Fingerprint = u.history.Fingerprint(crash) },
		"the driver’s job":     func(v *panel.View) { *v = u.viewOf(crash) },
	} {
		v := u.viewOf(campaign)
		u.show(v)
		require.NotEmpty(t, u.all("class", "ran"))
		change(&v)
		u.show(v)
		require.Contains(t, u.text("source-absence"), want)
		require.Empty(t, u.all("role", "treeitem"), want)
		require.Empty(t, u.all("class", "ran"), want)
	}
}

func TestPanelShowsAPanic(t *testing.T) {
	u := newPanelUser(t, play(t, "glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\ncrash 3\nwipe-disk 3\nrestart 3\ntick-heartbeat 1\nstabilize\n"))
	i := slices.IndexFunc(u.events, func(id history.EventID) bool {
		return record(t, u.history, id).Effects.First(core.KindNodePanicked) != nil
	})
	require.Positive(t, i)
	u.show(u.viewOf(u.events[i]))
	require.Contains(t, u.text("source-panic"), "goes down with this panic")
	require.Contains(t, u.text("source-intervention"), "Glassraft catches the panic")
}

func TestPanelSaysThatTheLimitWasReached(t *testing.T) {
	h := play(t, "glassraft 1\nadd-nodes 1 voters=(1)\ncampaign 1\nstabilize\n")
	_, err := h.Do(core.Tick{Node: 1, Count: 10_000})
	require.NoError(t, err)
	u := newPanelUser(t, h)
	u.show(u.viewOf(h.At()))
	require.Contains(t, u.text("source-limit"), "limit of 100000 steps")
	require.Len(t, u.all("role", "treeitem"), 120)
	u.pressInTree("End")
	require.Contains(t, u.text("source"), "Earlier calls")
	require.NotContains(t, u.text("source"), "Later calls")
}

// Rows are only an arrangement of the file: none of its text is lost or changed, apart from the marks that begin the lines of joined comments.
func TestPanelShowsTheFileUnchanged(t *testing.T) {
	u := openAtDecision(t, "a-write", "raftLog.maybeCommit")
	u.do(mirror.CommandRule, "snapshot")
	u.click(u.one("data-testid", "source-whole"))
	var shown strings.Builder
	for _, g := range u.scene[1:] {
		for _, e := range g.Elements {
			if attrOf(g.Elements[0], "data-line") != "" && strings.HasPrefix(e.Key, g.Key()+"c") {
				shown.WriteString(e.Text)
			}
		}
	}
	bare := strings.NewReplacer("// > ", "", "/", "", " ", "", "\t", "", "\n", "").Replace
	require.NotRegexp(t, `// > [^/]* > `, shown.String())
	require.True(t, bare(guide.LineOf("snapshot").File.Text) == bare(shown.String()))
}

func TestPanelSurvivesAnyUse(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	keys := strings.Fields("ArrowUp ArrowDown ArrowLeft ArrowRight Home End Enter i i i o")
	u := newPanelUser(t, playLesson(t, "snapshot"))
	for range 200 {
		buttons := slices.DeleteFunc(slices.Clone(u.elements), func(e vdom.Element) bool {
			return slices.Contains([]string{"", "browse", "whole"}, attrOf(e, "data-source")) // A whole file takes long to check.
		})
		switch n := random.IntN(10); {
		case n == 0 || len(buttons) == 0:
			u.show(u.viewOf(u.events[random.IntN(len(u.events))]))
		case n == 1:
			u.do(attrOf(buttons[random.IntN(len(buttons))], "data-source"), []string{"", "-1", "0", "99999", "1.x"}[random.IntN(5)])
		case n < 5:
			u.click(buttons[random.IntN(len(buttons))])
		case n < 7 && len(u.all("role", "tree")) > 0:
			u.pressInTree(keys[random.IntN(len(keys))])
		default:
			u.press(keys[random.IntN(len(keys))])
		}
	}
}

func TestThePanelOpensAtTheDecisionAboutOneFollower(t *testing.T) {
	const behind = "glassraft 1\nconfig inflight=1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\npropose 1 set x 1\nstabilize 1 3\n"
	for _, row := range []struct {
		last     string
		follower core.NodeID
		want     string
	}{
		{"propose 1 set x 2", 2, "pr.IsPaused()"},
		{"propose 1 set x 2", 3, "r.send("},
		{"propose 1 set x 2\ndeliver-msgs drop=(2)\ntick-heartbeat 1\nprocess-ready 1\ndeliver-msgs 2\nprocess-ready 2\ndeliver-msgs 1", 2, "pr.Inflights.Full()"},
	} {
		u := newPanelUser(t, playStrictly(t, behind+row.last+"\n"))
		v := u.viewOf(u.history.At())
		v.Rule, v.Follower = "replicate", row.follower
		u.show(v)
		require.Contains(t, u.textOf(u.one("aria-current", "step")), row.want)
		u.do(mirror.CommandRule, v.Rule)
		require.Contains(t, u.textOf(u.one("aria-current", "step")), row.want, "the link from Why leads there too")
	}
}
