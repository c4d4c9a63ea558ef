package script

import (
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
)

// printer collects a command's output in the format of etcd/raft's interaction tests: the library's log
// lines, and messages and Readys in the library's own notation. Effects that only Glassraft has are
// printed as in a trace.
type printer struct {
	text      *strings.Builder
	explained *strings.Builder // the text including explanations; nil without them
	level     Level
	// interaction is set for etcd/raft's scripts. It omits output that their driver doesn't print.
	interaction bool
	// brief is set during run commands. It omits messages and Readys.
	brief     bool
	bytesLeft int  // the number of bytes that may still be printed
	full      bool // output was omitted because of the limit
}

// quiet reports whether only errors are printed.
func (p *printer) quiet() bool { return p.level == LevelNone }

func (p *printer) printf(format string, args ...any) {
	if !p.quiet() {
		p.write(fmt.Sprintf(format, args...))
	}
}

// write prints a text at every log level, either completely or not at all.
func (p *printer) write(text string) {
	if p.fits(len(text)) {
		p.text.WriteString(text)
		p.bytesLeft -= len(text)
		p.writeExplained(text)
	}
}

// fits reports whether the given number of bytes is within the limit. After it has returned false once,
// it always does.
func (p *printer) fits(bytes int) bool {
	p.full = p.full || bytes > p.bytesLeft
	return !p.full
}

// take returns the printed text, without and with explanations, and clears it.
func (p *printer) take() (text, withExplanations string) {
	text = p.text.String()
	p.text.Reset()
	if p.explained != nil {
		withExplanations = p.explained.String()
		p.explained.Reset()
	}
	return text, withExplanations
}

// indented indents everything that print prints by two spaces.
func (p *printer) indented(print func() error) error {
	outer, withExplanations := p.text, p.explained
	p.text = &strings.Builder{}
	if withExplanations != nil {
		p.explained = &strings.Builder{}
	}
	err := print()
	inner, innerExplained := p.take()
	p.text, p.explained = outer, withExplanations
	inner = indent(inner)
	if spaces := 2 * strings.Count(inner, "\n"); inner != "" && (p.full || p.fits(spaces)) {
		p.bytesLeft -= spaces
		outer.WriteString(inner)
	}
	p.writeExplained(indent(innerExplained))
	return err
}

// indent indents each line of a text by two spaces.
func indent(text string) string {
	if text == "" {
		return ""
	}
	return "  " + strings.ReplaceAll(strings.TrimSuffix(text, "\n"), "\n", "\n  ") + "\n"
}

// printEvent prints an event and its effects. around must be the result of calling describeEvent before the
// event.
func (p *printer) printEvent(e core.Event, effects core.Effects, around eventText) {
	if !p.brief && !hasLostMessage(effects) {
		p.printf("%s", around.intro)
	}
	for _, fx := range effects {
		p.printEffect(e, fx)
	}
	if !p.brief {
		p.printf("%s", around.closingText(effects))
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
func (p *printer) printSentIDs(effects core.Effects) {
	var names []string
	for _, fx := range effects.Of(core.KindMessageSent) {
		m := fx.(core.MessageSent).Message
		names = append(names, fmt.Sprintf("%v to %d", m.ID, uint64(m.To())))
	}
	if len(names) > 0 && !p.interaction {
		p.printf("sent %s\n", strings.Join(names, ", "))
	}
}

func (p *printer) printEffect(e core.Event, fx core.Effect) {
	switch fx := fx.(type) {
	case core.Logged:
		if p.level <= Level(fx.Level) { // script levels have the same order as the library's
			p.printf("%s %s\n", fx.Level, strings.TrimSuffix(fx.Line, "\n"))
		}
	case core.ReadyTaken:
		// Formatting a large Ready is expensive, so skip one that cannot fit.
		if !p.brief && !p.quiet() && p.fits(readyBytes(fx.Ready)) {
			p.printf("%s", raft.DescribeReady(fx.Ready, nil))
		}
	case core.NodePanicked:
		p.write(string(fx.AppendTrace(nil)) + "\n") // printed at every level, so that it isn't overlooked
	case core.MessageRefused:
		if !p.brief {
			p.printf("%v\n", fx.Err)
		}
	case core.MessageLost:
		if !p.brief && fx.Reason != core.LostDropped {
			p.printf("lost (%v): %s\n", fx.Reason, fx.Message.Describe())
		}
	case core.MessageSent:
		if _, byHand := e.(core.SendSnapshot); byHand {
			p.printf("%s\n", fx.Message.Describe())
		}
	default:
		if shown := effectVisibilities[fx.Kind()]; shown == alwaysShown || shown == shownUnlessInteraction && !p.interaction {
			p.printf("%s\n", fx.AppendTrace(nil))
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

// effectVisibility says in which scripts an effect is printed as a trace line.
type effectVisibility uint8

const (
	neverShown             effectVisibility = iota // the printed Ready or the library's log lines already show the effect
	alwaysShown                                    // no command of etcd/raft's scripts causes the effect
	shownUnlessInteraction                         // etcd/raft's scripts don't print the effect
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

// eventText holds the texts to print before and after the effects of an event. They must be computed before
// the event, which consumes the message or operation that they describe.
type eventText struct{ intro, outro string }

// closingText returns the text to print after the effects. It takes the responses from the completed
// operation, because a driver with a break may have changed them.
func (a eventText) closingText(effects core.Effects) string {
	if done, is := effects.First(core.KindOperationDone).(core.OperationDone); is && a.outro != "" {
		return responsesText(done.Operation)
	}
	return a.outro
}

// describeEvent returns the texts to print around an event that is about to be done.
func describeEvent(c *core.Cluster, e core.Event) eventText {
	switch e := e.(type) {
	case core.Deliver:
		return eventText{intro: messageText(c, e.Msg)}
	case core.Drop:
		return eventText{intro: "dropped: " + messageText(c, e.Msg)}
	case core.Duplicate:
		return eventText{intro: "duplicated: " + messageText(c, e.Msg)}
	case core.AppendThread:
		return operationText(c, e.Node, false)
	case core.ApplyThread:
		return operationText(c, e.Node, true)
	}
	return eventText{}
}

func messageText(c *core.Cluster, id core.MsgID) string {
	m, err := c.Message(id)
	if err != nil {
		return ""
	}
	return m.Describe() + "\n"
}

// operationText returns a thread's next operation, followed by the responses that
// wait for it.
func operationText(c *core.Cluster, id core.NodeID, apply bool) eventText {
	n, err := c.Node(id)
	if err != nil {
		return eventText{}
	}
	queue, applies := n.Pending()
	if apply {
		queue = applies
	}
	if len(queue) == 0 {
		return eventText{}
	}
	return eventText{intro: "Processing:\n" + queue[0].Describe() + "\n", outro: responsesText(queue[0])}
}

func responsesText(op *core.Operation) string {
	text := "Responses:\n"
	for _, r := range op.Responses() {
		text += raft.DescribeMessage(r, nil) + "\n"
	}
	return text
}
