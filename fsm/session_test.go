package fsm_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"glassraft/fsm"
)

// echo is a machine that responds with the command itself and counts its calls.
type echo struct{ calls int }

func (e *echo) apply(command string) fsm.Response {
	e.calls++
	return fsm.Response{Status: fsm.StatusValue, Value: command}
}

// The session remembers the error of a command, but not that of a request that cannot be parsed.
func TestSessionAdvancesOnlyWithARequestThatIsValid(t *testing.T) {
	t.Parallel()
	kv := fsm.NewKV()
	for i, row := range []struct{ request, response string }{
		{"@alice/1  ", "error: the command is missing; write one such as set x 5"},
		{"@alice/1 set x 5", "ok"},
		{"@alice/2 get", `error: the key is missing; write get KEY`},
		{"@alice/2 get", `error: the key is missing; write get KEY`},
		{"@alice/2 get x", `error: sequence 2 of client "alice" was used for a different command: take a new session name`},
	} {
		response, err := kv.Apply(uint64(i+1), []byte(row.request))
		require.NoError(t, err)
		require.Equal(t, row.response, response.String())
	}
}

func TestTheErrorsOfSessionsDifferFromThoseOfCommands(t *testing.T) {
	t.Parallel()
	kv := fsm.NewKV()
	isSessionError := func(request string) bool {
		response, err := kv.Apply(kv.LastApplied()+1, []byte(request))
		require.NoError(t, err)
		return response.IsSessionError()
	}
	require.False(t, isSessionError("@a/2 nop"), "the command's error")
	require.False(t, isSessionError("@a/2 nop"), "its retry")
	require.True(t, isSessionError("@a/2 get x"), "a reused number")
	require.True(t, isSessionError("@a/1 get x"), "a stale number")
	for i := 1; i < fsm.SessionsMax; i++ {
		require.False(t, isSessionError(fmt.Sprintf("@c%d/1 get x", i)))
	}
	require.True(t, isSessionError("@late/1 get x"), "no room")
}

func TestOnceAppliesTheSameRequestOnce(t *testing.T) {
	t.Parallel()
	var sessions fsm.Sessions
	var machine echo
	first := sessions.Once(fsm.Request{Client: "a", Sequence: 1, Command: "one"}, machine.apply)
	again := sessions.Once(fsm.Request{Client: "a", Sequence: 1, Command: "one"}, machine.apply)
	require.Equal(t, first, again)
	require.Equal(t, 1, machine.calls)
}

func TestOnceRefusesADifferentCommandUnderAUsedSequence(t *testing.T) {
	t.Parallel()
	var sessions, restored fsm.Sessions
	var machine echo
	first := sessions.Once(fsm.Request{Client: "a", Sequence: 1, Command: "one"}, machine.apply)
	text, err := sessions.MarshalText()
	require.NoError(t, err)
	require.NoError(t, restored.UnmarshalText(text))
	for _, s := range []fsm.Sessions{sessions, restored} {
		require.Equal(t, fsm.Response{
			Status: fsm.StatusError, Value: `sequence 1 of client "a" was used for a different command: take a new session name`,
		}, s.Once(fsm.Request{Client: "a", Sequence: 1, Command: "two"}, machine.apply))
		require.Equal(t, first, s.Once(fsm.Request{Client: "a", Sequence: 1, Command: "one"}, machine.apply))
	}
	require.Equal(t, 1, machine.calls)
}

func TestKVComparesCommandsAndNotTheirSpelling(t *testing.T) {
	t.Parallel()
	kv := fsm.NewKV()
	apply(t, kv, "@a/1 set xy z")
	require.Equal(t, fsm.StatusOK, apply(t, kv, `@a/1 set  "xy" z`).Status)
	for _, other := range []string{"set x yz", "set xy y", "append xy z", "cas xy z z", "nop"} {
		require.Contains(t, apply(t, kv, "@a/1 "+other).Value, "take a new session name", other)
	}
	require.Equal(t, 1, kv.Len())
}

func TestASessionWithoutAHashTakesAnyCommandForARetry(t *testing.T) {
	t.Parallel()
	release15 := withChecksum("glassraft kv version 1\napplied 1\nset x 1\nsession a 1 ok\n")
	kv := fsm.NewKV()
	require.NoError(t, kv.Restore([]byte(release15)))
	require.Equal(t, release15, snapshot(t, kv))
	require.Equal(t, fsm.StatusOK, apply(t, kv, "@a/1 set y 2").Status)
	require.Equal(t, 1, kv.Len())

	apply(t, kv, "@a/2 set x 2")
	require.Equal(t, fsm.StatusError, apply(t, kv, "@a/2 set y 2").Status)
}

func TestOnceRefusesAStaleSequence(t *testing.T) {
	t.Parallel()
	var sessions fsm.Sessions
	var machine echo
	latest := sessions.Once(fsm.Request{Client: "a", Sequence: 3, Command: "three"}, machine.apply)
	stale := sessions.Once(fsm.Request{Client: "a", Sequence: 2, Command: "two"}, machine.apply)
	require.Equal(t, fsm.Response{
		Status: fsm.StatusError,
		Value:  `stale sequence 2 of client "a": its request 3 has already been answered, so use a higher number`,
	}, stale)
	require.Equal(t, 1, machine.calls)
	require.Equal(t, latest, sessions.Once(fsm.Request{Client: "a", Sequence: 3, Command: "three"}, machine.apply))
}

func TestOnceAcceptsAGapInTheSequence(t *testing.T) {
	t.Parallel()
	var sessions fsm.Sessions
	var machine echo
	sessions.Once(fsm.Request{Client: "a", Sequence: 1, Command: "one"}, machine.apply)
	sessions.Once(fsm.Request{Client: "a", Sequence: 9, Command: "nine"}, machine.apply)
	require.Equal(t, 2, machine.calls)
}

func TestOnceKeepsClientsApart(t *testing.T) {
	t.Parallel()
	var sessions fsm.Sessions
	var machine echo
	a := sessions.Once(fsm.Request{Client: "a", Sequence: 1, Command: "one"}, machine.apply)
	b := sessions.Once(fsm.Request{Client: "b", Sequence: 1, Command: "uno"}, machine.apply)
	require.NotEqual(t, a, b)
	require.Equal(t, 2, machine.calls)
}

func TestOnceWithoutASessionAppliesEachTime(t *testing.T) {
	t.Parallel()
	var sessions fsm.Sessions
	var machine echo
	sessions.Once(fsm.Request{Command: "one"}, machine.apply)
	sessions.Once(fsm.Request{Command: "one"}, machine.apply)
	require.Equal(t, 2, machine.calls)
	require.Zero(t, sessions.Len())
}

func TestOnceRefusesWhatNoSessionCanHold(t *testing.T) {
	t.Parallel()
	for name, request := range map[string]fsm.Request{
		"sequence 0": {Client: "a", Command: "one"},
		"no client":  {Sequence: 1, Command: "one"},
		"bad client": {Client: "a b", Sequence: 1, Command: "one"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var sessions fsm.Sessions
			var machine echo
			require.Equal(t, fsm.StatusError, sessions.Once(request, machine.apply).Status)
			require.Zero(t, machine.calls)
			require.Zero(t, sessions.Len())
		})
	}
}

func TestOnceRefusesFurtherClientsAtTheLimit(t *testing.T) {
	t.Parallel()
	var sessions fsm.Sessions
	var machine echo
	for i := range fsm.SessionsMax {
		sessions.Once(fsm.Request{Client: fmt.Sprint(i), Sequence: 1, Command: "one"}, machine.apply)
	}
	require.Equal(t, fsm.Response{
		Status: fsm.StatusError,
		Value:  `client "late": no room for its session: at most 4096 are kept`,
	}, sessions.Once(fsm.Request{Client: "late", Sequence: 1, Command: "one"}, machine.apply))
	require.Equal(t, fsm.SessionsMax, sessions.Len())
	known := sessions.Once(fsm.Request{Client: "7", Sequence: 2, Command: "two"}, machine.apply)
	require.Equal(t, "two", known.Value)
	require.Equal(t, fsm.SessionsMax+1, machine.calls)
}

func TestSessionsComeInTheOrderOfClients(t *testing.T) {
	t.Parallel()
	var sessions fsm.Sessions
	var machine echo
	for _, client := range []string{"c", "a", "B", "b10", "b9"} {
		sessions.Once(fsm.Request{Client: client, Sequence: 1, Command: "one"}, machine.apply)
	}
	var clients []string
	for session := range sessions.All() {
		clients = append(clients, session.Client)
	}
	require.Equal(t, []string{"B", "a", "b10", "b9", "c"}, clients)
	for session := range sessions.All() {
		require.Equal(t, "B", session.Client)
		break
	}
}

func TestSessionsRefuseAResponseOfUnknownStatus(t *testing.T) {
	t.Parallel()
	var sessions fsm.Sessions
	sessions.Once(fsm.Request{Client: "a", Sequence: 1, Command: "one"}, func(string) fsm.Response {
		return fsm.Response{Status: 77}
	})
	_, err := sessions.AppendText(nil)
	require.EqualError(t, err, `session "a": unknown status 77`)
}

func TestSessionsRefuseForeignText(t *testing.T) {
	t.Parallel()
	const (
		sequences = " is invalid; write 1 or more (below 2^64), without leading zeros"
		wholly    = ` contains a quote; put the whole word in double quotes, as in "a b", "it's" or "a\"b"`
		tooMany   = "line 1: there are 4097 sessions, but the limit is 4096"
	)
	for name, row := range map[string]struct{ text, want string }{
		"cut off":          {"session a 1 ok", "the last line has no newline, so the sessions were cut off"},
		"another line":     {"set x 5\n", `line 1: expected session CLIENT SEQUENCE:HASH RESPONSE, but found "set x 5"`},
		"empty line":       {"session a 1 ok\n\n", `line 2: expected session CLIENT SEQUENCE:HASH RESPONSE, but found ""`},
		"bad client":       {"session a.b 1 ok\n", `line 1: client name "a.b" is invalid; use 1 to 32 ASCII letters, digits, hyphens or underscores`},
		"bad sequence":     {"session a 0 ok\n", `line 1: sequence number "0"` + sequences},
		"bad hash":         {"session a 1:xyz ok\n", `line 1: expected a hash of 16 lower-case hexadecimal digits, not all zero, but found "xyz"`},
		"no response":      {"session a 1 \n", `line 1: expected a response of one word, or a phrase such as ok, but found ""`},
		"two words":        {"session a 1 yes no\n", `line 1: expected a response of one word, or a phrase such as ok, but found "yes no"`},
		"bad word":         {"session a 1 ye's\n", `line 1: the word "ye's"` + wholly},
		"needless quotes":  {"session a 1 \"x\"\n", `line 1: found "session a 1 \"x\"", but a snapshot would spell it "session a 1 x"`},
		"descending":       {"session b 1 ok\nsession a 1 ok\n", `line 2: client "a" comes after "b", but the clients must be in ascending order`},
		"the same twice":   {"session a 1 ok\nsession a 1 ok\n", `line 2: client "a" comes after "a", but the clients must be in ascending order`},
		"too many of them": {strings.Repeat("session a 1 ok\n", fsm.SessionsMax+1), tooMany},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var sessions fsm.Sessions
			require.NoError(t, sessions.UnmarshalText([]byte("session before 1 ok\n")))
			err := sessions.UnmarshalText([]byte(row.text))
			require.ErrorIs(t, err, fsm.ErrBadSnapshot)
			require.EqualError(t, err, "bad snapshot: "+row.want)
			kept, err := sessions.AppendText(nil)
			require.NoError(t, err)
			require.Equal(t, "session before 1 ok\n", string(kept))
		})
	}
}

func TestNoSessionsAreAnEmptyText(t *testing.T) {
	t.Parallel()
	var sessions fsm.Sessions
	text, err := sessions.AppendText(nil)
	require.NoError(t, err)
	require.Empty(t, text)
	require.NoError(t, sessions.UnmarshalText([]byte("session a 1 ok\n")))
	require.NoError(t, sessions.UnmarshalText(text))
	require.Zero(t, sessions.Len())
}

func TestSessionsPassThroughTheirText(t *testing.T) {
	t.Parallel()
	client := rapid.StringMatching(`[a-zA-Z0-9_-]{1,32}`)
	phrases := []string{"ok", "not found", "no response", "error", "differs: x", `"`}
	text := rapid.OneOf(anyText(), rapid.SampledFrom(phrases))
	checkMany(t, func(t *rapid.T) {
		var want, got fsm.Sessions
		for range rapid.IntRange(1, 4).Draw(t, "sessions") {
			request := fsm.Request{
				Client: client.Draw(t, "client"), Sequence: rapid.Uint64Min(1).Draw(t, "sequence"), Command: "one",
			}
			want.Once(request, func(string) fsm.Response {
				return fsm.Response{
					Status: fsm.Status(rapid.IntRange(int(fsm.StatusNone), int(fsm.StatusError)).Draw(t, "status")),
					Value:  text.Draw(t, "value"),
				}
			})
		}
		lines, err := want.AppendText(nil)
		require.NoError(t, err)
		require.NoError(t, got.UnmarshalText(lines), string(lines))
		require.Equal(t, slices.Collect(want.All()), slices.Collect(got.All()))
	})
}
