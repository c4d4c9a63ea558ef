package app

import (
	"cmp"
	"errors"
	"strings"

	"glassraft/wasm/app/link"
)

// The dialog that shares a lesson or the run.

// The values of that dialog.
const (
	ValueLink   = "link"   // a link to the run; "" if the run is too long for a link
	ValueLesson = "lesson" // a link to the lesson's current step; "" if there is no lesson or it is too long for a link
	ValueStart  = "start"  // a link to the lesson's first step; "" if ValueLesson leads there or has no link
	ValueEmbed  = "embed"  // the HTML of a frame that shows the link's target in another page; "" if there is none
	ValueCopied = "copied" // which of these values is on the clipboard; "no" if the browser refused; "" before its answer
	ValueCode   = "code"   // the link as a QR code, in the format of CodeDrawn; "" if it is not drawn yet
	ValueWay    = "way"    // the open way to share, one of those below; "" if none is open
)

// Other ways to share.
const (
	WayEmbed   = "embed"   // a frame in another page
	WayCode    = "code"    // a QR code that fills the page
	WayHandout = "handout" // a picture
)

// CodeLettersMax is the length of the longest link that gets a QR code. Its code has 105 modules on each
// side. If it is projected one metre high in a classroom, a phone can read it from five metres away.
const CodeLettersMax = 1_000

// SharesLesson reports whether to share the lesson rather than the run: there is a lesson, and the user has
// not left it for a run of their own.
func (m *Model) SharesLesson() bool { return m.Player.HasLesson() && !m.Player.Left() }

// IsFile reports whether the page is a file on the user's computer.
func (m *Model) IsFile() bool { return strings.HasPrefix(m.Keep.Page, "file:") }

// OpensOnlyHere reports whether nobody else can open links to this page, because it is a file on the user's computer or
// served by it.
func (m *Model) OpensOnlyHere() bool {
	_, host, _ := strings.Cut(m.Keep.Page, "://")
	return m.IsFile() || strings.HasPrefix(host, "localhost") || strings.HasPrefix(host, "127.") || strings.HasPrefix(host, "[::1]")
}

// Links returns the names of the values with links, beginning with the one that the user most likely wants. Authors
// share a lesson of their own from its start: they have just played it to the end, where it shows the answers.
func (m *Model) Links() []string {
	switch {
	case !m.SharesLesson():
		return []string{ValueLink, ValueLesson}
	case m.Player.Step() <= 1:
		return []string{ValueLesson, ValueLink}
	case m.Player.Lesson == "":
		return []string{ValueStart, ValueLesson, ValueLink}
	}
	return []string{ValueLesson, ValueStart, ValueLink}
}

// meant returns the name of the value with the link to share.
func (m *Model) meant() string { return m.Links()[0] }

// share opens the dialog and copies the link.
func (m *Model) share(string) error {
	fragment, err := m.Fragment()
	if err != nil && !errors.Is(err, link.ErrLong) {
		return err
	}
	m.open(DialogShare)
	if step := m.LessonFragment(); step != "" {
		m.Dialog.Values[ValueLesson] = m.Keep.Page + "#" + step
		if m.Player.Step() > 1 {
			m.Dialog.Values[ValueStart] = m.Keep.Page + "#" + m.lessonFragment(1)
		}
	}
	if err == nil {
		m.Dialog.Values[ValueLink] = m.Keep.Page + "#" + fragment
	}
	which := m.meant()
	if m.Dialog.Values[which] == "" {
		return nil // the dialog offers a file instead
	}
	m.Dialog.Values[ValueEmbed] = frameOf(m.Dialog.Values[which])
	m.send(Select{TestID: "share-" + which})
	return m.copyLink(which)
}

// frameOf returns the HTML that shows a link's target in another page. It returns "" if other pages cannot
// load this one.
func frameOf(address string) string {
	page, fragment, _ := strings.Cut(address, "#")
	page, query, asks := strings.Cut(page, "?")
	if !strings.HasPrefix(page, "http") {
		return ""
	}
	if asks {
		query = "?" + query
	}
	folder := page[:strings.LastIndexByte(page, '/')+1]
	source := strings.NewReplacer("&", "&amp;", `"`, "&quot;").Replace(folder + "embed.html" + query + "#" + fragment)
	return `<iframe src="` + source + `" title="Glassraft" width="100%" height="640" style="border: 0" loading="lazy"></iframe>`
}

// copyLink copies a link of the dialog, or with ValueEmbed the HTML of its frame. "" is the link to the run.
func (m *Model) copyLink(which string) error {
	if which == "" {
		which = ValueLink
	}
	if m.Dialog == nil || m.Dialog.Kind != DialogShare || m.Dialog.Values[which] == "" {
		return errGone
	}
	m.Dialog.Values[ValueCopied] = ""
	m.send(Copy{Text: m.Dialog.Values[which]})
	return nil
}

// copied notes whether a text is on the clipboard.
func (m *Model) copied(msg Copied) {
	d := m.Dialog
	if d == nil && m.Incident.Open {
		m.reportCopied(msg.Done)
	}
	if d == nil || d.Kind != DialogShare {
		return
	}
	for _, which := range []string{ValueLink, ValueLesson, ValueStart, ValueEmbed} {
		if d.Values[which] == msg.Text {
			d.Values[ValueCopied] = map[bool]string{true: which, false: "no"}[msg.Done]
		}
	}
}

// shareWay opens another way to share, or closes it if it is open.
func (m *Model) shareWay(way string) error {
	if m.Dialog == nil || m.Dialog.Kind != DialogShare {
		return errGone
	}
	if m.Dialog.Values[ValueWay] == way {
		way = ""
	}
	m.Dialog = m.Dialog.input(Input{Field: ValueWay, Text: way})
	if link := m.Dialog.Values[m.meant()]; way == WayCode && m.Dialog.Values[ValueCode] == "" && len(link) <= CodeLettersMax {
		m.send(DrawCode{Text: link})
	}
	return nil
}

// codeDrawn shows the QR code of the link.
func (m *Model) codeDrawn(msg CodeDrawn) {
	if d := m.Dialog; d != nil && d.Kind == DialogShare && d.Values[m.meant()] == msg.Text {
		m.Dialog = d.input(Input{Field: ValueCode, Text: msg.Drawn})
		m.Dialog.Error = msg.Error
	}
}

// saveLesson saves the lesson as a file that this page can open.
func (m *Model) saveLesson(string) error {
	m.send(Download{Name: fileName(cmp.Or(m.Player.Title(), "lesson")) + ".txt", Type: "text/plain", Bytes: []byte(m.Player.Text())})
	return nil
}

// fileName replaces the characters of a title that no file name can have on Windows. Browsers differ in what they do with them:
// WebKit cuts off everything up to the last slash.
func fileName(title string) string {
	return strings.Map(func(r rune) rune {
		if r < ' ' || strings.ContainsRune(`<>:"/\|?*`, r) {
			return '_'
		}
		return r
	}, title)
}
