package draw

import (
	"fmt"
	"slices"
	"strconv"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/say"
	"glassraft/core/say/english"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/ui"
)

// manyVoters is the number of voters at or above which their discs are drawn smaller.
const manyVoters = 6

type downNodes [core.NodesMax + 1]bool

func downIn(f *view.Frame) (down downNodes) {
	for i := range f.Nodes {
		down[f.Nodes[i].ID] = !f.Nodes[i].Up
	}
	return down
}

// among returns the voters that are down. A configuration may list IDs above core.NodesMax.
func (d downNodes) among(voters []core.NodeID) []core.NodeID {
	return slices.DeleteFunc(slices.Clone(voters), func(id core.NodeID) bool { return id > core.NodesMax || !d[id] })
}

// drawVoters draws a disc for each voter of a list: filled if it counts, with a cross if it has refused, and struck out if it is down.
func drawVoters(b *ui.Builder, parent string, t *view.Tally, all downNodes) {
	down := all.among(t.Voters)
	label := english.List(t.Voters)
	if t.Needed > 0 {
		label = ui.Semicolons(
			ui.When(len(t.Counted) > 0, ui.Labelled("counted", english.List(t.Counted))),
			ui.When(len(t.Refused) > 0, ui.Labelled("refused", english.List(t.Refused))),
			ui.When(len(down) > 0, ui.Labelled("down", english.List(down))),
			ui.Labelled("voters", label))
	}
	key := b.Add(parent, parent+".voters", "span", "class", "voters"+ui.When(len(t.Voters) >= manyVoters, " many"),
		"role", "img", "aria-label", label)
	for _, id := range t.Voters {
		class := ui.When(slices.Contains(t.Counted, id), "in")
		disc := b.Add(key, key+"."+id.String(), "span", "class", class, "translate", "no")
		b.Text(disc, disc+".name", "span", id.String(), "class", ui.When(slices.Contains(down, id), "struck"))
		if slices.Contains(t.Refused, id) {
			b.StatusBadge(disc, "no", ui.IconCross, "refused")
		}
	}
}

// voterList is a configuration's voters, and the nodes that use it.
type voterList struct {
	voters, outgoing []core.NodeID
	usedBy           []core.NodeID
	snapshotOf       core.NodeID // if not 0, the list comes from this node's snapshot, and usedBy is empty
}

// voterLists returns the different lists of voters among the running nodes. A node that has not joined yet has none.
func voterLists(f *view.Frame) (list []voterList) {
	for i := range f.Nodes {
		n := &f.Nodes[i]
		if !n.Up || len(n.Membership.Voters) == 0 {
			continue
		}
		at := slices.IndexFunc(list, func(o voterList) bool {
			return slices.Equal(o.voters, n.Membership.Voters) && slices.Equal(o.outgoing, n.Membership.Outgoing)
		})
		if at < 0 {
			at, list = len(list), append(list, voterList{voters: n.Membership.Voters, outgoing: n.Membership.Outgoing})
		}
		list[at].usedBy = append(list[at].usedBy, n.ID)
	}
	return list
}

// snapshotLists returns the voters in each snapshot that differs from a list in use, or from the cluster's initial
// voters. They matter because a restarting node begins with its snapshot's configuration.
func snapshotLists(m *app.Model, inUse []voterList) (list []voterList) {
	for _, n := range m.Session.History().Cluster().Nodes() {
		snapshot, err := n.Disk().Snapshot()
		isMember := slices.ContainsFunc(inUse, func(o voterList) bool { return slices.Contains(o.voters, n.ID()) })
		if err != nil || snapshot.GetMetadata().GetIndex() == 0 || !isMember && !n.Up() {
			continue
		}
		members := snapshot.GetMetadata().GetConfState()
		own := voterList{voters: sortedIDs(members.GetVoters()), outgoing: sortedIDs(members.GetVotersOutgoing()), snapshotOf: n.ID()}
		disagrees := slices.ContainsFunc(inUse, func(o voterList) bool { return !slices.Equal(o.voters, own.voters) })
		if disagrees || n.Up() && !slices.Equal(own.voters, firstVoters(m.Session.History())) {
			list = append(list, own)
		}
	}
	return list
}

func firstVoters(h *history.History) []core.NodeID {
	for _, id := range h.Line() {
		if added, adds := h.Event(id).(core.AddNodes); adds && len(added.Voters) > 0 {
			return slices.Sorted(slices.Values(added.Voters))
		}
	}
	return nil
}

func sortedIDs(numbers []uint64) (ids []core.NodeID) {
	for _, number := range slices.Sorted(slices.Values(numbers)) {
		ids = append(ids, core.NodeID(number))
	}
	return ids
}

func (o voterList) label() say.Text {
	if o.snapshotOf != 0 {
		return say.Fill("{node}’s snapshot has", o.snapshotOf) // Translators: a list of voters follows.
	}
	return say.Count(len(o.usedBy), "{nodes} uses", "{nodes} use", english.List(o.usedBy))
}

// drawVoterLists draws the lists of voters, if they are joint or the nodes disagree about them.
func drawVoterLists(b *ui.Builder, m *app.Model) {
	all := voterLists(m.Session.Frame)
	if b.Look.SnapshotVoters {
		all = append(all, snapshotLists(m, all)...)
	}
	if len(all) == 0 || len(all) == 1 && len(all[0].outgoing) == 0 {
		return
	}
	const key = "voter-lists"
	b.AddGroup(key, fmt.Sprint(all), func() {
		b.Add(ui.RootCard, key, "div", "class", key, "data-testid", key)
		b.Text(key, key+".title", "strong", "Lists of voters")
		for i, o := range all {
			line := b.Add(key, key+"."+strconv.Itoa(i), "div")
			b.Text(line, line+".users", "span", o.label(), "class", "users")
			drawList := func(name string, label say.Text, voters []core.NodeID) {
				list := b.Add(line, line+name, "span", "class", "list")
				b.Text(list, list+".label", "span", label)
				drawVoters(b, list, &view.Tally{Voters: voters}, downNodes{})
			}
			// Translators: "new" and "and old" name the two lists of voters of a joint configuration.
			drawList(".new", ui.When(len(o.outgoing) > 0, "new"), o.voters)
			if len(o.outgoing) > 0 {
				drawList(".old", "and old", o.outgoing)
			}
		}
	})
}
