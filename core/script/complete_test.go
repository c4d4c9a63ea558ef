package script_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/internal/condition"
	"glassraft/core/script"
)

func TestCompletion(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		line string
		from int
		want []string
	}{
		{"cam", 0, []string{"campaign"}},
		{"  pro", 2, []string{"propose", "propose-conf-change", "process-ready", "process-append-thread", "process-apply-thread"}},
		{"campaign", 0, nil},
		{"gl", 0, []string{"glassraft"}},
		{"config prev", 7, []string{"prevote="}},
		{"config seed=1 wri", 14, []string{"write-min-us=", "write-max-us="}},
		{"add-nodes 3 vot", 12, []string{"voters="}},
		{"crash 1 ", 8, []string{"how=", "keep="}},
		{"hostility ", 10, []string{"for=", "seed=", "compact-after=", "keep-links=", "calm", "lossy", "rough", "cruel"}},
		{"run u", 4, []string{"until"}},
		{"run until lea", 10, []string{"leader", "leaders", "leader."}},
		{"expect S1.com", 7, []string{"S1.commit"}},
		{"expect safe and not (every.app", 21, []string{"every.applied"}},
		{"ask Who leads? lea", 15, nil},
		{"  + yes | lea", 10, []string{"leader", "leaders", "leader."}},
		{"\t- S1, with two votes | leader = S1 and (S1.com", 41, []string{"S1.commit"}},
		{"  + yes |lea", 9, nil},
		{"  + yes, lea", 9, nil},
		{"  + | lea", 6, nil},
		{"log-level ", 10, []string{"DEBUG", "INFO", "WARN", "ERROR", "FATAL", "NONE"}},
		{"yo", 0, []string{"you"}},
		{"you c", 4, []string{"campaign", "crash", "cut"}},
		{"you crash 1 ", 12, []string{"how=", "keep="}},
		{"card n", 5, []string{"none"}},
		{"card 2 v", 7, []string{"vote"}},
		{"nonsense ", 9, nil},
		{"propose 1 se", 10, nil},
	} {
		from, words := script.Complete(test.line)
		require.Equal(t, test.from, from, test.line)
		require.Equal(t, test.want, words, test.line)
	}
}

// Wherever the table says that a condition follows, its words must be offered.
func TestEveryConditionCompletes(t *testing.T) {
	t.Parallel()
	for _, v := range script.Verbs() {
		if !strings.Contains(v.Usage, "CONDITION") {
			continue
		}
		example := v.Example
		if v.Name == "try" { // Its options end with other lines.
			example = example[:strings.Index(example, "\n    ")]
		}
		last := example[strings.LastIndexByte(example, '\n')+1:]
		before, _, found := strings.Cut(last, "leader")
		require.True(t, found, "the example of %s has a condition about the leader", v.Name)
		_, words := script.Complete(before + "lea")
		require.Contains(t, words, "leader", v.Name)
	}
}

// No completion may be offered twice, wherever the cursor is in a command.
func TestNoCompletionIsOfferedTwice(t *testing.T) {
	t.Parallel()
	offered := 0
	check := func(line string) {
		for end := range len(line) + 1 {
			_, words := script.Complete(line[:end])
			offered += len(words)
			slices.Sort(words)
			require.Equal(t, slices.Compact(slices.Clone(words)), words, line[:end])
		}
	}
	lines := []string{"glassraft 1", "config seed=1 ", "  + yes | leader = S1"}
	for _, v := range script.Verbs() {
		lines = append(lines, v.Name+" ")
		lines = append(lines, strings.Split(v.Example, "\n")...)
	}
	for _, s := range condition.Subjects() {
		lines = append(lines, "expect "+s.Example, "run until "+s.Example, "expect S1.")
	}
	for _, line := range lines {
		check(line)
	}
	require.Greater(t, offered, len(lines))
}

// All commands must be offered as the first word.
func TestEveryVerbCompletes(t *testing.T) {
	t.Parallel()
	_, words := script.Complete("")
	for _, v := range script.Verbs() {
		require.Contains(t, words, v.Name)
	}
	require.Len(t, words, len(script.Verbs())+2)
}
