package session

import (
	"slices"
	"strconv"
	"strings"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/fsm"
)

// ID identifies a request and its retries. It is zero for a request without a session.
type ID struct {
	Client   string
	Sequence uint64
}

// Cut splits a request such as "@alice/3 command" into its session and its command. Unlike fsm.ParseRequest, it accepts
// any bytes as the command.
func Cut(request string) (ID, string) {
	head, command, _ := strings.Cut(request, " ")
	if r, err := fsm.ParseRequest([]byte(head + " x")); err == nil && r.Client != "" {
		return ID{r.Client, r.Sequence}, command
	}
	return ID{}, request
}

// Request returns command with the session prefix added.
func (s ID) Request(command string) string {
	return "@" + s.Client + "/" + strconv.FormatUint(s.Sequence, 10) + " " + command
}

// IsUnsafeToDuplicate reports whether duplicating a message would cause a request to be executed twice.
func IsUnsafeToDuplicate(m *core.Message) bool {
	return m.Raft.GetType() == raftpb.MsgProp && slices.ContainsFunc(m.Raft.GetEntries(), lacksSession)
}

// RepeatsRequest reports whether a message is a duplicate for which IsUnsafeToDuplicate is true.
func RepeatsRequest(m *core.Message) bool { return m != nil && m.ID.Copy > 0 && IsUnsafeToDuplicate(m) }

// lacksSession reports whether an entry holds a request without a session.
func lacksSession(e *raftpb.Entry) bool {
	request, err := fsm.ParseRequest(e.GetData())
	return e.GetType() == raftpb.EntryNormal && err == nil && request.Client == ""
}
