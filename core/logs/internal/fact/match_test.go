package fact

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs/internal/record"
)

// examples are values for the slots of a row.
var examples = strings.NewReplacer(
	"<me>", "8e9e05c52164694d", "<peer>", "74371838e9adf62", "<other>", "91bc3c398fb3c146", "<term>", "7", "<theirs>", "8",
	"<logterm>", "6", "<index>", "1234", "<peerlogterm>", "5", "<peerindex>", "1200",
	"<took>", "1.313374021s", "<vote>", "MsgVote", "<voters>", "(1 2 3) learners=(4)", "<fault>", "read tcp: i/o timeout",
	"<commit>", "1230", "<text>", "etcd-1", "<*>", "anything",
)

func TestEveryRowFindsItsOwnMessage(t *testing.T) {
	t.Parallel()
	for _, rows := range [][]row{raftRows, serverRows} {
		for _, r := range rows {
			t.Run(r.text+r.json, func(t *testing.T) {
				t.Parallel()
				require.NotEmpty(t, r.releases)
				var f Fact
				if r.text != "" {
					message := examples.Replace(r.text)
					require.True(t, Match(&record.Record{Message: []byte(message)}, &f), message)
					require.Equal(t, r.kind, f.Kind, message)
				}
				if r.json != "" {
					require.True(t, Match(&record.Record{JSON: true, Message: []byte(r.json)}, &f))
					require.Equal(t, r.kind, f.Kind)
				}
			})
		}
	}
}

func TestMatch(t *testing.T) {
	t.Parallel()
	for message, want := range map[string]Fact{
		"74371838e9adf62 became leader at term 2": {Kind: BecameLeader, Member: 0x74371838e9adf62, Term: 2},
		"918d434a0ff36a1c [logterm: 1, index: 3, vote: 0] cast MsgPreVote for 1d86119c9abf5353 [logterm: 1, index: 4] at term 1": {
			Kind: Voted, PreVote: true, Member: 0x918d434a0ff36a1c, Peer: 0x1d86119c9abf5353, Term: 1, Last: Entry{1, 3}, PeerLast: Entry{1, 4}},
		"b4d72e95c8f0f712 switched to configuration voters=(1 2) learners=(3)": {Kind: SwitchedConfig, Member: 0xb4d72e95c8f0f712, Voters: []ID{1, 2}, Learners: []ID{3}},
		"b4d72e95c8f0f712 switched to configuration voters=(1 2)&&(1 3)":       {Kind: SwitchedConfig, Joint: true, Member: 0xb4d72e95c8f0f712, Voters: []ID{1, 2}},
		"sync duration of 1m2.5s, expected less than 1s":                       {Kind: SlowDisk, Took: 62_500_000},
		"failed to send out heartbeat on time (exceeded the 100ms timeout for 131\u00b5s, to 74371838e9adf62)": {
			Kind: LateHeartbeat, Took: 131, Peer: 0x74371838e9adf62},
		`read-only range request "key:\"/a\" " with result "error:context canceled" took too long (2.000148515s) to execute`: {Kind: FailedRead, Took: 2_000_148},
		"got unexpected response error (etcdserver: request timed out) [merged 4 repeated lines in 1s]":                      {Kind: FailedRequest},
		"failed to read 74371838e9adf62 on stream Message (unexpected EOF)":                                                  {Kind: Disconnected, Fault: FaultClosed, Peer: 0x74371838e9adf62},
	} {
		t.Run(message, func(t *testing.T) {
			t.Parallel()
			want.Count = 1
			var f Fact
			require.True(t, Match(&record.Record{Message: []byte(message)}, &f))
			require.Equal(t, want, f)
		})
	}
}

// A window or a terminal may have cut a line in the middle of an id or a term. No member has the id 0.
func TestADamagedLineIsNoFact(t *testing.T) {
	t.Parallel()
	for _, message := range []string{
		"dedc0d7413ac79e5 received MsgVoteResp from 7f>",
		"dedc0d7413ac79e5 is starting a new election a>",
		"dedc0d7413ac79e5 became leader at term 1>",
		"dedc0d7413ac79e5 became leader at term 99999999999999999999999",
		"raft.node: 918d434a0ff36a1c elected leader 0 at term 2",
		"918d434a0ff36a1c [logterm: 1, index: 3, vote: 0] cast MsgVote for 0 [logterm: 1, index: 4] at term 2",
		"918d434a0ff36a1c switched to configuration voters=(1 0)",
		"0000 became leader at term 2",
		"added a key",
		"a",
		"",
	} {
		require.False(t, Match(&record.Record{Message: []byte(message)}, &Fact{}), message)
	}
}

func TestDetailsOfJSON(t *testing.T) {
	t.Parallel()
	r := record.Record{JSON: true, Message: []byte("lost TCP streaming connection with remote peer"),
		Fields: record.Fields(`,"local-member-id":"1d","remote-peer-id":"2e","error":"unexpected EOF"}`)}
	var f Fact
	require.True(t, Match(&r, &f))
	require.Equal(t, Fact{Kind: Disconnected, Member: 0x1d, Peer: 0x2e, Fault: FaultClosed, Count: 1}, f)
}

// etcd reports every slow request. Only one without a response has failed.
func TestRequests(t *testing.T) {
	t.Parallel()
	const put = `,"time spent":"3.000888853s","remote":"127.0.0.1:51928","response type":"/etcdserverpb.KV/Put","request count":1,"response size":%s,"request content":"key:\"/a>\" value_size:64 "}`
	for name, row := range map[string]struct {
		message, fields string
		want            Fact
	}{
		"a failed write":   {"request stats", fmt.Sprintf(put, "0"), Fact{Kind: FailedWrite, Took: 3_000_888, Text: `key:"/a>" value_size:64`}},
		"a slow write":     {"request stats", fmt.Sprintf(put, "27"), Fact{}},
		"a failed read":    {"request stats", `,"response type":"/etcdserverpb.KV/Range","response size":0}`, Fact{Kind: FailedRead}},
		"a failed Txn":     {"request stats", `,"response type":"/etcdserverpb.KV/Txn","response size":0,"request content":""}`, Fact{Kind: FailedRequest}},
		"another call":     {"request stats", `,"response type":"/etcdserverpb.Maintenance/Status","response size":-1}`, Fact{}},
		"a broken read":    {"apply request took too long", `,"took":"2s","prefix":"read-only range ","request":"key:\"/a\" ","response":"","error":"context canceled"}`, Fact{Kind: SlowFailedRead, Took: 2_000_000, Fault: FaultCancelled}},
		"a slow read":      {"apply request took too long", `,"took":"2s","prefix":"read-only range ","request":"key:\"/a\" ","response":"size:4"}`, Fact{Kind: SlowRequest, Took: 2_000_000}},
		"an applied write": {"apply request took too long", `,"took":"1.4s","request":"header:<ID:79 > put:<key:\"/a>\" value_size:64 >"}`, Fact{Kind: SlowRequest, Took: 1_400_000, Text: `key:"/a>" value_size:64`}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var f Fact
			is := Match(&record.Record{JSON: true, Message: []byte(row.message), Fields: record.Fields(row.fields)}, &f)
			require.Equal(t, row.want.Kind != None, is)
			row.want.Count = 1
			require.Equal(t, row.want, f)
		})
	}
}
