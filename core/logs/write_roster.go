package logs

// Member is a member of the cluster that the logs name.
type Member struct {
	Name   string
	ID     string // in hexadecimal; empty in an anonymous report
	HasLog bool   // its own log is among those that were read
}

func (w *reportWriter) writeRoster() {
	for _, m := range w.members {
		member := Member{Name: m.name, HasLog: m.hasLog}
		if !w.options.Anonymous {
			member.ID = w.formatID(m.id)
		}
		w.out.Roster = append(w.out.Roster, member)
	}
}
