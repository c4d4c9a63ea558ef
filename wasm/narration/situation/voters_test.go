package situation_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/picture/panels"
	"glassraft/wasm/scene"
	"glassraft/wasm/ui"
)

// joint leaves S1, S2 and S3 as the old voters, and S1, S4 and S5 as the new ones.
const joint = "add-nodes 2; propose-conf-change 1 r2 r3 v4 v5 transition=explicit; >; "

// lecture starts three nodes with S1 as their leader, and takes steps that are separated by semicolons. A step is a
// command, or ">text" to step to a headline with that text, or ">" to step until the cluster is at rest.
func lecture(t *testing.T, steps string) *app.Model {
	config, _ := app.DefaultCluster()
	m, err := app.New(config, 3)
	require.NoError(t, err)
	rest(t, m)
	for step := range strings.SplitSeq(steps, "; ") {
		switch headline, isStepping := strings.CutPrefix(step, ">"); {
		case !isStepping:
			require.NoError(t, m.Do(step))
		case headline == "":
			rest(t, m)
		default:
			stepTo(t, m, headline)
		}
	}
	return m
}

func TestWhySaysWhichVotersDecided(t *testing.T) {
	t.Parallel()
	const (
		twoLists = "needs a majority of each"
		oldList  = "still uses the old configuration"
		rule     = "Count both lists"
		lacksNew = "Of the new voters (S1, S4 and S5), it has counted 1 and needs 2."
		lacksOld = "Of the old voters (S1, S2 and S3), it has counted 1 and needs 2."
		missed   = "crash 3; propose-conf-change 1 r3; >; "
	)
	for _, c := range []struct {
		name, steps, caption string
		why                  []string
	}{
		{"joint write, stuck", joint + "crash 4; crash 5; propose 1 set x 1; >is stuck", "new voters", []string{lacksNew, rule}},
		{"joint write, at rest", joint + "crash 4; crash 5; propose 1 set x 1; >", "new voters", []string{lacksNew, rule}},
		{"joint write, committed", joint + "propose 1 set x 1; >commits", "both the old and the new", []string{"Of the old voters", "Of the new voters"}},
		{"joint read, stuck", joint + "crash 2; crash 3; read 1 x; >", "new voters", []string{lacksOld, rule}},
		{"joint read, served", joint + "read 1 x; >answers the read", twoLists, []string{"Of the old voters", "Of the new voters"}},
		{"joint election, stuck", joint + "crash 2; crash 3; campaign 4; >falls short", twoLists, []string{lacksOld}},
		{"joint election, at rest", joint + "crash 2; crash 3; campaign 4; >", "new voters", []string{lacksOld, rule}},
		{"joint election, won", joint + "campaign 4; >wins", twoLists, []string{"Of the old voters", "Of the new voters"}},
		{
			"old voters elect", "add-nodes 2; propose-conf-change 1 r2 r3 v4 v5; >S1 applies; partition 1; >wins",
			oldList, []string{"is committed, but S2 doesn’t know that", "voters S1, S2 and S3"},
		},
		{
			"old voters commit", "add-nodes 2; propose-conf-change 1 r2 r3 v4 v5; >S1 applies; partition 1; >commits",
			oldList, []string{"S2 hasn’t applied the configuration change in entry 2"},
		},
		{"old voters don’t answer", missed + "crash 1; crash 2; restart 3; >falls short", oldList, []string{"S3 doesn’t have that entry"}},
		{"removed node deposes the leader", missed + "restart 3; >steps down", "", []string{"S3 doesn’t have that entry"}},
		{
			"change that is compacted away", missed + "snapshot 1; compact 1 2; snapshot 2; compact 2 2; restart 3; >gives up",
			oldList, []string{"has applied a later configuration, but S3 hasn’t"},
		},
		{
			"old leader reads", "add-nodes 1; partition 1; run for 1s; propose-conf-change 2 r1 v4; >; read 1 x; >",
			"", []string{"S1 doesn’t have that entry", oldList},
		},
		{
			"learner’s copy", "add-nodes 1; propose-conf-change 1 l4; >; crash 2; crash 3; propose 1 set x 1; >",
			"", []string{"S1 counts only its voters: S1, S2 and S3."},
		},
		{"removed leader", "add-nodes 1; propose-conf-change 1 r1 v4; >", "", []string{"(leave joint)", "stays the leader"}},
		{"joint, without a request", joint + "crash 4; crash 5; >", "new voters", []string{"a majority of the old voters (S1, S2 and S3) and of the new (S1, S4 and S5)"}},
		{
			"joint voters elect", joint + "propose-conf-change 1; >S1 applies; partition 1; >wins",
			twoLists, []string{"still uses the joint configuration"},
		},
		{"change that costs the majority", "crash 3; propose-conf-change 1 r2; >", "S3 is down", []string{"(remove S2)", "counts only its voters: S1 and S3"}},
		{"second change", "add-nodes 2; propose-conf-change 1 v4; propose-conf-change 1 v5; >failed", "“add S5”", []string{"One change at a time"}},
		{
			"read at a removed node", "add-nodes 1; propose-conf-change 1 r3; >; propose-conf-change 1 v4; >; read 3 x; >",
			"", []string{"(remove S3)", "S3 isn’t a member, so S1 sends it no entries."},
		},
		{"write without a majority", "crash 2; crash 3; propose 1 set x 1; >", "x=1 is stuck", []string{"Commit by majority"}},
		{
			"read at a follower that is behind", "disk 2 hang; propose 1 set x 1; >; read 2 x; >is still waiting",
			"S2 must catch up first", nil,
		},
		{"snapshot without compaction", "crash 3; propose 1 set x 1; >; snapshot 1; restart 3; >retries", "", []string{"needn’t send a snapshot"}},
		{
			"lost snapshot", "crash 3; propose 1 set x 1; >; snapshot 1; compact 1 2; restart 3; >a snapshot; crash 3; >",
			"", []string{"S1 discards its log"},
		},
		{
			"read before the first commit", "crash 1; campaign 2; run until S2.role = leader; crash 3; read 2 x; >",
			"", []string{"Commit before the first read"},
		},
		{
			"write after a compaction", "crash 3; propose 1 set x 1; >; snapshot 1; compact 1 2; propose 1 set x 2; >",
			"", []string{"S1 discards its log"},
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			m := lecture(t, c.steps)
			require.Contains(t, scenetest.Words(m, "headline."), c.caption)
			why := panelText(t, m, panels.TabWhy, ui.RootWhy)
			for _, text := range c.why {
				require.Equal(t, 1, strings.Count(why, text), "%q in %s", text, why)
			}
			require.False(t, strings.HasPrefix(c.name, "joint") && strings.Contains(why, "Commit by majority"), why)
		})
	}
}

func TestFigure2MarksTheRuleForTwoLists(t *testing.T) {
	t.Parallel()
	for _, steps := range []string{"campaign 4; >wins", "propose 1 set x 1; >commits"} {
		m := lecture(t, joint+steps)
		pagetest.Click(t, m, action.ShowTab, panels.TabReference)
		require.Contains(t, markedRules(m), "used.joint.item", steps)
	}
}

func TestAJointConfigurationHasAWayInAndOut(t *testing.T) {
	t.Parallel()
	const leave = "Leave the joint configuration"
	menu := func(m *app.Model) string {
		m.Dialogs.Menu = action.BarMenu
		defer func() { m.Dialogs.Menu = "" }()
		return scenetest.Words(m, "menu.bar")
	}
	require.Contains(t, menu(lecture(t, ">")), "Change several …")
	for _, steps := range []string{">", "crash 3; >", "crash 3; propose 1 set x 1; >"} {
		m := lecture(t, joint+steps)
		require.Contains(t, menu(m), leave)
		require.Equal(t, leave, m.Session.Situation().Moves[1].Label)
		pagetest.Click(t, m, action.Suggestion, "1")
		require.NotContains(t, describe(rest(t, m)), leave)
		require.Empty(t, m.Session.Frame.Nodes[0].Membership.Outgoing)
	}
}

func TestAHeadlineNamesTheRequestsThatOneEventAnswers(t *testing.T) {
	t.Parallel()
	const write, removal = "propose 1 set x 1; >; ", "propose-conf-change 1 r5; >; "
	for requests, want := range map[string]string{
		write + removal:                        "S1 applies x=1 and answers; S1 tells the client that “remove S5” failed",
		removal + write:                        "S1 applies x=1 and answers; S1 tells the client that “remove S5” failed",
		write + "propose 1 set x 2; >; ":       "S1 answers x=2 and 1 other request",
		"propose-conf-change 1 r4; " + removal: "S1 reports that “remove S5” and 1 other request failed",
	} {
		m := lecture(t, joint+"crash 4; crash 5; "+requests+"restart 4; >commits")
		pagetest.Click(t, m, action.Next, "")
		require.Equal(t, want, m.Session.Description().Headline)
	}
}

func TestWhyGivesTheResultOfEachRequestThatAHeadlineCounts(t *testing.T) {
	t.Parallel()
	// S1 applies the last two entries in separate events.
	m := lecture(t, "propose 1 set x 4; propose 1 cas x 9 5; propose 1 set y 1; >y=1 and 1 other request")
	why := panelText(t, m, panels.TabWhy, ui.RootWhy)
	for _, result := range []string{"“cas x 9 5”: differs: 4", "“set y 1”: ok"} {
		require.Equal(t, 1, strings.Count(why, result), "%q in %s", result, why)
	}
}

func TestWhyBeginsWithTheReasonAndEndsWithThePaper(t *testing.T) {
	t.Parallel()
	m := lecture(t, "add-nodes 2; propose-conf-change 1 r2 r3 v4 v5")
	pagetest.Click(t, m, action.ShowTab, panels.TabWhy)
	differences := 0
	for ; m.Session.Situation() == nil; pagetest.Click(t, m, action.Next, "") {
		var keys []string
		for _, e := range scenetest.Drawn(scene.Draw(m), "why.") {
			if e.Parent == "why.text" && e.Key != "why.covered" {
				keys = append(keys, e.Key)
			}
		}
		require.Equal(t, "why.decider.title", keys[0])
		if slices.Contains(keys, "why.paper") {
			require.Equal(t, "why.paper", keys[len(keys)-1])
			require.Contains(t, scenetest.Words(m, "why.paper"), "The library differs")
			differences += strings.Count(scenetest.Words(m, "why.paper"), "as soon as it is in its log")
		}
	}
	require.Equal(t, 1, differences)
}
