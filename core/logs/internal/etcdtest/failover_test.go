//go:build etcd && linux

package etcdtest

import (
	"context"
	"fmt"
	"math/rand/v2"
	"regexp"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"glassraft/core/compare"
	"glassraft/core/script"
)

// BenchmarkFailover kills the leader of a real etcd once in each iteration. It reports the mean time without a leader, and the
// ratio of package compare's figure to that. make bench-etcd runs it.
func BenchmarkFailover(b *testing.B) {
	root, err := Folder()
	require.NoError(b, err)
	release := Servers[len(Servers)-1]
	program, err := release.Build()
	require.NoError(b, err)
	for _, timeout := range []int{1000, 500} {
		b.Run(fmt.Sprintf("timeout=%dms", timeout), func(b *testing.B) {
			heartbeat := timeout / 10
			c := newCluster(b, root, release.Name, map[string]string{release.Name: program})
			c.add(3)
			c.set("election-timeout", strconv.Itoa(timeout))
			c.set("heartbeat-interval", strconv.Itoa(heartbeat))
			c.run()
			var total time.Duration
			for b.Loop() {
				total += c.failOver(time.Duration(timeout) * time.Millisecond)
			}
			measured, simulated := 1000*total.Seconds()/float64(b.N), simulateFailover(b, timeout, heartbeat)
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(measured, "etcd-ms")
			b.ReportMetric(simulated, "compare-ms")
			b.ReportMetric(simulated/measured, "ratio")
		})
	}
}

var becameLeader = regexp.MustCompile(`"ts":"([^"]+)"[^\n]* became leader at term`)

// failOver kills the leader while a client writes to it, and returns the time until another member logs that it leads. It
// then starts the killed member again.
func (c *cluster) failOver(timeout time.Duration) time.Duration {
	old := c.leader()
	ctx, stopWriting := context.WithCancel(c.t.Context())
	var writer sync.WaitGroup
	writer.Go(func() {
		for ; ctx.Err() == nil; time.Sleep(20 * time.Millisecond) {
			old.tryPut("key", []byte("value"))
		}
	})
	// A member that has just started has a shortened first timeout. The random part meets every phase of the ticks.
	time.Sleep(2*timeout + rand.N(timeout))
	killed := time.Now()
	old.kill()
	stopWriting()
	writer.Wait()

	lines := becameLeader.FindAllSubmatch(c.leader().log(), -1)
	require.NotEmpty(c.t, lines)
	elected, err := time.Parse(time.RFC3339Nano, string(lines[len(lines)-1][1]))
	require.NoError(c.t, err)
	old.start()
	old.awaitReady()
	return elected.Sub(killed)
}

// simulateFailover returns the mean time without a leader that compare gives for the same crash, in milliseconds.
func simulateFailover(b *testing.B, timeout, heartbeat int) float64 {
	f, err := script.Parse("glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\nadd-clients 1\nrun for 500ms\ncrash $leader\n")
	require.NoError(b, err)
	f, err = compare.OnEtcd(f)
	require.NoError(b, err)
	f, err = compare.With(f, fmt.Sprintf("election-tick=%d heartbeat-tick=%d", timeout, heartbeat))
	require.NoError(b, err)
	c, err := compare.Run(f, f, compare.Options{Repeats: 320})
	require.NoError(b, err)
	for _, row := range c.Rows {
		if row.Key == "no_leader_ms" {
			return row.Mean[compare.A].Amount
		}
	}
	b.Fatal("compare has no figure for the time without a leader")
	return 0
}
