package transcript

import (
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
)

// PrintEvent prints an event and its effects. text must be the result of calling DescribeEvent before the event.
func (p *Printer) PrintEvent(e core.Event, effects core.Effects, text EventText) {
	if !p.Brief && !hasLostMessage(effects) {
		p.Printf("%s", text.intro)
	}
	for _, fx := range effects {
		p.printEffect(e, fx)
	}
	if !p.Brief {
		p.Printf("%s", text.closingText(effects))
		p.printSentIDs(effects)
	}
}

// hasLostMessage reports whether the network lost a message, other than by a drop command. The loss is then
// printed instead of the delivery.
func hasLostMessage(effects core.Effects) bool {
	return slices.ContainsFunc(effects, func(fx core.Effect) bool {
		l, is := fx.(core.MessageLost)
		return is && l.Reason != core.LostDropped
	})
}

// printSentIDs prints the ids of the messages that an event sent, so that later commands
// can refer to them. etcd/raft's scripts don't use these ids.
func (p *Printer) printSentIDs(effects core.Effects) {
	var names []string
	for _, fx := range effects.Of(core.KindMessageSent) {
		m := fx.(core.MessageSent).Message
		names = append(names, fmt.Sprintf("%v to %d", m.ID, uint64(m.To())))
	}
	if len(names) > 0 && !p.Interaction {
		p.Printf("sent %s\n", strings.Join(names, ", "))
	}
}

func (p *Printer) printEffect(e core.Event, fx core.Effect) {
	switch fx := fx.(type) {
	case core.Logged:
		if p.Level <= fx.Level {
			p.Printf("%s %s\n", fx.Level, strings.TrimSuffix(fx.Line, "\n"))
		}
	case core.ReadyTaken:
		// Formatting a large Ready is expensive, so skip one that cannot fit.
		if !p.Brief && !p.Quiet && p.fits(readyBytes(fx.Ready)) {
			p.Printf("%s", raft.DescribeReady(fx.Ready, nil))
		}
	case core.NodePanicked:
		p.Write(string(fx.AppendTrace(nil)) + "\n") // printed at every level, so that it isn't overlooked
	case core.MessageRefused:
		if !p.Brief {
			p.Printf("%v\n", fx.Err)
		}
	case core.MessageLost:
		if !p.Brief && fx.Reason != core.LostDropped {
			p.Printf("lost (%v): %s\n", fx.Reason, fx.Message.Describe())
		}
	case core.MessageSent:
		if _, isManual := e.(core.SendSnapshot); isManual {
			p.Printf("%s\n", fx.Message.Describe())
		}
	default:
		shown := effectVisibilities[fx.Kind()]
		isShown := shown == alwaysShown || shown == shownUnlessInteraction && !p.Interaction
		if isShown && !p.Quiet { // Formatting an answer with a long value is expensive.
			p.Printf("%s\n", fx.AppendTrace(nil))
		}
	}
}

// readyBytes returns the total size of the entries' data in a Ready. An entry that appears several times,
// and so is printed several times, counts each time.
func readyBytes(rd raft.Ready) int {
	bytes := 0
	count := func(entries []*raftpb.Entry) {
		for _, e := range entries {
			bytes += len(e.GetData())
		}
	}
	count(rd.Entries)
	count(rd.CommittedEntries)
	for _, m := range rd.Messages {
		count(m.GetEntries())
	}
	return bytes
}

// effectVisibility says in which scripts an effect is printed as a line of its own, in the format of core.AppendTrace.
type effectVisibility uint8

const (
	neverShown             effectVisibility = iota // the printed Ready or etcd/raft's log lines already show it
	alwaysShown                                    // etcd/raft's own test scripts never cause it
	shownUnlessInteraction                         // it occurs in interaction scripts, but rafttest doesn't print it
)

var effectVisibilities = map[core.EffectKind]effectVisibility{
	core.KindNodeCrashed:     alwaysShown,
	core.KindNodeRestarted:   alwaysShown,
	core.KindNodePaused:      alwaysShown,
	core.KindNodeResumed:     alwaysShown,
	core.KindDiskWiped:       alwaysShown,
	core.KindOperationLost:   alwaysShown,
	core.KindMessageHeld:     alwaysShown,
	core.KindMessageReleased: alwaysShown,
	core.KindLinkSet:         alwaysShown,
	core.KindLinksCut:        alwaysShown,
	core.KindLinksMended:     alwaysShown,
	core.KindDistanceSet:     alwaysShown,
	core.KindTimerAdvanced:   alwaysShown,
	core.KindClockSet:        alwaysShown,
	core.KindDiskSet:         alwaysShown,
	core.KindNodeStuck:       alwaysShown,
	core.KindClientAdded:     alwaysShown,
	core.KindClientSent:      alwaysShown,
	core.KindClientDone:      alwaysShown,
	core.KindSnapshotTaken:   alwaysShown,
	core.KindContractBroken:  alwaysShown,
	core.KindRuleIgnored:     alwaysShown,
	core.KindChangeCovered:   alwaysShown,
	core.KindOptionsChanged:  alwaysShown,
	core.KindDiskCopied:      alwaysShown,
	core.KindDiskRestored:    alwaysShown,
	core.KindClusterForced:   alwaysShown,
	core.KindRequestDone:     shownUnlessInteraction,
	core.KindTimeoutSet:      shownUnlessInteraction,
}

// EventText holds the texts to print before and after the effects of an event. They must be computed before
// the event, which consumes the message or operation that they describe.
type EventText struct{ intro, outro string }

// closingText returns the text to print after the effects. For a thread's operation, it lists the responses of the
// completed operation instead of those computed earlier, because a break (an injected driver bug) may have changed
// them.
func (a EventText) closingText(effects core.Effects) string {
	if done, is := effects.First(core.KindOperationDone).(core.OperationDone); is && a.outro != "" {
		return responsesText(done.Operation)
	}
	return a.outro
}

// DescribeEvent returns the texts to print around an event that is about to be done.
func DescribeEvent(c *core.Cluster, e core.Event) EventText {
	switch e := e.(type) {
	case core.Deliver:
		return EventText{intro: messageText(c, e.Msg)}
	case core.Drop:
		return EventText{intro: "dropped: " + messageText(c, e.Msg)}
	case core.Duplicate:
		return EventText{intro: "duplicated: " + messageText(c, e.Msg)}
	case core.AppendThread:
		return operationText(c, e.Node, false)
	case core.ApplyThread:
		return operationText(c, e.Node, true)
	}
	return EventText{}
}

func messageText(c *core.Cluster, id core.MsgID) string {
	m, err := c.Message(id)
	if err != nil {
		return ""
	}
	return m.Describe() + "\n"
}

// operationText describes the next operation of a node's append or apply thread, and the responses that are sent once
// it completes.
func operationText(c *core.Cluster, id core.NodeID, apply bool) EventText {
	n, err := c.Node(id)
	if err != nil {
		return EventText{}
	}
	queue, applies := n.Pending()
	if apply {
		queue = applies
	}
	if len(queue) == 0 {
		return EventText{}
	}
	text := queue[0].Describe()
	if n.BlockingWrite() != nil { // raft has sent no MsgStorageAppend.
		text = queue[0].String()
	}
	return EventText{intro: "Processing:\n" + text + "\n", outro: responsesText(queue[0])}
}

func responsesText(op *core.Operation) string {
	text := "Responses:\n"
	for _, r := range op.Responses() {
		text += raft.DescribeMessage(r, nil) + "\n"
	}
	return text
}
