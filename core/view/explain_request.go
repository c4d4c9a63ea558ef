package view

import (
	"go.etcd.io/raft/v3/tracker"

	"glassraft/core"
	"glassraft/core/internal/logged"
	"glassraft/core/say"
	"glassraft/core/say/english"
)

// This file explains what a node does with a client's request, and how requests end.

func explainPropose(s nodeStep, e core.Propose) string {
	asked := say.Fill("A client asks {node} to “{request}”.", s.id, userText(e.Request))
	return say.Sentences(asked, describeProposalHandling(s))
}

// describeProposalHandling says what the node did with the request.
func describeProposalHandling(s nodeStep) string {
	for _, fx := range s.effects {
		switch fx := fx.(type) {
		case core.RequestDone:
			return say.Fill("{node} refuses: {reason}.", s.id, dropReason(s, fx.Result.Reason))
		case core.RequestAppended:
			return describeAppendedRequest(s, fx)
		}
	}
	return say.Fill("{node} isn’t the leader, so it will forward the request to {leader}.", s.id, s.now.Leader)
}

// describeAppendedRequest says where a leader puts a request.
func describeAppendedRequest(s nodeStep, fx core.RequestAppended) string {
	appends := say.Fill("{node} is the leader, so it appends the request to its log as entry {entry}", fx.Leader, logIDText(fx.ID))
	return say.Sentences(unsavedSentence(s.step, appends), describeThrottledFollowers(s, fx))
}

// describeThrottledFollowers names the followers to which the leader may not send the new entry yet;
// "" if there are none. raft stops sending append requests to a follower while too many
// of them are unacknowledged (core.Options.MaxInflightMsgs and MaxInflightBytes).
func describeThrottledFollowers(s nodeStep, fx core.RequestAppended) string {
	var full []core.NodeID
	for _, p := range s.now.Progress {
		if p.is(tracker.StateReplicate) && p.Paused && p.Next <= fx.ID.Index {
			full = append(full, p.Node)
		}
	}
	if len(full) == 0 {
		return ""
	}
	return say.Fill("It can’t send the entry to {nodes} yet, because too many append requests there are unacknowledged.", english.ListValues(full))
}

// dropReason says why raft dropped a proposal. raft logs the reason, except if the
// leader was removed (raft.stepLeader, MsgProp).
func dropReason(s nodeStep, otherwise say.Text) say.Text {
	switch {
	case logged.Contains(s.effects, logged.LogFull):
		return "too much of its log isn’t committed yet (max-uncommitted-size)" // Translators: The {reason} in a sentence; "it" is the node.
	case s.now.hasRole(core.Leader) && s.now.Standing == StandingOutside:
		return "it’s still the leader, but was removed from the configuration" // Translators: The {reason} in a sentence; "it" is the node.
	case logged.Contains(s.effects, "is in progress; dropping proposal"):
		return "it’s handing over leadership" // Translators: The {reason} in a sentence; "it" is the node.
	case logged.Contains(s.effects, logged.NoForwarding):
		return "it isn’t the leader, and its options don’t let it forward proposals" // Translators: The {reason} in a sentence; "it" is the node.
	case logged.Contains(s.effects, "no leader at term"):
		return "it knows no leader" // Translators: The {reason} in a sentence; "it" is the node.
	}
	return otherwise
}

func explainProposeConfChange(s nodeStep, e core.ProposeConfChange) string {
	asked := say.Fill("A client asks {node} for a new configuration ({change}).", s.id, ChangeWords(e.Change.String()))
	if e.Change.Changes == "" {
		asked = say.Fill("A client asks {node} to leave the joint configuration.", s.id)
	}
	if refused := describeRefusedChange(s); refused != "" {
		return say.Sentences(asked, refused)
	}
	return say.Sentences(asked, describeProposalHandling(s))
}

// describeRefusedChange says why a leader may not start a configuration change, and what it
// does instead (raft.stepLeader, MsgProp); "" if it may start it.
func describeRefusedChange(s nodeStep) string {
	if !logged.Contains(s.effects, logged.ChangeRefused) {
		return ""
	}
	reason := say.Text("raft doesn’t let it start that now") // Translators: The {reason} in a sentence; "it" is the node.
	switch {
	case logged.Contains(s.effects, "possible unapplied conf change at index"):
		reason = say.Text("it may not have applied an earlier change yet") // Translators: The {reason} in a sentence; "it" is the node.
		if term := s.now.Log.termAt(s.now.pendingChange); term != 0 && term < s.now.Term {
			reason = say.Text("a new leader must first apply the log that it inherited")
		}
	case logged.Contains(s.effects, logged.StillJoint):
		reason = say.Text("it has to leave the joint configuration first") // Translators: The {reason} in a sentence; "it" is the node.
	case logged.Contains(s.effects, logged.NotJoint):
		reason = say.Text("there is no joint configuration to leave") // Translators: The {reason} in a sentence; "it" is the node.
	}
	text := say.Fill("{node} is the leader, but {reason}.", s.id, reason)
	if a, ok := s.effects.First(core.KindRequestAppended).(core.RequestAppended); ok {
		return say.Sentences(text, say.Fill("So raft appends an empty entry instead: entry {entry}.", logIDText(a.ID)))
	}
	return text
}

// describeRequestResults says how the clients' requests ended.
func describeRequestResults(s *step) string {
	text := ""
	for _, fx := range s.effects.Of(core.KindRequestDone) {
		done := fx.(core.RequestDone)
		request := requestName(s, done.Handle)
		switch {
		case done.Result.Outcome != core.Answered:
			// Translators: {request} is like "The read of x", and {outcome} is "refused" or "in doubt".
			text = say.Sentences(text, say.Fill("{request} is {outcome}: {reason}.", say.Capitalise(request), done.Result.Outcome, done.Result.Reason))
		case done.Result.Response == core.Response{}: // only a custom state machine returns an empty response
			text = say.Sentences(text, say.Fill("{request} is done.", say.Capitalise(request)))
		default:
			text = say.Sentences(text, say.Fill("{node} replies to {request}: {reply}.", done.Handle.Node, request, userText(done.Result.Response.String())))
		}
	}
	return text
}

// requestName names a request that was waiting before the event.
func requestName(s *step, id core.HandleID) say.Text {
	if n, ok := s.before.Node(id.Node); ok {
		for _, r := range n.Waiting {
			switch {
			case r.ID != id.String():
			case r.Read:
				return say.Fill("the read of {key}", userText(r.Text)) // Translators: A {request}, as the subject or object of a sentence.
			case r.Kind != KindConfiguration:
				return say.Fill("the request “{request}”", userText(r.Text)) // Translators: A {request}, as the subject or object of a sentence.
			case s.variant.isMove():
				return say.Fill("the request “{request}”", ChangeWords(r.Text))
			default:
				return say.Fill("the request “{request}”", clipUserText(r.Text))
			}
		}
	}
	return "a request" // Translators: A {request}, as the subject or object of a sentence.
}
