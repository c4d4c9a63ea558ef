package check_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/internal/coretest"
)

func TestReasonOfAPendingRequest(t *testing.T) {
	t.Parallel()
	const blank = "S1 refused it, and appended an empty entry instead"
	remove := core.ProposeConfChange{Node: 1, Change: core.ConfChange{Changes: "r3"}}
	write := core.Propose{Node: 1, Request: "set x 1"}
	var settle core.Event
	for name, row := range map[string]struct {
		events []core.Event
		want   string
	}{
		"a change":                 {[]core.Event{remove}, "in S1's log, but not committed yet"},
		"a refused change":         {[]core.Event{remove, remove}, blank},
		"a refused change on disk": {[]core.Event{remove, remove, core.Ready{Node: 1}}, blank},
		"a read at a removed node": {
			[]core.Event{remove, settle, write, settle, core.Read{Node: 3, Key: "x"}, settle},
			"S3 must catch up first, but it was removed, so its leader sends it no entries",
		},
	} {
		t.Run(name, func(t *testing.T) {
			w, checker := coretest.New(t, core.Defaults()), check.New()
			w.Observe = func(e core.Event, fx core.Effects) { checker.Observe(w.C, e, fx) }
			w.AddVoters(3)
			w.Elect(1)
			w.Settle()
			for _, e := range row.events {
				if e == settle {
					w.Settle()
				} else {
					w.Do(e)
				}
			}
			var asked core.NodeID
			for _, e := range row.events {
				if e != settle {
					asked = core.NodeOf(e)
				}
			}
			status := checker.StatusOf(w.C, w.C.Nodes()[asked-1].Asked().ID)
			require.Equal(t, row.want, status.Reason)
		})
	}
}
