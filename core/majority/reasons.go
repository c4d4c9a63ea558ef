package majority

import (
	"glassraft/core"
	"glassraft/core/internal/nodeset"
	"glassraft/core/say"
	"glassraft/core/say/english"
)

// Reasons returns a clause, such as "S2 and S3 are down", for each reason why the node can't count on some of the given
// peers. It returns nil if it can count on them all.
func (d Diagnosis) Reasons(peers []core.NodeID) []say.Text {
	among := nodeset.Of(peers...)
	// A later term is temporary, so if the link back is blocked too, name that instead.
	unreached, unheard := among&d.Unreached, among&(d.Unheard|d.MovedOnUnheard)
	clauses := d.nodeReasons(among &^ unheard)
	switch {
	case unreached.Len() > 1 && unreached == d.Existing().Without(d.Node):
		clauses = append(clauses, say.Fill("{node} reaches nobody else", d.Node))
	case unreached != 0:
		clauses = append(clauses, say.Fill("{node} can’t reach {others}", d.Node, names(unreached, say.Alternatives)))
	}
	if unheard != 0 {
		clauses = append(clauses, say.Fill("{node} can’t hear {others}", d.Node, names(unheard, say.Alternatives)))
	}
	if refusing := among & d.Refusing; refusing != 0 {
		clauses = append(clauses, say.Count(refusing.Len(),
			"{nodes} has a newer log than {node}", "{nodes} have newer logs than {node}", names(refusing, say.List), d.Node))
	}
	return clauses
}

// PastReasons is like Reasons, but says of a blocked link that it has lost messages. The caller must check that it has.
// Of the diagnosis, only d.Reach has to be set.
func (d Diagnosis) PastReasons(peers []core.NodeID) []say.Text {
	among := nodeset.Of(peers...)
	clauses := d.nodeReasons(among)
	if unreached := among & d.Unreached; unreached != 0 {
		clauses = append(clauses, say.Fill("the messages to {nodes} were lost", names(unreached, say.List)))
	}
	if unheard := among & d.Unheard; unheard != 0 {
		clauses = append(clauses, say.Fill("the replies from {nodes} were lost", names(unheard, say.List)))
	}
	return clauses
}

// nodeReasons returns a clause for each reason that lies in the peers themselves, and not in their links or logs.
func (d Diagnosis) nodeReasons(peers nodeset.Set) (clauses []say.Text) {
	add := func(nodes nodeset.Set, one, many say.Text) {
		if nodes &= peers; nodes != 0 {
			clauses = append(clauses, say.Count(nodes.Len(), one, many, names(nodes, say.List)))
		}
	}
	add(d.Down, "{nodes} is down", "{nodes} are down")
	add(^d.Existing(), "{nodes} hasn’t been started", "{nodes} haven’t been started")
	add(d.Paused, "{nodes} is frozen", "{nodes} are frozen")
	add(d.Hanging, "the disk of {nodes} hangs", "the disks of {nodes} hang")
	add(d.MovedOn, "{nodes} is in a later term", "{nodes} are in a later term")
	return clauses
}

// namesMax is the largest number of nodes that a clause lists by name. For more nodes, it gives their count.
const namesMax = 5

// Names returns a list such as "S1 and S2", or a count such as "6 nodes" if the list would be long.
func Names(nodes []core.NodeID) say.Text { return names(nodeset.Of(nodes...), say.List) }

func names(nodes nodeset.Set, list func([]string) string) say.Text {
	if nodes.Len() > namesMax {
		return say.Count(nodes.Len(), "{n} node", "{n} nodes")
	}
	return list(english.Names(nodes.IDs()))
}
