package challenge

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/say/english"
	"glassraft/core/script"
	"glassraft/core/view"
)

// allowance is a parsed "allow" line. It permits a fixed command ("allow stabilize"), a command at any of several nodes
// ("allow crash (2,3)"), or an action on any matching message ("allow drop 1>2").
type allowance struct {
	script.Allow
	example  script.Action // a sample move; see Challenge.AllowedActions
	meanings script.Meanings

	nodes           []core.NodeID // the nodes that the player can choose from; nil if there is no such choice
	leaderOnly      bool          // the node must consider itself the leader
	verb, arguments string        // the command's text before and after the node ID

	types []raftpb.MessageType // the message types that match; nil means all
	links []core.LinkID        // the links that match; nil means all, and node 0 is a wildcard
}

// messageVerbs maps the verb of each move that acts on a message to a constructor for its event.
var messageVerbs = map[string]func(core.MsgID) core.Event{
	"deliver":   func(id core.MsgID) core.Event { return core.Deliver{Msg: id, Now: true} },
	"drop":      func(id core.MsgID) core.Event { return core.Drop{Msg: id} },
	"duplicate": func(id core.MsgID) core.Event { return core.Duplicate{Msg: id} },
}

func isAboutMessages(verb string) bool { return messageVerbs[verb] != nil }

// AllowedActions returns one sample command for each element of Allowed, for callers that need to know which kinds of
// move are allowed. Where the player chooses the node or the message, the sample uses S1 or the zero message ID.
func (c *Challenge) AllowedActions() []script.Action {
	actions := make([]script.Action, len(c.allowances))
	for i, a := range c.allowances {
		actions[i] = a.example
	}
	return actions
}

func parseAllowance(allow script.Allow, m script.Meanings) (allowance, error) {
	verb, rest, _ := strings.Cut(allow.Pattern, " ")
	a := allowance{Allow: allow, meanings: m, verb: verb}
	if isAboutMessages(verb) {
		a.example = script.Do{Event: messageVerbs[verb](core.MsgID{})}
		err := a.parseMessages(strings.Split(rest, " "))
		return a, err
	}
	first, arguments, _ := strings.Cut(rest, " ")
	a.arguments, a.leaderOnly = arguments, first == "leader"
	if list, is := strings.CutPrefix(first, "("); is {
		for _, word := range strings.Split(strings.TrimSuffix(list, ")"), ",") {
			id, ok := parseNode(word)
			if !ok || id == 0 {
				return a, fmt.Errorf("%q is not a list of nodes; write any, leader, or a list without spaces, such as (1,2)", first)
			}
			a.nodes = append(a.nodes, id)
		}
	} else if first == "any" || a.leaderOnly {
		for id := range core.NodeID(core.NodesMax) {
			a.nodes = append(a.nodes, id+1)
		}
	}
	action, err := script.ParseCommandAs(m, a.command(1, 1))
	_, lacksVerb := parseNode(verb)
	if err != nil && (lacksVerb || verb == "all" || a.nodes == nil && strings.Contains(first, ",")) {
		return a, fmt.Errorf("%q is not a move; write a line for each kind of move, such as allow campaign any or allow 2 times crash (1,2)", allow.Pattern)
	}
	if err != nil {
		return a, err
	}
	a.example = action
	switch action := action.(type) {
	case script.Do:
		if core.MessageOf(action.Event) == (core.MsgID{}) && action.Event.Kind() != core.KindMend {
			return a, nil
		}
	case script.TickTimeout, script.Stabilize, script.RunFor:
		return a, nil
	}
	return a, fmt.Errorf("%q can't be a move; choose a command such as campaign, deliver, drop, crash, restart, propose, stabilize or run for", allow.Pattern)
}

func (a *allowance) parseMessages(words []string) error {
	for _, word := range words {
		from, to, isLink := strings.Cut(word, ">")
		sender, senderOK := parseNode(from)
		receiver, receiverOK := parseNode(to)
		number, isType := raftpb.MessageType_value[word]
		switch {
		case isLink && senderOK && receiverOK:
			a.links = append(a.links, core.LinkID{From: sender, To: receiver})
		case isType:
			a.types = append(a.types, raftpb.MessageType(number))
		case word != "any":
			return fmt.Errorf("expected any, a message type such as MsgVote, or a link such as 1>2 or any>3, but found %q", word)
		}
	}
	return nil
}

// parseNode parses a node ID such as "2" or "S2". It returns 0 for "any".
func parseNode(word string) (core.NodeID, bool) {
	n, err := strconv.Atoi(strings.TrimPrefix(word, "S"))
	return core.NodeID(n), word == "any" || err == nil && n >= 1 && n <= core.NodesMax
}

// command returns the text of the allowed command for the given node. If the line allows "compact" without an index,
// the command compacts up to compactable.
func (a *allowance) command(id core.NodeID, compactable core.Index) string {
	switch {
	case a.nodes == nil:
		return a.Pattern
	case a.verb == "compact" && a.arguments == "":
		return fmt.Sprintf("compact %d %d", uint64(id), uint64(compactable))
	}
	return strings.TrimSpace(fmt.Sprintf("%s %d %s", a.verb, uint64(id), a.arguments))
}

func (a *allowance) matchesMessage(m *core.Message) bool {
	onLink := func(l core.LinkID) bool { return (l.From == 0 || l.From == m.From()) && (l.To == 0 || l.To == m.To()) }
	fitsType := a.types == nil || slices.Contains(a.types, m.Raft.GetType())
	return fitsType && (a.links == nil || slices.ContainsFunc(a.links, onLink))
}

// isManualStep reports whether a driver step, such as process-ready, is an allowed move at the given node. Such a step
// doesn't run automatically.
func (c *Challenge) isManualStep(kind core.EventKind, id core.NodeID) bool {
	for i := range c.allowances {
		a := &c.allowances[i]
		do, is := a.example.(script.Do)
		if !is || do.Event.Kind() != kind {
			continue
		}
		if slices.Contains(a.nodes, id) || a.nodes == nil && core.NodeOf(do.Event) == id {
			return true
		}
	}
	return false
}

// checkRequest returns an error if a command proposes a request that the key-value machine can't execute. A script may do
// that, but in a challenge it is a mistake that leaves a goal out of reach.
func (c *Challenge) checkRequest(action script.Action) error {
	if ofLeader, is := action.(script.OfLeader); is {
		// A command addressed to "leader" isn't parsed until it runs. Substitute S1 to extract the request now.
		if request, proposes := strings.CutPrefix(ofLeader.Command, "propose leader "); proposes {
			action, _ = script.ParseCommand("propose 1 " + request)
		}
	}
	do, _ := action.(script.Do)
	propose, proposes := do.Event.(core.Propose)
	if !proposes || c.Config().Machine != core.MachineKV {
		return nil
	}
	err := view.CheckRequest(propose.Request)
	if err == nil {
		return nil
	}
	request := english.Clip(propose.Request, 60)
	if key, value, assigns := strings.Cut(request, "="); assigns && len(strings.Fields(key)) == 1 {
		meant := view.SetRequest(strings.TrimSpace(key), strings.TrimSpace(value))
		return fmt.Errorf("the state machine rejects %q; write it as: %s", request, meant)
	}
	return fmt.Errorf("the state machine rejects %q (%w); write a request such as: set x 5", request, err)
}

func (a allowance) addsNodes() bool {
	do, isEvent := a.example.(script.Do)
	return isEvent && do.Event.Kind() == core.KindAddNodes
}
