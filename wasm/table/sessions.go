package table

import (
	"slices"
	"strconv"
	"strings"

	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/fsm"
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

// lookBackMax is how many earlier entries IsSkipped reads. A retry follows its request far sooner.
const lookBackMax = 500

// IsSkipped reports whether a node has applied an entry without effect, because its session already knew the request.
func (m *Model) IsSkipped(n *view.Node, e view.Entry) bool {
	r, has := requestOf(e)
	if !has || e.ID.Index > n.Applied {
		return false
	}
	prefix, earlier := "@"+r.Client+"/", n.Log.Entries[:e.ID.Index-n.Log.Compacted.Index-1]
	for _, other := range earlier[max(len(earlier)-lookBackMax, 0):] {
		if rest, is := strings.CutPrefix(other.Text, prefix); is {
			number, _, _ := strings.Cut(rest, " ")
			if sequence, _ := strconv.ParseUint(number, 10, 64); sequence >= r.Sequence {
				return true
			}
		}
	}
	if n.Log.Compacted.Index == 0 || n.Log.Snapshot.ID.Index >= e.ID.Index {
		return false
	}
	_, sessions := m.SnapshotContents(n)
	return slices.ContainsFunc(sessions, func(s view.Session) bool { return s.Client == r.Client && s.Sequence >= r.Sequence })
}
