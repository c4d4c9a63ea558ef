package view_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/schedule"
	"glassraft/core/view"
)

func TestMembershipChangesReadAsWords(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"v6":                        "add S6",
		"l4 v1=true":                "learner S4",
		"r2 u3 transition=explicit": "remove S2, update S3",
		"del v6":                    "del v6",
		"v":                         "v",
		"v1=true":                   "v1=true",
		"":                          "",
	} {
		require.Equal(t, want, view.ChangeWords(text), text)
	}
}

func TestEntriesReadAsWords(t *testing.T) {
	t.Parallel()
	for want, e := range map[string]view.Entry{
		"":            {Kind: view.KindNoOp, Label: "no-op"},
		"v6":          {Kind: view.KindRequest, Label: "v6"},
		"add S6":      {Kind: view.KindConfiguration, Label: "v6"},
		"leave joint": {Kind: view.KindConfiguration, Label: "leave"},
	} {
		require.Equal(t, want, e.Words())
	}
}

func TestMembershipChangesHaveSigns(t *testing.T) {
	t.Parallel()
	for label, want := range map[string]struct {
		sign       string
		operations int
	}{
		"v6":                        {"+S6", 1},
		"l4 v1=true":                {"+S4", 1},
		"r2":                        {"−S2", 1},
		"u3":                        {"", 1},
		"v4 r2 transition=explicit": {"±", 2},
		"leave":                     {"", 0},
	} {
		sign, operations := view.Entry{Kind: view.KindConfiguration, Label: label}.ChangeSign()
		require.Equal(t, want.sign, sign, label)
		require.Equal(t, want.operations, operations, label)
	}
	sign, _ := view.Entry{Kind: view.KindRequest, Label: "v6"}.ChangeSign()
	require.Empty(t, sign)
}

func TestWritesAndMessagesDescribeAMembershipChange(t *testing.T) {
	t.Parallel()
	s := led(t, 3, "async-storage-writes=true")
	s.line("propose-conf-change 1 r2")
	s.line("process-ready 1")
	f := s.frame()
	write, message := f.Nodes[0].Pending[0], f.Messages[0]
	require.Equal(t, []string{"write r2", "write “remove S2”"}, []string{write.Label, write.Description()})
	require.Equal(t, []string{"append r2", "append “remove S2”"}, []string{message.Label, message.Description()})
}

func TestOnlyAMembershipChangeIsExplainedAsOne(t *testing.T) {
	t.Parallel()
	for command, want := range map[string]string{
		"propose 1 v2":             "the request “v2”",
		"propose-conf-change 1 v2": "the request “add s2”",
	} {
		s := led(t, 1, "")
		s.line(command)
		var said string
		for len(s.node(1).Waiting) > 0 {
			before := s.frame()
			e, ok := schedule.Next(s.C)
			require.True(t, ok)
			effects, err := s.C.Do(e)
			require.NoError(t, err)
			said = view.Explain(e, effects, before, s.frame()).AsMove(false)
		}
		require.Contains(t, strings.ToLower(said), want)
	}
}
