package challenge

import (
	"glassraft/core/challenge"
	"glassraft/core/script"
	"glassraft/wasm/app/action"
	"glassraft/wasm/picture/panels"
)

// Actions returns the actions of the challenge's screen. Their keyboard shortcuts are in Mode.Key.
func (m *Model) Actions() []action.Action {
	isOwn := func() bool { return m.IsOpen() && m.Mode().IsOwn() }
	isUnsolved := func() bool { return isOwn() && m.Attempt().Verdict() != challenge.Solved }
	isSolved := func() bool { return m.IsOpen() && m.Attempt().Verdict() == challenge.Solved }
	hasMoved := func() bool { return m.IsOpen() && m.Mode().Shown().Count > 0 }
	canHandIn := func() bool { return m.IsOpen() && m.Mode().Result == nil }
	return []action.Action{
		{ID: action.MakeMove, Help: "Make this move", Enabled: isUnsolved, Do: m.playAndFocus},
		{
			ID: action.UndoMove, Label: "Undo", Help: "Go back one move (Left or Z)", Enabled: hasMoved,
			Do: func(string) error { return m.goTo(m.Mode().Shown().Count - 1) },
		},
		{
			ID: action.RedoMove, Label: "Redo", Help: "Go forward one move (Right or Y)",
			Enabled: func() bool { return m.IsOpen() && m.Mode().Shown().Count < len(m.Mode().Steps())-1 },
			Do:      func(string) error { return m.goTo(m.Mode().Shown().Count + 1) },
		},
		{
			ID: action.RestartChallenge, Label: "Start again", Help: "Go back to the start of the challenge (Home)", Enabled: hasMoved,
			Do: func(string) error { return m.goTo(0) },
		},
		{ID: action.GoToMove, Help: "Go to this move", Enabled: m.IsOpen, Do: action.IntArg(m.goTo)},
		{
			ID: action.FindLosingMove, Help: "Download the program that searches, and look for the move that went wrong",
			Enabled: func() bool { return m.IsOpen() && m.Mode().OffersSearch() },
			Do:      action.Simple(func() { m.startSearch(true) }),
		},
		{
			ID: action.UnfoldMoves, Help: "Show or hide your moves so far", Enabled: m.IsOpen,
			Do: action.Simple(func() { m.Mode().Unfolded = !m.Mode().Unfolded }),
		},
		{
			ID: action.UnfoldTask, Help: "Show or hide the task", Enabled: m.IsOpen,
			Do: action.Simple(func() {
				s := m.Mode()
				s.ShowsTask = !s.ShowsTask
				s.focus(FocusTask, panels.Selection{})
			}),
		},
		{
			ID: action.ChooseRow, Help: "Open or close these moves", Enabled: isUnsolved,
			Do: func(name string) error {
				m.choosePiece(m.parsePiece(name))
				return nil
			},
		},
		{
			ID: action.ToggleChallengeTools, Label: "Tools", Help: "Show or hide more tools, such as Figure 2 and the source",
			Enabled: func() bool { return m.IsOpen() && !m.IsQuiz() },
			On:      func() bool { return m.appearance.Tools },
			Do:      action.Simple(func() { m.appearance.Tools = !m.appearance.Tools }),
		},
		{
			ID: action.ShowHint, Label: "Hint", Help: "Show the next hint (H)",
			Enabled: func() bool { return isUnsolved() && m.Mode().Hints < len(m.Mode().Challenge.Hints) },
			Do: action.Simple(func() {
				s := m.Mode()
				s.Hints, s.Claiming = s.Hints+1, false
				s.focus(FocusHints, panels.Selection{})
				m.save()
			}),
		},
		{
			ID: action.GoToMoveList, Label: "Possible moves", Help: "Go to the list of possible moves (M)", Enabled: isUnsolved,
			Do: action.Simple(func() {
				s := m.Mode()
				s.Claiming = false
				s.focus(FocusRow, panels.Selection{})
			}),
		},
		{
			ID: action.ToggleReasons, Label: "This is impossible because …", Help: "Say why the goals can’t be reached (I)", Enabled: isUnsolved,
			Do: action.Simple(m.toggleReasons),
		},
		{ID: action.ChooseReason, Help: "Choose this reason", Enabled: isUnsolved, Do: action.IntArg(m.chooseReason)},
		{
			ID: action.CheckReason, Label: "Check my answer", Help: "Find out whether this reason is right",
			Enabled: func() bool { return isUnsolved() && m.Mode().Claiming && m.Mode().Reason >= 0 },
			Do:      action.NoArg(m.checkReason),
		},
		{
			ID: action.WatchSolution, Label: "Watch the best solution", Help: "Step through the best known moves; yours are kept",
			Enabled: func() bool { return isSolved() && m.Best() > 0 },
			Do:      action.NoArg(m.watchSolution),
		},
		{
			ID: action.ReplayWithRules, Label: "Replay with the rule on", Help: "Play the same moves in a correct Raft, and see where it stops them",
			Enabled: func() bool { return isSolved() && m.Attempt().Mistake > 0 },
			Do:      action.NoArg(m.replayWithRules),
		},
		{
			ID: action.EndReplay, Label: "End the replay", Help: "Go back to the moves that solved the challenge",
			Enabled: func() bool { return m.IsOpen() && m.Mode().Replay.Kind != NoReplay },
			Do:      action.NoArg(m.endReplay),
		},
		{
			ID: action.CopyResult, Label: "Copy your result", Help: "Copy a link to your moves",
			Enabled: func() bool { return canHandIn() && m.ResultLink() != "" },
			Do:      action.Simple(m.afterNameCheck(m.copyResult)),
		},
		{
			ID: action.HandIn, Label: "Hand in as homework", Help: "Get your moves as a link or a file, solved or not",
			Enabled: func() bool { return canHandIn() && m.Mode().IsOwn() },
			Do: action.Simple(func() {
				s := m.Mode()
				s.HandingIn = !s.HandingIn
				s.Claiming = false
				if s.HandingIn {
					s.focus(FocusName, panels.Selection{})
				}
			}),
		},
		{
			ID: action.NextMessage, Label: "Next message", Help: "Open the moves of the next message (N)", Enabled: isUnsolved,
			Do: action.Simple(m.chooseNextMessage),
		},
		{
			ID: action.SaveResult, Label: "Save your result", Help: "Save your moves as a file that this page can open", Enabled: canHandIn,
			Do: action.Simple(m.afterNameCheck(m.saveResult)),
		},
		{
			ID: action.SaveChallenge, Label: "Save the challenge", Help: "Save the challenge as a file that this page can open", Enabled: m.IsOpen,
			Do: action.Simple(func() { m.saveFile("", m.SharedText()) }),
		},
		{
			ID: action.SaveFullChallenge, Label: "Save your full copy", Help: "Save the challenge with its solution and comments, to edit it later",
			Enabled: m.HasPrivateText,
			Do:      action.Simple(func() { m.saveFile("full", script.WithMark(m.Source().Text, m.Source().Meanings)) }),
		},
		{
			ID: action.TryChallenge, Label: "Try it yourself", Help: "Play the challenge of this result",
			Enabled: func() bool { return m.IsOpen() && m.Mode().Result != nil },
			Do:      action.NoArg(m.tryResultsChallenge),
		},
		{
			ID: action.LeaveChallenge, Label: "Go on in free play", Help: "Leave the challenge, and do what you like with its cluster",
			Enabled: m.IsOpen,
			Do:      action.NoArg(m.Leave),
		},
		{
			ID: action.ResumeChallenge, Label: "Back to the challenge", Help: "Go on with the last challenge where you left it",
			Enabled: func() bool { return !m.IsOpen() && len(m.recentAttempts) > 0 },
			Do:      func(string) error { return m.Resume(m.recentAttempts[0]) },
		},
	}
}
