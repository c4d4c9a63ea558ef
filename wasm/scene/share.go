package scene

import (
	"fmt"
	"strings"

	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/share"
)

// safeLinkLengthMax is the length above which some chat programs cut links off.
const safeLinkLengthMax = 2000

// drawShareDialog draws the links to the run or lesson, the most useful one first. It offers a file if a link would be
// too long.
func drawShareDialog(b *builder, m *app.Model) {
	values := m.Dialogs.Current.Values
	isLesson := m.Share.SharesLesson()
	first := m.Share.Links()[0]
	b.addGroup("card", nil, func() {
		switch {
		case values[first] == "" && isLesson:
			b.drawDialogHeader("Too long for a link", "Send this lesson as a file. People can drop it on this page to open it.")
		case values[first] == "":
			b.drawDialogHeader("Too long for a link", "This run is too long for a link. Send it as a file: people can drop it on this page and see the same.")
		case isLesson && m.Lessons.Player().Lesson == "":
			b.drawDialogHeader("A link to this lesson", "It contains your whole lesson.")
		case isLesson:
			b.drawDialogHeader("A link to this lesson", "")
		default:
			b.drawDialogHeader("A link to this moment", "It contains the whole run and opens at the event that you see now.")
		}
		drawShareLinks(b, m, true)
		drawShareWays(b, m)
		drawShareFooter(b, m, values[first])
	})
}

// drawShareLinks draws the fields with the links. If isMain is true, the first one gets the focus and the main button.
func drawShareLinks(b *builder, m *app.Model, isMain bool) {
	values, first := m.Dialogs.Current.Values, m.Share.Links()[0]
	switch {
	case m.Window.IsFile():
		drawShareHint(b, "share.file", "This page is a file on your computer, so its links open only here. To share this, send it as a file.")
	case m.Window.IsLocal():
		drawShareHint(b, "share.file", "This page runs on your computer, so its links open only here. To share this, put the page on the web or send a file.")
	}
	if m.Editor.Open {
		drawShareHint(b, "share.editor", "The text in your editor is not part of this. To share it, press Load there first.")
	}
	for _, which := range m.Share.Links() {
		drawCopyField(b, values, which, linkCaption(m, which), which == first && isMain)
	}
}

// drawShareWays draws what follows the links: whether one was copied, the other ways to share, and the last error.
func drawShareWays(b *builder, m *app.Model) {
	values, first := m.Dialogs.Current.Values, m.Share.Links()[0]
	var state say.Text
	if copied := values[share.ValueCopied]; copied == "no" {
		state = "Your browser blocked copying. Select the link and copy it yourself."
	} else if copied != "" {
		state = say.Fill("Copied: {what}", copyLabels[copied])
	}
	b.text("card", "share.state", "p", state, "class", "hint", "role", "status", "data-testid", "share-state")
	drawShareOptions(b, m, len(values[first]))
	if problem := m.Dialogs.Current.Error + m.Notices.Error; problem != "" {
		b.text("card", "card.error", "p", problem, "class", "error", "role", "alert", "data-testid", "dialog-error")
	}
}

// linkCaption returns the caption above a link, or "" if the dialog's title is enough.
func linkCaption(m *app.Model, which string) say.Text {
	isLesson := m.Share.SharesLesson()
	switch {
	case which == share.ValueChallenge:
		return ""
	case which == share.ValueLink && isLesson:
		return "The run without the lesson:"
	case which == share.ValueLink:
		return ""
	case !isLesson:
		return "A link to this step of the lesson:"
	case which == share.ValueStart || m.Lessons.Player().Step() <= 1:
		return "From the start:"
	}
	return "From this step:"
}

// copyLabels are the names of the texts that can be copied.
var copyLabels = map[string]say.Text{
	share.ValueLink: "Link to the run", share.ValueLesson: "Link to this step of the lesson", share.ValueStart: "Link to the start of the lesson",
	share.ValueChallenge: "Link to the challenge", share.ValueEmbed: "HTML of the frame",
}

// drawCopyField draws a read-only field with a Copy button and a caption, unless its text is empty. The first field
// gets the focus.
func drawCopyField(b *builder, values action.Values, which string, caption say.Text, first bool) {
	text := values[which]
	if text == "" {
		return
	}
	key := "share." + which
	if caption != "" {
		drawShareHint(b, key+".about", caption)
	}
	row := b.add("card", key+".row", "div", "class", "beside")
	id := "share-" + which
	b.control(row, key, "input", text, "type", "text", "readonly", "readonly", "autofocus", when(first, "autofocus"),
		"aria-label", copyLabels[which], "data-testid", id, "class", "link")
	if which == share.ValueLink {
		id = "share"
	}
	label := say.ShownAs("to copy", "Copy")
	drawShareButton(b, row, action.CopyLink, which, label, labelled(label, copyLabels[which]), when(first, "primary"), "", id+"-copy")
	if first && len(text) > safeLinkLengthMax {
		b.text("card", "share.long", "p", say.Fill("This link has {length} characters. Some chat programs break links of more than {limit} characters when people click them. Ask people to paste the link into the address bar, or send a file.", len(text), safeLinkLengthMax),
			"class", "hint", "data-testid", "share-long")
	}
}

// drawShareButton draws a button of the share dialog. name is its aria-label and expanded its aria-expanded; both may
// be "".
func drawShareButton(b *builder, row string, act action.ID, arg string, label, name say.Text, class, expanded, id string) {
	b.text(row, row+"."+id, "button", label, "type", "button", "data-act", string(act), "data-arg", arg, "aria-label", name, "class", class, "aria-expanded", expanded, "data-testid", id)
}

// drawShareOptions draws the other ways to share, of which at most one is open. linkLength is 0 if there is no link.
func drawShareOptions(b *builder, m *app.Model, linkLength int) {
	values := m.Dialogs.Current.Values
	open := values[share.ValueWay]
	row := b.add("card", "share.ways", "div", "class", "beside")
	way := func(name string, label say.Text) {
		drawShareButton(b, row, action.ShareAs, name, label, "", "", fmt.Sprint(name == open), "share-way-"+name)
	}
	if values[share.ValueEmbed] != "" {
		way(share.WayEmbed, "Embed")
	}
	if linkLength > 0 && !m.Window.IsFile() {
		way(share.WayQRCode, "QR code")
	}
	way(share.WayHandout, "Picture")
	switch open {
	case share.WayEmbed:
		drawCopyField(b, values, share.ValueEmbed, "HTML for a web page or slides, which shows this in a frame:", false)
	case share.WayQRCode:
		drawQRCode(b, values[share.ValueQRCode], linkLength)
	case share.WayHandout:
		drawShareHint(b, "share.handout", "One picture of the nodes, the logs and the sentence, for paper or slides:")
		row := b.add("card", "share.handout.row", "div", "class", "beside")
		b.drawActionButton(row, m, action.HandoutSVG, "Save as SVG")
		b.drawActionButton(row, m, action.HandoutPNG, "Save as PNG")
	}
}

// drawShareHint draws a sentence in small type. Its key is also its data-testid.
func drawShareHint(b *builder, key string, text say.Text) {
	b.text("card", key, "p", text, "class", "hint", "data-testid", key)
}

// drawQRCode draws the QR code of a link. It fills the page, and is dark on white in every theme. A click on it goes
// back to the links.
func drawQRCode(b *builder, code string, linkLength int) {
	if linkLength > share.QRCodeLengthMax {
		drawShareHint(b, "share.code.long", say.Fill("This link has {length} characters, and its code would be too dense for phones at the back of a room: they can read up to {limit}. Send the link above instead.", linkLength, share.QRCodeLengthMax))
		return
	}
	if view, path, is := strings.Cut(code, "|"); is {
		drawShareButton(b, "card", action.ShareAs, share.WayQRCode, "", "QR code of the link; a click closes it", "", "", "share-code")
		b.add("card.share-code", "share.code", "svg:svg", "viewBox", view)
		b.add("share.code", "share.code.dark", "svg:path", "d", path)
	}
}

// drawShareFooter draws the dialog's last row of buttons. It offers a file if there is no link, or if the link may not
// work for others.
func drawShareFooter(b *builder, m *app.Model, link string) {
	b.drawDialogFooter("")
	switch {
	case m.Share.SharesLesson():
		b.drawActionButton("card.ends", m, action.SaveLesson, "")
	case link == "" || len(link) > safeLinkLengthMax || m.Window.IsLocal():
		drawShareButton(b, "card.ends", action.SaveRun, "", "Save as a file", "", when(link == "", "primary"), "", "share-save")
	}
}
