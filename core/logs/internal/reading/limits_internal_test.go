package reading

import (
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
