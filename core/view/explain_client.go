package view

import (
	"fmt"
	"strings"

	"glassraft/core"
	"glassraft/core/internal/english"
)

// This file explains simulated clients: their requests, retries and results.

func (s *explainer) explainAddClients(e core.AddClients) string {
	var ids []string
	for _, fx := range s.effects.Of(core.KindClientAdded) {
		ids = append(ids, fx.(core.ClientAdded).Client.String())
	}
	o := e.Options
	text := fmt.Sprintf("%s %s %s using the cluster, one operation at a time. %v of the operations are reads, and %s up on one after %s of %s%s.",
		english.Choose(len(ids), "Client", "Clients"), listPhrases(ids), english.Choose(len(ids), "starts", "start"), o.Reads, english.Choose(len(ids), "it gives", "they give"),
		english.Count(o.Attempts, "attempt"), formatMillis(o.Timeout), english.Choose(o.Attempts, "", " each"))
	if o.Operations > 0 {
		text += fmt.Sprintf(" %s after %s.", english.Capitalise(english.Choose(len(ids), "it stops", "each stops")), english.Count(o.Operations, "operation"))
	}
	return text
}

// explainClientAct says what a client does next.
func (s *explainer) explainClientAct(e core.ClientAct) (sentence, source string) {
	if sent, ok := s.clientRequest(e.Client); ok {
		return s.explainClientAttempt(sent), clientCitation(sent.Read)
	}
	was, _ := s.before.Client(e.Client)
	now, _ := s.after.Client(e.Client)
	return explainClientTimeout(was, now), clientCitation(was.Read)
}

func clientCitation(read bool) string {
	if read {
		return "Raft dissertation §6.4"
	}
	return "Raft dissertation §6.3"
}

// explainClientAttempt explains one attempt at an operation.
func (s *explainer) explainClientAttempt(sent core.ClientSent) string {
	text := fmt.Sprintf("Client %v starts operation %d", sent.Client, sent.Op)
	if sent.Attempt > 1 {
		text = fmt.Sprintf("Client %v tries operation %d again (attempt %d)", sent.Client, sent.Op, sent.Attempt)
	}
	n, _ := s.after.Node(sent.Node)
	requestText, describeHandling := "to “"+clipUserText(sent.Request)+"”", s.describeProposalHandling
	if sent.Read {
		requestText, describeHandling = "for "+clipUserText(sent.Request), s.describeReadHandling
	}
	text += fmt.Sprintf(": it asks %v %s.", sent.Node, requestText)
	switch {
	case n.Paused:
		text += fmt.Sprintf(" But %v is frozen.", sent.Node)
	case n.Stuck && sent.Handle == core.HandleID{}:
		text += fmt.Sprintf(" But %v is stuck in a write.", sent.Node)
	case !n.Up:
		text += fmt.Sprintf(" But %v is down.", sent.Node)
	case sent.Handle == core.HandleID{}:
		text += fmt.Sprintf(" But %v refuses.", sent.Node)
	default:
		text += " " + describeHandling(sent.Node)
	}
	if now, _ := s.after.Client(sent.Client); sent.Attempt > 1 && !sent.Read && now.Handle != "" && n.version != nil {
		text += " The request has the same sequence number as before, so it takes effect at most once."
	}
	return text
}

// explainClientTimeout explains an attempt that timed out.
func explainClientTimeout(was, now *Client) string {
	text := fmt.Sprintf("Client %s times out waiting for %v.", was.Name, was.Waiting)
	switch {
	case was.Handle == "":
		return text + fmt.Sprintf(" %v never took the request.", was.Waiting)
	case was.Read || now.Request == "":
		return text
	}
	return text + " The request may have taken effect, or it still might."
}

// describeClientResults says how simulated clients react when their attempts end.
func (s *explainer) describeClientResults() string {
	var b strings.Builder
	for i := range s.after.Clients {
		now := &s.after.Clients[i]
		was, known := s.before.Client(now.ID)
		if !known {
			continue
		}
		if text := s.describeOperationEnd(was, now); text != "" {
			b.WriteString(text)
		} else if s.attemptEnded(was, now) {
			fmt.Fprintf(&b, " Client %s will try again in %s.", now.Name, formatMillis(now.Due-s.after.Now))
		}
	}
	return b.String()
}

// attemptEnded reports whether an attempt of the client ended with the event,
// but not its operation.
func (s *explainer) attemptEnded(was, now *Client) bool {
	if now.Request == "" || now.Waiting != 0 {
		return false
	}
	_, asked := s.clientRequest(now.ID)
	return asked || was.Waiting != 0
}

// clientRequest returns the request that a client sent in this event; false if it sent none.
func (s *explainer) clientRequest(id core.ClientID) (core.ClientSent, bool) {
	sent, ok := s.effects.First(core.KindClientSent).(core.ClientSent) // at most one client acts in an event
	return sent, ok && sent.Client == id
}

// describeOperationEnd explains how the client's operation ended; "" if it did not end.
func (s *explainer) describeOperationEnd(was, now *Client) string {
	sent, _ := s.clientRequest(now.ID)
	for _, fx := range s.effects.Of(core.KindClientDone) {
		done := fx.(core.ClientDone)
		if done.Client != now.ID {
			continue
		}
		switch {
		case done.Result.Outcome == core.Answered:
			return fmt.Sprintf(" That completes operation %d of client %s.", done.Op, now.Name)
		case was.Read || sent.Read:
			return fmt.Sprintf(" Client %s gives up on operation %d without a reply.", now.Name, done.Op)
		case done.Result.Outcome == core.Refused:
			return fmt.Sprintf(" Client %s gives up on operation %d. It had no effect, and never will.", now.Name, done.Op)
		}
		return fmt.Sprintf(" Client %s gives up on operation %d, and is left in doubt: one of its attempts may have taken effect, or still might.", now.Name, done.Op)
	}
	return ""
}
