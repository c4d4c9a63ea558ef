package check_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/check"
)

// reasonOf returns the reason for a run's only violation, which must be of Linearizability.
func reasonOf(t *testing.T, checker *check.Checker) string {
	t.Helper()
	found := checker.Violations()
	require.Len(t, found, 1)
	require.Equal(t, check.Linearizability, found[0].Property)
	return found[0].Reason
}

func TestAStaleReadAfterManyRequestsHasADefiniteReason(t *testing.T) {
	t.Parallel()
	type effects = []core.Effect
	repeated := func(count int, request string, result core.Result) (list effects) {
		for i := range uint32(count) {
			list = append(list, sends(1, i+1, request), ends(1, i+1, result))
		}
		return list
	}
	write := func(client core.ClientID, request string, result core.Result) effects {
		return effects{sends(client, 1, request), ends(client, 1, result)}
	}
	const missed = `but "set x new" had been acknowledged before it was sent: it could only return new.`
	sets := repeated(300, "set x old", ok)
	for name, row := range map[string]struct {
		before effects
		stale  string
	}{
		"sets":                 {sets, "old"},
		"more sets than steps": {repeated(check.StepsMax+1, "set x old", ok), "old"},
		"appends":              {repeated(300, "append x a", ok), strings.Repeat("a", 300)},
		"gets":                 {slices.Concat(write(3, "set x old", ok), repeated(300, "get x", is("old"))), "old"},
		"writes in doubt":      {slices.Concat(write(3, "set x a", inDoubt), write(4, "append x b", inDoubt), sets), "old"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			history := slices.Concat(row.before, write(2, "set x new", ok), effects{reads(9, 1, "x"), ends(9, 1, is(row.stale))})
			require.Equal(t, "c9's read of x returned "+row.stale+", "+missed, reasonOf(t, observed(t, told(history...)...)))
		})
	}
	t.Run("only appends", func(t *testing.T) {
		t.Parallel()
		history := append(repeated(300, "append x a", ok), reads(9, 1, "x"), ends(9, 1, is("a")))
		require.Contains(t, reasonOf(t, observed(t, told(history...)...)), ": it could only return aaa")
	})
}

func TestAStaleReadAfterALongRunOfClientsHasADefiniteReason(t *testing.T) {
	t.Parallel()
	for _, clients := range []string{"3", "3 keys=1", "5 numbers=true"} {
		t.Run(clients, func(t *testing.T) {
			t.Parallel()
			key := "a"
			if strings.Contains(clients, "numbers") {
				key = "x"
			}
			checker := played(t, fmt.Sprintf(`add-nodes 3 voters=(1,2,3) without=read-majority
campaign 1
stabilize
add-clients %s
run for 40s
partition 1
run until leaders = 2
run for 100ms
propose leader set %s new
run for 200ms
read 1 %[2]s
run for 10ms
`, clients, key))
			require.NotEmpty(t, checker.Violations())
			for _, v := range checker.Violations() {
				require.Contains(t, v.Reason, "before it was sent: it could only return")
			}
		})
	}
}
