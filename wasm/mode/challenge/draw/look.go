package draw

import (
	"cmp"

	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/dialog"
	"glassraft/wasm/ui"
)

// Look returns the look of the challenge mode: the stage and the logs, surrounded by the challenge's own controls.
func Look(m *app.Model) ui.Look {
	s, look := m.Challenges.Mode(), ui.UsualLook(m)
	look.Parts = ui.PartMenus | ui.PartSafety | ui.PartStage | ui.PartLogs | ui.PartReference | ui.PartCard
	look.Page = map[string]string{"data-challenge": ui.Either(s.Challenge.Quiz != nil, "quiz", "yes")}
	look.Screen, look.Bar, look.HelpKeys = drawChallenge, drawAuthorBar, drawChallengeKeys
	look.Dialogs = map[dialog.Kind]ui.DrawFunc{dialog.Share: drawChallengeShareDialog}
	look.Header = ui.HeaderLook{CurrentLink: action.Challenges, Violated: describeViolations(m)}
	look.Header.Title = cmp.Or(s.Challenge.Title, describeKind(m, s))
	look.Stage = ui.StageLook{
		Messages: drawParkedMessages,
		Overlay:  drawChallengeOverlay,
		IsSmooth: func() bool { return s.Before != nil },
		Node:     func(n *view.Node) ui.NodeExtras { return nodeExtras(s, n.ID) },
		Bands:    ui.CountedBands,
		NoTimers: true, // Time stands still.
	}
	look.Panels.RulesTitle = func(node string) say.Text { return say.Fill("The rules for {node} in this move", node) }
	if s.Challenge.Quiz != nil {
		// The card and the bands would give the answer away.
		look.Parts &^= ui.PartCard
		look.Stage.Bands = ui.NoBands
		return look
	}
	if isTaskFoldable(m, s) {
		look.Header.Unfolds, look.Header.IsUnfolded = action.UnfoldTask, s.ShowsTask
	}
	look.Panels.LogEndSince = s.LogEndSince
	look.Column = true
	return look
}

// describeViolations names the violated safety properties for the header, since violating one is often a challenge's
// goal. It returns "" if there is no violation.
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
