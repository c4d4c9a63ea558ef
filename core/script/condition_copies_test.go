package script_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
)

func TestCopiesCountsARequestInALog(t *testing.T) {
	t.Parallel()
	f, err := script.Parse(`glassraft 1
add-nodes 3 voters=(1,2,3)
campaign 1
stabilize
partition 3
propose 1 set x 5
propose 1 set x 50
propose 1 set x 5
propose 1 @anna/1 set y 7
stabilize
crash 2
expect S1.copies(set x 5) = 2 and S2.copies("set x 5") = 2 and S3.copies(set x 5) = 0
expect S1.copies(@anna/1 set y 7) = 1 and S1.copies("") = 0
snapshot 1
compact 1 2
expect S1.copies(set x 5) = 1
`)
	require.NoError(t, err)
	r, err := script.NewRunner(f)
	require.NoError(t, err)
	for o, more := r.Step(); more; o, more = r.Step() {
		require.False(t, o.Differs, "line %d: %v", o.Command.Line, o.Err)
	}
}

func TestMentionsLooksAtSubjectsOnly(t *testing.T) {
	t.Parallel()
	c, err := script.ParseCondition("S1.value(time) = events or not S1.last > in-flight(MsgApp)")
	require.NoError(t, err)
	require.False(t, c.Mentions("time", "events"))
	require.True(t, c.Mentions("time", "in-flight"))
}
