//go:build etcd && linux

package etcdtest

import (
	"cmp"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
)

// operator follows the advice of a report. It pastes the commands into a shell as they are, and stops and starts the members that the
// text names.
type operator struct {
	*cluster

	values  map[string]string // for the words in capitals that only a person can fill in
	printed string            // the output of the last command
	warned  bool              // the advice has said that writes are or may be lost
}

// instruction matches a command, or one of the phrases that the operator understands.
var instruction = regexp.MustCompile("`((?:etcdctl|etcdutl|mv|cp) [^`]*)`" +
	`|Stop (all members|that member|etcd-\d)` +
	`|start (that member|etcd-\d) with the settings that this prints` +
	`|^(?:Bring back|Start) (etcd-\d(?:(?:,| and) etcd-\d)*)(?:\.| again)` +
	`|start them with their old settings|Start it once with .--force-new-cluster|take the flag out`)

// follow carries out the steps in their order.
func (o *operator) follow(steps []logs.Advice, affected *member) {
	var current *member // the member that "it" stands for
	named := func(name string) *member {
		if i := slices.IndexFunc(o.members, func(m *member) bool { return m.name == name }); i >= 0 {
			return o.members[i]
		}
		return affected
	}
	for i, step := range steps {
		o.warned = o.warned || strings.Contains(step.Text, "are lost") || strings.Contains(step.Text, "may be lost")
		isPartOfRepair := slices.ContainsFunc(steps[i:], func(s logs.Advice) bool { return s.Destructive })
		mustWork := step.Destructive || isPartOfRepair && (i == 0 || strings.HasPrefix(step.Text, "Make a backup"))
		if _, files, chooses := strings.Cut(step.Text, "SNAPSHOT is the intact file with the highest revision: "); chooses {
			o.chooseSnapshot(files)
		}
		for _, m := range instruction.FindAllStringSubmatch(step.Text, -1) {
			switch {
			case m[1] != "":
				isExample := strings.Contains(m[1], "status BACKUP") || strings.Contains(m[1], "status FILE")
				mayFail := strings.Contains(m[1], "endpoint status") && strings.Contains(step.Text, "may not answer")
				o.paste(m[1], mustWork && !isExample && !mayFail)
			case m[2] == "all members":
				o.stopAll()
			case m[2] != "":
				current = named(m[2])
				current.stopIfRunning()
			case m[3] != "":
				o.startAsPrinted(named(m[3]))
			case m[4] != "":
				for _, name := range regexp.MustCompile(`etcd-\d`).FindAllString(m[4], -1) {
					named(name).startIfStopped()
				}
			case strings.HasPrefix(m[0], "start them"):
				o.start()
			case strings.HasPrefix(m[0], "Start it once"):
				current.flags["force-new-cluster"] = "true"
				current.start()
				current.awaitReady()
			case current != nil:
				delete(current.flags, "force-new-cluster")
				current.restart()
			}
		}
	}
}

// chooseSnapshot takes the file with the highest revision among those in a text.
func (o *operator) chooseSnapshot(text string) {
	highest := -1
	for _, file := range regexp.MustCompile("`([^`]*db)`").FindAllStringSubmatch(text, -1) {
		require.NoError(o.t, o.try("etcdutl snapshot status -w json "+file[1]), o.printed)
		revision, err := strconv.Atoi(revisionField.FindStringSubmatch(o.printed)[1])
		require.NoError(o.t, err)
		if revision > highest {
			highest, o.values["SNAPSHOT"] = revision, file[1]
		}
	}
}

var revisionField = regexp.MustCompile(`"revision":(\d+)`)

var placeholder = regexp.MustCompile(`\b[A-Z][A-Z_]+\b`)

// paste runs a command. One that is not part of a repair only shows something: it may need more than the report knows, and may fail
// while a member is down, but etcdctl must understand it.
func (o *operator) paste(command string, mustWork bool) {
	command = placeholder.ReplaceAllStringFunc(command, func(name string) string { return cmp.Or(o.values[name], name) })
	if !mustWork {
		if !placeholder.MatchString(command) {
			_ = o.try(command)
			require.NotRegexp(o.t, "unknown (command|flag|shorthand)", o.printed, command)
		}
		return
	}
	require.NotRegexp(o.t, placeholder, command, "the report leaves a value open that the logs have")
	await(o.t, command, func() bool {
		err := o.try(command)
		isTooEarly := strings.Contains(o.printed, "unhealthy cluster") // etcd refuses changes for five seconds after a member has connected.
		require.True(o.t, err == nil || isTooEarly, "%s\n%s", command, o.printed)
		return err == nil
	})
	if revision := revisionField.FindStringSubmatch(o.printed); revision != nil {
		o.values["REVISION"] = revision[1]
	}
}

// try runs a command in a shell. If it names no endpoint, it gets that of a member, so that it never calls the default address.
func (o *operator) try(command string) error {
	cmd := exec.CommandContext(o.t.Context(), "sh", "-c", command)
	cmd.Dir, cmd.Env = o.dir, []string{"PATH=" + filepath.Dir(o.programs[o.release]) + ":/usr/bin:/bin"}
	if !strings.Contains(command, "--endpoints") {
		m := o.members[max(slices.IndexFunc(o.members, (*member).runs), 0)]
		cmd.Env = append(cmd.Env, "ETCDCTL_ENDPOINTS=http://"+m.clientAddress)
	}
	out, err := cmd.CombinedOutput()
	o.printed = string(out)
	o.t.Logf("$ %s\n%.300s", command, o.printed)
	return err
}

// startAsPrinted starts a member with the settings that etcdctl member add has printed.
func (o *operator) startAsPrinted(m *member) {
	settings := regexp.MustCompile(`(?m)^ETCD_(\w+)="(.*)"$`).FindAllStringSubmatch(o.printed, -1)
	require.NotEmpty(o.t, settings, o.printed)
	for _, setting := range settings {
		m.flags[strings.ReplaceAll(strings.ToLower(setting[1]), "_", "-")] = setting[2]
	}
	m.start()
	m.awaitReady()
}

// requireOneCluster checks that all members run in one cluster, that it accepts writes through each, and that each has every
// acknowledged write, unless the advice has warned of their loss and the scenario has given some up.
func (o *operator) requireOneCluster() {
	for _, m := range o.members {
		m.awaitCall("kv/put", put("writer", []byte(m.name)))
	}
	first := o.members[0].status()
	require.True(o.t, len(o.writes.givenUp) == 0 || o.warned, "the advice did not warn of lost writes")
	for _, m := range o.members {
		require.Equal(o.t, first.Header.ClusterID, m.status().Header.ClusterID)
		require.Len(o.t, m.mustCall("cluster/member/list", object{}).Members, len(o.members))
		stored := map[string]string{}
		for _, kv := range m.awaitCall("kv/range", object{"key": []byte{0}, "range_end": []byte{0}}).KVs {
			stored[string(kv.Key)] = string(kv.Value)
		}
		for key, value := range o.writes.values {
			require.True(o.t, stored[key] == value || o.writes.givenUp[key], "%s lacks the acknowledged write of %s", m.name, key)
		}
	}
}
