//go:build etcd && linux

package etcdtest

import (
	"cmp"
	"context"
	"fmt"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
)

// operator follows the advice of a report. It pastes the commands into a shell as they are, and stops and starts the members that the
// text names.
type operator struct {
	*cluster

	values  map[string]string // for the words in capitals that only a person can fill in
	printed string            // the output of the last command
	warned  bool              // the advice has said that some writes may not be in the repaired cluster

	isCautious bool // the advice has said to copy a member's data before a start
	hasCopied  bool // the operator has copied every data folder, with the commands of the advice
	isAtManual bool // the advice has ended at the procedure of the manual
}

const memberNames = `etcd-\d(?:(?:,| and) etcd-\d)*`

// instruction matches a command, or one of the phrases that the operator understands.
var instruction = regexp.MustCompile("`((?:etcdctl|mv|cp) [^`]*)`" +
	`|Stop (all members|that member|` + memberNames + `)` +
	`|start (that member|etcd-\d) with the settings that this command prints` +
	`|^(?:Bring back|Start|Check that etcd is running on) (` + memberNames + `)(?:\.| again| once more)` +
	`|Start it once with .--force-new-cluster|then remove the flag|^Remove .--force-new-cluster. from the configuration of (etcd-\d)`)

// comparison is the command that the caution has for afterwards. requireOneCluster runs it.
const comparison = "etcdctl endpoint hashkv -w json --cluster"

const agreementCheck = "Check that the other members have a leader and the same data"

// follow carries out the steps in their order. "That member" is the affected one, which may be nil.
func (o *operator) follow(steps []logs.Advice, affected *member) {
	var current *member // the member that "it" stands for
	o.isCautious = slices.ContainsFunc(steps, func(s logs.Advice) bool { return strings.Contains(s.Text, "and copy its data directory") })
	for i, step := range steps {
		o.warned = o.warned || strings.Contains(step.Text, "only in the data that you moved aside")
		isPartOfRepair := slices.ContainsFunc(steps[i:], func(s logs.Advice) bool { return s.Destructive })
		mustWork := step.Destructive || isPartOfRepair && (i == 0 || strings.HasPrefix(step.Text, "Make a backup"))
		isUnsafe := strings.HasPrefix(step.Text, agreementCheck) && !o.othersAgree(step.Text)
		if isUnsafe || strings.HasPrefix(step.Text, "Decide which data to keep") {
			require.Contains(o.t, step.Text, "docs/recovery.md")
			o.isAtManual, o.hasCopied, o.warned = true, !isUnsafe, true
			return
		}
		if strings.HasPrefix(step.Text, agreementCheck) {
			continue
		}
		for _, m := range instruction.FindAllStringSubmatch(strings.ReplaceAll(step.Text, comparison, ""), -1) {
			command, toStop, toJoin, toStart, forced := m[1], m[2], m[3], m[4], m[5]
			switch {
			case command != "":
				o.paste(command, mustWork)
			case toStop == "all members":
				o.stopAll()
			case toStop != "":
				for _, current = range o.named(toStop, affected) {
					current.stopIfRunning()
				}
			case toJoin != "":
				o.startAsPrinted(o.named(toJoin, affected)[0])
			case toStart != "":
				if !o.bringBack(o.named(toStart, affected)) && isPartOfRepair {
					return // The step says to run the report again then.
				}
			case forced != "":
				o.named(forced, affected)[0].dropForceFlag()
			case strings.HasPrefix(m[0], "Start it once"):
				current.flags["force-new-cluster"] = "true"
				current.start()
				current.awaitReady()
			case m[0] == "then remove the flag":
				current.dropForceFlag()
			}
		}
	}
}

// bringBack starts members, and reports whether they all serve clients soon.
func (o *operator) bringBack(members []*member) bool {
	for _, m := range members {
		if data := filepath.Join(m.flags["data-dir"], "member"); o.isCautious && !m.runs() && exists(data) {
			o.copyTree(data, fmt.Sprint(data, ".before-", m.startOffset))
		}
		m.startIfStopped()
	}
	return retry(func() bool { return !slices.ContainsFunc(members, func(m *member) bool { return !m.answers() }) })
}

func (m *member) dropForceFlag() {
	delete(m.flags, "force-new-cluster")
	m.restart()
}

// named returns the members that a text names, or else the affected one.
func (o *operator) named(text string, affected *member) []*member {
	if all := slices.DeleteFunc(slices.Clone(o.members), func(m *member) bool { return !strings.Contains(text, m.name) }); len(all) > 0 {
		return all
	}
	require.NotNil(o.t, affected, "the advice names no member: %s", text)
	return []*member{affected}
}

// othersAgree runs the commands of the check before a replacement, and reports whether the members have a leader and one hash.
func (o *operator) othersAgree(check string) bool {
	commands := regexp.MustCompile("`(etcdctl [^`]*(?:status|alarm list|hashkv)[^`]*)`").FindAllStringSubmatch(check, -1)
	require.Len(o.t, commands, 3, check)
	_ = o.try(commands[0][1]) // A member that has just failed doesn't answer.
	var revisions []int
	for _, field := range revisionField.FindAllStringSubmatch(o.printed, -1) {
		revision, err := strconv.Atoi(field[1])
		require.NoError(o.t, err)
		revisions = append(revisions, revision)
	}
	if len(revisions) == 0 || o.try(commands[1][1]) != nil {
		return false
	}
	o.values["REVISION"] = strconv.Itoa(slices.Min(revisions))
	_ = o.try(strings.Replace(commands[2][1], "REVISION", o.values["REVISION"], 1))
	hashes := map[string]bool{}
	for _, line := range regexp.MustCompile(`(?m)^http\S+, (\d+)`).FindAllStringSubmatch(o.printed, -1) {
		hashes[line[1]] = true
	}
	return len(hashes) == 1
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
	limited, cancel := context.WithTimeout(o.t.Context(), patience)
	defer cancel()
	cmd := exec.CommandContext(limited, "sh", "-c", command)
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }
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
	if o.authority == nil && o.isCautious { // The operator has no certificates.
		await(o.t, "one revision and one hash", func() bool {
			_ = o.try(comparison)
			values := regexp.MustCompile(`"(revision|hash)":\d+`).FindAllString(o.printed, -1)
			return len(slices.Compact(slices.Sorted(slices.Values(values)))) == 2
		})
	}
}
