package scenario

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/core/majority"
	"glassraft/core/script"
)

// This file replaces the nodes in a scenario's commands with variables. It also writes the lines that make a repeat wait
// for the role that the user's node had, or fail if a variable has lost that role.

// variable is a node's name in the script.
type variable struct {
	word      string
	ledIn     core.Term // the term in which the node led when it got the name, or 0
	checkedAt int       // scenario.waits when the node's role was last known
	lostPower bool      // a power cut has taken the node down
}

// numbers matches a number in a command, or the digit in an argument's name, as in "v1=".
var numbers = regexp.MustCompile(`\d+=?`)

// withVariables returns an event's command, with variables for its nodes.
func (s *scenario) withVariables(e core.Event) string {
	line, left := script.LineOf(e, s.cluster.Options()), nodeArguments(e)
	if e.Kind() == core.KindCompact { // Without an index, it compacts up to the snapshot.
		line = line[:strings.LastIndex(line, " ")]
	}
	return numbers.ReplaceAllStringFunc(line, func(number string) string {
		id, err := strconv.Atoi(number)
		if err != nil || left == 0 {
			return number
		}
		left--
		return s.name(core.NodeID(id), e)
	})
}

// nodeArguments returns how many of the first numbers in an event's command are nodes.
func nodeArguments(event core.Event) int {
	switch e := event.(type) {
	case core.Partition:
		return len(slices.Concat(e.Groups...))
	case core.ProposeConfChange:
		return 1 + len(strings.Fields(e.Change.Changes))
	case core.TransferLeader, core.Cut, core.Heal, core.SendSnapshot, core.ReportUnreachable, core.ReportSnapshot:
		return 2
	case core.SetLink:
		return min(2, 2*int(e.From))
	}
	return min(1, int(core.NodeOf(event)))
}

// forgetRoles is for a power cut. The nodes have no roles after it, so their restarts use numbers.
func (s *scenario) forgetRoles() {
	for id, v := range s.names {
		v.lostPower = true
		s.names[id] = v
	}
}

// name returns the word for a node in an event. A node keeps its variable, unless it has been elected since and the
// event isn't a repair. A node that is down or was added later has no role, so it keeps its number.
func (s *scenario) name(id core.NodeID, e core.Event) string {
	if id < 1 || int(id) > s.founders {
		return strconv.Itoa(int(id))
	}
	n, isRequest := s.cluster.Nodes()[id-1], e.Kind() == core.KindPropose || e.Kind() == core.KindRead
	var ledIn core.Term
	if n == s.cluster.Leader(nil) {
		ledIn = n.State().Term
	}
	v, isNamed := s.names[id]
	switch {
	case !n.Up() && (!isNamed || v.lostPower):
		return strconv.Itoa(int(id))
	case isNamed && (isRepair(e) || !n.Up()):
		return v.word
	case isNamed && v.ledIn != 0 && (isRequest && ledIn == v.ledIn || s.isLeftBehind(n)):
		return v.word // The user means this node, whether or not the others have elected a new leader yet.
	case isNamed && (ledIn == 0 || ledIn == v.ledIn):
		s.guard(id, ledIn != 0)
		return v.word
	}
	word, picks := "$follower", &s.picks[0]
	if ledIn != 0 {
		s.awaitLeader()
		if isRequest { // A variable would tie a later fault to this leader.
			return "leader"
		}
		word, picks = "$leader", &s.picks[1]
	}
	if *picks++; *picks > 1 {
		word += strconv.Itoa(*picks)
	}
	s.names[id] = variable{word: word, ledIn: ledIn, checkedAt: s.waits}
	return word
}

// guard makes a repeat fail, so that it doesn't count, unless a variable's node leads exactly if the user's node did.
func (s *scenario) guard(id core.NodeID, leads bool) {
	v := s.names[id]
	if v.checkedAt == s.waits {
		return
	}
	operator := "!="
	if leads {
		operator = "="
	}
	s.write("expect leader " + operator + " " + v.word)
	v.checkedAt, v.lostPower = s.waits, false
	s.names[id] = v
}

// awaitLeader waits for a leader. A former leader that the user's cluster has left behind doesn't count, although it
// may still lead when a repeat gets here.
func (s *scenario) awaitLeader() {
	line := "run until leader != none"
	for _, n := range s.cluster.Nodes() {
		if v := s.names[n.ID()]; v.ledIn != 0 && s.isLeftBehind(n) {
			line += " and leader != " + v.word
		}
	}
	if s.lines[len(s.lines)-1] != line {
		s.writeWait(line)
	}
}

// isLeftBehind reports whether a node is up, and another node is the newest leader without its help: the node still
// thinks that it leads, or can't answer that leader.
func (s *scenario) isLeftBehind(n *core.Node) bool {
	leader := s.cluster.Leader(nil)
	if leader == nil || leader == n || !n.Up() {
		return false
	}
	return n.IsLeader() || !majority.Of(s.cluster, leader).Able.Has(n.ID())
}
