package logs_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
)

const peerA, peerB = "5be1c07a92d3f481", "a27d94e6103cb8f5"

// timeouts returns lines in which a member that doesn't name itself loses its connections to some peers.
func timeouts(minute int, peers ...string) string {
	var b strings.Builder
	for second := range 3 {
		for _, peer := range peers {
			at := fmt.Sprintf("2025-03-04 08:%02d:%02d.000100", minute, 5*second)
			fmt.Fprintf(&b, "%s E | rafthttp: failed to read %s on stream Message (read tcp 192.0.2.11:41000->192.0.2.12:2380: i/o timeout)\n", at, peer)
			fmt.Fprintf(&b, "%s I | rafthttp: peer %s became inactive\n", at, peer)
		}
	}
	return b.String()
}

func TestOneMembersExcerptIsOneCluster(t *testing.T) {
	t.Parallel()
	const restart = "2025-03-04 08:20:00.000000 I | etcdmain: etcd Version: 3.3.27\n"
	start := func(member, cluster string) string {
		return fmt.Sprintf("2025-03-04 08:10:00.000000 I | etcdserver: restarting member %s in cluster %s at commit index 9\n", member, cluster) +
			fmt.Sprintf("2025-03-04 08:10:02.000000 I | raft: %s became leader at term 2\n", member)
	}
	for name, row := range map[string]struct {
		files    []string
		clusters int
	}{
		"two peers":               {[]string{timeouts(15, peerA, peerB)}, 1},
		"four peers":              {[]string{timeouts(15, peerA, peerB, "c1c2c3c4c5c6c7c8", "d1d2d3d4d5d6d7d8")}, 1},
		"a restart between peers": {[]string{timeouts(15, peerA) + restart + timeouts(25, peerB)}, 1},
		"unrelated files":         {[]string{timeouts(15, peerA), timeouts(15, peerB)}, 2},
		"peers of two clusters":   {[]string{timeouts(15, peerA, peerB), start(peerA, "1111"), start(peerB, "2222")}, 2},
	} {
		var files []log
		for i, text := range row.files {
			files = append(files, log{fmt.Sprintf("%c.log", 'a'+i), text})
		}
		reports, err := read(t, files).Explain(logs.Options{})
		require.NoError(t, err, name)
		require.Len(t, reports, row.clusters, name)
	}
}

func TestAnExcerptNamesEveryPeerThatTimedOut(t *testing.T) {
	t.Parallel()
	text := explain(t, read(t, []log{{"a.log", timeouts(15, peerA, peerB)}}), logs.Options{})
	require.Contains(t, text, "This member timed out waiting for S1 and S2")
	require.Contains(t, text, "- S2 (")
}
