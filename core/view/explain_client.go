package view

import (
	"glassraft/core"
	"glassraft/core/say"
)

// This file explains simulated clients: their requests, retries and results.

func explainAddClients(s *step, e core.AddClients) string {
	var ids []string
	for _, fx := range s.effects.Of(core.KindClientAdded) {
		ids = append(ids, fx.(core.ClientAdded).Client.String())
	}
	o := e.Options
	starts := say.Count(len(ids), "Client {clients} starts using the cluster, one operation at a time.",
		"Clients {clients} start using the cluster, one operation at a time.", listPhrases(ids))
	attempts := say.Count(o.Attempts, "{n} attempt of {duration}", "{n} attempts of {duration} each", formatMillis(o.Timeout))
	text := say.Sentences(starts, say.Count(len(ids), "{share} of the operations are reads, and it gives up on one after {attempts}.",
		"{share} of the operations are reads, and they give up on one after {attempts}.", o.Reads, attempts))
	if o.Operations > 0 {
		text = say.Sentences(text, say.Count(len(ids), "It stops after {operations}.", "Each stops after {operations}.", say.Count(o.Operations, "{n} operation", "{n} operations")))
	}
	return text
}

// clientExplainer explains what an event did to one simulated client.
type clientExplainer struct {
	*step
	was, now *Client         // the client before and after the event
	sent     core.ClientSent // the request that it sent; zero unless hasSent is true
	hasSent  bool
}

// newClientExplainer returns the explainer for a client that is in both frames.
func newClientExplainer(s *step, id core.ClientID) clientExplainer {
	c := clientExplainer{step: s}
	c.was, _ = s.before.Client(id)
	c.now, _ = s.after.Client(id)
	// At most one client acts in an event.
	if sent, ok := s.effects.First(core.KindClientSent).(core.ClientSent); ok && sent.Client == id {
		c.sent, c.hasSent = sent, true
	}
	return c
}

// explainAct says what the client does next.
func (c clientExplainer) explainAct() (sentence, source string) {
	if c.hasSent {
		return c.explainAttempt(), clientCitation(c.sent.Read)
	}
	return c.explainTimeout(), clientCitation(c.was.Read)
}

func clientCitation(read bool) say.Text {
	if read {
		return "Raft dissertation §6.4"
	}
	return "Raft dissertation §6.3"
}

// explainAttempt explains one attempt at an operation.
func (c clientExplainer) explainAttempt() string {
	sent := c.sent
	text := say.Fill("Client {client} starts operation {operation}", sent.Client, sent.Op)
	if sent.Attempt > 1 {
		text = say.Fill("Client {client} tries operation {operation} again (attempt {attempt})", sent.Client, sent.Op, sent.Attempt)
	}
	asked := c.forNode(sent.Node)
	n := asked.now
	template, describeHandling := say.Text("{attempt}: it asks {node} to “{request}”."), describeProposalHandling // Translators: {attempt} is like "Client c1 starts operation 2".
	if sent.Read {
		template, describeHandling = say.Text("{attempt}: it asks {node} for {key}."), describeReadHandling // Translators: A read. {attempt} is like "Client c1 starts operation 2".
	}
	text = say.Fill(template, text, sent.Node, userText(sent.Request))
	switch {
	case n.Paused:
		text = say.Sentences(text, say.Fill("But {node} is frozen.", sent.Node))
	case n.Stuck && sent.Handle == core.HandleID{}:
		text = say.Sentences(text, say.Fill("But {node} is stuck in a write.", sent.Node))
	case !n.Up:
		text = say.Sentences(text, say.Fill("But {node} is down.", sent.Node))
	case sent.Handle == core.HandleID{}:
		text = say.Sentences(text, say.Fill("But {node} refuses.", sent.Node))
	default:
		text = say.Sentences(text, describeHandling(asked))
	}
	isRetriedWrite := sent.Attempt > 1 && !sent.Read && c.now.Handle != ""
	if isRetriedWrite && n.hasKV { // only the key-value machine has sessions
		text = say.Sentences(text, say.Text("The request has the same sequence number as before, so it takes effect at most once."))
	}
	return text
}

// explainTimeout explains an attempt that timed out.
func (c clientExplainer) explainTimeout() string {
	was, now := c.was, c.now
	text := say.Fill("Client {client} times out waiting for {node}.", was.Name, was.Waiting)
	switch {
	case was.Handle == "":
		return say.Sentences(text, say.Fill("{node} never took the request.", was.Waiting))
	case was.Read || now.Request == "":
		return text
	}
	return say.Sentences(text, say.Text("The request may have taken effect, or it still might."))
}

// describeClientResults says how simulated clients react when their attempts end.
func describeClientResults(s *step) string {
	text := ""
	for i := range s.before.Clients {
		c := newClientExplainer(s, s.before.Clients[i].ID)
		if end := c.describeOperationEnd(); end != "" {
			text = say.Sentences(text, end)
		} else if c.attemptEnded() {
			pause := formatMillis(c.now.Due - s.after.Now)
			text = say.Sentences(text, say.Fill("Client {client} will try again in {duration}.", c.now.Name, pause))
		}
	}
	return text
}

// attemptEnded reports whether an attempt of the client ended with the event,
// but not its operation.
func (c clientExplainer) attemptEnded() bool {
	if c.now.Request == "" || c.now.Waiting != 0 {
		return false
	}
	return c.hasSent || c.was.Waiting != 0
}

// describeOperationEnd explains how the client's operation ended; "" if it did not end.
func (c clientExplainer) describeOperationEnd() string {
	now := c.now
	for _, fx := range c.effects.Of(core.KindClientDone) {
		done := fx.(core.ClientDone)
		if done.Client != now.ID {
			continue
		}
		switch {
		case done.Result.Outcome == core.Answered:
			return say.Fill("That completes operation {operation} of client {client}.", done.Op, now.Name)
		case c.was.Read || c.sent.Read:
			return say.Fill("Client {client} gives up on operation {operation} without a reply.", now.Name, done.Op)
		case done.Result.Outcome == core.Refused:
			return say.Fill("Client {client} gives up on operation {operation}. It had no effect, and never will.", now.Name, done.Op)
		}
		return say.Fill("Client {client} gives up on operation {operation}, and is left in doubt: one of its attempts may have taken effect, or still might.", now.Name, done.Op)
	}
	return ""
}
