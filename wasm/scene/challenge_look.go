package scene

import (
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/dialog"
)

// challengeLook returns what a challenge shows: the stage and the logs, surrounded by its own parts.
func challengeLook(m *app.Model) Look {
	s, look := m.Challenges.Mode(), UsualLook(m)
	look.Parts = PartMenus | PartSafety | PartStage | PartLogs | PartReference
	look.Topics, look.Marks = s.Topics, marks{}
	look.Page = map[string]string{"data-challenge": either(s.Challenge.Quiz != nil, "quiz", "yes")}
	look.Screen, look.Bar, look.HelpKeys = drawChallenge, drawAuthorBar, drawChallengeKeys
	look.Dialogs = map[dialog.Kind]DrawFunc{dialog.Share: drawChallengeShareDialog}
	look.Header = HeaderLook{Way: action.Challenges, Violated: describeViolations(m)}
	look.Stage = StageLook{
		Messages: drawParkedMessages,
		Overlay:  drawChallengeOverlay,
		IsSmooth: func() bool { return s.Before != nil },
		Node:     func(n *view.Node) NodeExtras { return nodeExtras(s, n.ID) },
		NoTimers: true, // Time stands still.
	}
	look.Panels.RulesTitle = func(node string) say.Text { return say.Fill("The rules for {node} in this move", node) }
	return look
}

// describeViolations names what is violated, because that is the point of a challenge. It returns "" if nothing is.
func describeViolations(m *app.Model) say.Text {
	names, voter := violatedNames(m), doubleVoter(m)
	switch {
	case len(names) == 1:
		return say.Fill("{property} violated", names[0])
	case len(names) > 1:
		return say.Fill("{property} violated, and {count} more", names[0], len(names)-1)
	case voter != 0:
		return say.Fill("{node} voted twice in a term", voter)
	}
	return ""
}
