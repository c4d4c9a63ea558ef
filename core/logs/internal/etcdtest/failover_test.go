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
func BenchmarkFailover(b *testing.B) { benchmarkOutage(b, (*cluster).failOver, "crash $leader\n") }

// BenchmarkRestartAll is like BenchmarkFailover, but kills and restarts all three members.
func BenchmarkRestartAll(b *testing.B) {
	benchmarkOutage(b, (*cluster).restartAll, "power-cut\nrestart 1\nrestart 2\nrestart 3\n")
}

// benchmarkOutage compares the outage that cause measures in a real etcd with that of the script commands.
func benchmarkOutage(b *testing.B, cause func(c *cluster, timeout time.Duration) time.Duration, commands string) {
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
				total += cause(c, time.Duration(timeout)*time.Millisecond)
			}
			measured, simulated := 1000*total.Seconds()/float64(b.N), simulateOutage(b, commands, timeout, heartbeat)
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(measured, "etcd-ms")
			b.ReportMetric(simulated, "compare-ms")
			b.ReportMetric(simulated/measured, "ratio")
		})
	}
}

// loggedAt returns the time of the first line with this text, among those that the member has logged after a moment.
func (m *member) loggedAt(text string, after time.Time) time.Time {
	for _, line := range regexp.MustCompile(`"ts":"([^"]+)"[^\n]*`+regexp.QuoteMeta(text)).FindAllSubmatch(m.log()[m.startOffset:], -1) {
		at, err := time.Parse(time.RFC3339Nano, string(line[1]))
		require.NoError(m.t, err)
		if at.After(after) {
			return at
		}
	}
	m.t.Fatalf("%s has not logged %q", m.name, text)
	return time.Time{}
}

const becameLeader = " became leader at term"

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

	elected := c.leader().loggedAt(becameLeader, killed)
	old.start()
	old.awaitReady()
	return elected.Sub(killed)
}

// restartAll kills all members, starts them again, and returns how long they take to elect a leader. A member's election
// timer starts when it creates its raft node, so the time is measured from the average of those moments. That leaves out
// the time to load the process and its data, which compare doesn't simulate.
func (c *cluster) restartAll(time.Duration) time.Duration {
	for _, m := range c.members {
		m.kill()
	}
	killed := time.Now()
	c.start()
	var starting time.Duration
	for _, m := range c.members {
		m.awaitReady()
		starting += m.loggedAt("newRaft ", killed).Sub(killed)
	}
	return c.leader().loggedAt(becameLeader, killed).Sub(killed) - starting/time.Duration(len(c.members))
}

// simulateOutage returns the mean time without a leader that compare gives for the commands, in milliseconds.
func simulateOutage(b *testing.B, commands string, timeout, heartbeat int) float64 {
	f, err := script.Parse("glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\nadd-clients 1\nrun for 500ms\n" + commands)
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
