package script_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/schedule"
	"glassraft/core/script"
)

// withOrigins has every line that version 4 adds.
const withOrigins = `config seed=1
by setup
add-nodes 3
schedule rough 7 5000000 true 2
by faults
crash 1
at 1
schedule calm 0 0 false 0
by unknown
crash 2
at 1
compare 3 "a\n" "b \"c\""
`

// originsOf describes each event with its origin. The order doesn't depend on the events' ids.
func originsOf(h *history.History) (list []string) {
	for id := history.EventID(1); int(id) <= h.Len(); id++ {
		list = append(list, fmt.Sprint(h.Fingerprint(id), h.Event(id), h.Origin(id)))
	}
	slices.Sort(list)
	return list
}

// reopened returns what each way of saving makes of a history.
func reopened(t *testing.T, h *history.History) (list []*history.History) {
	add := func(loaded *history.History, err error) {
		require.NoError(t, err)
		list = append(list, loaded)
	}
	add(script.Load(script.Save(h), nil))
	add(script.Load(script.SaveOnBranch(h), nil))
	add(script.LoadShort(script.SaveShort(h), nil, nil))
	return list
}

func runOf(t *testing.T, text string) *history.History {
	file, err := script.Parse("glassraft 1\n" + text)
	require.NoError(t, err)
	runner, err := script.NewRunner(file)
	require.NoError(t, err)
	runner.Mute()
	require.Empty(t, runner.Run().Differences)
	return runner.History()
}

func TestTheLinesOfVersion4(t *testing.T) {
	t.Parallel()
	h, err := script.Load([]byte(packed(withOrigins)), nil)
	require.NoError(t, err)
	rough := schedule.Options{Weather: schedule.Weather{Hostility: schedule.Rough, Seed: 7, Until: 5000 * core.Millisecond, KeepsLinks: true}, CompactAfter: 2}
	require.Equal(t,
		[]history.Origin{{Actor: history.Setup}, {Actor: history.Faults, Schedule: rough}, {}},
		[]history.Origin{h.Origin(1), h.Origin(2), h.Origin(3)})
	require.Equal(t, history.WhatIf{Scripts: [2]string{"a\n", `b "c"`}, End: 3}, h.WhatIf())
	require.NoError(t, h.Seek(2)) // SaveOnBranch now has to move an event.
	require.NoError(t, h.Seek(1))
	for _, loaded := range reopened(t, h) {
		require.Equal(t, originsOf(h), originsOf(loaded))
		require.Equal(t, h.WhatIf().Scripts, loaded.WhatIf().Scripts)
		require.Equal(t, h.Event(3), loaded.Event(loaded.WhatIf().End))
	}
	require.True(t, strings.HasPrefix(string(script.Save(h)), "glassraft history 4 "))
	require.True(t, strings.HasPrefix(script.RunLink(script.SaveShort(h)), "run4."))
}

func TestARunnerRecordsWhoCausedEachEvent(t *testing.T) {
	t.Parallel()
	h := runOf(t, "add-nodes 3 voters=(1,2,3)\nhostility cruel for=2s seed=3 compact-after=1\nrun for 3s\ncrash 1\n")
	kinds := map[history.Actor][]core.EventKind{}
	for _, id := range h.Line() {
		origin := h.Origin(id)
		kinds[origin.Actor] = append(kinds[origin.Actor], h.Event(id).Kind())
		require.Equal(t, id > 1 && id != h.At(), origin.Schedule.Weather.Seed == 3, "event %d", id)
	}
	require.Len(t, kinds, 3)
	require.Equal(t, []core.EventKind{core.KindAddNodes, core.KindCrash}, kinds[history.UserScript])
	require.Subset(t, kinds[history.Faults], []core.EventKind{core.KindSetLink, core.KindCrash, core.KindRestart})
	require.Subset(t, kinds[history.Scheduler], []core.EventKind{core.KindTick, core.KindWait, core.KindTakeSnapshot})
	require.NotContains(t, kinds[history.Scheduler], core.KindCrash)
	for _, loaded := range reopened(t, h) {
		require.Equal(t, originsOf(h), originsOf(loaded))
	}
}

func TestAnEventKeepsItsFirstOrigin(t *testing.T) {
	t.Parallel()
	h := runOf(t, "add-nodes 3 voters=(1,2,3)\ncrash 1\n")
	require.NoError(t, h.Back())
	_, err := h.DoAs(history.Origin{Actor: history.Setup}, core.Crash{Node: 1})
	require.NoError(t, err)
	require.Equal(t, history.UserScript, h.Origin(h.At()).Actor)
}

func TestAgainKeepsTheOrigins(t *testing.T) {
	t.Parallel()
	h := runOf(t, "config without=one-vote\nadd-nodes 3 voters=(1,2,3)\nhostility lossy\nrun for 1ms\nagain\n")
	var actors []history.Actor
	for _, id := range h.Line() {
		actors = append(actors, h.Origin(id).Actor)
	}
	require.Equal(t, []history.Actor{history.UserScript, history.UserScript, history.Faults, history.Scheduler}, actors)
}

func TestAWrongLineOfVersion4IsDamage(t *testing.T) {
	t.Parallel()
	for _, line := range []string{
		"by", "by nobody", "by user user", "schedule", "schedule windy 1 1 true 0", "schedule rough -1 1 true 0",
		"schedule rough 1 -1 true 0", "schedule rough 1 1 true", "schedule rough 1 1 true 0 0", "schedule rough 1 1 maybe 0",
		"compare 1", `compare 2 "a" "b"`, `compare 1 "a"`, `compare 1 "a""b"`, `compare 1 "a" "b" "c"`, `compare 1 "a" "b`,
		"compare 1 \"a\" \"b\"\ncrash 1", `compare 1 "a" "` + strings.Repeat("b", history.WhatIfBytesMax+1) + `"`,
	} {
		_, err := script.Load([]byte(packed("config seed=1\nadd-nodes 3\n"+line+"\n")), nil)
		require.ErrorIs(t, err, script.ErrDamaged, "%.50s", line)
	}
}

func TestTheLargestQuestionIsSaved(t *testing.T) {
	t.Parallel()
	h, text := runOf(t, "add-nodes 3\n"), strings.Repeat("\xff", history.WhatIfBytesMax)
	q := history.WhatIf{Scripts: [2]string{text, text}, End: 1}
	require.NoError(t, h.SetWhatIf(q))
	require.EqualError(t, h.SetWhatIf(history.WhatIf{Scripts: [2]string{"", text + "x"}, End: 1}),
		"a script is too long to compare: it has 100001 bytes, and the limit is 100000")
	loaded, err := script.Load(script.Save(h), nil)
	require.NoError(t, err)
	require.True(t, q == loaded.WhatIf())
}

func TestAQuestionWithScriptsOutlivesADivergence(t *testing.T) {
	t.Parallel()
	h, err := script.Load([]byte(packed("engine 3\nconfig seed=1\nadd-nodes 3\nfingerprint 00000000\nat 1\ncompare 1 \"a\" \"b\"\n")), nil)
	require.ErrorAs(t, err, new(*script.Divergence))
	require.Equal(t, history.WhatIf{Scripts: [2]string{"a", "b"}}, h.WhatIf())
}

func TestOriginsAddLittleToALink(t *testing.T) {
	t.Parallel()
	const led = "add-nodes 5 voters=(1,2,3,4,5)\nrun until leader != none\n"
	for name, text := range map[string]string{
		"an election":   led,
		"a write":       led + "propose leader set x 1\nrun for 100ms\n",
		"a crash":       led + "crash $leader\nrun for 500ms\nrestart $leader\nrun for 200ms\n",
		"many clicks":   led + strings.Repeat("propose leader set x 1\nrun for 20ms\npause $follower\nrun for 20ms\nresume $follower\nrun for 20ms\n", 5),
		"short faults":  led + "hostility rough for=1s seed=1 keep-links=true\nrun for 1s\n",
		"rough faults":  led + "add-clients 1\nhostility rough for=5s seed=1 keep-links=true\nrun for 6s\n",
		"cruel weather": led + "hostility cruel for=5s seed=1 keep-links=true\nrun for 6s\n",
	} {
		h := runOf(t, text)
		plain, err := history.New(h.Config(), nil)
		require.NoError(t, err)
		for _, e := range h.Events() {
			_, err := plain.Do(e)
			require.NoError(t, err)
		}
		with, without := len(script.RunLink(script.SaveShort(h))), len(script.RunLink(script.SaveShort(plain)))
		t.Logf("%s: %d characters instead of %d", name, with, without)
		require.LessOrEqual(t, 100*with, 105*without, name)
	}
}

// In a run of an earlier release, the scheduler may have taken the snapshot.
func TestASnapshotOfUnknownOriginIsNoAction(t *testing.T) {
	t.Parallel()
	h, err := history.New(core.Defaults(), nil)
	require.NoError(t, err)
	for _, e := range []core.Event{core.AddNodes{Count: 1, Voters: []core.NodeID{1}}, core.Campaign{Node: 1}} {
		_, err = h.Do(e)
		require.NoError(t, err)
	}
	require.True(t, h.IsAction(h.At()))
	for h.Cluster().Nodes()[0].HasReady() {
		_, err = h.Do(core.Ready{Node: 1})
		require.NoError(t, err)
	}
	_, err = h.Do(core.TakeSnapshot{Node: 1})
	require.NoError(t, err)
	require.False(t, h.IsAction(h.At()))
}
