package fsm_test

import (
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/fsm"
)

// otherCommand gives, for each release that wrote the samples, the status of another command under a session's sequence
// number. The sessions of release 1.5 have no hashes, so any command counts as a retry there.
var otherCommand = map[string]fsm.Status{"1.5": fsm.StatusValue, "1.6": fsm.StatusError}

func sampleOf(t *testing.T, release, extension string) []byte {
	sample, err := os.ReadFile("testdata/release" + release + extension)
	require.NoError(t, err)
	return sample
}

func TestSnapshotsOfEachReleaseKeepTheirSessions(t *testing.T) {
	t.Parallel()
	for release, status := range otherCommand {
		saved, kv := sampleOf(t, release, ".snapshot"), fsm.NewKV()
		require.NoError(t, kv.Restore(saved), release)
		require.Equal(t, string(saved), snapshot(t, kv), release)
		for _, retry := range [][2]string{
			{"@alice/1 append x a", "ok"}, {"get x", "a"}, {"@bob/7 cas x b c", "differs: a"}, {"@carol/2 get y", `"a b"`},
		} {
			require.Equal(t, retry[1], apply(t, kv, retry[0]).String(), "%s: %s", release, retry[0])
		}
		require.Equal(t, status, apply(t, kv, "@carol/2 get x").Status, release)
	}
}

// These are the sessions of a user's own state machine, which hash their commands differently.
func TestSessionsOfEachReleaseRecogniseARetry(t *testing.T) {
	t.Parallel()
	for release, status := range otherCommand {
		var sessions fsm.Sessions
		require.NoError(t, sessions.UnmarshalText(sampleOf(t, release, ".sessions")), release)
		retry := sessions.Once(fsm.Request{Client: "alice", Sequence: 1, Command: "count"}, nil)
		require.Equal(t, fsm.Response{Status: fsm.StatusValue, Value: "1"}, retry, release)
		require.Equal(t, status, sessions.Once(fsm.Request{Client: "alice", Sequence: 1, Command: "reset"}, nil).Status, release)
	}
}
