package record_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs/internal/record"
)

// In etcd 3.4, raft's lines have only seconds. If one came before the start, the member would seem to have restarted.
func TestALineWithOnlySecondsIsNotMovedBeforeTheStart(t *testing.T) {
	t.Parallel()
	r := record.NewReader(strings.NewReader(`2026-03-02 09:55:37.886509 I | mvcc: store.index: compact 10
2026-03-02 09:55:22.867169 I | embed: ready to serve client requests
2026-03-02 09:55:18.725104 I | etcdmain: etcd Version: 3.4.16
2026-03-02 09:55:18.737346 I | etcdserver: starting member a1 in cluster c1
raft2026/03/02 09:55:18 INFO: a1 became follower at term 1
`))
	require.True(t, r.Next())
	require.Contains(t, string(r.Record.Message), "etcd Version")
}
