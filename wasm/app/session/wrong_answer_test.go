package session_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/view"
)

// The story tells only the first violation of a property, but each key's stop tells its own.
func TestEachStaleReadKeepsItsHeadlineAndItsCard(t *testing.T) {
	t.Parallel()
	m := playing(t, "config without=read-majority\n"+elected+"propose 1 set x 1\npropose 1 set y 1\nstabilize\n"+
		"partition 1\ncampaign 2\nstabilize\npropose 2 set x 2\npropose 2 set y 2\nstabilize\n")
	for _, key := range []string{"x", "y"} {
		m.Session.Play()
		require.NoError(t, m.Do("read 1 "+key))
		watch(t, m)
		d := m.Session.Description()
		require.Equal(t, "S1 answers the read: "+key+"=1", d.Headline)
		require.Contains(t, d.Sentence, "Linearizability is violated: The read of "+key+" at S1 returned 1")
		require.Equal(t, view.DecideRead, d.Decision.Kind)
	}
}
