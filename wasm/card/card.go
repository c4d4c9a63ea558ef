package card

import (
	"slices"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/view"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/session"
)

// Model holds the decisions of the current step, move or event. A rollback may share its slice, so it is never written to.
type Model struct {
	Unfolded bool // where there is little room, the card shows all checks and not only the one that decided

	decisions []decided // the oldest first
	shown     decided
	basis     basis

	session    *session.Model
	showSource func(rule string) error
}

// decided is a decision and its event.
type decided struct {
	*view.Decision
	event history.EventID
	after standing // of the node that decided
}

// standing is what the picture shows of a node, as far as a card could seem to contradict it.
type standing struct {
	role   string
	term   core.Term
	last   core.LogID
	voters [2]int // the lengths of both lists
}

func newDecided(d *view.Decision, event history.EventID, f *view.Frame) decided {
	return decided{d, event, standingOf(&f.Nodes[d.Node-1])}
}

func standingOf(n *view.Node) standing {
	return standing{n.Role, n.Term, n.Log.Last(), [2]int{len(n.Membership.Voters), len(n.Membership.Outgoing)}}
}

// basis is everything that the decisions and the choice among them depend on.
type basis struct {
	generation int
	at         history.EventID
	scope      Scope
}

// Scope says which events a card may be about, and how it is chosen.
type Scope struct {
	Kind ScopeKind
	From history.EventID // the events after this one count, up to the current one

	// These are for OfStep.
	Text     string      // the lesson's text, which names nodes
	Node     core.NodeID // the node that the lesson asks for; 0 leaves the choice to the text
	Topic    string      // the kind of decision that it asks for, as in script.Card; "" for any
	WithLogs bool        // the picture has the logs
}

// ScopeKind is a way to choose a card.
type ScopeKind uint8

const (
	None    ScopeKind = iota
	OfEvent           // the current event's decision, while the run is paused
	OfStep            // the newest decision by the first node that the text names
	OfMove            // the newest refusal, or else the newest decision
)

// Scoper is a session.Mode that says what its card is about. Any other mode shows that of the current event.
type Scoper interface{ CardScope() Scope }

// New returns a Model for a session. showSource opens the library's source at a rule of the event that the session explains.
func New(session *session.Model, showSource func(rule string) error) Model {
	return Model{session: session, showSource: showSource}
}

// Shown returns the decision on the card; nil if there is none.
func (m *Model) Shown() *view.Decision {
	if !m.isCurrent() {
		return nil
	}
	return m.shown.Decision
}

// isCurrent reports whether the session still shows the event for which the decisions were found.
func (m *Model) isCurrent() bool {
	return m.basis.generation == m.session.Generation && m.basis.at == m.session.History().At()
}

func (m *Model) currentBasis() basis {
	s, scope := m.session, Scope{Kind: OfEvent}
	if mode, ok := s.Mode().(Scoper); ok {
		scope = mode.CardScope()
	}
	if scope.Kind == None || s.Mode().Recording() != nil || scope.Kind == OfEvent && s.Playing {
		return basis{}
	}
	return basis{s.Generation, s.History().At(), scope}
}

// Update finds the decisions if the run or the scope has changed, and reports whether one of them has.
func (m *Model) Update() (changed bool, err error) {
	now := m.currentBasis()
	if now == m.basis {
		return false, nil
	}
	was := m.basis
	m.basis, was.scope.Text = now, now.scope.Text
	switch s, h := m.session, m.session.History(); {
	case now == was: // Another text only chooses among the same decisions.
	case now.scope.Kind == None:
		m.decisions = nil
	case now.scope.Kind == OfEvent:
		m.decisions = nil
		if d := view.Decide(h.Event(now.at), h.Effects(), s.Before, s.Frame); d != nil {
			m.decisions = []decided{newDecided(d, now.at, s.Frame)}
		}
	default:
		m.decisions, err = collect(h, now.scope, s.Frame)
	}
	m.shown = choose(m.decisions, now.scope, m.session.Frame)
	return true, err
}

// IsOutdated reports whether the node that decided has changed its role, term, log or voters since. There must be a card.
func (m *Model) IsOutdated() bool {
	return m.shown.after != standingOf(&m.session.Frame.Nodes[m.shown.Node-1])
}

// Requests returns the decided requests that stay on the stage: that of the card, and those of the same sender to other nodes.
// Without a card, it is the latest request, so that a click can show its card. A lesson then leaves the stage to its text.
func (m *Model) Requests() (list []*view.Decision) {
	if !m.isCurrent() {
		return nil
	}
	like := m.shown.Decision
	for _, d := range slices.Backward(m.decisions) {
		if d.Message == nil || like == nil && m.basis.scope.Kind == OfStep {
			continue
		}
		if like == nil {
			return []*view.Decision{d.Decision}
		}
		isSameRequest := d.Kind == like.Kind && d.Peer == like.Peer && d.Term == like.Term
		isAlike := isSameRequest && !d.Routine && d.Node != like.Node
		isReplaced := slices.ContainsFunc(list, func(newer *view.Decision) bool { return newer.Node == d.Node })
		if d.Decision == like || isAlike && !isReplaced {
			list = append(list, d.Decision)
		}
	}
	return list
}

// show shows the card of the request with a name.
func (m *Model) show(message string) error {
	i := slices.IndexFunc(m.decisions, func(d decided) bool { return d.Message != nil && d.Message.Name == message })
	if i < 0 {
		return action.ErrGone
	}
	m.shown = m.decisions[i]
	return nil
}

// sourceRules has the rule of Figure 2 at whose line the library makes a check. For the other checks, the tab Source finds the
// line that decided by itself.
var sourceRules = map[view.CheckKind]string{
	view.CheckPrevious: "append-check",
	view.CheckConflict: "append-conflict",
	view.CheckCopies:   "commit",
	view.CheckOwnTerm:  "commit",
}

func (m *Model) openSource() error {
	if err := m.showSource(sourceRules[m.shown.Decider().Kind]); err != nil {
		return err
	}
	return m.session.ExplainEarlier(m.shown.event) // Opening the tab has gone back to the current event's explanation.
}

// Actions returns the actions of the card. hasSource reports whether the page can show the library's source.
func (m *Model) Actions(hasSource func() bool) []action.Action {
	return []action.Action{
		{ID: action.ShowCard, Help: "Show what the receiver checked", Do: m.show},
		{
			ID: action.UnfoldCard, Help: "Show all checks, or only the one that decided",
			Do: action.Simple(func() { m.Unfolded = !m.Unfolded }),
		},
		{
			ID: action.CardSource, Help: "See the line of etcd/raft that decided",
			Enabled: func() bool { return m.Shown() != nil && hasSource() },
			Do:      action.NoArg(m.openSource),
		},
	}
}
