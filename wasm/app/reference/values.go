package reference

import (
	"fmt"
	"strings"

	"glassraft/core/say"
	"glassraft/core/view"
)

// termsMax limits how many entries' terms Value lists for the log.
const termsMax = 8

// Value formats the item with the given ID: a variable of node n, or a field of message m, which may be nil. It returns
// "" if neither has a value for it.
func Value(id string, n *view.Node, m *view.Message) string {
	value := variable(id, n)
	if value == nil && m != nil {
		value = field(id, m)
	}
	if value == nil {
		return ""
	}
	return fmt.Sprint(value)
}

func variable(id string, n *view.Node) any {
	switch {
	case id == "currentTerm":
		return n.Term
	case id == "votedFor":
		return n.Vote
	case id == "log":
		entries, words := n.Log.Entries, []string{}
		if len(entries) > termsMax || n.Log.Compacted.Index > 0 {
			entries, words = entries[max(len(entries)-termsMax, 0):], []string{"…"}
		}
		for _, e := range entries {
			words = append(words, fmt.Sprint(e.ID.Term))
		}
		return words
	case id == "role":
		return n.Role
	case !n.Up:
	case id == "commitIndex":
		return n.Commit
	case id == "lastApplied":
		return n.Applied
	case id == "nextIndex", id == "matchIndex":
		var words []string
		for _, p := range n.Progress {
			index := p.Match
			if id == "nextIndex" {
				index = p.Next
			}
			words = append(words, fmt.Sprintf("%v:%d", p.Node, index))
		}
		return strings.Join(words, " ")
	}
	return nil
}

func field(id string, m *view.Message) any {
	switch m.Type + " " + id {
	case "MsgVote vote.term", "MsgVoteResp voted.term", "MsgApp append.term", "MsgHeartbeat append.term",
		"MsgAppResp appended.term", "MsgHeartbeatResp appended.term":
		return m.Term
	case "MsgVote candidateId", "MsgApp leaderId", "MsgHeartbeat leaderId":
		return m.From
	case "MsgVote lastLogIndex", "MsgApp prevLogIndex":
		return m.Index
	case "MsgVote lastLogTerm", "MsgApp prevLogTerm":
		return m.LogTerm
	case "MsgApp leaderCommit", "MsgHeartbeat leaderCommit":
		return m.Commit
	case "MsgVoteResp voteGranted", "MsgAppResp success":
		return !m.Reject
	case "MsgApp entries", "MsgHeartbeat entries":
		first := uint64(m.Index) + 1
		switch m.Entries {
		case 0:
			return say.Text("none")
		case 1:
			return fmt.Sprintf("#%d", first)
		}
		return fmt.Sprintf("#%d–%d", first, first+uint64(m.Entries)-1)
	}
	return nil
}
