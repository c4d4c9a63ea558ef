package story

import (
	"glassraft/core"
	"glassraft/core/internal/nodeset"
	"glassraft/core/say"
)

// linkState tracks the links that are cut.
type linkState struct {
	cut   [core.NodesMax + 1]nodeset.Set // by sender: the receivers that it can't reach
	burst linkBurst
}

// linkBurst merges consecutive cuts, or consecutive repairs, of single links into one item. For example, cutting both
// directions of a link takes two events.
type linkBurst struct {
	fold
	kind               core.EventKind
	first              core.LinkID
	senders, receivers nodeset.Set
	twoWay             bool // the second link is the reverse of the first
}

func (l *linkState) anyCut() bool { return l.cut != [core.NodesMax + 1]nodeset.Set{} }

// groups returns the parts of the network as "S1 S2 | S3", or "" if the cuts do not divide it cleanly.
func (l *linkState) groups(nodes int) string {
	everyone := nodeset.UpTo(nodes)
	var seen nodeset.Set
	var rows []string
	for id := range everyone.All() {
		group := everyone &^ l.cut[id]
		for peer := range group.All() {
			if l.cut[peer] != l.cut[id] {
				return ""
			}
		}
		if !seen.Has(id) {
			seen |= group
			rows = append(rows, rowOf(group))
		}
	}
	return say.Join("{group} | {next}", rows...)
}

// tellLinksChanged handles a Cut, Partition or Heal event.
func (w *actionWriter) tellLinksChanged() {
	l := &w.actions.links
	wasCut := l.anyCut()
	var changed []core.LinkID
	for _, fx := range w.effects {
		switch fx := fx.(type) {
		case core.LinksCut:
			for _, id := range fx.Links {
				l.cut[id.From] = l.cut[id.From].With(id.To)
			}
			changed = fx.Links
		case core.LinksMended:
			for _, id := range fx.Links {
				l.cut[id.From] = l.cut[id.From].Without(id.To)
			}
			changed = fx.Links
		}
	}
	if len(changed) == 0 {
		return
	}
	switch {
	case !wasCut:
		w.story.cuts = w.beginSpan(w.story.cuts, Span{})
	case !l.anyCut():
		w.story.cuts = w.endSpan(w.story.cuts, w.story.cuts.len()-1)
	}
	b, kind := &l.burst, w.event.Kind()
	if b.count == 0 || b.kind != kind || kind == core.KindPartition || b.item != w.story.Len()-1 {
		*b = linkBurst{item: -1, kind: kind, first: changed[0]}
	}
	b.count++
	b.twoWay = b.count == 2 && changed[0] == core.LinkID{From: b.first.To, To: b.first.From}
	for _, id := range changed {
		b.nodes = b.nodes.With(id.From).With(id.To)
		b.senders, b.receivers = b.senders.With(id.From), b.receivers.With(id.To)
	}
	w.tellFold(&b.fold, l.describe(len(w.cluster.Nodes())))
}

// describe returns the item for the burst.
func (l *linkState) describe(nodes int) Item {
	b := &l.burst
	if !l.anyCut() {
		// Translators: the text that begins with a verb is {deed} in "You {deed}".
		return Item{Text: "The network was healed", Deed: "healed the network"}
	}
	groups := l.groups(nodes)
	if groups != "" && b.kind != core.KindHeal {
		// Translators: the text that begins with a verb is {deed} in "You {deed}".
		return Item{Text: "The network was cut", Deed: "cut the network", Cause: groups}
	}
	// Translators: {link} in "{link} was cut" and similar texts.
	what, cause := say.Fill("the link from {sender} to {receiver}", b.first.From, b.first.To), groups
	heals := b.kind == core.KindHeal
	text := pick(heals, "{link} was repaired", "{link} was cut")
	switch {
	case b.twoWay:
		what = say.Fill("the link between {nodes}", listOf(b.nodes))
	case b.count > 1:
		// Translators: the second text says which nodes the links connect.
		what, cause = say.Fill("{count} one-way links", b.count), say.Fill("among {nodes}", listOf(b.nodes))
		if b.count == b.senders.Len()*b.receivers.Len() {
			cause = say.Fill("from {sender} to {receiver}", listOf(b.senders), listOf(b.receivers))
		}
		text = pick(heals, "{links} were repaired", "{links} were cut")
	case !l.cut[b.first.To].Has(b.first.From) && b.kind == core.KindCut:
		cause = say.Text("the other direction isn’t cut")
	}
	// Translators: {deed} in "You {deed}".
	deed := say.Fill(pick(heals, "repaired {links}", "cut {links}"), what)
	return Item{Text: say.Fill(text, say.Capitalise(what)), Deed: deed, Cause: cause}
}
