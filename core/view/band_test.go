package view_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
	"glassraft/core/view"
)

// describeBands runs a script, and returns its bands at the end as text.
func describeBands(t *testing.T, text string, ofElection bool) (lines []string) {
	file, err := script.Parse("glassraft 1\n" + text)
	require.NoError(t, err)
	r, err := script.NewRunner(file)
	require.NoError(t, err)
	for _, c := range file.Commands {
		require.NoError(t, r.Do(c.Action).Err)
	}
	for _, b := range r.History().Bands(ofElection) {
		line := map[view.BandKind]string{
			view.BandVoted:    fmt.Sprintf("voted for %v in term %d", b.Candidate, b.Term),
			view.BandStored:   fmt.Sprintf("stored %s from term %d", b.Entry.Label, b.Term),
			view.BandHandOver: fmt.Sprintf("hand over to %v", b.Candidate),
		}[b.Kind]
		line = fmt.Sprint(b.Members, " ", line)
		for _, tally := range b.Tallies {
			line += fmt.Sprintf(", %d of %d", len(tally.Counted), len(tally.Voters))
		}
		if b.Committed {
			line += ", committed"
		}
		lines = append(lines, line)
	}
	return lines
}

func TestBands(t *testing.T) {
	t.Parallel()
	const (
		three = "add-nodes 3 voters=(1,2,3)"
		five  = "add-nodes 5 voters=(1,2,3,4,5)"
		led   = "; campaign 1; stabilize"
		wrote = five + led + "; partition 1,2,3; propose 1 set x 5; stabilize"
	)
	tests := []struct {
		name, script string
		ofElection   bool
		want         []string
	}{
		{"one node is no band", three + "; campaign 1; process-ready 1", false, nil},
		{"a vote counts once it is sent", three + "; campaign 1; process-ready 1; deliver-msgs 2", false, nil},
		{
			"a winner whose own vote is not on disk",
			"config async-storage-writes=true; " + three + "; campaign 1; process-ready 1; stabilize 2 3; deliver-msgs 1", true,
			[]string{"[S1 S2 S3] voted for S1 in term 1, 3 of 3"},
		},
		{
			"two candidates", five + "; partition 1,3,5; campaign 1; campaign 2; stabilize", true,
			[]string{"[S1 S3 S5] voted for S1 in term 1, 3 of 5", "[S2 S4] voted for S2 in term 1, 2 of 5"},
		},
		{
			"a node that forgets stays inside",
			three + "; partition 1,2" + led + "; crash 2; wipe-disk 2; restart 2; partition 2,3; campaign 3; stabilize", true,
			[]string{"[S2 S3] voted for S3 in term 1, 2 of 3", "[S1 S2] voted for S1 in term 1, 2 of 3"},
		},
		{
			"stored is not committed", three + led + "; propose 1 set x 5; process-ready 1; deliver-msgs 2; process-ready 2", false,
			[]string{"[S1 S2] stored x=5 from term 1, 2 of 3"},
		},
		{"a commit freezes its band", wrote + "; heal; run for 200ms", false, []string{"[S1 S2 S3] stored x=5 from term 1, 3 of 5, committed"}},
		{
			"an election meets the last write", wrote + "; crash 1; partition 3,4,5; campaign 3; stabilize", true,
			[]string{"[S3 S4 S5] voted for S3 in term 2, 3 of 5", "[S1 S2 S3] stored x=5 from term 1, 3 of 5, committed"},
		},
		{
			"two leaders", five + led + "; partition 1,2; propose 1 set x 3; campaign 4; stabilize; propose 4 set x 8; stabilize", false,
			[]string{"[S3 S4 S5] stored x=8 from term 2, 3 of 5, committed", "[S1 S2] stored x=3 from term 1, 2 of 5"},
		},
		{
			"a node that campaigns alone changes nothing", three + "; partition 1,2" + led + strings.Repeat("; campaign 3; stabilize", 100), true,
			[]string{"[S1 S2] voted for S1 in term 1, 2 of 3"},
		},
		{"a hand-over", three + led + "; transfer-leadership from=1 to=2", false, []string{"[S1 S2] hand over to S2"}},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			require.Equal(t, test.want, describeBands(t, strings.ReplaceAll(test.script, "; ", "\n")+"\n", test.ofElection))
		})
	}
}
