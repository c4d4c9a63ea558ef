//go:build etcd && linux

package etcdtest

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// TestRepairs takes the commands from the reports, fills in their placeholders, and runs them.
func TestRepairs(t *testing.T) {
	if *replayFlag {
		t.Skip("a repair needs servers")
	}
	root, err := Folder()
	require.NoError(t, err)
	for _, r := range Servers {
		t.Run(r.Name, func(t *testing.T) {
			server, err := r.Build()
			require.NoError(t, err)
			tools := map[string]string{}
			for _, name := range []string{"etcdctl", "etcdutl"} {
				tools[name], err = r.BuildTool(name)
				require.NoError(t, err)
			}
			for name, repair := range map[string]func(*operator){
				"restore-from-snapshot": restoreFromSnapshot,
				"restore-from-database": restoreFromDatabase,
				"replace-member":        replaceMember,
			} {
				t.Run(name, func(t *testing.T) {
					t.Parallel()
					c := newCluster(t, root, r.Name, map[string]string{r.Name: server})
					repair(&operator{cluster: c, tools: tools})
					c.requireOneCluster()
				})
			}
		})
	}
}

// restoreFromSnapshot repairs a cluster in which two members have lost their database.
func restoreFromSnapshot(o *operator) {
	o.add(3)
	o.set("snapshot-count", "10")
	survivor, others := o.run()
	for _, m := range others {
		m.stop()
		require.NoError(o.t, os.Remove(m.file("member/snap/db")))
		m.startInVain()
	}
	survivor.awaitLog(1, campaigned)
	o.readReport()
	snapshot := filepath.Join(o.dir, "snapshot.db")
	o.execute(survivor, o.command("etcdctl snapshot save"), map[string]string{"SNAPSHOT": snapshot})
	o.stopAndMoveFolders()
	o.restore(o.command("etcdutl snapshot restore"), snapshot)
}

// restoreFromDatabase repairs a cluster that has lost two members and has no snapshot.
func restoreFromDatabase(o *operator) {
	survivor := twoOfThreeDown(o.cluster)
	o.readReport()
	o.stopAndMoveFolders()
	database := filepath.Join(survivor.flags["data-dir"]+movedSuffix, o.command("member/snap/db"))
	o.restore(o.command("etcdutl snapshot restore")+" "+o.command("--skip-hash-check"), database)
}

func replaceMember(o *operator) {
	damaged := databaseLost(o.cluster)
	o.readReport()
	leader := o.leader()
	health, _ := o.try(leader, o.command("etcdctl endpoint health"), nil) // It fails, because one member is down.
	require.Equal(o.t, 2, strings.Count(health, " is healthy"), health)
	require.Contains(o.t, health, damaged.clientAddress+" is unhealthy")
	id := regexp.MustCompile(`"local-member-id":"(\w+)"`).FindSubmatch(damaged.log())[1]
	o.execute(leader, o.command("etcdctl member remove"), map[string]string{"ID": string(id)})
	damaged.loseData()
	var printed string
	// The cluster refuses for five seconds after a member has connected.
	await(o.t, "the cluster to accept a member", func() bool {
		var err error
		printed, err = o.try(leader, o.command("etcdctl member add"), damaged.placeholders())
		require.True(o.t, err == nil || strings.Contains(printed, "unhealthy cluster"), printed)
		return err == nil
	})
	for _, setting := range regexp.MustCompile(`(?m)^ETCD_(\w+)="(.*)"$`).FindAllStringSubmatch(printed, -1) {
		damaged.flags[strings.ReplaceAll(strings.ToLower(setting[1]), "_", "-")] = setting[2]
	}
	damaged.start()
}

// operator follows the advice about a cluster.
type operator struct {
	*cluster

	tools  map[string]string // the paths of etcdctl and etcdutl
	advice string
}

func (o *operator) readReport() {
	dir := o.t.TempDir()
	o.saveLogs(dir)
	files, err := filepath.Glob(filepath.Join(dir, "*.log"))
	require.NoError(o.t, err)
	for _, r := range explain(o.t, files) {
		for _, a := range r.Next {
			o.advice += a.Text + "\n"
		}
	}
}

// command returns the first code span of the advice that begins with a prefix.
func (o *operator) command(prefix string) string {
	match := regexp.MustCompile("`(" + regexp.QuoteMeta(prefix) + "[^`]*)`").FindStringSubmatch(o.advice)
	require.NotNil(o.t, match, "the advice lacks %q:\n%s", prefix, o.advice)
	return match[1]
}

var placeholder = regexp.MustCompile(`\b[A-Z]{2,}\b`)

// try runs a command with values for its placeholders, and returns its output. etcdctl talks to the given member.
func (o *operator) try(endpoint *member, command string, values map[string]string) (string, error) {
	words := strings.Fields(command)
	for i, word := range words {
		words[i] = placeholder.ReplaceAllStringFunc(word, func(name string) string {
			require.Contains(o.t, values, name, command)
			return values[name]
		})
	}
	cmd := exec.CommandContext(o.t.Context(), o.tools[words[0]], words[1:]...)
	cmd.Dir, cmd.Env = o.dir, []string{"ETCDCTL_ENDPOINTS=http://" + endpoint.clientAddress}
	out, err := cmd.CombinedOutput()
	return string(out), err
}

func (o *operator) execute(endpoint *member, command string, values map[string]string) {
	out, err := o.try(endpoint, command, values)
	require.NoError(o.t, err, "%s\n%s", command, out)
}

func (m *member) placeholders() map[string]string {
	return map[string]string{
		"NAME":   m.name,
		"URL":    m.flags["initial-advertise-peer-urls"],
		"FOLDER": m.flags["data-dir"],
	}
}

const movedSuffix = ".old"

func (o *operator) stopAndMoveFolders() {
	for _, m := range o.members {
		if m.runs() {
			m.stop()
		}
		require.NoError(o.t, os.Rename(m.flags["data-dir"], m.flags["data-dir"]+movedSuffix))
	}
}

// restore runs the command for each member, and starts them with their old settings.
func (o *operator) restore(command, snapshot string) {
	for _, m := range o.members {
		values := m.placeholders()
		values["SNAPSHOT"], values["MEMBERS"], values["TOKEN"] = snapshot, m.flags["initial-cluster"], "restored"
		o.execute(m, command, values)
	}
	o.start()
	o.requireOneCluster()
	for _, m := range o.members {
		revision, err := strconv.Atoi(m.status().Header.Revision)
		require.NoError(o.t, err)
		require.Greater(o.t, revision, 1_000_000, "a client may have seen later revisions than the snapshot has")
		_, err = m.call("kv/range", object{"key": []byte("key-0"), "revision": 20})
		require.ErrorContains(o.t, err, "compacted", "a watch must not resume from an old revision")
	}
}

// requireOneCluster writes one key through each member in turn. All must then return the last value, and the keys from before the fault.
func (c *cluster) requireOneCluster() {
	for _, m := range c.members {
		m.awaitCall("kv/put", put("writer", []byte(m.name)))
	}
	var writers, leaders []string
	for _, m := range c.members {
		writers = append(writers, m.value("writer"))
		leaders = append(leaders, m.status().Header.ClusterID+"/"+m.status().Leader)
	}
	last := c.members[len(c.members)-1]
	require.Equal(c.t, []string{last.name, last.name, last.name}, writers, "the value of one key on each member")
	require.Equal(c.t, []string{leaders[0], leaders[0], leaders[0]}, leaders)
	for _, m := range c.members {
		require.Len(c.t, m.mustCall("cluster/member/list", object{}).Members, len(c.members))
		for i := range 30 {
			require.Equal(c.t, string(storedValue), m.value(fmt.Sprint("key-", i)))
		}
	}
}

func (m *member) value(key string) string {
	found := m.awaitCall("kv/range", object{"key": []byte(key)}).KVs
	require.Len(m.t, found, 1, "%s on %s", key, m.name)
	return string(found[0].Value)
}
