package find_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/find"
	"glassraft/fsm"
)

// unready is a state machine that panics in one of its methods.
type unready struct {
	fsm.Appender
	method  string
	missing *int
}

func (u *unready) enter(method string) {
	if method == u.method {
		*u.missing++
	}
}

func (u *unready) Apply(index uint64, request []byte) (fsm.Response, error) {
	u.enter("Apply")
	return u.Appender.Apply(index, request)
}

func (u *unready) Snapshot() ([]byte, error) {
	u.enter("Snapshot")
	return u.Appender.Snapshot()
}

func (u *unready) Restore(snapshot []byte) error {
	u.enter("Restore")
	return u.Appender.Restore(snapshot)
}

func TestAPanicIsReportedWithItsFileAndLine(t *testing.T) {
	t.Parallel()
	library := find.Usual()
	library.Config.Options.Breaks = core.BreaksOf(core.BreakMessagesShared)
	machine := func(method string) find.World {
		w := find.Usual()
		w.Machine = func() fsm.StateMachine { return &unready{method: method} }
		return w
	}
	for name, row := range map[string]struct {
		world           find.World
		condition, file string
	}{
		"the library": {library, `any.panic = "runtime error"`, "raft"},
		"Apply":       {machine("Apply"), failure, "panic_test"},
		"Snapshot":    {machine("Snapshot"), failure, "panic_test"},
		"Restore":     {machine("Restore"), failure, "panic_test"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			place, test := `\s`+row.file+`\.go:\d+`, &listener{T: t}
			find.Never(test, row.world, 200, row.condition)
			require.Regexp(t, place, test.errors)
			require.NotRegexp(t, `/\w+\.go`, test.errors, "a script names no folder")
			t.Log(test.errors)

			_, text, _ := strings.Cut(test.errors, "\n\n")
			again := &listener{T: t}
			find.NeverAgain(again, row.world, text)
			require.Regexp(t, place, again.errors)
		})
	}
}
