package reading

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs/internal/fact"
)

func TestTheBudgetAllowsItsLimitsAndNoMore(t *testing.T) {
	t.Parallel()
	ids := make([]fact.ID, memberIDsMax-1)
	for i := range ids {
		ids[i] = fact.ID(100 + i)
	}
	for name, row := range map[string]struct {
		used                 budget
		lastFits, oneTooMany fact.Fact
		says                 string
	}{
		"facts":    {budget{facts: factsMax - 1}, fact.Fact{}, fact.Fact{}, "2000000 lines"},
		"bytes":    {budget{bytes: factBytesMax - 19}, fact.Fact{Text: "abc", Voters: ids[:1], Learners: ids[:1]}, fact.Fact{Text: "d"}, "128 MiB"},
		"peers":    {budget{}, fact.Fact{Member: 1, Peer: 1, Voters: ids}, fact.Fact{Peer: 2}, "500 members"},
		"learners": {budget{}, fact.Fact{Other: 1, Learners: ids}, fact.Fact{Learners: []fact.ID{2}}, "500 members"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			require.NoError(t, row.used.spend(&row.lastFits))
			require.ErrorContains(t, row.used.spend(&row.oneTooMany), row.says)
		})
	}
}

// Each budget starts almost spent, so that a short log reaches the limit.
func TestReadingStopsWhenTheBudgetIsSpent(t *testing.T) {
	t.Parallel()
	var elections, names, jumps strings.Builder
	for i := 1; i <= 5; i++ {
		const line = `{"level":"info","ts":"2026-01-01T00:%02d:00Z","msg":%s}` + "\n"
		fmt.Fprintf(&elections, line, i, fmt.Sprintf(`"aaaaaaaaaaaaaaa%d became leader at term %d"`, i, i))
		fmt.Fprintf(&names, line, i, `"starting an etcd server","name":"abc"`)
		fmt.Fprintf(&jumps, line+line, 50-9*i, `"a"`, 51-9*i, `"a"`) // A log that only goes back would be read in reverse.
	}
	ids, terms := map[fact.ID]bool{}, map[uint64]bool{}
	for i := range memberIDsMax - 2 {
		ids[fact.ID(100+i)] = true
	}
	for i := range uint64(termsWithLeaderMax - 2) {
		terms[100+i] = true
	}
	for name, row := range map[string]struct {
		used      budget
		log, says string
	}{
		"facts":      {budget{facts: factsMax - 2}, elections.String(), "2000000 lines"},
		"members":    {budget{ids: ids, termsWithLeader: map[uint64]bool{}}, elections.String(), "500 members"},
		"terms":      {budget{ids: map[fact.ID]bool{}, termsWithLeader: terms}, elections.String(), "100000 terms"},
		"names":      {budget{bytes: factBytesMax - 2*len("abc")}, names.String(), "128 MiB"},
		"jumps back": {budget{processes: processesMax - 2}, jumps.String(), "100000 etcd restarts and backward jumps"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := Logs{budget: row.used}
			errs := r.ReadLogs("a.log", strings.NewReader(row.log))
			require.ErrorContains(t, errors.Join(errs...), "more than "+row.says)
			require.True(t, r.Partial)
		})
	}
}
