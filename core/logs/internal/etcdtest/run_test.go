//go:build etcd && linux

package etcdtest

import (
	"flag"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

var (
	logsFlag   = flag.String("logs", "", "keep the logs in this `folder`, as RELEASE/FAULT/MEMBER.log (default .build/etcd/logs)")
	replayFlag = flag.Bool("replay", false, "start no servers, and check the logs that an earlier run has kept")
)

// affectedFile lies next to the logs, and has the name of the affected member. Elections decide which one that is.
const affectedFile = "affected.txt"

// TestHealthy runs before the faults and not among them, because their load could really make its requests slow.
func TestHealthy(t *testing.T) { runAll(t, healthy, nil) }

func TestFaults(t *testing.T) { runAll(t, slices.Concat(faults, refusals), loadCauses) }

// runAll runs scenarios with each release, in parallel, and checks their reports.
func runAll(t *testing.T, scenarios []scenario, ignored []string) {
	root, err := Folder()
	require.NoError(t, err)
	kept := *logsFlag
	if kept == "" {
		kept = filepath.Join(root, "logs")
	}
	programs := map[string]string{}
	for _, r := range Servers {
		if !*replayFlag {
			programs[r.Name], err = r.Build()
			require.NoError(t, err)
		}
	}
	for _, s := range scenarios {
		for _, r := range Servers {
			if r.Name == s.notWith {
				continue
			}
			t.Run(r.Name+"/"+s.name, func(t *testing.T) {
				t.Parallel()
				logs := filepath.Join(kept, r.Name, s.name)
				t.Log("the logs are in", logs)
				if !*replayFlag {
					s.record(newCluster(t, root, r.Name, programs), logs)
				}
				s.check(t, logs, ignored)
			})
		}
	}
}

// record runs the scenario and saves its logs in a folder, also if it fails.
func (s scenario) record(c *cluster, logs string) {
	require.NoError(c.t, os.RemoveAll(logs))
	require.NoError(c.t, os.MkdirAll(logs, 0o755))
	defer c.saveLogs(logs)
	affected := s.run(c)
	require.NoError(c.t, os.WriteFile(filepath.Join(logs, affectedFile), []byte(affected.name), 0o644))
}
