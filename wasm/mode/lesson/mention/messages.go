package mention

import (
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/view"
)

// messages returns the in-flight messages that the words mention. If a sentence names nodes, only their messages count.
func (w words) messages(kind Kind, f *view.Frame) []core.MsgID {
	if len(f.Messages) == 0 {
		return nil
	}
	var found []core.MsgID
	all := w.nodes(f)
	for _, s := range w.sentences() {
		nodes := s.nodes(f)
		for i := range s {
			messageType := s.messageType(i)
			if messageType == "" || !s.mayBeInFlight(i, kind) {
				continue
			}
			sender, toAll := s.possessor(i), s.is(i, "votes")
			for j := range f.Messages {
				v := &f.Messages[j]
				switch {
				case v.Type != messageType, v.Reject && !strings.HasPrefix(s[i], "Msg"):
				case kind == Explanation && v.Sent < f.Now && !v.Held:
				case sender != 0 && v.From != sender:
				case !matchesNodes(v, nodes, all) && !(toAll && slices.Contains(nodes, v.From)):
				default:
					found = appendUnique(found, v.ID)
				}
			}
		}
	}
	return found
}

// mayBeInFlight reports whether the phrase that ends at the i-th word may refer to a message in flight. It returns
// false if the wording suggests that the message has arrived or was lost, or states a general rule, as in "every
// heartbeat".
func (w words) mayBeInFlight(i int, kind Kind) bool {
	if kind == Explanation && w.has("lost", "arrives") {
		return false
	}
	return !w.is(i+1, "arrived", "came", "told", "reached", "never") && !w.is(i-1, "one", "last", "each", "every") && !w.is(i-2, "each", "every")
}

// matchesNodes reports whether a message matches the nodes that a sentence names. A single node can be the sender or
// the receiver. Several nodes must include the receiver. The sender can then be named anywhere in the text, because the
// sentence may call it "it".
func matchesNodes(v *view.Message, inSentence, inText []core.NodeID) bool {
	switch len(inSentence) {
	case 0:
		return true
	case 1:
		return v.From == inSentence[0] || v.To == inSentence[0]
	}
	return slices.Contains(inSentence, v.To) && slices.Contains(inText, v.From)
}

// messageType returns raft's name for the messages in a phrase that ends at the i-th word, or "".
func (w words) messageType(i int) string {
	switch {
	case strings.HasPrefix(w[i], "Msg"):
		return w[i]
	case w.is(i, "request", "requests") && w.is(i-1, "append"), w.is(i, "AppendEntries"), w.sendsEntries(i):
		return "MsgApp"
	case w.is(i, "acknowledgement", "acknowledgements", "acknowledges"):
		return "MsgAppResp"
	case w.is(i, "response", "responses") && w.is(i-1, "heartbeat"):
		return "MsgHeartbeatResp"
	case w.is(i, "heartbeat", "heartbeats") && !w.is(i+1, "response", "responses", "timer", "interval"):
		return "MsgHeartbeat"
	case w.is(i, "snapshot", "InstallSnapshot"):
		return "MsgSnap"
	case w.is(i, "TimeoutNow"):
		return "MsgTimeoutNow"
	case w.is(i, "request", "requests") && w.is(i-1, "vote") && w.is(i-3, "pre"):
		return "MsgPreVote"
	case w.is(i, "request", "requests") && w.is(i-1, "vote"), w.is(i, "RequestVote"), w.endsRequestForVotes(i):
		return "MsgVote"
	case w.is(i, "vote") && w.is(i-1, "its") && (w.is(i-2, "send", "sends") || w.is(i-3, "sends")):
		return "MsgVoteResp"
	}
	return ""
}

// sendsEntries reports whether the i-th word ends a phrase such as "sends S2 and S3 entry".
func (w words) sendsEntries(i int) bool {
	if !w.is(i, "entry", "entries") {
		return false
	}
	for i--; ; i-- {
		if _, is := w.node(i); !is && !w.is(i, ",", "and") {
			return w.is(i, "sends")
		}
	}
}

// endsRequestForVotes reports whether the i-th word ends a phrase such as "a request for votes" or "asks S2 for its vote".
func (w words) endsRequestForVotes(i int) bool {
	return w.is(i, "vote", "votes") && (w.is(i-1, "for") || w.is(i-2, "for") && w.is(i-1, "a", "its", "their")) &&
		w[:i].has("ask", "asks", "asking", "request", "requests")
}

// possessor returns the node in a phrase such as "S3's acknowledgement" or "S1's append request" that ends at the i-th word, or 0.
func (w words) possessor(i int) core.NodeID {
	for _, at := range []int{i - 3, i - 4} {
		if id, is := w.node(at); is && w.is(at+1, "'") {
			return id
		}
	}
	return 0
}
