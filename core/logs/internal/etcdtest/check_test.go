//go:build etcd && linux

package etcdtest

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
)

// scenario is something that happens to a cluster, and what the report must say about it.
type scenario struct {
	name    string
	run     func(*cluster) (affected *member)
	notWith string // the releases with which it cannot happen

	// fix does what the advice says in words and the operator does not understand. It comes before the advice's commands.
	fix func(o *operator, affected *member)

	want
	alone *want // for the affected member's log alone, if that shows less than all logs
}

// want describes a report. Its texts are regular expressions, in which MEMBER stands for the name of the affected member and OTHER
// for that of any other.
type want struct {
	cause   string // the first of Report.Causes; empty if there must be none
	summary string // in one claim of the summary
	remedy  string // in the advice
	never   string // anywhere in the report
}

// loadCauses may be true of any fault's logs, because many clusters share the machine.
var loadCauses = []string{"slow-disk", "late-heartbeat", "slow-requests", "slow-response", "slow-read-index"}

// check checks the reports about the logs in a folder. The ignored causes may come before the one that it wants.
func (s scenario) check(t *testing.T, dir string, ignored []string) {
	affected, err := os.ReadFile(filepath.Join(dir, affectedFile))
	require.NoError(t, err)
	member := string(affected)
	all := logsIn(t, dir)
	t.Run("all", func(t *testing.T) { s.want.check(t, member, all, ignored) })
	if len(all) > 1 {
		alone := s.want
		if s.alone != nil {
			alone = *s.alone
		}
		t.Run("alone", func(t *testing.T) { alone.check(t, member, []string{filepath.Join(dir, member+".log")}, ignored) })
	}
}

// followUp matches the advice that a repaired cluster may still get: about the cause, the next time, or the load of the machine.
var followUp = regexp.MustCompile(`^(Find out|Expect|Set an alert|Restart members one at a time|Read the key before|Give clients|Keep the|` +
	`[^.]* started with no data, so check that this was intended|Add the next member|Add new members|Check that all members are in this cluster|Check whether an alarm is still active|Check how the previous|` +
	`Compare the (revisions|members)|Check that the members' data is the same|` +
	`Check the cgroup|Check the (disk|network)|Check that etcd gets|Look for requests|Examine the running|Search etcd)`)

// checkRepaired checks that the logs from after the repair lead to no further one.
func checkRepaired(t *testing.T, dir string) {
	current := 0
	for _, r := range explain(t, logsIn(t, dir)) {
		if !r.Replaced {
			current++
		}
		for _, a := range r.Next {
			require.True(t, !a.Destructive && followUp.MatchString(a.Text), "after the repair, the report advises %q:\n%s", a.Text, r)
		}
	}
	require.Equal(t, 1, current, "the number of clusters that still run")
}

func logsIn(t testing.TB, dir string) []string {
	all, err := filepath.Glob(filepath.Join(dir, "*.log"))
	require.NoError(t, err)
	return all
}

func (w want) check(t *testing.T, member string, files, ignored []string) {
	reports := explain(t, files)
	var causes, summary, advice, whole []string
	for _, r := range reports {
		if r.Replaced {
			continue
		}
		causes, whole = append(causes, r.Causes...), append(whole, r.String())
		for _, c := range r.Summary {
			summary = append(summary, c.Text)
		}
		for _, a := range r.Next {
			advice = append(advice, a.Text)
		}
	}
	names := strings.NewReplacer("MEMBER", member, "OTHER", "etcd-[^"+strings.TrimPrefix(member, "etcd-")+`\D]`)
	find := func(pattern string, texts []string) string {
		return regexp.MustCompile(names.Replace(pattern)).FindString(strings.Join(texts, "\n"))
	}
	first, wanted := "", regexp.MustCompile("^("+w.cause+")$")
	if i := slices.IndexFunc(causes, func(id string) bool { return wanted.MatchString(id) || !slices.Contains(ignored, id) }); i >= 0 {
		first = causes[i]
	}
	if !wanted.MatchString(first) {
		t.Errorf("the first cause must be %q, but the causes are %q", w.cause, causes)
	}
	if w.summary != "" && find(w.summary, summary) == "" {
		t.Errorf("the summary lacks %q", w.summary)
	}
	if w.remedy != "" && find("(?s)"+w.remedy, advice) == "" {
		t.Errorf("the advice lacks %q", w.remedy)
	}
	if said := find(w.never, whole); said != "" {
		t.Errorf("the report must not say %q", said)
	}
	if t.Failed() {
		t.Logf("the affected member is %s, and the report is:\n%s", member, strings.Join(whole, "\n"))
	}
}

func explain(t testing.TB, files []string) []*logs.Report {
	reader := logs.NewReader()
	for _, path := range files {
		file, err := os.Open(path)
		require.NoError(t, err)
		defer file.Close()
		require.NoError(t, reader.Read(filepath.Base(path), file))
	}
	reports, err := reader.Explain(logs.Options{})
	require.NoError(t, err)
	return reports
}
