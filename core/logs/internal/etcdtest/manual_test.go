//go:build etcd && linux

package etcdtest

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// TestManual follows docs/recovery.md after faults that show its traps. TestFaults does so wherever a report points to it.
func TestManual(t *testing.T) {
	root, err := Folder()
	require.NoError(t, err)
	programs := buildAll(t)
	for name, fault := range map[string]func(*cluster) *member{
		"data-differs":         dataDiffers,
		"all-killed":           allKilledAndDatabasesLost,
		"full-and-folder-lost": fullAndFolderLost,
	} {
		for _, r := range Servers {
			t.Run(r.Name+"/"+name, func(t *testing.T) {
				t.Parallel()
				o := &operator{cluster: newCluster(t, root, r.Name, programs), warned: true}
				fault(o.cluster)
				o.followManual()
				o.requireOneCluster()
			})
		}
	}
}

// Members that were restored from different snapshots look healthy, and have one hash at the lowest revision.
func TestTheManualNoticesDifferentRevisions(t *testing.T) {
	root, err := Folder()
	require.NoError(t, err)
	programs := buildAll(t)
	for _, r := range Servers {
		t.Run(r.Name, func(t *testing.T) {
			t.Parallel()
			o := &operator{cluster: newCluster(t, root, r.Name, programs), values: map[string]string{}}
			leader, _ := o.runThree()
			snapshots := []string{"older.db", "newer.db", "newer.db"}
			for _, name := range snapshots[:2] {
				leader.write(10)
				o.paste("etcdctl --endpoints "+leader.clientAddress+" snapshot save "+name, true)
			}
			o.stopAll()
			var endpoints []string
			for i, m := range o.members {
				v := variables{"SNAPSHOT": snapshots[i], "DATA": m.flags["data-dir"], "WAL": "", "NAME": m.name, "TOKEN": "apart"}
				v["PEER_URL"], v["MEMBERS"] = m.flags["initial-advertise-peer-urls"], m.flags["initial-cluster"]
				require.NoError(t, o.runBlock(readManual(t).restore, v), o.printed)
				endpoints = append(endpoints, "http://"+m.clientAddress)
			}
			o.bringBack(o.members)
			await(t, "a difference", func() bool {
				require.Error(t, o.runBlock(readManual(t).compare, variables{"ENDPOINTS": strings.Join(endpoints, ",")}))
				return strings.Count(o.printed, `"revision"`) > 1
			})
		})
	}
}

// allKilledAndDatabasesLost kills all members right after a write, and removes the followers' databases.
func allKilledAndDatabasesLost(c *cluster) *member {
	for _, m := range c.add(3) {
		m.flags["data-dir"] += " with spaces"
	}
	c.set("snapshot-count", "10")
	leader, followers := c.run()
	leader.mustCall("kv/put", put("last", storedValue))
	c.writes.givenUp["last"] = true // Perhaps no member has saved that it is committed, and then forcing drops it.
	for _, m := range c.members {
		m.kill()
	}
	for _, m := range followers {
		require.NoError(c.t, os.Remove(m.file("member/snap/db")))
	}
	return leader
}

// fullAndFolderLost removes a data folder while the alarm NOSPACE is on.
func fullAndFolderLost(c *cluster) *member {
	m := c.without(databaseFull(c))[0]
	m.stop()
	m.loseData()
	return m
}

// manual holds the shell blocks of docs/recovery.md.
type manual struct {
	checkMount, copyData, openWhole, openDatabase, openWAL, readScratch, restore, tryWrite, clearAlarms, compare string
}

func readManual(t testing.TB) (m manual) {
	page, err := os.ReadFile("../../../../docs/recovery.md")
	require.NoError(t, err)
	blocks := regexp.MustCompile("(?s)```sh\n(.*?)```").FindAllStringSubmatch(string(page), -1)
	fields := []*string{
		&m.checkMount, &m.copyData, &m.openWhole, &m.openDatabase, &m.openWAL, &m.readScratch, &m.restore, &m.tryWrite, &m.clearAlarms, &m.compare,
	}
	require.Len(t, blocks, len(fields))
	for i, field := range fields {
		*field = blocks[i][1]
	}
	return m
}

// variables are the shell variables that the manual asks for.
type variables map[string]string

// runBlock runs a block of the manual as it stands. A variable that isn't set is an error, so that no command gets a default instead.
func (o *operator) runBlock(block string, v variables) error {
	script := "set -u"
	for name, value := range v {
		script += fmt.Sprintf("; %s='%s'", name, strings.ReplaceAll(value, "'", `'\''`))
	}
	err := o.try(script + "\n" + block)
	require.NotRegexp(o.t, "parameter not set|unbound variable|unknown (command|flag)", o.printed)
	return err
}

// followManual recovers the cluster by the procedure in docs/recovery.md, and leaves all members running.
func (o *operator) followManual() {
	page := readManual(o.t)
	o.stopAll()
	var entries, endpoints []string
	for _, m := range o.members {
		entries, endpoints = append(entries, m.entry()), append(endpoints, "http://"+m.clientAddress)
	}
	v := variables{
		"SNAPSHOT": o.chooseSource(o.openSources(page)) + ".db", "TOKEN": "recovery-1",
		"MEMBERS": strings.Join(entries, ","), "ENDPOINTS": strings.Join(endpoints, ","),
	}
	for _, m := range o.members {
		v["DATA"], v["WAL"] = m.flags["data-dir"], m.flags["wal-dir"]
		v["NAME"], v["PEER_URL"] = m.name, m.flags["initial-advertise-peer-urls"]
		require.NoError(o.t, os.MkdirAll(v["DATA"], 0o700))
		require.NoError(o.t, o.runBlock(page.restore, v), o.printed)
		if v["WAL"] != "" {
			require.DirExists(o.t, v["WAL"]) // Without it, etcd would quietly found a cluster of its own around the database.
		}
		delete(m.flags, "force-new-cluster")
	}
	o.start()
	for _, m := range o.members {
		m.awaitReady()
	}
	await(o.t, "a write", func() bool {
		err := o.runBlock(page.tryWrite, v)
		if strings.Contains(o.printed, "database space exceeded") || strings.Contains(o.printed, "corrupt cluster") {
			for _, m := range o.members {
				m.awaitLog(1, "finished scheduled compaction")
			}
			require.NoError(o.t, o.runBlock(page.clearAlarms, v), o.printed)
		}
		return err == nil
	})
	await(o.t, "members that agree", func() bool { return o.runBlock(page.compare, v) == nil })
}

// openSources copies each member's data and opens every source. It returns the scratch folders of those that gave a snapshot.
func (o *operator) openSources(page manual) (opened []string) {
	for _, m := range o.members {
		v := variables{"DATA": m.flags["data-dir"], "WAL": m.flags["wal-dir"], "COPY": filepath.Join(o.dir, "copy of "+m.name)}
		_ = o.runBlock(page.checkMount, v) // It is for a person to read.
		_ = o.runBlock(page.copyData, v)   // A member may have nothing to copy.
		opened = append(opened, o.openCopy(page, v["COPY"])...)
	}
	if backup := filepath.Join(o.dir, backupFile); exists(backup) {
		opened = append(opened, o.open(page, variables{"DB": backup}, page.openDatabase)...)
	}
	return opened
}

func (o *operator) openCopy(page manual, copied string) []string {
	return o.open(page, variables{"COPY": copied, "DB": filepath.Join(copied, "snap", "db")}, page.openWhole, page.openDatabase, page.openWAL)
}

// open fills a scratch folder with each of some blocks, and returns those that gave a snapshot.
func (o *operator) open(page manual, v variables, blocks ...string) (opened []string) {
	v["SCRATCH_CLIENT"], v["SCRATCH_PEER"] = "http://"+reserveAddress(o.t), "http://"+reserveAddress(o.t)
	for _, block := range blocks {
		parent, err := os.MkdirTemp(o.dir, "source ")
		require.NoError(o.t, err)
		if v["SCRATCH"] = filepath.Join(parent, "scratch"); o.runBlock(block, v) != nil {
			continue
		}
		_ = o.runBlock(page.readScratch, v) // The snapshot shows whether it has worked.
		if exists(v["SCRATCH"] + ".db") {
			opened = append(opened, v["SCRATCH"])
		}
	}
	return opened
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

// listedKey matches a key and its value, both quoted, in the output of etcdctl get -w fields.
var listedKey = regexp.MustCompile(`(?m)^"Key" : (.*)\n(?:.*\n)*?"Value" : (.*)$`)

// chooseSource returns the source with the most acknowledged writes, as a person would who knows what the clients wrote.
func (o *operator) chooseSource(sources []string) (best string) {
	require.NotEmpty(o.t, sources, "no source could be opened")
	most := -1
	for _, source := range sources {
		if found := len(o.writesIn(source)); found > most {
			best, most = source, found
		}
	}
	return best
}

// writesIn returns the keys of the acknowledged writes that an opened source has.
func (o *operator) writesIn(source string) map[string]bool {
	keys, err := os.ReadFile(source + ".keys")
	require.NoError(o.t, err)
	listed, found := map[string]string{}, map[string]bool{}
	for _, match := range listedKey.FindAllStringSubmatch(string(keys), -1) {
		listed[match[1]] = match[2]
	}
	for key, value := range o.writes.values {
		if listed[fmt.Sprintf("%q", key)] == fmt.Sprintf("%q", value) {
			found[key] = true
		}
	}
	return found
}
