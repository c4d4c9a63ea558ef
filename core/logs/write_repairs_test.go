package logs_test

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
)

// Without these arguments, a command fails or does something else. A restore without the members makes one cluster of each.
var requiredArguments = map[string]string{
	"etcdutl snapshot restore": `^ SNAPSHOT --data-dir FOLDER --name NAME --initial-advertise-peer-urls URL --initial-cluster MEMBERS ` +
		`--initial-cluster-token TOKEN --bump-revision \d{10} --mark-compacted$`,
	"etcdctl snapshot save": `^ SNAPSHOT$`,
	"etcdctl member add":    `^ NAME --peer-urls URL( --learner)?$`,
	"etcdctl member update": `^ ID --peer-urls URL$`,
	"etcdctl member remove": `^ ID$`,
	"etcdctl move-leader":   `^ ID$`,
	"etcdctl compact":       `^ REVISION$`,
	"etcdctl defrag":        `^ --endpoints URL$`,
}

// allAdvice returns the steps of the reports about the sample of each cause, each cluster, and each log of those alone.
func allAdvice(t *testing.T) map[string]bool {
	t.Helper()
	var inputs [][]log
	for _, l := range sample(t, "causes/*.log") {
		inputs = append(inputs, []log{l})
	}
	for _, pattern := range []string{"testdata/*/truth.md", "testdata/*/*/truth.md"} {
		truths, err := filepath.Glob(pattern)
		require.NoError(t, err)
		for _, truth := range truths {
			folder, err := filepath.Rel("testdata", filepath.Dir(truth))
			require.NoError(t, err)
			all := sample(t, folder+"/*")
			inputs = append(inputs, all)
			for _, l := range all {
				inputs = append(inputs, []log{l})
			}
		}
	}
	inputs = append(inputs, until(t, sample(t, "two-of-three-down/*"), "16:07:25"))
	steps := map[string]bool{}
	for _, input := range inputs {
		reports, _ := read(t, input).Explain(logs.Options{}) // Some logs say nothing about raft by themselves.
		for _, r := range reports {
			for _, a := range r.Next {
				steps[a.Text] = true
			}
		}
	}
	return steps
}

func TestRepairsAreComplete(t *testing.T) {
	t.Parallel()
	seen := map[string]bool{}
	for step := range allAdvice(t) {
		for command, arguments := range requiredArguments {
			for _, match := range regexp.MustCompile("`"+command+"([^`]*)`").FindAllStringSubmatch(step, -1) {
				require.Regexp(t, arguments, match[1], step)
				seen[command] = true
			}
		}
		if regexp.MustCompile(`^Restore |restore from`).MatchString(step) {
			require.Contains(t, step, "`etcdutl snapshot restore ")
		}
		if strings.Contains(step, "once with `--force-new-cluster`") {
			require.Regexp(t, "keep its data folder.*take the flag out", step)
			seen["force"] = true
		}
	}
	require.Len(t, seen, len(requiredArguments)+1, "a command is in no report")
}
