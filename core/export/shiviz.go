package export

import (
	"bufio"
	"fmt"
	"io"
	"strings"

	"glassraft/core"
)

// ShiViz writes the run as a log with vector clocks, in ShiViz's default pattern
//
//	(?<event>.*)\n(?<host>\S*) (?<clock>{.*})
//
// The log begins with two empty lines. ShiViz reads its pattern and its separator between runs from the first two lines
// of a file. Empty lines select the default pattern and no separator.
//
// The hosts are the nodes (S1, S2, ...), the simulated clients (c1, c2, ...) and "network". Each event or effect at a
// host, including sending or receiving a message, is a log entry and increments the host's own component of its clock.
// The log omits ticks that only let time pass, etcd/raft's log lines, and the ReadyTaken effect, which only repeats its
// event.
//
// A message carries the clock that its sender had when sending it, and the receiver merges that clock into its own. A
// duplicate made by the network carries the original's clock. Clients and nodes exchange clocks in the same way, with
// each accepted request and its response. So one entry can have influenced another if and only if its clock is smaller.
//
// Some entries merge no clocks:
//
//   - Changes to links, and messages that are dropped, held or duplicated, are logged at "network", because no node
//     causes or observes them. If that host merged clocks, unrelated messages would appear to influence each other.
//   - If the simulator ends a request because its message was lost, that is logged at "network" too.
//   - A message that arrives at a crashed node is logged at that node, which never reads it.
//   - The transport's reports about a peer (SnapshotReported, UnreachableReported) are external inputs, like ticks.
//
// It returns the same errors as [Trace].
func ShiViz(w io.Writer, config core.Config, events []core.Event) error {
	c, err := core.NewCluster(config)
	if err != nil {
		return err
	}
	d := shivizWriter{
		out:            bufio.NewWriter(w),
		sent:           map[core.MsgID]stampedMessage{},
		clientRequests: map[core.HandleID]core.ClientID{},
	}
	_, _ = d.out.WriteString("\n\n") // Flush reports write errors
	err = replay(c, events, func(_ int, e core.Event, effects core.Effects) error {
		d.writeEvent(e, effects)
		return nil
	})
	return flush(d.out, err)
}

// shivizWriter holds the state needed while a ShiViz log is written.
type shivizWriter struct {
	out            *bufio.Writer // remembers the first write error, which Flush returns
	clocks         [hostCount]vectorClock
	sent           map[core.MsgID]stampedMessage   // all messages sent so far; none is removed, because a duplicate needs the original's clock
	clientRequests map[core.HandleID]core.ClientID // the client of each unfinished request
	active         [core.NodesMax + 1]bool         // true for each node that has a log entry in the current event
	fallbackHost   host                            // the host that logs a RequestDone if the request's node is not active in the current event
}

// stampedMessage is a message with its sender's vector clock at the time of sending.
type stampedMessage struct {
	message *core.Message
	clock   vectorClock
}

// writeEntry increments a host's clock and writes a log entry for it.
func (d *shivizWriter) writeEntry(h host, text string) {
	c := &d.clocks[h]
	c[h]++
	b := d.out.AvailableBuffer()
	b = append(b, lineBreakReplacer.Replace(text)...)
	b = append(b, '\n')
	b = append(b, h.String()...)
	b = append(b, ' ')
	b = c.append(b)
	b = append(b, '\n')
	_, _ = d.out.Write(b) // Flush reports write errors
}

// writeNodeEntry writes a log entry for a node, and marks the node as active in this event.
func (d *shivizWriter) writeNodeEntry(id core.NodeID, text string) {
	d.active[id] = true
	d.writeEntry(nodeHost(id), text)
}

// lineBreakReplacer replaces the characters that end a line in JavaScript's regular expressions.
var lineBreakReplacer = strings.NewReplacer("\n", " ", "\r", " ", "\u2028", " ", "\u2029", " ")

func (d *shivizWriter) writeEvent(e core.Event, effects core.Effects) {
	if core.Silent(e, effects) {
		return
	}
	d.active = [len(d.active)]bool{}
	d.fallbackHost = networkHost
	switch e := e.(type) {
	case core.Deliver:
		d.writeDelivery(e.Msg, effects)
	case core.ClientAct:
		d.fallbackHost = clientHost(e.Client)
	default:
		if id := core.NodeOf(e); id != 0 {
			d.writeNodeEntry(id, e.String())
		}
	}
	for _, fx := range effects {
		d.writeEffect(fx)
	}
}

// writeDelivery merges the message's clock into the receiver's and logs the receipt, unless the message was lost on
// arrival.
func (d *shivizWriter) writeDelivery(id core.MsgID, effects core.Effects) {
	for _, fx := range effects {
		if lost, ok := fx.(core.MessageLost); ok && lost.Message.ID == id {
			return
		}
	}
	l := d.sent[id]
	to := l.message.To()
	d.clocks[nodeHost(to)].merge(l.clock)
	d.writeNodeEntry(to, fmt.Sprintf("received %v: %s", id, l.message.Describe()))
}

func (d *shivizWriter) writeEffect(fx core.Effect) {
	text := string(fx.AppendTrace(nil))
	switch fx := fx.(type) {
	case core.Logged, core.ReadyTaken:
	case core.MessageSent:
		d.writeMessageSent(fx.Message, text)
	case core.MessageLost:
		if fx.Reason == core.LostReceiverDown {
			d.writeEntry(nodeHost(fx.Message.To()), text)
		} else {
			d.writeEntry(networkHost, text)
		}
	case core.MessageRefused:
		d.writeNodeEntry(fx.Message.To(), text)
	case core.MessageHeld, core.MessageReleased, core.LinkSet, core.LinksCut, core.LinksMended:
		d.writeEntry(networkHost, text)
	case core.ClientAdded:
		d.writeEntry(clientHost(fx.Client), text)
	case core.ClientSent:
		d.writeClientSent(fx, text)
	case core.ClientDone:
		d.writeEntry(clientHost(fx.Client), text)
	case core.RequestDone:
		d.writeRequestDone(fx, text)
	default:
		for _, id := range effectInfos[fx.Kind()].nodes(fx) {
			d.writeNodeEntry(id, text)
		}
	}
}

func (d *shivizWriter) writeMessageSent(m *core.Message, text string) {
	original := m.ID
	original.Copy = 0
	if m.ID != original { // a duplicate made by the network; the sender doesn't know of it
		d.writeEntry(networkHost, text)
		d.sent[m.ID] = stampedMessage{m, d.sent[original].clock}
		return
	}
	d.writeNodeEntry(m.From(), text)
	d.sent[m.ID] = stampedMessage{m, d.clocks[nodeHost(m.From())]}
}

// writeClientSent writes the client's request and, if a node accepted it, an event at
// that node.
func (d *shivizWriter) writeClientSent(fx core.ClientSent, text string) {
	h := clientHost(fx.Client)
	d.writeEntry(h, text)
	if fx.Handle == (core.HandleID{}) {
		return
	}
	d.clientRequests[fx.Handle] = fx.Client
	d.clocks[nodeHost(fx.Node)].merge(d.clocks[h])
	d.writeNodeEntry(fx.Node, fmt.Sprintf("took request %v of %v: %s", fx.Handle, fx.Client, fx.Request))
}

// writeRequestDone logs the end of a request at its node and, if a client made the request, the response at that
// client. A request can also end without its node acting, because the client gives up or the request's message is lost.
// That is logged at fallbackHost.
func (d *shivizWriter) writeRequestDone(fx core.RequestDone, text string) {
	client, fromClient := d.clientRequests[fx.Handle]
	delete(d.clientRequests, fx.Handle)
	if !d.active[fx.Handle.Node] {
		d.writeEntry(d.fallbackHost, text)
		return
	}
	d.writeNodeEntry(fx.Handle.Node, text)
	if fromClient {
		h := clientHost(client)
		d.clocks[h].merge(d.clocks[nodeHost(fx.Handle.Node)])
		d.writeEntry(h, "told: "+text)
	}
}
