package scene

import (
	"fmt"
	"slices"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/view"
	"glassraft/wasm/app"
)

// requests lists all requests, newest first, with their outcomes and the reasons.
func (b *builder) requests(m *app.Model) {
	if m.Tab != app.TabClients {
		return
	}
	b.in("clients.list", m.Stamp(true), func() {
		list := m.Requests()
		if len(list) == 0 {
			b.text(RootAsked, "clients.list", "p", "No client has asked for anything yet. Propose a value, or add simulated clients (menu Cluster).", "class", "hint")
			return
		}
		b.add(RootAsked, "clients.list", "table", "class", "requests", "data-testid", "requests")
		body := b.add("clients.list", "clients.body", "tbody")
		for _, o := range list {
			who, from := o.Node.String(), "to "+o.Node.String()
			if o.Client != 0 {
				who, from = o.Client.String(), o.Client.String()+" "+from
			}
			key := fmt.Sprintf("client.%s.%d", who, o.Number)
			class, outcome := outcomeWords(o.Outcome, o.Answer)
			b.add(body, key, "tr", "class", class)
			b.text(key, key+".request", "td", when(o.Read, "read ")+o.Request, "class", "request", "translate", "no")
			b.text(key, key+".node", "td", from)
			b.text(key, key+".outcome", "td", outcome, "class", "outcome")
			b.text(key, key+".reason", "td", reasonOf(m.Frame, o), "class", "reason")
		}
	})
}

// outcomeWords returns the class and the words for the outcome of a request.
func outcomeWords(outcome core.Outcome, answer core.Response) (class, words string) {
	switch outcome {
	case core.Answered:
		return "done", "✓ " + answer.String()
	case core.Refused:
		return "refused", "✗ refused"
	case core.InDoubt:
		return "doubt", "? in doubt"
	}
	return "waiting", "○ waiting"
}

// reasonOf says why a request was refused, is in doubt, or still waits.
func reasonOf(f *view.Frame, o check.Operation) string {
	n, exists := f.Node(o.Node)
	if o.Outcome != core.Pending || !exists || !n.Up {
		return o.Reason
	}
	// Equal requests can't be told apart, so a request counts as committed only if all of them are.
	holds := func(after core.Index) bool {
		return !o.Read && slices.ContainsFunc(n.Log.Entries, func(e view.Entry) bool { return e.ID.Index > after && e.Text == o.Request })
	}
	switch {
	case holds(n.Applied) && !holds(n.Commit):
		return "committed, but not applied yet"
	case n.Role == core.Leader.String() && !reachesMajority(f, n):
		return n.Name + " can't reach a majority"
	case o.Read:
		return n.Name + " must first make sure that it is up to date"
	case holds(n.Commit):
		return "in " + n.Name + "'s log, but not committed yet"
	}
	return "not in " + n.Name + "'s log yet"
}

// reachesMajority reports whether most voters are up and can exchange messages with a node.
func reachesMajority(f *view.Frame, n *view.Node) bool {
	reached := 0
	for _, id := range n.Membership.Voters {
		cut := func(l view.Link) bool { return l.Cut && (l.From == n.ID && l.To == id || l.From == id && l.To == n.ID) }
		if voter, exists := f.Node(id); exists && voter.Up && !slices.ContainsFunc(f.Links, cut) {
			reached++
		}
	}
	return 2*reached > len(n.Membership.Voters)
}
