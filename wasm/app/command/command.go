package command

import (
	"fmt"
	"slices"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/fsm"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/session"
	"glassraft/wasm/picture/panels"
	"glassraft/wasm/picture/stage"
)

// Model provides the actions that change the cluster, and holds the client request that the user types below the stage.
type Model struct {
	Request      string
	RequestError string // why Request was refused; "" if it was not

	session *session.Model
	panels  *panels.Model
	stage   *stage.Model
}

// New returns a Model that works with the given parts of the page.
func New(session *session.Model, panels *panels.Model, stage *stage.Model) Model {
	return Model{Request: "x=1", session: session, panels: panels, stage: stage}
}

// SuggestFirstRequest fills the field for a new run: with x=1, or the next value after those in its given logs.
func (m *Model) SuggestFirstRequest() { m.SetRequest(fmt.Sprintf("x=%d", m.session.GivenWrites()+1)) }

// ResumeCounting fills the field for a saved run, with the value after its latest write of a number.
func (m *Model) ResumeCounting() {
	h := m.session.History()
	for id := history.EventID(h.Len()); id > history.Start; id-- {
		write, isWrite := h.Event(id).(core.Propose)
		if !isWrite {
			continue
		}
		_, command := cutSession(write.Request)
		c, _ := fsm.ParseCommand(command)
		if text := c.Key + "=" + c.Value; c.Verb == fsm.Set && nextRequest(text) != text {
			m.SetRequest(nextRequest(text))
			return
		}
	}
}

// RequestField is the name of the text field for Request.
const RequestField = "request"

// SetRequest sets the text of the request field, and clears its error.
func (m *Model) SetRequest(text string) { m.Request, m.RequestError = text, "" }

// ShowRequestError shows why the request was refused.
func (m *Model) ShowRequestError(err error) { m.RequestError = err.Error() }

// ClearRequestError removes that error.
func (m *Model) ClearRequestError() { m.RequestError = "" }

// Actions returns the actions that change the cluster.
func (m *Model) Actions() []action.Action {
	return slices.Concat(
		m.clientActions(),
		m.nodeActions(),
		m.leaderActions(),
		m.operatorActions(),
		m.memberActions(),
		m.networkActions(),
		m.faultActions(),
		m.messageActions(),
	)
}
