package challenge

import (
	"cmp"
	"slices"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/wasm/narration"
)

// weight is the importance of a fact for describing a move.
type weight uint8

const (
	weightRoutine weight = iota // shown only if nothing else happened
	weightMinor                 // shown only if nothing more important happened
	weightUsual
	weightNotable
	weightDecisive
)

// factsMax is the maximum number of facts shown for one move, so that they fit in a line or two.
const factsMax = 2

// fact is something that happened in a move. Nodes that did the same thing share one fact.
type fact struct {
	weight weight
	phrase *narration.Phrase
	nodes  []core.NodeID
}

// outcome collects the facts of a move, roughly in the order of cause and effect.
type outcome struct {
	facts    []fact
	withLogs bool // the picture shows the nodes' logs
}

// describeOutcome says in a few words what the events of a move did. It returns "" if there are none.
func describeOutcome(events []recordedEvent, withLogs bool) say.Text {
	if len(events) == 0 {
		return ""
	}
	if events[0].event.Kind() == core.KindDuplicate { // Its effect looks as if the node had sent the message again.
		return "The message is on its way twice"
	}
	o := outcome{withLogs: withLogs}
	before, after := events[0].before, events[len(events)-1].after
	for i := range min(len(before.Nodes), len(after.Nodes)) {
		o.addState(&before.Nodes[i], &after.Nodes[i])
		o.addLog(&before.Nodes[i], &after.Nodes[i])
	}
	for _, e := range events {
		if e.decision != nil {
			o.addDecision(e.decision)
		}
		for _, fx := range e.effects {
			o.addEffect(fx)
		}
	}
	return o.String()
}

// String describes the most important facts, in the order in which they were added.
func (o *outcome) String() string {
	order := make([]int, len(o.facts))
	for i := range order {
		order[i] = len(order) - 1 - i // Among facts of equal weight, prefer later ones: they show the end result.
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(o.facts[b].weight, o.facts[a].weight) })
	told := 0
	for told < min(len(order), factsMax) && (told == 0 || o.facts[order[told]].weight >= weightUsual) {
		told++
	}
	var clauses []string
	for _, i := range slices.Sorted(slices.Values(order[:told])) {
		f := o.facts[i]
		names := make([]string, len(f.nodes))
		for j, id := range slices.Sorted(slices.Values(f.nodes)) {
			names[j] = id.String()
		}
		clauses = append(clauses, f.phrase.Say(len(names), say.List(names)))
	}
	return say.Capitalise(cmp.Or(say.Join("{first}; {second}", clauses...), say.Text("nothing changes")))
}

// add adds a fact whose text is complete, and needs no list of nodes.
func (o *outcome) add(w weight, text say.Text) {
	o.addForNode(0, w, narration.Finished(text))
}

// addForNode adds a fact about a node. If the same fact exists for other nodes, it adds the node to that fact.
func (o *outcome) addForNode(id core.NodeID, w weight, phrase *narration.Phrase) {
	text := phrase.Say(1, "")
	i := slices.IndexFunc(o.facts, func(f fact) bool { return f.phrase.Say(1, "") == text })
	switch {
	case i < 0:
		o.facts = append(o.facts, fact{w, phrase, []core.NodeID{id}})
	case !slices.Contains(o.facts[i].nodes, id):
		o.facts[i].nodes = append(o.facts[i].nodes, id)
	}
}

// addPhrase is like addForNode, but builds the phrase from templates whose first placeholder is the list of nodes. one
// is the template for a single node, and many is the template for several.
func (o *outcome) addPhrase(id core.NodeID, w weight, one, many say.Text, values ...any) {
	o.addForNode(id, w, narration.NewPhrase(one, many, values...))
}

// logWeight returns the weight for a fact about logs: w if the picture shows the logs, and weightMinor otherwise.
func (o *outcome) logWeight(w weight) weight {
	if o.withLogs {
		return w
	}
	return weightMinor
}
