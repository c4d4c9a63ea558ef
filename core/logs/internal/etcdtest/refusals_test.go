//go:build etcd && linux

package etcdtest

import (
	"net"
	"os"
	"path/filepath"
	"slices"

	"github.com/stretchr/testify/require"
)

// Each function here sets up a member so that etcd refuses to start, tries it, and returns the member.

// withFlag returns a fault in which the only member has a wrong flag.
func withFlag(flag, value string) func(*cluster) *member {
	return func(c *cluster) *member {
		m := c.add(1)[0]
		m.flags[flag] = value
		m.startInVain()
		return m
	}
}

func portInUse(c *cluster) *member {
	m := c.add(1)[0]
	other, err := net.Listen("tcp", m.peerAddress)
	require.NoError(c.t, err)
	defer other.Close()
	m.startInVain()
	return m
}

func flagAndVariable(c *cluster) *member {
	m := c.add(1)[0]
	m.env = []string{"ETCD_NAME=" + m.name}
	m.startInVain()
	return m
}

func nameNotInInitialCluster(c *cluster) *member {
	members := c.add(3)
	members[0].flags["initial-cluster"] = members[1].entry() + "," + members[2].entry()
	members[0].startInVain()
	return members[0]
}

func urlNotInInitialCluster(c *cluster) *member {
	m := c.add(3)[0]
	m.flags["initial-advertise-peer-urls"] = "http://" + reserveAddress(c.t)
	m.startInVain()
	return m
}

func joinsWithoutMemberAdd(c *cluster) *member {
	first := c.runOne()
	m := c.add(1)[0]
	m.flags["initial-cluster"], m.flags["initial-cluster-state"] = first.entry()+","+m.entry(), "existing"
	m.startInVain()
	return m
}

func joinsClusterThatIsDown(c *cluster) *member {
	m := c.add(3)[0]
	m.flags["initial-cluster-state"] = "existing"
	m.startInVain()
	return m
}

func certificateFileMissing(c *cluster) *member {
	c.addWithTLS(1)
	m := c.members[0]
	require.NoError(c.t, os.Remove(m.flags["peer-cert-file"]))
	m.startInVain()
	return m
}

func keyOfAnotherCertificate(c *cluster) *member {
	authority := c.addWithTLS(1)
	m := c.members[0]
	m.flags["peer-key-file"] = authority.keyFile
	m.startInVain()
	return m
}

// dataFolderLocked starts a second server on the data folder of one that runs. It waits for the lock without end.
func dataFolderLocked(c *cluster) *member {
	first := c.runOne()
	m := c.add(1)[0]
	m.flags["data-dir"] = first.flags["data-dir"]
	m.start()
	m.awaitLog(1, "locked")
	return m
}

// walStartLost gives the write-ahead log the name of a later file, as if the earlier ones had been deleted.
func walStartLost(c *cluster) *member {
	m := c.runOne()
	m.stop()
	wal := m.file("member/wal/*.wal")
	require.NoError(c.t, os.Rename(wal, filepath.Join(filepath.Dir(wal), "0000000000000001-0000000000001000.wal")))
	m.startInVain()
	return m
}

func dataOfNewerRelease(c *cluster) *member {
	older := c.release
	next := 1 + slices.IndexFunc(Servers, func(r Release) bool { return r.Name == older })
	c.release = Servers[next].Name
	m := c.runOne()
	m.stop()
	m.program = c.programs[older]
	m.startInVain()
	return m
}
