package lint_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestBadTasksAreRefused(t *testing.T) {
	t.Parallel()
	const task = `reach S2 leads | leader = S2
keep S3 stays up | S3.up
hint Ask S2.
solution
  campaign 2
  stabilize
shortcut S3 campaigns
  campaign 3
  stabilize
`
	require.Empty(t, findings(t, good+task))
	for name, row := range map[string]struct{ from, to, fault string }{
		"a solution that stops early": {"campaign 2\n  stabilize", "campaign 2", `the solution misses the goal "S2 leads"`},
		"a solution that cheats":      {"campaign 2\n", "crash 3\n  campaign 2\n", `the solution misses the goal "S3 stays up"`},
		"a solution that can't run":   {"campaign 2\n", "restart 2\n", `the solution fails at "restart 2" (`},
		"a shortcut with a typo":      {"campaign 3\n", "campain 3\n", `the shortcut fails at "campain 3" (`},
		"a shortcut that works":       {"campaign 3\n", "campaign 2\n", "the shortcut meets the goals"},
		"no solution":                 {"solution\n", "shortcut\n  crash 3\n", "no solution"},
		"nothing to reach":            {"reach S2 leads | leader = S2\n", "", "no reach line"},
		"met at the start":            {"leader = S2", "leader = S1", "before the reader does anything"},
		"broken at the start":         {"| S3.up", "| S3.role = leader", "already false when the task begins"},
		"met by waiting":              {"leader = S2", "time > 1s", "by just letting the cluster run"},
		"above a text":                {"hint Ask S2.\n", "say Well.\n", "below the last say or ask"},
	} {
		require.Equal(t, 1, strings.Count(task, row.from), name)
		require.Contains(t, findings(t, good+strings.Replace(task, row.from, row.to, 1)), row.fault, name)
	}
}

func TestATaskStartsFromEtcdsSettingsIfItsLessonDoes(t *testing.T) {
	t.Parallel()
	const lesson = "glassraft 1\nconfig etcd\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\nsay Write quickly.\n" +
		"reach S1 has it | S1.value(x) = 5\nsolution\n  link loss=0%\n  propose 1 set x 5\n  run for 15ms\n"
	require.NotContains(t, findings(t, lesson), "the solution")
	require.Contains(t, findings(t, strings.Replace(lesson, "config etcd\n", "", 1)), "the solution misses")
}
