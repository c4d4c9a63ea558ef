package app_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/challenge"
	"glassraft/wasm/internal/pagetest"
)

// The samples hold the run of release18/clients.txt, as release 1.8 saves it.
func TestARunInWhichTheClientsStopAndResumeOpensWhole(t *testing.T) {
	t.Parallel()
	for _, x := range []*pagetest.Tab{openedFile(t, "release18/clients.graft"), openedLink(t, frozen(t, "release18/clients-link.txt"))} {
		h := x.Session.History()
		require.Equal(t, 1007, h.Depth(h.At()))
		require.Equal(t, core.Fingerprint(0x2b7f103ca741c7c0), h.Fingerprint(h.At()))
		require.Subset(t, h.Events(), []core.Event{core.SetClients{Stopped: true}, core.SetClients{}})
		total := h.Story(h.At()).Clients().Total()
		require.Equal(t, []int{33, 1, 0}, []int{total.Writes, total.Outages, total.Lost})
	}
}

// The link holds a script in which ten clients write while S1 is shut down and restarted.
func TestALinkToAScriptOfRelease18OpensAtItsEvent(t *testing.T) {
	t.Parallel()
	x := openedLink(t, frozen(t, "release18/script-link.txt"))
	require.Equal(t,
		"event=1000 total=19009 events=19009 step=0 moves=0 trace=17c0bae71bc2567414d5db8bfb064983767b7dec7fdbce9d84ffa38523f84b27",
		positionOf("release18", x))
}

// In the lesson and the challenge, S1 crashes during random faults, whose end doesn't restart it.
func TestTheLessonAndTheResultOfRelease18KeepTheirMeanings(t *testing.T) {
	t.Parallel()
	lesson := openedLink(t, frozen(t, "release18/lesson-link.txt"))
	require.Equal(t, 1, lesson.Lessons.Player().Step())
	require.False(t, lesson.Session.Frame.Nodes[0].Up)

	for _, x := range []*pagetest.Tab{openedFile(t, "release18/result.txt"), openedLink(t, frozen(t, "release18/result-link.txt"))} {
		require.Equal(t, "1.8", x.Challenges.Source().Meanings.String())
		require.Equal(t, challenge.Solved, x.Challenges.Attempt().Verdict())
		require.Equal(t, 1, x.Challenges.Attempt().Count)
	}
}

func TestAKeptRunOfRelease18KeepsItsRandomFaults(t *testing.T) {
	t.Parallel()
	x := reopened(t, "release18/kept.json")
	require.Equal(t,
		"event=97 total=97 events=97 step=0 moves=0 trace=ab882965a4f34cb0878ab527c643092daf74d2bbeab69b9c87b7d59be405c96b",
		positionOf("release18", x))

	uninterrupted := openedLink(t, "")
	require.NoError(t, uninterrupted.Do("hostility rough for=3s seed=7"))
	require.Equal(t, uninterrupted.Session.Weather(), x.Session.Weather())
}
