package draw_test

import (
	"math"
	"slices"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/challenge"
	"glassraft/tools/suite"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/picture/stage"
	"glassraft/wasm/scene"
	"glassraft/wasm/vdom"
	"glassraft/web"
)

func TestAChallengesScreensAreWellFormed(t *testing.T) {
	t.Parallel()
	var painter scene.Painter
	l := scenetest.ListsOfPatch(t)
	scenetest.VisitChallengeScreens(t, func(m *app.Model) {
		s := scene.Draw(m)
		scenetest.RequireSame(t, s.All(), painter.Draw(m).All())
		scenetest.WellFormed(t, l, s)
		scenetest.ControlsMeanSomething(t, s)
		scenetest.LabelsSaySomething(t, s)
	})
}

// messageTargets returns the box in which each message of a challenge can be clicked.
func messageTargets(t *testing.T, s vdom.Scene) (boxes []stage.Box) {
	for _, e := range scenetest.WithAttr(s, "data-testid", "message") {
		sender, _ := scenetest.Find(s, e.Parent)
		target, _ := scenetest.Find(s, e.Parent+".target")
		x, y := scenetest.Place(t, sender)
		dx, dy := scenetest.Place(t, e)
		boxes = append(boxes, stage.BoxAround(stage.Pixel{X: x + dx, Y: y + dy}, scenetest.Number(t, scenetest.Attr(target, "width"))-0.5, scenetest.Number(t, scenetest.Attr(target, "height"))-0.5))
	}
	return boxes
}

func requireApart(t *testing.T, boxes []stage.Box, size stage.Size, name string) {
	for i, box := range boxes {
		require.False(t, slices.ContainsFunc(boxes[:i], box.Overlaps), "%s: message %d covers another", name, i)
		require.GreaterOrEqual(t, math.Round(10*min(box.Right-box.Left, box.Bottom-box.Top))/10, 23.5, name)
		require.True(t, box.Inside(size), "%s: %v is outside %v", name, box, size)
	}
}

// phoneStage is the size of a challenge's stage on a phone.
var phoneStage = stage.Size{Width: 390, Height: 412}

// fitPhone gives a challenge the stage that it has on a phone, and returns how far it reaches in the picture's units.
func fitPhone(t *testing.T, m *app.Model) stage.Size {
	size := phoneStage
	m.Window.Narrow = true
	require.NoError(t, m.Update(app.Resize{Root: "stage", Size: size}))
	view := m.Stage.Plan().View
	return stage.Size{Width: view.Right, Height: view.Bottom}
}

func TestAPhoneDrawsAnArrowForEveryMessage(t *testing.T) {
	t.Parallel()
	m := pagetest.InChallenge(t, "campaign 1")
	messages := m.Session.Frame.Messages
	fitPhone(t, m)
	require.Len(t, scenetest.Drawn(scene.Draw(m), "arrow."), len(messages))
}

func TestEveryChallengeCanBeSolvedOnAPhonesStage(t *testing.T) {
	t.Parallel()
	for i, c := range web.Challenges() {
		if !suite.IsFull() && i%5 != 0 {
			continue
		}
		m := pagetest.Page(t, 3)
		require.NoError(t, m.Load(c.Text))
		s, size := m.Challenges.Mode(), fitPhone(t, m)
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
				pagetest.Click(t, m, action.ChooseRow, piece)
				picture := scene.Draw(m)
				require.Len(t, scenetest.WithAttr(picture, "data-arg", text), 1, name)
				requireApart(t, messageTargets(t, picture), size, name)
			}
			require.NoError(t, m.Update(app.Act{ID: action.MakeMove, Arg: text}), name)
			require.Len(t, scenetest.WithAttr(scene.Draw(m), "data-focus", ""), 1, "%s: the focus needs a place", name)
		}
		require.Equal(t, challenge.Solved, m.Challenges.Attempt().Verdict(), c.Name)
		if m.Session.RulesOff() != 0 {
			require.NoError(t, m.Update(app.Act{ID: action.ReplayWithRules}), c.Name)
			require.Contains(t, scenetest.TextIn(scene.Draw(m), "challenge.said"), "Here the rule stops you.", c.Name)
		}
	}
}

func TestMessagesOnACrowdedStageHavePlacesOfTheirOwn(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	require.NoError(t, m.Update(app.Resize{Root: "stage", Size: phoneStage}))
	require.NoError(t, m.Load("glassraft 1\nchallenge Wait.\nadd-nodes 5 voters=(1,2,3,4,5)\nreach Never | term = 99\nallow campaign any\nallow deliver any\n"))
	for _, node := range "112345" {
		require.NoError(t, m.Do("campaign "+string(node)))
	}
	boxes := messageTargets(t, scene.Draw(m))
	require.Len(t, boxes, 24)
	requireApart(t, boxes, phoneStage, "24 messages")
	require.Empty(t, scenetest.WithAttr(scene.Draw(m), "data-testid", "timer.1"))
}

func TestADeliveredMessageFliesAndADroppedOneFades(t *testing.T) {
	t.Parallel()
	for verb, moves := range map[string]bool{"deliver": true, "drop": false} {
		m := scenetest.TwoLeaders(t)
		m.Appearance.ReducedMotion = false
		require.NoError(t, m.Do("campaign 1"))
		before := scenetest.WithAttr(scene.Draw(m), "data-link", "1>2")[0]
		require.NoError(t, m.Do(verb+" 1>2"))
		after, stays := scenetest.Find(scene.Draw(m), before.Key)
		require.True(t, stays, verb)
		require.Contains(t, scenetest.Attr(after, "class"), "arriving")
		require.Empty(t, scenetest.Attr(after, "tabindex"))
		require.Equal(t, moves, scenetest.Attr(before, "transform") != scenetest.Attr(after, "transform"), verb)
	}
}

func TestAnUnfinishedAttemptIsHandedIn(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	require.NoError(t, m.Load("glassraft 1\nchallenge Wait.\nadd-nodes 5 voters=(1,2,3,4,5)\ncrash 5\nreach Never | term = 99\nallow campaign any\nallow deliver any\n"))
	require.NoError(t, m.Do("campaign 1"))
	s := scene.Draw(m)
	require.Contains(t, scenetest.TextIn(s, scenetest.WithAttr(s, "data-link", "1>4")[0].Key), "vote S1?")
	require.Contains(t, scenetest.Attr(scenetest.WithAttr(s, "data-link", "1>5")[0], "class"), "faded")
	require.Empty(t, scenetest.WithAttr(s, "data-testid", "result-link"))
	for _, id := range []action.ID{action.HandIn, "share"} {
		require.NoError(t, m.Update(app.Act{ID: id}))
		s = scene.Draw(m)
		require.Len(t, scenetest.WithAttr(s, "data-testid", "result-link"), 1, id)
		require.Len(t, scenetest.WithAttr(s, "class", "primary"), 1, id)
		require.Equal(t, string(action.CopyResult), scenetest.Attr(scenetest.WithAttr(s, "class", "primary")[0], "data-act"), id)
	}
}

func TestAWinIsCelebratedAndItsReplayLeadsOn(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	m.Course.Challenges = []web.Challenge{{Name: "a", Number: 1, Text: scenetest.TwoLeaders(t).Challenges.Source().Text}, {Name: "b", Number: 2}}
	require.NoError(t, m.Update(app.Act{ID: action.OpenChallenge, Arg: "a"}))
	for _, move := range m.Challenges.Mode().Challenge.Solution {
		require.Empty(t, scenetest.WithAttr(scene.Draw(m), "data-testid", "challenge-celebration"))
		require.NoError(t, m.Do(move))
	}
	s := scene.Draw(m)
	require.Len(t, scenetest.WithAttr(s, "data-testid", "challenge-celebration"), 1)
	require.Contains(t, scenetest.TextIn(s, "safety.badge"), "Election Safety violated")
	for id, count := range map[action.ID]int{action.ReplayWithRules: 1, action.HandIn: 1, action.OpenChallenge: 0, action.LeaveChallenge: 0} {
		require.Len(t, scenetest.WithAttr(s, "data-act", string(id)), count, "a win has two ways on: %s", id)
	}
	m.Appearance.Tools = true
	require.Contains(t, scenetest.TextIn(scene.Draw(m), "challenge.tools"), "Go on in free play")
	require.NoError(t, m.Update(app.Act{ID: action.ReplayWithRules}))
	require.NoError(t, m.Update(app.Act{ID: action.GoToMove, Arg: "6"}))
	s = scene.Draw(m)
	require.Contains(t, scenetest.TextIn(s, scenetest.WithAttr(s, "data-testid", "challenge-task")[0].Key), "The rule is on again.")
	require.Equal(t, "Next challenge", scenetest.TextIn(s, "challenge.main"))
}

func TestASecondVoteIsCalledThat(t *testing.T) {
	t.Parallel()
	m := scenetest.TwoLeaders(t)
	m.Appearance.Tools = true
	for _, move := range []string{"campaign 1", "campaign 3", "deliver 1>2", "deliver 3>2"} {
		require.NoError(t, m.Do(move))
	}
	s := scene.Draw(m)
	require.Contains(t, scenetest.TextIn(s, "safety.badge"), "S2 voted twice in a term")
	require.Contains(t, scenetest.TextIn(s, "challenge.said"), "S2")
	require.NotContains(t, scenetest.TextIn(s, "challenge.said"), "Monotonic")
	require.Empty(t, scenetest.WithAttr(s, "data-testid", "challenge-violated"))
}
