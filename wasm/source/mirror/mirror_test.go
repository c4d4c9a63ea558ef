package mirror_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/script"
	"glassraft/tools/suite"
	"glassraft/wasm/source/mirror"
	"glassraft/web"
)

const three = "glassraft 1\nconfig seed=5 async-storage-writes=true\nadd-nodes 3 voters=(1,2,3)\n"

func play(t *testing.T, text string) *history.History {
	t.Helper()
	file, err := script.Parse(text)
	require.NoError(t, err)
	runner, err := script.NewRunner(file)
	require.NoError(t, err)
	runner.Mute()
	for more := true; more; {
		_, more = runner.Step()
	}
	return runner.History()
}

// catchUp applies all updates, checks that the trees are then the same, and returns the updates.
func catchUp(t *testing.T, s *mirror.Sender, c *mirror.Copy, h *history.History, v mirror.View) (updates []mirror.Update) {
	t.Helper()
	for u, ok := s.Next(h, v); ok; u, ok = s.Next(h, v) {
		require.NoError(t, c.Apply(u))
		require.Equal(t, h.Len()-c.History.Len(), u.Behind)
		updates = append(updates, u)
	}
	require.Equal(t, h.Config(), c.History.Config())
	require.Equal(t, h.Len(), c.History.Len())
	for id := history.Start; int(id) <= h.Len(); id++ {
		if h.Parent(id) != c.History.Parent(id) || h.Fingerprint(id) != c.History.Fingerprint(id) {
			require.Fail(t, "the trees differ", "at event %d", id)
		}
	}
	return updates
}

func TestACopyFollowsBranchesAndOtherRuns(t *testing.T) {
	t.Parallel()
	var s mirror.Sender
	var c mirror.Copy
	h := play(t, three+"add-clients 2 operations=0\nrun for 2s\n")
	s.Command = mirror.Command{Name: "rule", Argument: "commit"}
	updates := catchUp(t, &s, &c, h, mirror.View{})
	require.Greater(t, len(updates), 1)
	for i, u := range updates {
		require.LessOrEqual(t, strings.Count(u.Events, "\n"), mirror.EventsMax)
		require.Equal(t, i == 0, u.Config != "")
		require.Equal(t, i == len(updates)-1, u.Command.Name == "rule", "a command waits until the copy is complete")
	}
	require.Empty(t, catchUp(t, &s, &c, h, mirror.View{}))
	require.Equal(t, []mirror.Update{{View: mirror.View{Event: 3}}}, catchUp(t, &s, &c, h, mirror.View{Event: 3}))

	require.NoError(t, c.History.Seek(7), "the panel moves in the copy")
	for _, at := range []history.EventID{40, 20} {
		require.NoError(t, h.Seek(at))
		_, err := h.Do(core.Crash{Node: 2})
		require.NoError(t, err)
	}
	require.Equal(t, "40 crash 2\n20 crash 2\n", catchUp(t, &s, &c, h, mirror.View{})[0].Events)

	other := play(t, "glassraft 1\nadd-nodes 1 voters=(1)\n")
	require.False(t, s.Has(other))
	catchUp(t, &s, &c, other, mirror.View{})
	s.Reset()
	catchUp(t, &s, &mirror.Copy{}, other, mirror.View{})
}

// The lessons have nearly every kind of event and option.
func TestLessonsCanBeCopied(t *testing.T) {
	t.Parallel()
	var s mirror.Sender
	var c mirror.Copy
	for _, lesson := range suite.Sample(web.Lessons(), 12) {
		t.Run(lesson.Name, func(t *testing.T) { catchUp(t, &s, &c, play(t, lesson.Text), mirror.View{}) })
	}
}

func TestInvalidUpdatesAreRefused(t *testing.T) {
	t.Parallel()
	const start = "0 add-nodes 1 voters=(1)\n"
	for want, u := range map[string]mirror.Update{
		"the run's configuration is missing": {Events: start},
		"the run's configuration: ":          {Config: "colour=red"},
		"event 1: no such event":             {Config: "seed=1", Events: "9 crash 1\n"},
		"event 2: ":                          {Config: "seed=1", Events: start + "1 crash 2\n"},
		"event 2: the run has it already":    {Config: "seed=1", Events: start + start},
	} {
		require.ErrorContains(t, new(mirror.Copy).Apply(u), want)
	}
}

func FuzzApply(f *testing.F) {
	f.Add("seed=1 prevote=true", "0 add-nodes 1 voters=(1)\n1 campaign 1\n1 crash 1\n")
	f.Add("seed", "-1 x\n\n")
	f.Fuzz(func(_ *testing.T, config, events string) {
		_ = new(mirror.Copy).Apply(mirror.Update{Config: config, Events: events}) // It must not panic.
	})
}
