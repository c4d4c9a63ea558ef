package draw

import (
	"fmt"
	"slices"
	"strconv"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/ui"
)

// manyVoters is the number of voters from which their discs are smaller.
const manyVoters = 6

// drawVoters draws a disc for each voter of a list: filled if it counts, and struck out if it has refused.
func drawVoters(b *ui.Builder, parent string, t *view.Tally) {
	label := listNodes(t.Voters)
	if t.Needed > 0 {
		label = ui.Semicolons(
			ui.When(len(t.Counted) > 0, ui.Labelled("counted", listNodes(t.Counted))),
			ui.When(len(t.Refused) > 0, ui.Labelled("refused", listNodes(t.Refused))),
			ui.Labelled("voters", label))
	}
	key := b.Add(parent, parent+".voters", "span", "class", "voters"+ui.When(len(t.Voters) >= manyVoters, " many"),
		"role", "img", "aria-label", label)
	for _, id := range t.Voters {
		class := ui.When(slices.Contains(t.Counted, id), "in") + ui.When(slices.Contains(t.Refused, id), "out")
		b.Text(key, key+"."+id.String(), "span", id.String(), "class", class, "translate", "no")
	}
}

func listNodes(ids []core.NodeID) say.Text {
	names := make([]string, len(ids))
	for i, id := range ids {
		names[i] = id.String()
	}
	return say.List(names)
}

// voterList is a configuration's voters, and the nodes that use it.
type voterList struct {
	voters, outgoing []core.NodeID
	users            []core.NodeID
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
		list[at].users = append(list[at].users, n.ID)
	}
	return list
}

// drawVoterLists draws the lists of voters, if they are joint or the nodes disagree about them.
func drawVoterLists(b *ui.Builder, f *view.Frame) {
	all := voterLists(f)
	if len(all) == 0 || len(all) == 1 && len(all[0].outgoing) == 0 {
		return
	}
	const key = "voter-lists"
	b.AddGroup(key, fmt.Sprint(all), func() {
		b.Add(ui.RootCard, key, "div", "class", key, "data-testid", key)
		b.Text(key, key+".title", "strong", "Lists of voters")
		for i, o := range all {
			line := b.Add(key, key+"."+strconv.Itoa(i), "div")
			b.Text(line, line+".users", "span", say.Count(len(o.users), "{nodes} uses", "{nodes} use", listNodes(o.users)), "class", "users")
			drawList := func(name string, label say.Text, voters []core.NodeID) {
				list := b.Add(line, line+name, "span", "class", "list")
				b.Text(list, list+".label", "span", label)
				drawVoters(b, list, &view.Tally{Voters: voters})
			}
			// Translators: "new" and "and old" name the two lists of voters of a joint configuration.
			drawList(".new", ui.When(len(o.outgoing) > 0, "new"), o.voters)
			if len(o.outgoing) > 0 {
				drawList(".old", "and old", o.outgoing)
			}
		}
	})
}
