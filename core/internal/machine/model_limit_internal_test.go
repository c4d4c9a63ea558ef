package machine

import (
	"slices"
	"strings"
	"testing"

	"github.com/anishathalye/porcupine"
	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/fsm"
)

// A repeated write is overwritten at once, so only a read that began before it can show that it took effect.
func TestMergingKeepsWhatAPendingReadCanSee(t *testing.T) {
	t.Parallel()
	spec := &Spec{Model: porcupine.Model{
		Init: func() any { return "" },
		Step: func(state, input, output any) (bool, any) {
			if value, isWrite := strings.CutPrefix(input.(string), "set x "); isWrite {
				return true, value
			}
			return output.(fsm.Response).Value == state, state
		},
	}}
	read := pendingRead{key: "x", acknowledged: 2}
	j := newAnswerJudge()
	log := append([]string{"@a/1 set x old", "@b/1 set x new", "@a/1 set x old"}, slices.Repeat([]string{"@b/1 set x new"}, 20)...)
	for i, text := range slices.Insert(log, 3, "set x new") {
		require.Zero(t, j.request(spec, appliedRequest{index: core.Index(i + 1), text: text}))
		j.limitExecutions(spec.Model, read.acknowledged)
	}
	require.NoError(t, j.stopped)
	_, f := j.read(spec, read, fsm.Response{Status: fsm.StatusValue, Value: "old"})
	require.Zero(t, f)
}
