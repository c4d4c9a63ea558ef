package story

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/internal/english"
)

// actionState tracks a burst: consecutive actions at one time. Like actions of a burst share an item, as in "S1 and S2
// crashed".
type actionState struct {
	event    int       // the latest action
	time     core.Time // its time
	items    [verbCount]burstItem
	lastItem [core.NodesMax + 1]int // by node: the length of the story after the latest action on it
	links    linkState
}

// burstItem is the item of one verb in the current burst.
type burstItem struct {
	_ incomparable
	fold
	cause string
}

// verb is an action on a node that can share an item with the same action on other nodes.
type verb uint8

const (
	verbCrash verb = iota
	verbRestart
	verbPause
	verbResume
	verbWipe
	verbHang
	verbDiskSpeed
	verbClockSpeed
	verbTimeout
	verbCampaign
	verbForget
	verbCount
)

// verbTexts has the texts for one node and for several, and the deed. %s stands for the nodes.
var verbTexts = []struct{ one, several, deed string }{
	verbCrash:      {"%s crashed", "%s crashed", "crashed %s"},
	verbRestart:    {"%s restarted", "%s restarted", "restarted %s"},
	verbPause:      {"%s was paused", "%s were paused", "paused %s"},
	verbResume:     {"%s resumed", "%s resumed", "resumed %s"},
	verbWipe:       {"%s’s disk was wiped", "The disks of %s were wiped", "wiped %s"},
	verbHang:       {"%s’s disk began to hang", "The disks of %s began to hang", "made writes hang on %s"},
	verbDiskSpeed:  {"%s’s disk changed speed", "The disks of %s changed speed", "set the disk speed of %s"},
	verbClockSpeed: {"%s’s clock changed speed", "The clocks of %s changed speed", "set the clock speed of %s"},
	verbTimeout:    {"%s’s election timeout was set", "The timeouts of %s were set", "set the election timeout of %s"},
	verbCampaign:   {"%s was told to campaign", "%s were told to campaign", "told %s to campaign"},
	verbForget:     {"%s was told to forget its leader", "%s were told to forget their leader", "told %s to forget the leader"},
}

// tellAction tells the current event if it is a fault, a repair or a command, and reports whether it is one.
func (n *Narrator) tellAction() bool {
	switch e := n.event.(type) {
	case core.Tick, core.Wait, core.Deliver, core.Ready, core.AppendThread, core.ApplyThread, core.ClientAct:
		return false
	case core.Propose, core.Read, core.TakeSnapshot, core.Compact, core.SendSnapshot:
		return false // the story tells what comes of them
	case core.Drop, core.Duplicate, core.Hold, core.Release:
		n.tellMessageAction()
		return false
	case core.ReportUnreachable:
		n.tellReport(e.Node, e.Peer.String()+" is unreachable")
		return false
	case core.ReportSnapshot:
		n.tellReport(e.Node, "its snapshot for "+e.Peer.String()+pick(e.Delivered, " arrived", " was lost"))
		return false
	}
	a := &n.actions
	if a.event != n.cluster.Events()-1 || a.time != n.cluster.Now() {
		a.items, a.links.burst = [verbCount]burstItem{}, linkBurst{}
	}
	a.event, a.time = n.cluster.Events(), n.cluster.Now()
	n.closeFolds()
	n.elections.wins = 0
	if !n.tellNodeAction() {
		n.tellClusterAction()
	}
	return true
}

// tellNodeAction tells the current event if it has a verb, and reports whether it has.
func (n *Narrator) tellNodeAction() bool {
	switch e := n.event.(type) {
	case core.Crash:
		if n.had(core.KindNodeCrashed) {
			n.tellVerb(verbCrash, e.Node, n.crashDetail(e))
		}
	case core.Restart:
		n.tellVerb(verbRestart, e.Node, pick(n.had(core.KindOptionsChanged), "with other options", ""))
	case core.Pause:
		if n.node(e.Node).Paused() {
			n.tellVerb(verbPause, e.Node, "")
		}
	case core.Resume:
		n.tellVerb(verbResume, e.Node, "")
	case core.WipeDisk:
		n.tellVerb(verbWipe, e.Node, "the log, the term and the vote are gone")
	case core.SetDisk:
		if set, ok := n.effects.First(core.KindDiskSet).(core.DiskSet); ok {
			n.tellDiskSet(set)
		}
	case core.SetClock:
		if n.had(core.KindClockSet) {
			n.tellVerb(verbClockSpeed, e.Node, speedText(e.Speed))
		}
	case core.SetTimeout:
		n.tellVerb(verbTimeout, e.Node, "to "+english.Count(e.Ticks, "tick"))
	case core.Campaign:
		n.tellVerb(verbCampaign, e.Node, "")
	case core.ForgetLeader:
		n.tellVerb(verbForget, e.Node, "")
	default:
		return false
	}
	return true
}

func (n *Narrator) tellDiskSet(fx core.DiskSet) {
	switch {
	case fx.After == core.Hangs:
		n.tellVerb(verbHang, fx.Node, "")
	case fx.Before == core.Hangs:
		n.tellOn(fx.Node, fx.Node.String()+"’s disk works again", "repaired "+fx.Node.String()+"’s disk", "")
	case !fx.NoEffect:
		n.tellVerb(verbDiskSpeed, fx.Node, speedText(fx.After))
	}
}

func speedText(speed core.Permille) string {
	return pick(speed == 1000, "back to normal", "to "+speed.String())
}

func (n *Narrator) crashDetail(e core.Crash) string {
	lostWrite := func(fx core.Effect) bool {
		lost, ok := fx.(core.OperationLost)
		return ok && !lost.Operation.Apply
	}
	switch leader := n.elections.nodes[e.Node]; {
	case e.How == core.CrashTorn:
		return "in the middle of a disk write"
	case leader.role == core.Leader:
		return fmt.Sprintf("it was the leader of term %d", leader.term)
	case slices.ContainsFunc(n.effects, lostWrite):
		return "before it finished a disk write"
	}
	return ""
}

// tellVerb tells an action on a node. It joins the burst's item for the verb, unless that would put it before another
// action on the same node.
func (n *Narrator) tellVerb(v verb, id core.NodeID, cause string) {
	a := &n.actions
	b := &a.items[v]
	again := v == verbCampaign && b.nodes == nodeSet(0).with(id) && a.lastItem[id] == b.item+1
	if b.nodes == 0 || !again && (a.lastItem[id] > b.item || b.count > b.nodes.len()) || n.story.Len()-b.item > foldReach {
		*b = burstItem{fold: fold{item: -1}, cause: cause}
	}
	if b.cause != cause {
		b.cause = "" // it would not be true of all the nodes
	}
	b.nodes = b.nodes.with(id)
	b.count++
	t, times := &verbTexts[v], pick(again, fmt.Sprintf(" %d times", b.count), "")
	n.retell(&b.fold, Item{Text: b.nodes.choose(t.one, t.several) + times, Deed: b.nodes.choose(t.deed, t.deed) + times, Cause: b.cause})
	a.lastItem[id] = b.item + 1
}

// tellOn tells an action on a node that has an item to itself.
func (n *Narrator) tellOn(id core.NodeID, text, deed, cause string) {
	n.tell(Item{Text: text, Deed: deed, Cause: cause})
	n.actions.lastItem[id] = n.story.Len()
}

func (n *Narrator) tellClusterAction() {
	switch e := n.event.(type) {
	case core.AddNodes:
		n.tellNodesAdded()
	case core.PowerCut:
		n.tell(Item{Text: "The power failed", Deed: "cut the power", Cause: "every node is down"})
		n.actions.items = [verbCount]burstItem{}
	case core.Cut, core.Partition, core.Heal:
		n.tellLinksChanged()
	case core.SetLink:
		n.tellLinkSet(e)
	case core.TransferLeader:
		asked := fmt.Sprintf("to make %v the leader", e.To)
		n.tellOn(e.Node, e.Node.String()+" was asked "+asked, "asked "+e.Node.String()+" "+asked, "")
	case core.ProposeConfChange:
		asked := "to " + changeWords(e.Change, n.node(e.Node).Membership())
		n.tell(Item{Text: e.Node.String() + " was asked " + asked, Deed: "asked " + e.Node.String() + " " + asked})
	case core.Mend:
		item := Item{Text: "The drivers’ bugs were fixed", Deed: "fixed the drivers’ bugs"}
		if n.cluster.Config().Options.Without != 0 {
			item = Item{Text: "Every rule was switched on", Deed: "switched every rule on"}
		}
		n.tell(item)
	case core.AddClients:
		clients := english.Count(e.Count, "client")
		n.tell(Item{Text: clients + " started", Deed: "started " + clients})
	case core.CopyDisk:
		n.tellOn(e.Node, e.Node.String()+"’s disk was backed up", "backed up "+e.Node.String()+"’s disk", "")
	case core.RestoreDisk:
		restored := e.Node.String() + "’s disk"
		n.tellOn(e.Node, restored+" was restored", "restored "+restored, "it holds only what the backup holds")
	case core.ForceNewCluster:
		cause := "it is the only voter"
		if forced, ok := n.effects.First(core.KindClusterForced).(core.ClusterForced); ok && forced.Discarded > 0 {
			cause += ", and discards " + english.Count(forced.Discarded, "entry")
		}
		n.tellOn(e.Node, e.Node.String()+" was forced into a new cluster", "forced "+e.Node.String()+" into a new cluster", cause)
	}
}

// tellNodesAdded tells of new nodes, except for those with which the run begins.
func (n *Narrator) tellNodesAdded() {
	var added nodeSet
	members := false
	for _, fx := range n.effects {
		if fx, ok := fx.(core.NodeAdded); ok {
			added, n.actions.lastItem[fx.Node] = added.with(fx.Node), n.story.Len()
			members = members || isMember(fx.Membership, fx.Node) || isMember(n.membership.latest, fx.Node)
		}
	}
	if n.cluster.Now() == 0 && (n.story.Len() == 0 || added.has(1)) {
		return
	}
	cause := pick(members, "", added.choose("it is not a member yet", "they are not members yet"))
	n.tell(Item{Text: added.String() + " started", Deed: "started " + added.String(), Cause: cause})
}

func (n *Narrator) tellReport(id core.NodeID, what string) {
	f := n.repeat(foldKey{subject: "report", detail: what}, id)
	n.retell(f, Item{Text: f.nodes.choose("%s was told that ", "%s were told that ") + what, Deed: "told " + f.nodes.String() + " that " + what})
}

// tellMessageAction tells that a message was dropped, duplicated, held or released.
func (n *Narrator) tellMessageAction() {
	var m *core.Message
	var done string
	switch fx := n.effects[0].(type) {
	case core.MessageLost:
		m, done = fx.Message, "dropped"
	case core.MessageSent:
		m, done = fx.Message, "duplicated"
	case core.MessageHeld:
		m, done = fx.Message, "held back"
	case core.MessageReleased:
		m, done = fx.Message, "released"
	default:
		return
	}
	f := n.repeat(foldKey{subject: "message", detail: done}, m.To())
	what, cause := "a message", fmt.Sprintf("from %v to %v", m.From(), m.To())
	if f.count > 1 {
		what, cause = english.Count(f.count, "message"), pick(f.nodes == 0, "", "to "+f.nodes.String())
	}
	n.retell(f, Item{Text: english.Capitalise(what) + english.Choose(f.count, " was ", " were ") + done, Deed: done + " " + what, Cause: cause})
}

func (n *Narrator) tellLinkSet(e core.SetLink) {
	what := pick(e.From == 0, "every link", fmt.Sprintf("the link from %v to %v", e.From, e.To))
	var faults []string
	add := func(rate core.Permille, fate string) {
		if rate > 0 {
			faults = append(faults, rate.String()+" "+fate)
		}
	}
	add(e.Link.Loss, "lost")
	add(e.Link.Duplicate, "duplicated")
	add(e.Link.Reorder, "reordered")
	latency := "no losses; a message takes " + strings.TrimSuffix(e.Link.LatencyMin.String(), "ms")
	if e.Link.LatencyMax > e.Link.LatencyMin {
		latency += " to " + strings.TrimSuffix(e.Link.LatencyMax.String(), "ms")
	}
	latency += pick(e.Link.LongTail, " ms or more", " ms")
	n.tell(Item{Text: english.Capitalise(what) + " changed", Deed: "changed " + what, Cause: cmp.Or(strings.Join(faults, ", "), latency)})
}

func pick(condition bool, yes, no string) string {
	if condition {
		return yes
	}
	return no
}
