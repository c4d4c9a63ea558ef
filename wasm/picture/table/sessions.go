package table

import (
	"strconv"
	"strings"

	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/fsm"
	"glassraft/wasm/picture/stage"
)

// requestOf returns the request in an entry, or false if it has no session.
func requestOf(e view.Entry) (fsm.Request, bool) {
	if e.Kind != view.KindRequest || !strings.HasPrefix(e.Text, "@") {
		return fsm.Request{}, false
	}
	r, err := fsm.ParseRequest([]byte(e.Text))
	return r, err == nil
}

func sessionName(client string, sequence uint64) string {
	return client + " #" + strconv.FormatUint(sequence, 10)
}

// SessionOf returns the client and the number of an entry's request, as in "anna #2". It returns "" if there is no session.
func SessionOf(e view.Entry) string {
	if r, has := requestOf(e); has {
		return sessionName(r.Client, r.Sequence)
	}
	return ""
}

// SessionTexts returns alternative labels for a state machine's sessions, the longest first.
func SessionTexts(sessions []view.Session) []say.Text {
	if len(sessions) == 1 {
		return []say.Text{SessionsText(sessions), sessionName(sessions[0].Client, sessions[0].Sequence)}
	}
	return []say.Text{SessionsText(sessions)}
}

// FitSessions returns the longest label for some sessions that fits a width, or else the shortest, truncated.
func FitSessions(sessions []view.Session, width float64) string {
	texts := SessionTexts(sessions)
	if stage.TextWidth(texts[0], TextSize)*stage.RegularWidth <= width {
		return texts[0]
	}
	return Fit(texts[len(texts)-1], width, TextSize)
}

// SessionsText returns a state machine's sessions in the reader's language, or only their number if there are several.
func SessionsText(sessions []view.Session) string {
	switch len(sessions) {
	case 0:
		return ""
	case 1:
		// Translators: {request} is a client's name and the number of its last request, as in "anna #2".
		return say.Shown(say.Fill("session: {request}", say.Verbatim(sessionName(sessions[0].Client, sessions[0].Sequence))))
	}
	return say.Shown(say.Count(len(sessions), "{n} session", "{n} sessions"))
}
