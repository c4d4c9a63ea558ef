package mention_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/view"
	"glassraft/wasm/mode/lesson/mention"
)

// frame returns a frame with a node for each log. An entry is its term, and a colon and its write if it has one.
func frame(logs ...string) *view.Frame {
	f := &view.Frame{Now: 10}
	for i, log := range logs {
		n := view.Node{ID: core.NodeID(i + 1), Name: fmt.Sprintf("S%d", i+1)}
		for j, text := range strings.Fields(log) {
			e := view.Entry{ID: core.LogID{Term: core.Term(text[0] - '0'), Index: core.Index(j + 1)}, Kind: view.KindNoOp}
			if _, label, is := strings.Cut(text, ":"); is {
				e.Kind, e.Label = view.KindRequest, label
			}
			n.Log.Entries = append(n.Log.Entries, e)
		}
		f.Nodes = append(f.Nodes, n)
	}
	return f
}

func TestNames(t *testing.T) {
	t.Parallel()
	nodes, terms := mention.Names("Term 3: S2's vote (not S1’s, S02's, S4's or XS3's) in term 12, S2 says. A long-term plan.", frame("", "", ""))
	require.Equal(t, []core.NodeID{2, 1}, nodes)
	require.Equal(t, []core.Term{3, 12}, terms)
}

func TestEntries(t *testing.T) {
	t.Parallel()
	one, split := frame("1 1:x=5", "1 1:x=5", "1"), frame("1 1:x=3 1:y=1", "1 2 2:x=8 2:y=1 2:z=1 2:z=2", "1 2 2:x=8")
	for _, row := range []struct {
		text string
		f    *view.Frame
		want string // the node and the index of each entry
	}{
		{"S1 has it at index 2, and 1 other node too.", one, "[{0 2}]"},
		{"Entry 1 is empty.", one, "[{0 1}]"},
		{"The next one will be at index 3, not index 0.", one, "[]"},
		{"It has 2 entries. See Figure 2.", one, "[]"},
		{"They are at indexes 2, 3 and 5.", split, "[{0 2} {0 3} {0 5}]"},
		{"It sends entries 2 to 4.", split, "[{0 2} {0 3} {0 4}]"},
		{"It sends entries 1 to 18446744073709551615.", split, "[]"},
		{"It stores x = 5.", one, "[{0 2}]"},
		{"It sets x to 5.", one, "[{0 2}]"},
		{"It takes “set x 5”.", one, "[{0 2}]"},
		{"It will store x = 50.", one, "[]"},
		{"Only S1 has x=3.", split, "[{1 2}]"},
		{"Most have x = 8.", split, "[{0 3}]"},
		{"Two entries hold y = 1.", split, "[]"},
		{"They have the entry from term 2.", frame("1 2", "1 2", "1 3"), "[{0 2}]"},
		{"It has its own entry, from term 3.", frame("1 2", "1 2", "1 3"), "[{3 2}]"},
		{"They have an entry from term 2.", split, "[]"},
		{"S2 and S3 have the entry.", one, "[{0 2}]"},
		{"S2 and S3 have the entry.", split, "[]"},
		{"It checks the entry before it.", one, "[]"},
		{"It will get the entry with x = 6.", one, "[]"},
	} {
		var got [][2]uint64
		for _, e := range mention.Find(row.text, mention.Statement, row.f).Entries {
			got = append(got, [2]uint64{uint64(e.Node), uint64(e.Index)})
		}
		require.Equal(t, row.want, strings.NewReplacer("[[", "[{", "]]", "}]", "] [", "} {").Replace(fmt.Sprint(got)), row.text)
	}
}

func TestMessages(t *testing.T) {
	t.Parallel()
	f := frame("", "", "")
	f.Messages = []view.Message{
		{Name: "a", Type: "MsgVote", From: 1, To: 2, Sent: 10},
		{Name: "b", Type: "MsgVote", From: 1, To: 3},
		{Name: "c", Type: "MsgAppResp", From: 2, To: 1},
		{Name: "d", Type: "MsgAppResp", From: 3, To: 1},
		{Name: "e", Type: "MsgAppResp", From: 3, To: 1, Reject: true},
		{Name: "f", Type: "MsgHeartbeat", From: 1, To: 3},
		{Name: "g", Type: "MsgSnap", From: 1, To: 3, Held: true},
		{Name: "h", Type: "MsgApp", From: 1, To: 2, Sent: 10},
	}
	for i := range f.Messages {
		f.Messages[i].ID.Copy = uint8(i)
	}
	for _, row := range []struct {
		text string
		kind mention.Kind
		want string
	}{
		{"S1 asks the others for their votes.", mention.Statement, "ab"},
		{"S1 asks the others for their votes.", mention.Question, ""},
		{"S1 asks the others for their votes.", mention.Explanation, "a"},
		{"S1 waits for votes.", mention.Statement, ""},
		{"S1 sends S3 a vote request. S2 waits.", mention.Statement, "b"},
		{"S1 times out. It sends S2 and S3 a vote request.", mention.Statement, "ab"},
		{"S1, S2 and S3 have it, and S3's acknowledgement is on its way.", mention.Statement, "d"},
		{"S1 waits for a MsgAppResp.", mention.Statement, "cde"},
		{"Each acknowledgement counts.", mention.Statement, ""},
		{"That one acknowledgement is enough.", mention.Statement, ""},
		{"S2 crashes, and S1 asks for votes.", mention.Statement, "ab"},
		{"S1 sends S2 and S3 entry 2.", mention.Explanation, "h"},
		{"S1's append request to S2 is lost.", mention.Explanation, ""},
		{"A heartbeat arrived from S1.", mention.Statement, ""},
		{"A heartbeat response promises nothing.", mention.Statement, ""},
		{"S2 takes a snapshot.", mention.Statement, ""},
		{"The network holds the snapshot.", mention.Explanation, "g"},
	} {
		got := ""
		for _, id := range mention.Find(row.text, row.kind, f).Messages {
			got += f.Messages[id.Copy].Name
		}
		require.Equal(t, row.want, got, row.text)
	}
}
