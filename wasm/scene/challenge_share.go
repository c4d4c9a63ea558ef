package scene

import (
	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/share"
)

// drawChallengeShareDialog draws the dialog Share in a challenge, with the player's result before or after the challenge's link.
func drawChallengeShareDialog(b *builder, m *app.Model) {
	b.addGroup("card", nil, func() {
		drawChallengeShareHeader(b, m)
		drawShareLinks(b, m, !sharesResult(m))
		code := say.Fill("The challenge’s code is {code}. The table of grades shows it too.", m.Challenges.Attempt().Challenge.Code())
		b.text("card", "share.challenge.code", "p", code, "class", "hint", "title", challengeCodeHelp, "data-testid", "share-challenge-code")
		drawShareWays(b, m)
		if isEnabled(m, action.SaveResult) && !m.Author.PlaysDraft() && !sharesResult(m) {
			drawOwnResult(b, "card", "card.result", m)
		}
		b.drawDialogFooter("")
		if m.Challenges.HasPrivateText() {
			b.drawActionButton("card.ends", m, action.SaveFullChallenge, "")
			b.drawActionButton("card.ends", m, action.SaveChallenge, "Save for players")
			return
		}
		b.drawActionButton("card.ends", m, action.SaveChallenge, when(m.Challenges.Mode().Result != nil, "Save as a file"))
	})
}

// sharesResult reports whether the dialog Share puts the player's result first: once there is a move, unless the player is the author.
func sharesResult(m *app.Model) bool {
	return isEnabled(m, action.SaveResult) && m.Challenges.Attempt().Count > 0 && !m.Author.PlaysDraft() && !m.Challenges.HasPrivateText()
}

// drawChallengeShareHeader begins the dialog Share in a challenge.
func drawChallengeShareHeader(b *builder, m *app.Model) {
	switch {
	case sharesResult(m):
		b.drawDialogHeader("Hand in your result", "")
		drawOwnResult(b, "card", "card.result", m)
		b.text("card", "card.challenge", "h3", "Or share the challenge, without your moves", "class", "instead")
	case m.Dialogs.Current.Values[share.ValueChallenge] == "":
		b.drawDialogHeader("Too long for a link", "Send this as a file. People can drop it on this page to open it.")
	case m.Challenges.Mode().Result != nil:
		b.drawDialogHeader("A link to this result", "")
	case m.Challenges.HasPrivateText():
		b.drawDialogHeader("A link to this challenge", "The link and the file for players leave out your solution, shortcuts and comments. "+
			"They contain the hints, and the right reason if it is impossible. Either is enough to grade the results.")
	default:
		b.drawDialogHeader("A link to this challenge", "It opens at the start, without your moves.")
	}
}
