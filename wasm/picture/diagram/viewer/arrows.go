package viewer

import (
	"slices"
	"strconv"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/notice"
	"glassraft/wasm/app/session"
	"glassraft/wasm/picture/diagram"
	"glassraft/wasm/picture/panels"
)

// withFate adapts do to an action whose argument is a message ID.
func (m *Model) withFate(do func(core.MsgID, diagram.Fate) error) func(string) error {
	return func(arg string) error {
		id, err := core.ParseMsgID(arg)
		if err != nil {
			return err
		}
		fate, exists := m.cache.diagram.FateOf(m.session.History(), id)
		if !exists {
			return action.ErrGone
		}
		return do(id, fate)
	}
}

// selectedArrow returns the message that the current notice is about, or else the selected message.
func (m *Model) selectedArrow() core.MsgID {
	for _, b := range m.notices.Current.Buttons {
		if id, err := core.ParseMsgID(b.Act.Arg); err == nil && b.Act.ID == action.GoToArrow {
			return id
		}
	}
	return m.panels.Selection.Message
}

// selectArrow selects a message and shows its fate in a notice, or deselects the message if it was already selected.
func (m *Model) selectArrow(id core.MsgID, fate diagram.Fate) error {
	wasSelected := id == m.selectedArrow()
	m.panels.Select(panels.Selection{})
	if wasSelected {
		if m.notices.Current.Question == fate.Name {
			m.notices.Dismiss()
		}
		return nil
	}
	m.session.Pause()
	m.panels.InspectMessage(fate.Message)
	if _, isInFlight := m.session.Frame.Message(id); isInFlight {
		m.notices.Answer(fate.Name, fate.Sentence)
		return nil
	}
	var buttons []notice.Button
	if m.canLose(fate) {
		buttons = append(buttons, notice.NewButton("What if it is lost?", action.LoseArrow, id.String()))
	}
	buttons = append(buttons, notice.NewButton("Go there", action.GoToArrow, id.String()))
	buttons[0].TakesFocus = true // Otherwise, Tab would first visit every later arrow.
	m.notices.Answer(fate.Name, fate.Sentence, buttons...)
	return nil
}

func (m *Model) canLose(fate diagram.Fate) bool {
	return fate.Delivered != 0 && m.session.InMode(session.ModeFreePlay)
}

func (m *Model) goToArrow(_ core.MsgID, fate diagram.Fate) error {
	if err := m.session.SeekIndex(fate.Sent); err != nil {
		return err
	}
	m.panels.InspectMessage(fate.Message)
	return nil
}

func (m *Model) loseArrow(id core.MsgID, fate diagram.Fate) error {
	if !m.canLose(fate) {
		return action.ErrGone
	}
	line := m.session.History().Line()
	back := notice.NewButton("Other run", action.GoToBranch, strconv.Itoa(int(line[len(line)-1])))
	back.TakesFocus = true
	text := say.Text("In this run, the message is lost.")
	if slices.ContainsFunc(line[fate.Delivered:], m.session.History().IsAction) {
		text = say.Text("In this run, the message is lost. Your later actions and faults are left out.")
	}
	if err := m.session.PlayInstead(fate.Delivered, core.Drop{Msg: id}); err != nil {
		return err
	}
	m.notices.Show(text, back)
	return nil
}
