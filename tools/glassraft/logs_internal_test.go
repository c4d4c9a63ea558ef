package main

import (
	"compress/gzip"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/glassraft/internal/cli"
)

const killed = "../../core/logs/testdata/leader-killed"

// A damaged log must not hide what the others say.
func TestLogsWithADamagedOne(t *testing.T) {
	t.Parallel()
	folder := t.TempDir()
	for _, name := range []string{"etcd-1.log.gz", "etcd-2.log.gz", "etcd-3.log.gz"} {
		content, err := os.ReadFile(filepath.Join(killed, name))
		require.NoError(t, err)
		if name == "etcd-3.log.gz" {
			content = content[:len(content)/2]
		}
		require.NoError(t, os.WriteFile(filepath.Join(folder, name), content, 0o644))
	}
	damaged := filepath.Join(folder, "etcd-3.log.gz")
	var out, errs strings.Builder
	require.Equal(t, cli.StatusOK, program.Run(t.Context(), []string{"logs", folder}, &out, &errs), errs.String())
	require.Contains(t, out.String(), "The leader, etcd-2, stopped suddenly")
	require.Contains(t, out.String(), "- Part of the logs could not be read, and is missing from this report: `"+damaged+": line ")
	require.Empty(t, errs.String())

	out.Reset()
	require.Equal(t, cli.StatusOK, program.Run(t.Context(), []string{"logs", "-anonymous", folder}, &out, &errs), errs.String())
	require.Contains(t, out.String(), "- Part of one log could not be read, and is missing from this report.")
	require.NotContains(t, out.String(), folder)

	out.Reset()
	require.Equal(t, cli.StatusOK, program.Run(t.Context(), []string{"logs", "-play", folder}, &out, &errs), errs.String())
	require.Contains(t, out.String(), "glassraft 1\n")
	require.Contains(t, errs.String(), damaged, "a script has no place for this")
}

// Kubernetes keeps logs like this: /var/log/containers has links to the files in /var/log/pods.
func TestLogsInTheFoldersOfKubernetes(t *testing.T) {
	t.Parallel()
	root := t.TempDir()
	pods, containers := filepath.Join(root, "pods"), filepath.Join(root, "containers")
	require.NoError(t, os.Mkdir(containers, 0o755))
	for _, member := range []string{"etcd-1", "etcd-2", "etcd-3"} {
		folder := filepath.Join(pods, "kube-system_"+member+"_1d86119c", "etcd")
		require.NoError(t, os.MkdirAll(folder, 0o755))
		content, err := os.ReadFile(filepath.Join(killed, member+".log.gz"))
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(filepath.Join(folder, "0.log"), content, 0o644))
		require.NoError(t, os.Symlink(filepath.Join(folder, "0.log"), filepath.Join(containers, member+".log")))
	}
	require.NoError(t, os.Symlink(root, filepath.Join(pods, "circle")))
	require.NoError(t, os.WriteFile(filepath.Join(root, "system.journal"), []byte("LPKSHHRH\x01\x00\x00\x00\x0a918d434a0ff36a1c became leader at term 9\n"), 0o644))
	for _, folders := range [][]string{{containers}, {pods}, {root}, {containers, pods, filepath.Join(containers, "etcd-1.log")}} {
		var out, errs strings.Builder
		require.Equal(t, cli.StatusOK, program.Run(t.Context(), append([]string{"logs"}, folders...), &out, &errs), "%v: %s", folders, errs.String())
		require.Contains(t, out.String(), "The leader, etcd-2, stopped suddenly")
		require.Contains(t, out.String(), "- This report is based on 375 lines in 3 files\n", "%v: each file counts once", folders)
	}

	require.NoError(t, os.RemoveAll(filepath.Join(pods, "kube-system_etcd-3_1d86119c")))
	var out, errs strings.Builder
	require.Equal(t, cli.StatusOK, program.Run(t.Context(), []string{"logs", containers}, &out, &errs), errs.String())
	require.Contains(t, out.String(), filepath.Join(containers, "etcd-3.log")+": no such file or directory")
}

// The kubelet rotates logs, and the links in /var/log/containers lead only to the newest part.
func TestLogsFollowLinksToRotatedLogs(t *testing.T) {
	t.Parallel()
	root := t.TempDir()
	pod, containers := filepath.Join(root, "pods", "kube-system_etcd-2_1d86119c", "etcd"), filepath.Join(root, "containers")
	require.NoError(t, os.MkdirAll(pod, 0o755))
	require.NoError(t, os.Mkdir(containers, 0o755))
	packed, err := os.Open(filepath.Join(killed, "etcd-2.log.gz"))
	require.NoError(t, err)
	defer packed.Close()
	from, err := gzip.NewReader(packed)
	require.NoError(t, err)
	text, err := io.ReadAll(from)
	require.NoError(t, err)
	lines := strings.SplitAfter(string(text), "\n")
	for name, part := range map[string][]string{"0.log.20261218-160607": lines[:60], "0.log.20261218-160624": lines[60:120], "0.log": lines[120:]} {
		require.NoError(t, os.WriteFile(filepath.Join(pod, name), []byte(strings.Join(part, "")), 0o644))
	}
	link := filepath.Join(containers, "etcd-2_kube-system_etcd-5f3759df.log")
	require.NoError(t, os.Symlink(filepath.Join(pod, "0.log"), link))
	for _, files := range [][]string{{containers}, {link}, {root}, {pod, link}} {
		var out, errs strings.Builder
		require.Equal(t, cli.StatusOK, program.Run(t.Context(), append([]string{"logs"}, files...), &out, &errs), errs.String())
		require.Contains(t, out.String(), "The leader, etcd-2, stopped, so", "%v", files)
		require.Contains(t, out.String(), "[0.log.20261218-160624:22]", "%v", files)
		require.Contains(t, out.String(), "in 3 files\n", "%v", files)
	}
}

// A log may begin with zeros, because logrotate can empty a file that etcd still writes to.
func TestFilesThatMayBeLogs(t *testing.T) {
	t.Parallel()
	folder := t.TempDir()
	for content, want := range map[string]bool{
		"":                                    true,
		"2026-12-18 10:00:00 raft\r\n\tä":     true,
		"\x1b[32mINFO\x1b[0m":                 true,
		"\x00\x00\x00\x00{\"level\":\"info\"": true,
		"\xff\xfe\x04\x04":                    true,
		"\x1f\x8b\x08\x00":                    true,
		"\x04\x00\x00\x00\x00\x00\x00\x84":    false,
		"\x7fELF\x02\x01\x01":                 false,
	} {
		name := filepath.Join(folder, "file")
		require.NoError(t, os.WriteFile(name, []byte(content), 0o644))
		require.Equal(t, want, mayBeLog(name), "%q", content)
	}
}

func TestLogs(t *testing.T) {
	t.Parallel()
	other := filepath.Join(t.TempDir(), "other.txt")
	require.NoError(t, os.WriteFile(other, []byte("kubelet started\n"), 0o644))
	for _, test := range []struct {
		name             string
		args             []string
		status           int
		wantOut, wantErr string
	}{
		{"files", []string{killed + "/etcd-1.log.gz", killed + "/etcd-2.log.gz"}, cli.StatusOK, "etcd-2, the leader of term 2, stopped suddenly", ""},
		{"a folder", []string{killed}, cli.StatusOK, "This report is based on 386 lines in 4 files; 10 of the lines are not in a known format", ""},
		{"two clusters", []string{killed, "../../core/logs/testdata/slow-disk"}, cli.StatusOK, "# Cluster 2 of 2", ""},
		{"the lines of each cluster", []string{killed + "/etcd-1.log.gz", "../../core/logs/testdata/slow-disk/etcd-1.log.gz"}, cli.StatusOK, "This report is based on 113 lines in one file\n", ""},
		{"without names", []string{"-anonymous", killed}, cli.StatusOK, "The leader, S2", ""},
		{"how lines are named then", []string{"-anonymous", killed}, cli.StatusOK, "[S1:108] means line 108 in the log of S1.", ""},
		{"a script", []string{"-play", killed}, cli.StatusOK, "glassraft 1\nconfig prevote=true", ""},
		{"the script of a term", []string{"-play", "-term", "2", killed}, cli.StatusOK, "title S2 wins, as etcd-2 won the election for term 2", ""},
		{"a term that nobody won", []string{"-play", "-term", "7", killed}, cli.StatusFailed, "", "glassraft logs: no successful election in term 7 (the logs have terms 2, 3)\n"},
		{"a term without -play", []string{"-term", "7", killed}, cli.StatusUsage, "", "glassraft logs: -term needs -play\n"},
		{"a script as JSON", []string{"-json", "-play", killed}, cli.StatusUsage, "", "-json and -play cannot be combined"},
		{"another program's log as JSON", []string{"-json", other}, cli.StatusUsage, "", "glassraft logs: "},
		{"no file", nil, cli.StatusUsage, "", "name the log files of one or more members"},
		{"a missing file", []string{"none.log"}, cli.StatusUsage, "", "open none.log: no such file or directory"},
		{"another program's log", []string{other}, cli.StatusUsage, "", "found no etcd log lines about Raft (expected lines such as"},
	} {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			var out, errs strings.Builder
			require.Equal(t, test.status, program.Run(t.Context(), append([]string{"logs"}, test.args...), &out, &errs), errs.String())
			requirePart(t, out.String(), test.wantOut)
			requirePart(t, errs.String(), test.wantErr)
			require.NotContains(t, out.String(), "#lesson.", "only the page can open a lesson")
		})
	}
}

// The report cites a file by the end of its name, which it finds by looking for slashes.
func TestLogsOnWindowsAreNamedWithSlashes(t *testing.T) {
	t.Parallel()
	const path = `C:\My Work\etcd 1.log`
	for backslashes, want := range map[bool]string{true: "C:/My Work/etcd 1.log", false: path} {
		found := logCollector{backslashes: backslashes}
		found.addLog(path)
		found.addUnreadable(path, os.ErrPermission)
		require.Equal(t, want, found.sources[0].Name)
		require.Equal(t, want, found.sources[1].Name)
	}
}
