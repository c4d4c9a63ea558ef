package draw

import (
	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/dialogs/share"
	sharedraw "glassraft/wasm/dialogs/share/draw"
	"glassraft/wasm/ui"
)

// drawChallengeShareDialog draws the Share dialog of a challenge, with the player's result before or after the
// challenge's link.
func drawChallengeShareDialog(b *ui.Builder, m *app.Model) {
	b.AddGroup("card", nil, func() {
		drawChallengeShareHeader(b, m)
		if question, isAsking := m.Share.Question(); isAsking {
			sharedraw.Question(b, question, action.EditChallenge)
			return
		}
		sharedraw.Links(b, m, !sharesResult(m))
		code := say.Fill("The challenge’s code is {code}. The table of grades shows it too.", m.Challenges.Attempt().Challenge.Code())
		b.Text("card", "share.challenge.code", "p", code, "class", "hint", "title", challengeCodeHelp, "data-testid", "share-challenge-code")
		sharedraw.Options(b, m)
		if ui.IsEnabled(m, action.SaveResult) && !m.Author.PlaysDraft() && !sharesResult(m) {
			drawOwnResult(b, "card", "card.result", m)
		}
		b.DialogFooter("")
		if m.Challenges.HasPrivateText() {
			b.ActionButton("card.ends", m, action.SaveFullChallenge, "")
			b.ActionButton("card.ends", m, action.SaveChallenge, "Save for players")
			return
		}
		b.ActionButton("card.ends", m, action.SaveChallenge, ui.When(m.Challenges.Mode().Result != nil, "Save as a file"))
	})
}

// sharesResult reports whether the Share dialog puts the player's result first. It does once the player has moved,
// unless the player is the challenge's author.
func sharesResult(m *app.Model) bool {
	hasResult := ui.IsEnabled(m, action.SaveResult) && m.Challenges.Attempt().Count > 0
	return hasResult && !m.Author.PlaysDraft() && !m.Challenges.HasPrivateText() && !m.Share.OmitsEdits()
}

// drawChallengeShareHeader draws the Share dialog's title, and the player's result if that comes first.
func drawChallengeShareHeader(b *ui.Builder, m *app.Model) {
	switch _, isAsking := m.Share.Question(); {
	case m.Share.OmitsEdits():
		sharedraw.OtherVersion(b, m, "A link to this challenge", "It contains the challenge on the screen, without your later changes in the editor.")
	case sharesResult(m):
		b.DialogHeader("Hand in your result", "")
		drawOwnResult(b, "card", "card.result", m)
		b.Text("card", "card.challenge", "h3", "Or share the challenge, without your moves", "class", "instead")
	case isAsking:
		b.DialogHeader(sharedraw.QuestionTitle, "")
	case m.Dialogs.Current.Values[share.ValueChallenge] == "":
		b.DialogHeader("Too long for a link", "Send this as a file. People can drop it on this page to open it.")
	case m.Challenges.Mode().Result != nil:
		b.DialogHeader("A link to this result", "")
	case m.Challenges.HasPrivateText():
		b.DialogHeader("A link to this challenge", "The link and the file for players leave out your solution, shortcuts and comments. "+
			"They contain the hints. If the challenge is an impossible one, students can also read its answer there. You can grade the results with either the link or the file.")
	default:
		b.DialogHeader("A link to this challenge", "It opens at the start, without your moves.")
	}
}
