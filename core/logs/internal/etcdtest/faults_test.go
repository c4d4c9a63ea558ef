//go:build etcd && linux

package etcdtest

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"slices"
	"syscall"
	"time"

	"github.com/stretchr/testify/require"
)

// Each function here brings about one fault, waits until the logs have had the chance to show it, and returns the
// affected member.

// These patterns match lines that etcd repeats while a trouble lasts.
const (
	probeFailed = "prober detected unhealthy status"
	peerMissed  = probeFailed + "|failed to reach the peer URL"
	campaigned  = "is starting a new election"
)

// slowDisk simulates a disk that stalls: it freezes a busy follower again and again, until that has twice caught it inside fdatasync.
// etcd measures the same as with a slow disk, but the rest of the process stands still, too.
func slowDisk(c *cluster) *member {
	const freeze = 1100 * time.Millisecond // etcd warns from one second on
	c.add(3)
	c.set("election-timeout", "4000")
	leader, followers := c.run()
	slow := followers[0]
	writing, stopWriting := context.WithCancel(c.t.Context())
	defer stopWriting()
	for frozen := 0; slow.count("slow fdatasync") < 2; frozen++ {
		require.Less(c.t, frozen, 200, "no freeze caught fdatasync; is the repository on a real disk?")
		burst, endBurst := context.WithCancel(writing)
		go func() {
			for burst.Err() == nil {
				_, _ = leader.call("kv/put", put("busy", storedValue)) // Only the load matters.
			}
		}()
		slow.awaitSync()
		slow.signal(syscall.SIGSTOP)
		endBurst()
		time.Sleep(freeze)
		slow.signal(syscall.SIGCONT)
		slow.awaitReady()
	}
	return slow
}

// awaitSync returns as soon as a thread of the server waits for the disk, or after some thousand looks.
func (m *member) awaitSync() {
	tasks := fmt.Sprintf("/proc/%d/task/", m.process.Pid)
	threads, err := os.ReadDir(tasks)
	require.NoError(m.t, err)
	for i := range 5000 {
		if stat, _ := os.ReadFile(tasks + threads[i%len(threads)].Name() + "/stat"); bytes.Contains(stat, []byte(") D ")) {
			return
		}
	}
}

// slowRequests sends requests that really are expensive: each sorts all keys 100 times. It adds keys until that is slow
// on this machine. It can't add sorts instead, because etcd allows only 128 operations in a transaction.
func slowRequests(c *cluster) *member {
	m := c.runOne()
	sorts := slices.Repeat([]object{{"request_range": object{
		"key": []byte("many-"), "range_end": []byte("many."), "sort_target": "VALUE", "sort_order": "DESCEND", "limit": 1,
	}}}, 100)
	keys := 0
	addKeys := func() {
		var puts []object
		for range 100 {
			keys++
			puts = append(puts, object{"request_put": put(fmt.Sprint("many-", keys), storedValue)})
		}
		m.mustCall("kv/txn", object{"success": puts})
	}
	await(c.t, "slow requests", func() bool {
		before := m.count("apply request took too long")
		m.mustCall("kv/txn", object{"success": sorts})
		after := m.count("apply request took too long")
		for i := 0; i < 5 && after == before; i++ {
			addKeys()
		}
		return after >= 15 // A report takes up to ten slightly slow requests for harmless.
	})
	return m
}

func aloneFromTheStart(c *cluster) *member {
	m := c.add(3)[0]
	m.start()
	m.awaitLog(1, "failed to publish local member")
	m.awaitLog(2, probeFailed)
	return m
}

func twoOfThreeDown(c *cluster) *member {
	leader, followers := c.runThree()
	followers[0].kill()
	followers[1].kill()
	_, err := leader.call("kv/put", put("lost", storedValue))
	require.Error(c.t, err)
	leader.awaitLog(3, campaigned)
	return leader
}

func addedMemberNeverStarts(c *cluster) *member {
	m := c.runOne()
	m.awaitCall("cluster/member/add", object{"peerURLs": []string{"http://" + c.add(1)[0].peerAddress}})
	m.awaitLog(2, probeFailed)
	m.awaitLog(4, campaigned)
	return m
}

func certificatesForAnotherAddress(c *cluster) *member {
	authority := c.addWithTLS(3)
	for _, m := range c.members {
		m.present(c.issue(authority, "192.0.2.9", tomorrow()))
	}
	return c.startApart()
}

func certificatesExpired(c *cluster) *member {
	authority := c.addWithTLS(3)
	for _, m := range c.members {
		m.present(c.issue(authority, "127.0.0.1", time.Now().AddDate(0, 0, -1)))
	}
	return c.startApart()
}

// certificateOfUnknownAuthority gives one member a certificate that the others don't trust. They go on without it.
func certificateOfUnknownAuthority(c *cluster) *member {
	c.addWithTLS(3)
	c.members[2].present(c.issue(c.newAuthority("another authority"), "127.0.0.1", tomorrow()))
	return c.startApart()
}

func httpAgainstTLS(c *cluster) *member {
	c.addWithTLS(3)
	setPeerURLs(c.members, "https", "http")
	return c.startApart()
}

// startApart starts members of which at least the last cannot talk to the others, and returns that one.
func (c *cluster) startApart() *member {
	c.set("heartbeat-interval", "200") // It also paces the attempts to connect, each of which costs a handshake.
	c.start()
	for _, m := range c.members {
		m.awaitLog(2, probeFailed)
	}
	return c.members[len(c.members)-1]
}

// stoppedFollower runs a cluster of three that takes snapshots often, and stops a follower.
func (c *cluster) stoppedFollower() *member {
	c.add(3)
	c.set("snapshot-count", "10")
	_, followers := c.run()
	followers[0].stop()
	return followers[0]
}

func walDamaged(c *cluster) *member {
	m := c.stoppedFollower()
	m.damageWAL("member/wal/*.wal")
	m.startInVain()
	return m
}

func databaseDamaged(c *cluster) *member {
	m := c.stoppedFollower()
	m.damage("member/snap/db", overwritePages)
	m.startInVain()
	return m
}

func databaseZeroed(c *cluster) *member {
	m := c.stoppedFollower()
	m.damage("member/snap/db", func(start []byte) { clear(start) })
	m.startInVain()
	return m
}

func databaseLost(c *cluster) *member {
	m := c.stoppedFollower()
	require.NoError(c.t, os.Remove(m.file("member/snap/db")))
	m.startInVain()
	return m
}

func removedMemberRestarts(c *cluster) *member {
	leader, followers := c.runThree()
	m := followers[0]
	leader.awaitCall("cluster/member/remove", object{"ID": m.status().Header.MemberID})
	m.awaitExit()
	m.startInVain()
	m.startInVain()
	return m
}

// dataLost returns a fault in which a follower starts again with an empty data folder and the given --initial-cluster-state.
func dataLost(state string) func(*cluster) *member {
	return func(c *cluster) *member {
		_, followers := c.runThree()
		m := followers[0]
		m.kill()
		m.loseData()
		m.flags["initial-cluster-state"] = state
		m.startInVain()
		return m
	}
}

// clusterIDMismatch lets a follower that has lost its data found a cluster of its own, at its old address.
func clusterIDMismatch(c *cluster) *member {
	leader, followers := c.runThree()
	m := followers[0]
	m.kill()
	m.loseData()
	m.flags["initial-cluster"], m.flags["initial-cluster-token"] = m.entry(), "another"
	m.start()
	m.awaitReady()
	m.awaitLog(5, "cluster ID mismatch")
	leader.awaitLog(5, "cluster ID mismatch")
	return m
}

// databaseFull fills half the quota, and then sends a write that exceeds it. From 3.6 on, etcd logs nothing about that one, but only
// about a later write that would still fit.
func databaseFull(c *cluster) *member {
	const quota = 2_000_000
	c.add(3)
	c.set("quota-backend-bytes", fmt.Sprint(quota))
	leader, _ := c.run()
	await(c.t, "the database to grow", func() bool {
		leader.mustCall("kv/put", put("large", make([]byte, quota/50)))
		return leader.status().DBSize > quota/2
	})
	for _, size := range []int{quota / 2, 1} {
		_, err := leader.call("kv/put", put("refused", make([]byte, size)))
		require.ErrorContains(c.t, err, "database space exceeded")
	}
	leader.awaitLog(1, "no space")
	return leader
}

// toldToStopAgainAndAgain does what a failing liveness probe does.
func toldToStopAgainAndAgain(c *cluster) *member {
	m := c.runOne()
	for range 3 {
		m.stop()
		m.start()
		m.awaitReady()
		m.write(1)
	}
	m.stop()
	return m
}

func followerKilled(c *cluster) *member {
	leader, followers := c.runThree()
	followers[0].kill()
	leader.awaitLog(3, peerMissed)
	leader.write(1)
	return followers[0]
}

func leaderKilled(c *cluster) *member {
	c.add(3)
	return c.runAndKillLeader()
}

func leaderKilledWithConsoleFormat(c *cluster) *member {
	c.add(3)
	c.set("log-format", "console")
	return c.runAndKillLeader()
}

func (c *cluster) runAndKillLeader() *member {
	leader, followers := c.run()
	leader.kill()
	followers[0].awaitCall("kv/put", put("after", storedValue))
	c.leader().awaitLog(2, peerMissed)
	return leader
}

// maintenance is no fault: it restarts the members one by one, compacts the history, and defragments each database.
func maintenance(c *cluster) *member {
	first, _ := c.runThree()
	for _, m := range c.members {
		m.stop()
		m.start()
		for _, other := range c.members {
			other.awaitReady()
		}
		m.write(10)
	}
	first.mustCall("kv/compaction", object{"revision": first.write(10), "physical": true})
	for _, m := range c.members {
		m.mustCall("maintenance/defragment", object{})
		m.write(10)
	}
	return first
}
