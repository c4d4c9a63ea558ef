package command_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/script"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
)

// fill opens a form, and types pairs of field and text in their order. It returns what the form shows then.
func fill(t *testing.T, m *app.Model, id action.ID, pairs ...string) action.Values {
	t.Helper()
	pagetest.Press(t, m, id)
	for i := 0; i < len(pairs); i += 2 {
		pagetest.Send(t, m, app.Input{Field: pairs[i], Text: pairs[i+1]})
	}
	return m.Dialogs.Current.Values
}

// set is like fill, and also submits the form.
func set(t *testing.T, m *app.Model, id action.ID, pairs ...string) action.Values {
	t.Helper()
	shown := fill(t, m, id, pairs...)
	pagetest.Send(t, m, app.Submit{})
	return shown
}

func linkOf(t *testing.T, m *app.Model, from, to core.NodeID) core.Link {
	link, _, err := m.Session.History().Cluster().Link(core.LinkID{From: from, To: to})
	require.NoError(t, err)
	return link
}

func link(leastMs, mostMs core.Time, loss core.Permille) core.Link {
	return core.Link{LatencyMin: leastMs * core.Millisecond, LatencyMax: mostMs * core.Millisecond, Loss: loss}
}

func TestASecondEditKeepsTheFirst(t *testing.T) {
	t.Parallel()
	for _, id := range []action.ID{action.SetLinkQuality, action.SetFaults} {
		m := pagetest.Leading(t)
		set(t, m, id, "latency-max", "120")
		require.Equal(t, "120", set(t, m, id, "loss", "10")["latency-max"], id)
		require.Equal(t, link(10, 120, 100), linkOf(t, m, 1, 2), id)
	}
}

func TestTheLinkFormFollowsTheChosenLink(t *testing.T) {
	t.Parallel()
	m := after(pagetest.Leading, "link 3 1 latency-max-us=90000")(t)
	require.Equal(t, "20", fill(t, m, action.SetLinkQuality, "from", "3")["latency-max"])
	pagetest.Send(t, m, app.Input{Field: "loss", Text: "5"})
	pagetest.Send(t, m, app.Input{Field: "to", Text: "1"})
	require.Equal(t, "90", m.Dialogs.Current.Values["latency-max"])

	pagetest.Send(t, m, app.Input{Field: "ways", Text: "both"})
	require.Empty(t, m.Dialogs.Current.Values["latency-max"], "the two ways differ")
	pagetest.Send(t, m, app.Submit{})
	require.Equal(t, link(10, 90, 50), linkOf(t, m, 3, 1))
	require.Equal(t, link(10, 20, 50), linkOf(t, m, 1, 3))
}

func TestAnEditOutlastsALinkThatHasTheSameValue(t *testing.T) {
	t.Parallel()
	m := after(pagetest.Leading, "link 1 3 loss=10%")(t)
	require.Equal(t, "10", fill(t, m, action.SetLinkQuality, "loss", "10", "to", "3", "to", "2")["loss"])
}

func TestEditingTheNetworkKeepsASingleLinksOtherSettings(t *testing.T) {
	t.Parallel()
	m := after(pagetest.Leading, "link 1 2 latency-min-us=100000 latency-max-us=120000", "cut 2 3")(t)
	set(t, m, action.SetFaults, "loss", "10")
	require.Equal(t, link(100, 120, 100), linkOf(t, m, 1, 2))
	require.Equal(t, link(10, 20, 100), linkOf(t, m, 2, 3))
	set(t, m, action.SetFaults, "latency-max", "30")
	require.Equal(t, link(30, 30, 100), linkOf(t, m, 1, 2))
}

func TestAddingClientsLeavesTheRandomFaultsAlone(t *testing.T) {
	t.Parallel()
	m := after(pagetest.Leading, "hostility rough for=2500ms seed=77")(t)
	before := m.Session.Weather()
	require.Equal(t, "rough", set(t, m, action.SetFaults, "count", "1")["level"])
	require.Equal(t, before, m.Session.Weather())
}

func TestTheTimeoutFormFollowsTheChosenNode(t *testing.T) {
	t.Parallel()
	m := pagetest.Leading(t)
	set(t, m, action.SetElectionTimeout, "node", "2", "timeout", "444")
	require.Equal(t, "444", fill(t, m, action.SetElectionTimeout, "node", "2")["timeout"])
}

func TestRestartingWithAnOptionKeepsTheEarlierOnes(t *testing.T) {
	t.Parallel()
	m := oneDown(t)
	set(t, m, action.RestartWithOptions, "options", "checkquorum=true, inflight=9")
	require.NoError(t, m.Do("crash 3"))
	set(t, m, action.RestartWithOptions)
	o := m.Session.History().Cluster().Nodes()[2].Options()
	require.True(t, o.CheckQuorum && o.PreVote)
}

// withLongTimeouts returns a cluster that is configured with PreVote, and in which S3 has longer timeouts.
func withLongTimeouts(t testing.TB) *app.Model {
	return pagetest.Scripted(t, "config prevote=true\n"+pagetest.Three+
		"crash 3\nrestart 3 election-tick=1650 election-tick-top=3300 checkquorum=true\ncampaign 1\nstabilize log-level=none\n")
}

func TestNewNodesGetTheMembersLongestTimeouts(t *testing.T) {
	t.Parallel()
	for _, id := range []action.ID{action.AddVoter, action.AddLearner, action.ChangeMembers} {
		m := withLongTimeouts(t)
		pagetest.Press(t, m, id)
		pagetest.Send(t, m, app.Submit{})
		want := m.Session.History().Config().Options
		want.ElectionTick, want.ElectionTickTop = 1650, 3300
		_, line, _ := strings.Cut(m.Session.Script(), "add-nodes 1")
		line, _, _ = strings.Cut(line, "\n")
		recorded, err := script.ParseLine("add-nodes 1" + line)
		require.NoError(t, err)
		require.Equal(t, core.AddNodes{Count: 1, Options: &want}, recorded, id)
	}
	m := after(withLongTimeouts, "propose-conf-change 1 r3", "stabilize log-level=none")(t)
	pagetest.Press(t, m, action.AddVoter)
	require.Contains(t, m.Session.Script(), "\nadd-nodes 1\n", "S3 is no member any more")
}

func TestNewClientsOutlastAnElection(t *testing.T) {
	t.Parallel()
	m := withLongTimeouts(t)
	set(t, m, action.SetFaults, "count", "2")
	require.Regexp(t, `add-clients 2 .*timeout-us=5500000`, m.Session.Script())
}

func TestForcingANewClusterAlwaysAsks(t *testing.T) {
	t.Parallel()
	for _, row := range []struct{ name, crash, selected, want string }{
		{"the selected node is down", "crash 3", "3", "1"},
		{"the selected node is running", "crash 3", "2", "2"},
		{"all are down", "power-cut", "3", "3"},
	} {
		m := after(pagetest.Leading, row.crash)(t)
		pagetest.Click(t, m, action.SelectNode, row.selected)
		pagetest.Press(t, m, action.ForceNewCluster)
		require.NotNil(t, m.Dialogs.Current, row.name)
		require.Equal(t, row.want, m.Dialogs.Current.Values["node"], row.name)
	}
}

func TestDiskActionsSayWhetherHeartbeatsWait(t *testing.T) {
	t.Parallel()
	m := after(oneDown, "restart 3 async-storage-writes=true")(t)
	for _, row := range []struct{ node, want string }{
		{"all", "Only a leader with synchronous writes"},
		{"1", "As in etcd, a leader sends no heartbeats"},
		{"3", "Here a leader keeps sending heartbeats"},
	} {
		shown := fill(t, m, action.SetDiskSpeed, "node", row.node)
		require.Contains(t, m.Dialogs.Current.Action.Fields[1].CurrentHint(shown), row.want)
		pagetest.Press(t, m, action.CloseDialog)
		if row.node != "all" {
			pagetest.Click(t, m, action.SelectNode, row.node)
		}
		hang, _ := m.Dispatcher.ByID(action.HangDisk)
		require.Contains(t, hang.Help, row.want)
	}
}

func TestTheHintOfASlowDiskIsTrueForEveryKindOfWrite(t *testing.T) {
	t.Parallel()
	const timed, instant = "At 100%, a write takes 1", "take no time"
	m := after(oneDown, "restart 3 async-storage-writes=true", "crash 2", "restart 2 blocking-writes=true")(t)
	for node, want := range map[string][2]bool{"1": {false, true}, "2": {true, false}, "3": {true, false}, "all": {true, true}} {
		shown := fill(t, m, action.SetDiskSpeed, "node", node)
		hint := m.Dialogs.Current.Action.Fields[1].CurrentHint(shown)
		require.Equal(t, want, [2]bool{strings.Contains(hint, timed), strings.Contains(hint, instant)}, hint)
		pagetest.Press(t, m, action.CloseDialog)
	}
}

func TestFormsAcceptWhatPeopleType(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		id                action.ID
		field, text, want string
	}{
		{action.SetClockSpeed, "speed", "50", "clock 1 50%"},
		{action.SetDiskSpeed, "speed", "12.50 %", "disk 1 12.5%"},
		{action.SetDiskSpeed, "speed", "Hang", "disk 1 hang"},
		{action.SetLinkQuality, "latency-max", "50 ms", "link 1 2 latency-max-us=50000"},
		{action.SetFaults, "latency-max", "0.1s", "link latency-max-us=100000"},
		{action.SetElectionTimeout, "timeout", "200 ms", "timeout=200"},
		{action.ChangeMembers, "changes", "v4, V5", "propose-conf-change 1 v4 v5"},
		{action.Partition, "group", "S1 S2 | S3", "partition 1,2 | 3"},
	} {
		m := pagetest.ByEvents(pagetest.Leading(t))
		set(t, m, row.id, row.field, row.text)
		require.Contains(t, m.Session.Script(), row.want)
	}
	m := pagetest.ByEvents(pagetest.Leading(t))
	before := m.Session.Frame.Now
	set(t, m, action.RunFor, "time", "2 ms")
	require.Equal(t, before+2*core.Millisecond, m.Session.Frame.Now)
	set(t, m, action.RunUntil, "within", "2 seconds")
	require.False(t, m.Dialogs.IsOpen())
}

func TestFormsExplainARefusal(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		id                action.ID
		field, text, want string
	}{
		{action.SetLinkQuality, "latency-min", "100", "Longest latency, in ms: this cannot be less than the shortest latency, 100 ms"},
		{action.SetClockSpeed, "speed", "50 ms", `Speed: expected a percentage from 1% to 1000%, such as 50% for half speed, but got "50 ms"`},
		{action.SetLinkQuality, "loss", "0,5", `Messages lost, in %: expected a number from 0 to 100 (use a point for decimals), but got "0,5"`},
		{action.Partition, "group", "1 | 9", "Groups: there is no S9; the nodes are S1 to S3"},
		{action.RunUntil, "condition", "term = 99", "Condition: it didn’t become true, so the run hasn’t moved. At the end of the attempt: term is "},
		{action.SetFaults, "count", "1.5", "Add clients: expected a whole number from 0 to "},
		{action.RunFor, "time", "100", "Virtual time: expected a time above 0 with its unit"},
		{action.ChangeMembers, "changes", ",", "Changes: expected v, l or r"},
		{action.CutLink, "to", "2", "the link S1>S2 is already cut; heal it first, or choose another link"},
	} {
		m := after(pagetest.Leading, "cut 1 2")(t)
		fill(t, m, row.id, row.field, row.text)
		require.Error(t, m.Update(app.Submit{}))
		require.True(t, strings.HasPrefix(m.Dialogs.Current.Error, row.want), m.Dialogs.Current.Error)
	}
}

func TestRunUntilSaysThatItsConditionIsAlreadyTrue(t *testing.T) {
	t.Parallel()
	m := pagetest.Leading(t)
	set(t, m, action.RunUntil, "condition", "leader = S1")
	require.Equal(t, "The condition is already true.", m.Notices.Output)

	holds, err := script.ParseCommand("run until leader = S1")
	require.NoError(t, err)
	next, err := script.ParseCommand("run for 1ms log-level=none")
	require.NoError(t, err)
	require.NoError(t, m.Session.Execute(holds, next))
	require.NotRegexp(t, `already true\..`, m.Notices.Output)
}

func TestRestartAdvisesALongestTimeoutThatWorks(t *testing.T) {
	t.Parallel()
	m := oneDown(t)
	fill(t, m, action.RestartWithOptions, "options", "election-tick=500")
	require.Error(t, m.Update(app.Submit{}))
	require.Regexp(t, "^Options: .* add election-tick-top=999$", m.Dialogs.Current.Error)
	pagetest.Send(t, m, app.Input{Field: "options", Text: "election-tick=500 election-tick-top=999"})
	require.NoError(t, m.Update(app.Submit{}))
}

func TestARefusedWriteDoesNotQuoteItsCommand(t *testing.T) {
	t.Parallel()
	m := after(pagetest.Leading, "pause 1")(t)
	require.ErrorIs(t, m.Update(app.Act{ID: action.Propose}), core.ErrNodePaused)
	require.Equal(t, "S1 is frozen and takes no input: unfreeze it first", m.Notices.Error)
}
