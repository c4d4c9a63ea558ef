package script

import (
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/schedule"
)

// commandVerbs are the verbs that aren't a single event.
var commandVerbs = []Verb{
	{
		Name: "deliver-msgs", Group: GroupMany, named: []string{"drop", "type"}, repeated: "drop",
		Usage: "NODE ... [drop=(2,3)] [type=MsgApp]",
		parse: parseDeliverMsgs,
	},
	{
		Name: "stabilize", Group: GroupMany, named: []string{"log-level"},
		Usage: "[NODE ...] [log-level=LEVEL]",
		parse: func(a *args) Action {
			s := Stabilize{Nodes: a.restNodes(0)}
			if text, ok := a.take("log-level"); ok {
				s.Level = new(a.level(text))
			}
			return s
		},
	},
	nodeCommand("tick-election", GroupMany, func(id core.NodeID) Action { return TickTimeout{Node: id, Election: true} }),
	nodeCommand("tick-heartbeat", GroupMany, func(id core.NodeID) Action { return TickTimeout{Node: id} }),
	{
		Name: "run", Group: GroupMany, text: textAfterVerb, words: []string{"for", "until"}, condition: startsWith("run", "until"),
		Usage: "for TIME [log-level=LEVEL] | until CONDITION [within TIME] [log-level=LEVEL]",
		parse: parseRun,
	},
	{
		Name: "hostility", Group: GroupSetting, named: []string{"for", "seed", "compact-after"}, words: hostilities,
		Usage: strings.Join(hostilities, "|") + " [for=5s] [seed=SEED] [compact-after=ENTRIES]",
		parse: parseHostility,
	},
	{
		Name: "again", Group: GroupMany,
		parse: func(*args) Action { return Again{} },
	},
	{
		Name: "log-level", Group: GroupSetting, words: levelNames[:],
		Usage: strings.Join(levelNames[:], "|"),
		parse: func(a *args) Action { return SetLevel{a.level(a.word("level"))} },
	},
	nodeCommand("raft-log", GroupLook, func(id core.NodeID) Action { return ShowLog{id} }),
	{
		Name: "raft-state", Group: GroupLook,
		parse: func(*args) Action { return ShowStates{} },
	},
	nodeCommand("status", GroupLook, func(id core.NodeID) Action { return ShowStatus{id} }),
	{
		Name: "_breakpoint", Group: GroupLook,
		parse: func(*args) Action { return Breakpoint{} },
	},
	{
		Name: "title", Group: GroupTeaching, text: textAfterVerb,
		Usage: "TEXT",
		parse: func(a *args) Action { return Title{a.oneLine("title")} },
	},
	{
		Name: "goal", Group: GroupTeaching, text: textAfterVerb,
		Usage: "TEXT",
		parse: func(a *args) Action { return Goal{a.oneLine("goal")} },
	},
	{
		Name: "level", Group: GroupTeaching, words: Grades,
		Usage: strings.Join(Grades, "|"),
		parse: func(a *args) Action { return Grade{a.oneOf("level", Grades)} },
	},
	{
		Name: "section", Group: GroupTeaching, text: textAfterVerb,
		Usage: "TEXT",
		parse: func(a *args) Action { return Section{a.oneLine("section")} },
	},
	{
		Name: "step", Group: GroupTeaching,
		Usage: "NAME",
		parse: func(a *args) Action { return Step{a.stepName("name")} },
	},
	{
		Name: "say", Group: GroupTeaching, text: textAfterVerb, continuation: continuationIndented,
		Usage: "TEXT",
		parse: func(a *args) Action {
			return Say{strings.Join(append([]string{a.oneLine("text")}, a.continuationLines()...), "\n")}
		},
	},
	{
		Name: "figure", Group: GroupTeaching, words: Figures,
		Usage: "16-top|16-bottom|history-N[-judged]",
		parse: func(a *args) Action { return Figure{a.oneOf("figure", Figures)} },
	},
	{
		Name: "ask", Group: GroupTeaching, text: textAfterVerb, continuation: continuationIndented, condition: isInAnswerCondition,
		Usage: "QUESTION, then one line for each answer: - WRONG or + RIGHT, and optionally | CONDITION and a line: why TEXT",
		parse: parseAsk,
	},
	{
		Name: "expect", Group: GroupTeaching, text: textAfterVerb, condition: startsWith("expect"),
		Usage: "CONDITION",
		parse: func(a *args) Action { return Expect{a.condition(a.rest("condition"))} },
	},
	{
		Name: "see", Group: GroupTeaching, text: textAfterVerb,
		Usage: "SOURCE",
		parse: func(a *args) Action { return See{a.oneLine("source")} },
	},
}

// nodeCommand returns a verb whose only argument is a node.
func nodeCommand(name string, group Group, action func(core.NodeID) Action) Verb {
	return Verb{
		Name: name, Group: group, Usage: "NODE",
		parse: func(a *args) Action { return action(a.node("node")) },
	}
}

// parseDeliverMsgs parses the arguments of deliver-msgs. It keeps their order, because messages are
// delivered and dropped in that order.
func parseDeliverMsgs(a *args) Action {
	var d DeliverMsgs
	for _, word := range a.allWords {
		switch word.name {
		case "", "node":
			d.To = append(d.To, Recipient{Node: a.parseNode("node", word.value)})
		case "drop":
			for _, id := range a.nodeList("drop", word.value) {
				known := !a.ofLeader || a.leader != 0 // with an unresolved "leader", the check is deferred until the command runs
				if known && slices.ContainsFunc(d.To, func(r Recipient) bool { return r.Node == id }) {
					a.fail("drop", fmt.Errorf("messages to %d cannot be dropped after others to it (legal: drop=%[1]d before)", uint64(id)))
				}
				d.To = append(d.To, Recipient{Node: id, Drop: true})
			}
		}
		if len(d.To) > nodesPerCommandMax {
			a.fail("node", errTooManyNodes(len(d.To)))
			break
		}
	}
	a.words = nil
	delete(a.named, "node")
	delete(a.named, "drop")
	if text, ok := a.take("type"); ok {
		t, known := raftpb.MessageType_value[text]
		if !known {
			a.fail("type", fmt.Errorf("message type %s", describeUnknown(text, messageTypes)))
		}
		d.Type = raftpb.MessageType(t).Enum()
	}
	if len(d.To) == 0 && a.interaction {
		return Answer{Command: "deliver-msgs", Text: noMessages}
	}
	if len(d.To) == 0 {
		a.fail("node", fmt.Errorf("node is missing"))
	}
	return d
}

// nodesPerCommandMax limits the number of nodes in one command, including repeated ones, because each of
// them costs a scan of all messages in flight.
const nodesPerCommandMax = 4 * core.NodesMax

func errTooManyNodes(n int) error {
	return fmt.Errorf("%d nodes (legal: up to %d in one command)", n, nodesPerCommandMax)
}

func parseRun(a *args) Action {
	if !a.literal {
		a.splitRunArguments()
	}
	var level *Level
	if text, ok := a.take(wordLevel); ok {
		level = new(a.level(text))
	}
	if text, ok := a.take("time"); ok {
		return RunFor{Time: a.time("time", text), Level: level}
	}
	var within core.Time
	if text, ok := a.take(wordWithin); ok {
		within = a.time(wordWithin, text)
	}
	text, _ := a.take("condition")
	return RunUntil{Condition: a.condition(text), Within: within, Level: level}
}

const (
	wordWithin = "within"
	wordLevel  = "log-level"
)

// splitRunArguments splits the arguments of run into named ones. They are "for TIME" or "until
// CONDITION", followed by "within TIME" and "log-level=LEVEL" in any order. It ignores these words
// inside quotes.
func (a *args) splitRunArguments() {
	how, text := firstWord(a.rest("for or until"))
	name, known := map[string]string{"for": "time", "until": "condition"}[how]
	if !known {
		a.fail("", fmt.Errorf("%s", describeUnknown(how, []string{"for", "until"})))
		return
	}
	a.named, a.literal = map[string][]string{}, true
	tokens, err := tokenise(text)
	if err != nil {
		a.named[name] = []string{text} // parsing the condition will report the error
		return
	}
	tokens = tokens[:len(tokens)-1] // drop the endToken
	is := func(fromEnd int, kind tokenKind, text string) bool {
		i := len(tokens) - fromEnd
		return i >= 0 && tokens[i].kind == kind && (text == "" || tokens[i].text == text)
	}
	cut := func(name string, count int) {
		if a.named[name] != nil {
			a.fail(name, fmt.Errorf("argument %q given twice", name))
		}
		a.named[name] = []string{tokens[len(tokens)-1].text}
		tokens = tokens[:len(tokens)-count]
	}
	for {
		switch {
		case is(2, wordToken, wordWithin) && is(1, wordToken, ""):
			cut(wordWithin, 2)
		case is(3, wordToken, wordLevel) && is(2, operatorToken, "=") && is(1, wordToken, ""):
			cut(wordLevel, 3)
		default:
			end := 0
			if n := len(tokens); n > 0 {
				end = tokens[n-1].end
			}
			a.named[name] = []string{strings.TrimSpace(text[:end])}
			return
		}
	}
}

func parseHostility(a *args) Action {
	name := a.word("hostility")
	h, err := schedule.ParseHostility(name)
	if err != nil {
		a.fail("hostility", withSuggestion(err, "hostility", name, hostilities))
	}
	w := SetWeather{Hostility: h}
	if text, ok := a.take("for"); ok {
		w.For = a.time("for", text)
	}
	if text, ok := a.take("seed"); ok {
		w.Seed = a.parseNumber("seed", text)
	}
	if text, ok := a.take("compact-after"); ok {
		w.CompactAfter = core.Index(a.parseNumber("compact-after", text))
	}
	return w
}
