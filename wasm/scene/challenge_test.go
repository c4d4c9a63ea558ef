package scene_test

import (
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/challenge"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/scene"
	"glassraft/wasm/shape"
	"glassraft/wasm/stage"
	"glassraft/web"
)

func twoLeaders(t *testing.T) *app.Model {
	text, err := os.ReadFile("../challenge/testdata/two-leaders.txt")
	require.NoError(t, err)
	m := page(t, 3)
	require.NoError(t, m.Load(string(text)))
	return m
}

// visitChallengeScreens calls look for each screen of a challenge.
func visitChallengeScreens(t *testing.T, look func(*app.Model)) {
	m := twoLeaders(t)
	m.Appearance.ReducedMotion = false
	do := func(acts ...string) {
		for _, act := range acts {
			id, arg, _ := strings.Cut(act, " ")
			require.NoError(t, m.Update(app.Act{ID: action.ID(id), Arg: arg}), act)
			look(m)
		}
	}
	do("select 1", "move campaign 1", "message-next", "deselect", "hand-in", "challenge-hint", "move-list", "move-list", "impossible", "impossible-reason 1", "impossible-check", "deselect",
		"move crash 2", "move-undo", "share", "close", "move campaign 3", "move drop 1>3", "move deliver 1>2", "move deliver 3>2", "move deliver 2>1",
		"move deliver 2>3", "replay-best", "move-redo", "replay-end", "replay-rules", "move-to 5", "move-to 7", "replay-end")
	require.NoError(t, m.Load(m.Challenges.Attempt().Result("Kim")))
	do("move-undo", "share", "close", "free-play")
}

func TestAChallengesScreensAreWellFormed(t *testing.T) {
	t.Parallel()
	var painter scene.Painter
	l := listsOfPatch(t)
	visitChallengeScreens(t, func(m *app.Model) {
		s := scene.Draw(m)
		requireSame(t, s.All(), painter.Draw(m).All())
		wellFormed(t, l, s)
		controlsMeanSomething(t, s)
		labelsSaySomething(t, s)
	})
}

// withAttr returns the elements that have an attribute with a value; "" stands for any value.
func withAttr(s shape.Scene, name, value string) []shape.Element {
	return slices.DeleteFunc(s.All(), func(e shape.Element) bool { return attr(e, name) == "" || value != "" && attr(e, name) != value })
}

// messageTargets returns the box in which each message of a challenge can be clicked.
func messageTargets(t *testing.T, s shape.Scene) (boxes []stage.Box) {
	for _, e := range withAttr(s, "data-testid", "message") {
		sender, _ := find(s, e.Parent)
		target, _ := find(s, e.Parent+".target")
		x, y := place(t, sender)
		dx, dy := place(t, e)
		boxes = append(boxes, stage.BoxAround(stage.Pixel{X: x + dx, Y: y + dy}, number(t, attr(target, "width"))-0.5, number(t, attr(target, "height"))-0.5))
	}
	return boxes
}

func requireApart(t *testing.T, boxes []stage.Box, size stage.Size, name string) {
	for i, box := range boxes {
		require.False(t, slices.ContainsFunc(boxes[:i], box.Overlaps), "%s: message %d covers another", name, i)
		require.GreaterOrEqual(t, min(box.Right-box.Left, box.Bottom-box.Top), 23.5, name)
		require.Less(t, box.Distance(stage.Pixel{X: size.Width / 2, Y: size.Height / 2}), size.Width/2, name)
	}
}

// phoneStage is the size of a challenge's stage on a phone.
var phoneStage = stage.Size{Width: 390, Height: 390}

func TestEveryChallengeCanBeSolvedOnAPhonesStage(t *testing.T) {
	t.Parallel()
	for i, c := range web.Challenges() {
		if testing.Short() && i%5 != 0 {
			continue
		}
		m := page(t, 3)
		require.NoError(t, m.Update(app.Resize{Root: "stage", Size: phoneStage}))
		require.NoError(t, m.Load(c.Text))
		s := m.Challenges.Mode()
		if s.Challenge.Quiz != nil || s.Challenge.IsImpossible() {
			continue
		}
		for _, text := range s.Challenge.Solution {
			name := c.Name + ": " + text
			if j := slices.IndexFunc(s.Moves, func(move challenge.Move) bool { return move.Text == text }); j >= 0 {
				piece := s.Moves[j].Message.String()
				if s.Moves[j].Node != 0 {
					piece = strconv.Itoa(int(s.Moves[j].Node))
				}
				require.NoError(t, m.Update(app.PointAt{Name: piece}))
				picture := scene.Draw(m)
				require.Len(t, withAttr(picture, "data-arg", text), 1, name)
				requireApart(t, messageTargets(t, picture), phoneStage, name)
			}
			require.NoError(t, m.Update(app.Act{ID: action.MakeMove, Arg: text}), name)
			require.Len(t, withAttr(scene.Draw(m), "data-focus", ""), 1, "%s: the focus needs a place", name)
		}
		require.Equal(t, challenge.Solved, m.Challenges.Attempt().Verdict(), c.Name)
		if m.Session.RulesOff() != 0 {
			require.NoError(t, m.Update(app.Act{ID: action.ReplayWithRules}), c.Name)
			require.Contains(t, textIn(scene.Draw(m), "challenge.said"), "Here the rule stops you.", c.Name)
		}
	}
}

func TestMessagesOnACrowdedStageHavePlacesOfTheirOwn(t *testing.T) {
	t.Parallel()
	m := page(t, 3)
	require.NoError(t, m.Update(app.Resize{Root: "stage", Size: phoneStage}))
	require.NoError(t, m.Load("glassraft 1\nchallenge Wait.\nadd-nodes 5 voters=(1,2,3,4,5)\nreach Never | term = 99\nallow campaign any\nallow deliver any\n"))
	for _, node := range "112345" {
		require.NoError(t, m.Do("campaign "+string(node)))
	}
	boxes := messageTargets(t, scene.Draw(m))
	require.Len(t, boxes, 24)
	requireApart(t, boxes, phoneStage, "24 messages")
	require.Empty(t, withAttr(scene.Draw(m), "data-testid", "timer.1"))
}

func TestADeliveredMessageFliesAndADroppedOneFades(t *testing.T) {
	t.Parallel()
	for verb, moves := range map[string]bool{"deliver": true, "drop": false} {
		m := twoLeaders(t)
		m.Appearance.ReducedMotion = false
		require.NoError(t, m.Do("campaign 1"))
		before := withAttr(scene.Draw(m), "data-link", "1>2")[0]
		require.NoError(t, m.Do(verb+" 1>2"))
		after, stays := find(scene.Draw(m), before.Key)
		require.True(t, stays, verb)
		require.Contains(t, attr(after, "class"), "arriving")
		require.Empty(t, attr(after, "tabindex"))
		require.Equal(t, moves, attr(before, "transform") != attr(after, "transform"), verb)
	}
}

func TestAnUnfinishedAttemptIsHandedIn(t *testing.T) {
	t.Parallel()
	m := page(t, 3)
	require.NoError(t, m.Load("glassraft 1\nchallenge Wait.\nadd-nodes 5 voters=(1,2,3,4,5)\ncrash 5\nreach Never | term = 99\nallow campaign any\nallow deliver any\n"))
	require.NoError(t, m.Do("campaign 1"))
	s := scene.Draw(m)
	require.Equal(t, "vote? →S4", textIn(s, withAttr(s, "data-link", "1>4")[0].Key))
	require.Contains(t, attr(withAttr(s, "data-link", "1>5")[0], "class"), "faded")
	require.Empty(t, withAttr(s, "data-testid", "result-link"))
	for _, id := range []action.ID{action.HandIn, "share"} {
		require.NoError(t, m.Update(app.Act{ID: id}))
		s = scene.Draw(m)
		require.Len(t, withAttr(s, "data-testid", "result-link"), 1, id)
		require.Len(t, withAttr(s, "class", "primary"), 1, id)
		require.Equal(t, string(action.CopyResult), attr(withAttr(s, "class", "primary")[0], "data-act"), id)
	}
}

func TestAWinIsCelebratedAndItsReplayLeadsOn(t *testing.T) {
	t.Parallel()
	m := page(t, 3)
	m.Course.Challenges = []web.Challenge{{Name: "a", Number: 1, Text: twoLeaders(t).Challenges.Source().Text}, {Name: "b", Number: 2}}
	require.NoError(t, m.Update(app.Act{ID: action.OpenChallenge, Arg: "a"}))
	for _, move := range m.Challenges.Mode().Challenge.Solution {
		require.Empty(t, withAttr(scene.Draw(m), "data-testid", "challenge-celebration"))
		require.NoError(t, m.Do(move))
	}
	s := scene.Draw(m)
	require.Len(t, withAttr(s, "data-testid", "challenge-celebration"), 1)
	require.Contains(t, textIn(s, "safety.badge"), "Election Safety violated")
	require.NoError(t, m.Update(app.Act{ID: action.ReplayWithRules}))
	require.NoError(t, m.Update(app.Act{ID: action.GoToMove, Arg: "6"}))
	s = scene.Draw(m)
	require.Contains(t, textIn(s, withAttr(s, "data-testid", "challenge-task")[0].Key), "The rule is on again.")
	require.Equal(t, "Next challenge", textIn(s, "challenge.main"))
}

func TestASecondVoteIsCalledThat(t *testing.T) {
	t.Parallel()
	m := twoLeaders(t)
	for _, move := range []string{"campaign 1", "campaign 3", "deliver 1>2", "deliver 3>2"} {
		require.NoError(t, m.Do(move))
	}
	s := scene.Draw(m)
	require.Contains(t, textIn(s, "safety.badge"), "S2 voted twice in a term")
	require.NotContains(t, textIn(s, "challenge.said"), "Monotonic")
	require.Empty(t, withAttr(s, "data-testid", "challenge-violated"))
}
