package guide

import (
	"strings"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/wasm/source/calls"
)

// summary describes a call's outcome in a few words. For most functions, it lists their results.
func summary(c *calls.Call) say.Text {
	switch special := summaries[c.Function.Name]; {
	case c.Panic != "":
		// Translators: What came of a call: it ends in a panic.
		return "panics"
	case !c.Returned:
		return ""
	case special != nil:
		return special(c)
	}
	return results(c)
}

// hasOnlyValues reports whether a call's summary consists only of the library's values, and so must not be translated.
func hasOnlyValues(c *calls.Call) bool {
	return c.Panic == "" && (summaries[c.Function.Name] == nil || c.Function.Name == "raft.Step")
}

// summaries holds custom summaries for the functions whose results say too little.
var summaries = map[string]func(*calls.Call) say.Text{
	"raft.Step": func(c *calls.Call) say.Text { return c.Arguments[0].Text },
	"raft.send": sent,

	"raft.becomeFollower":  describeNewTerm,
	"raft.becomeCandidate": describeNewTerm,
	"raft.becomeLeader":    describeNewTerm,
	"raft.poll": func(c *calls.Call) say.Text {
		// Translators: The votes that a candidate has counted.
		return say.Fill("{yes} for, {no} against", c.Results[0].Text, c.Results[1].Text)
	},

	"raft.campaign":       messageCount,
	"raft.bcastAppend":    messageCount,
	"raft.bcastHeartbeat": messageCount,
	"raft.maybeSendAppend": func(c *calls.Call) say.Text {
		if c.Results[0].Text == "false" {
			// Translators: The leader has nothing to send to that follower.
			return say.Fill("nothing for {node}", "S"+c.Arguments[0].Text)
		}
		return say.Fill("to {receivers}", "S"+c.Arguments[0].Text)
	},

	"raft.appendEntry": func(c *calls.Call) say.Text {
		if c.Results[0].Text == "false" {
			// Translators: In the tab Source, what came of a proposal.
			return "dropped"
		}
		return ""
	},
	"raftLog.append": func(c *calls.Call) say.Text { return say.Fill("up to index {index}", c.Results[0].Text) },
	"raftLog.maybeAppend": func(c *calls.Call) say.Text {
		if c.Results[1].Text == "false" {
			// Translators: What came of an append.
			return "rejected"
		}
		return say.Fill("matches up to {index}", c.Results[0].Text)
	},
	"raftLog.findConflict": func(c *calls.Call) say.Text {
		if c.Results[0].Text == "0" {
			return "nothing new"
		}
		return say.Fill("new from index {index}", c.Results[0].Text)
	},
	"raftLog.findConflictByTerm": func(c *calls.Call) say.Text { return say.Fill("index {index}", c.Results[0].Text) },

	"Progress.MaybeUpdate": func(c *calls.Call) say.Text {
		first := c.Lines[0].Conditions[0] // compares the new index with Match
		if first.Holds {
			// Translators: A match index or a commit index doesn't change.
			return prefixWithFollower(c, say.Fill("stays {index}", first.Right))
		}
		return prefixWithFollower(c, first.Right+" → "+first.Left)
	},
	"Progress.MaybeDecrTo": func(c *calls.Call) say.Text {
		if next := assigned(c, "pr.Next"); next != "" {
			// Translators: The leader's next index for a follower.
			return prefixWithFollower(c, say.Fill("next is {index}", next))
		}
		// Translators: Said of a rejection that a leader gets.
		return prefixWithFollower(c, "outdated")
	},
	"raft.maybeCommit": func(*calls.Call) say.Text { return "" }, // It only passes on the result of its child.
	"raftLog.commitTo": func(c *calls.Call) say.Text {
		first := c.Lines[0].Conditions[0] // compares the commit index with the new one
		if first.Holds {
			return first.Left + " → " + first.Right
		}
		return say.Fill("stays {index}", first.Left)
	},
	"raftLog.appliedTo":       upToIndex,
	"Progress.BecomeSnapshot": upToIndex,
	"readOnly.addRequest":     func(c *calls.Call) say.Text { return say.Fill("at index {index}", c.Arguments[0].Text) },
	"readOnly.maybeAdvance": func(c *calls.Call) say.Text {
		if assigned(c, "ro.confirmedReads") == "" {
			return "nothing new"
		}
		// Translators: Said of reads.
		return "confirmed"
	},
}

// results lists a call's results, except for errors that are nil.
func results(c *calls.Call) string {
	var list []string
	for _, r := range c.Results {
		if r.Text != "nil" {
			list = append(list, r.Text)
		}
	}
	return strings.Join(list, ", ")
}

func upToIndex(c *calls.Call) say.Text { return say.Fill("up to index {index}", c.Arguments[0].Text) }

func sent(c *calls.Call) say.Text {
	m := c.Arguments[0]
	switch to := core.NodeID(m.Message.GetTo()); {
	case to == 0: // A buggy driver has reset the message after it was sent.
		return m.Text
	case m.Message.GetReject():
		// Translators: A message that refuses something, such as a vote.
		return say.Fill("{message} to {node}: no", say.Verbatim(m.Text), to)
	case to == c.Node:
		return say.Fill("{message} to itself", say.Verbatim(m.Text))
	default:
		return say.Fill("{message} to {node}", say.Verbatim(m.Text), to)
	}
}

func describeNewTerm(c *calls.Call) say.Text {
	for _, child := range c.Children() {
		if child.Function.Name == "raft.reset" {
			return say.Fill("term {term}", child.Arguments[0].Text)
		}
	}
	return ""
}

// messageCount counts the messages that a call sent to other nodes.
func messageCount(c *calls.Call) say.Text {
	n := 0
	for inner := range calls.All(c) {
		if inner.Function.Name == "raft.send" && core.NodeID(inner.Arguments[0].Message.GetTo()) != c.Node {
			n++
		}
	}
	return say.Count(n, "{n} message", "{n} messages")
}

// prefixWithFollower prefixes text with the follower whose response c's caller is handling, as in "S2: outdated".
func prefixWithFollower(c *calls.Call, text say.Text) say.Text {
	if caller := c.Parent(); caller != nil && len(caller.Arguments) > 0 && caller.Arguments[0].Message.GetFrom() != 0 {
		return say.Fill("{name}: {value}", core.NodeID(caller.Arguments[0].Message.GetFrom()), text)
	}
	return text
}

// assigned returns the last value that a call itself assigned to a variable, or "" if there is none.
func assigned(c *calls.Call, name string) (text string) {
	for _, line := range c.Lines {
		for _, v := range line.Values {
			if v.Site.Name == name {
				text = v.Text
			}
		}
	}
	return text
}
