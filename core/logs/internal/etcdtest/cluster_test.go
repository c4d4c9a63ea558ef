//go:build etcd && linux

package etcdtest

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// cluster is the servers of one test.
type cluster struct {
	t         testing.TB
	release   string
	programs  map[string]string // by release
	dir       string
	members   []*member
	writes    *writes
	authority *certificate // the one that the members trust; nil without TLS
}

// newCluster returns a cluster without members, whose data is below root. t.TempDir may be in memory, where fdatasync takes no time.
func newCluster(t testing.TB, root, release string, programs map[string]string) *cluster {
	dir, err := os.MkdirTemp(root, "run-")
	require.NoError(t, err)
	t.Cleanup(func() { os.RemoveAll(dir) })
	return &cluster{t: t, release: release, programs: programs, dir: dir, writes: &writes{values: map[string]string{}, givenUp: map[string]bool{}}}
}

// add configures n members, which together found a cluster when they start.
func (c *cluster) add(n int) []*member {
	for range n {
		name := fmt.Sprint("etcd-", len(c.members)+1)
		m := &member{
			t: c.t, name: name, program: c.programs[c.release], logPath: filepath.Join(c.dir, name+".log"),
			writes: c.writes, peerAddress: reserveAddress(c.t), clientAddress: reserveAddress(c.t),
		}
		m.flags = map[string]string{
			"name": name, "data-dir": filepath.Join(c.dir, name),
			"listen-client-urls": "http://" + m.clientAddress, "advertise-client-urls": "http://" + m.clientAddress,
		}
		c.t.Cleanup(m.kill)
		c.members = append(c.members, m)
	}
	added := c.members[len(c.members)-n:]
	setPeerURLs(added, "http", "http")
	return added
}

// setPeerURLs makes members listen for each other with one scheme, and dial each other with another.
func setPeerURLs(members []*member, listen, dial string) {
	var all []string
	for _, m := range members {
		m.flags["listen-peer-urls"] = listen + "://" + m.peerAddress
		m.flags["initial-advertise-peer-urls"] = dial + "://" + m.peerAddress
		all = append(all, m.entry())
	}
	for _, m := range members {
		m.flags["initial-cluster"] = strings.Join(all, ",")
	}
}

// entry returns the member's part of --initial-cluster.
func (m *member) entry() string { return m.name + "=" + m.flags["initial-advertise-peer-urls"] }

// set sets a flag of all members.
func (c *cluster) set(flag, value string) {
	for _, m := range c.members {
		m.flags[flag] = value
	}
}

func (c *cluster) start() {
	for _, m := range c.members {
		m.start()
	}
}

func (c *cluster) stopAll() {
	for _, m := range c.members {
		m.stopIfRunning()
	}
}

// run starts all members, waits until the cluster works, and writes some keys.
func (c *cluster) run() (leader *member, followers []*member) {
	c.start()
	for _, m := range c.members {
		m.awaitLog(1, `"cluster-version": ?"`+regexp.QuoteMeta(c.release))
		m.awaitReady()
	}
	c.members[0].write(30)
	for _, m := range c.members {
		m.awaitReady()
	}
	leader = c.leader()
	return leader, c.without(leader)
}

// runThree runs a cluster of three.
func (c *cluster) runThree() (leader *member, followers []*member) {
	c.add(3)
	return c.run()
}

// runOne runs a cluster of one.
func (c *cluster) runOne() *member {
	c.add(1)
	only, _ := c.run()
	return only
}

// leader waits until a member that runs is the leader.
func (c *cluster) leader() (leader *member) {
	await(c.t, "a leader", func() bool {
		for _, m := range c.members {
			if m.runs() {
				if s := m.status(); s.Leader == s.Header.MemberID {
					leader = m
				}
			}
		}
		return leader != nil
	})
	return leader
}

func (c *cluster) without(m *member) []*member {
	return slices.DeleteFunc(slices.Clone(c.members), func(other *member) bool { return other == m })
}

// saveLogs copies the logs as they are, so that they don't show how the test ends the servers.
func (c *cluster) saveLogs(dir string) {
	for _, m := range c.members {
		if m.process != nil {
			require.NoError(c.t, os.WriteFile(filepath.Join(dir, m.name+".log"), m.log(), 0o644))
		}
	}
}

// saveLastStarts is like saveLogs, for the running processes alone. It reports whether there are any.
func (c *cluster) saveLastStarts(dir string) (saved bool) {
	for _, m := range c.members {
		if text := m.log(); m.runs() && len(text) > m.startOffset {
			require.NoError(c.t, os.WriteFile(filepath.Join(dir, m.name+".log"), text[m.startOffset:], 0o644))
			saved = true
		}
	}
	return saved
}
