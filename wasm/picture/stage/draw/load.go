package draw

import (
	"glassraft/core/view"
	"glassraft/wasm/app"
)

// Under steady load, dozens of messages come and go every second. While the run plays, a steady arrow from a leader to
// each of its followers stands in for them.

// steadyFlights returns the flights whose arrows stand in for the messages of a steady load.
func steadyFlights(b *Canvas, m *app.Model) (flights []flight) {
	l, f := &b.Layout, m.Session.Frame
	if !l.hidesLoad {
		return nil
	}
	for i := range f.Nodes {
		n := &f.Nodes[i]
		leader, exists := f.Node(n.Leader)
		if !exists || leader == n || !n.Up {
			continue
		}
		isSending := leader.Up && !leader.Paused && !leader.Stuck && leader.Leader == leader.ID
		if isSending && !l.IsCut(leader.ID, n.ID) {
			flights = append(flights, flight{message: &view.Message{From: leader.ID, To: n.ID, Term: leader.Term}, isBackground: true})
		}
	}
	if l.HasRows() {
		for i := range flights {
			fl := &flights[i]
			fl.path.To, _ = l.PositionInRow(fl.message.To, Pill{}, 0, 1)
		}
	}
	return flights
}
