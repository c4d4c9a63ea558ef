package compare_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/compare"
)

func TestSideANamesEtcdsSettingsAndWhatDiffersFromThem(t *testing.T) {
	t.Parallel()
	const start, rest = "^Side A runs with three nodes, with etcd’s Raft settings, ", "with a network delay of [^,]*,? with disk writes of [^,“]*"
	for config, want := range map[string]string{
		"":                      rest + `ms\.$`,
		"prevote=false":         "without PreVote, " + rest + `ms\.$`,
		"election-tick=500":     "with an election timeout of 500 ms, " + rest + `ms\.$`,
		"etcd-limits=false":     rest + "“etcd-limits=false”.$",
		"blocking-writes=false": "with a network delay of [^,“]*ms and with “blocking-writes=false”.$",
	} {
		require.Regexp(t, start+want, compare.SettingsOfA(parse(t, "config etcd "+config+"\n"+led)))
	}
}
