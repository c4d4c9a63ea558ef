package logs_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
)

// A node has the log of one member. If that one led and stopped, only the others know how long there was no leader.
func TestOneLogAsksForTheOthers(t *testing.T) {
	t.Parallel()
	const asks = "- Add the logs of S1 and S3 for the same time period. That will show why the cluster had no leader, and for how long."
	text := explain(t, read(t, sample(t, "leader-killed/etcd-2*")), logs.Options{Anonymous: true})
	require.Contains(t, text, "no leader for up to 16.2 s")
	require.Contains(t, text, asks)
	require.Contains(t, text, "- What S1 and S3 saw, because their logs are missing.\n")
	text = explain(t, read(t, sample(t, "leader-killed/etcd-[12]*")), logs.Options{Anonymous: true})
	require.Contains(t, text, "- What S3 saw, because its log is missing.\n")
	require.NotContains(t, text, "- Add the log")
}

// A node of Kubernetes has the logs of many other containers.
func TestReportNamesFewFilesWithoutRaft(t *testing.T) {
	t.Parallel()
	const says = "no lines about Raft"
	for others, want := range map[int]string{
		0:  "",
		1:  "- pod1.log has " + says + "\n",
		3:  "- pod1.log, pod2.log and pod3.log have " + says + "\n",
		4:  "- pod1.log, pod2.log, pod3.log and one other file have " + says + "\n",
		40: "- pod1.log, pod2.log, pod3.log and 37 other files have " + says + "\n",
	} {
		files := sample(t, "leader-killed/*")
		for i := range others {
			files = append(files, log{fmt.Sprintf("pod%d.log", i+1), "the pod started\n"})
		}
		text := explain(t, read(t, files), logs.Options{})
		require.Contains(t, text, want)
		require.Equal(t, min(others, 1), strings.Count(text, says), "%d other files", others)
	}
}

// Kubernetes calls the log of every container 0.log.
func TestFilesWithTheSameNameGetTheirFolders(t *testing.T) {
	t.Parallel()
	const pods = "/var/log/pods/kube-system_"
	for _, test := range []struct {
		name        string
		files, want []string
	}{
		{"different names", []string{"a/etcd-1.log.gz", "b/etcd-2.log"}, []string{"etcd-1.log", "etcd-2.log"}},
		{"one pod each", []string{pods + "etcd-1_1d86/etcd/0.log", pods + "etcd-2_918d/etcd/0.log"}, []string{"kube-system_etcd-1_1d86/etcd/0.log", "kube-system_etcd-2_918d/etcd/0.log"}},
		{"one container each", []string{"pod/etcd/0.log", "pod/backup/0.log.gz"}, []string{"etcd/0.log", "backup/0.log"}},
		{"like others in the folder", []string{"pod/etcd/0.log", "pod/etcd/1.log"}, []string{"etcd/0.log", "etcd/1.log"}},
		{"a path with two slashes", []string{"pod//etcd-1.log", "pod/etcd-2.log"}, []string{"etcd-1.log", "etcd-2.log"}},
		{"a file above the other", []string{"0.log", "etcd/0.log"}, []string{"0.log", "etcd/0.log"}},
		{"packed and not", []string{"logs/etcd.log", "logs/etcd.log.gz"}, []string{"etcd.log", "etcd.log.gz"}},
	} {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			files := append(sample(t, "leader-killed/etcd-[12]*"), log{"pod/backup/1.log", ""})
			for i, name := range test.files {
				files[i].name = name
			}
			reports, err := read(t, files).Explain(logs.Options{})
			require.NoError(t, err)
			var got []string
			for _, l := range reports[0].Incidents[0].Claims[0].Lines {
				got = append(got, l.File)
			}
			require.ElementsMatch(t, test.want, got)
		})
	}
}
