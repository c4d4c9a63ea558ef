package draw_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/script"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/picture/requests"
	"glassraft/wasm/picture/stage"
	"glassraft/wasm/scene"
	"glassraft/wasm/ui"
)

var desktop, phone = stage.Size{Width: 1000, Height: 680}, stage.Size{Width: 390, Height: 440}

const (
	write = "propose 1 set x 1\nstabilize\n"
	// split leaves S1 and S2 behind, while S3 leads the others.
	split = "partition 1,2\ncampaign 3\nstabilize\n"
	// commit lets S3 commit its write, but no node apply it.
	commit = "process-ready 3\nstabilize 4 5\ndeliver-msgs 3\n"
)

// pageAfter returns a page on which S1 leads five nodes, after more commands.
func pageAfter(t *testing.T, size stage.Size, commands string) *app.Model {
	t.Helper()
	m := scenetest.AfterScript(t, "glassraft 1\nadd-nodes 5 voters=(1,2,3,4,5)\ncampaign 1\nstabilize\n"+commands+"\n")
	pagetest.Send(t, m, app.Resize{Root: ui.RootStage, Size: size})
	return m
}

// chipsOf returns the visible words of the chips.
func chipsOf(m *app.Model) string {
	var words []string
	for _, e := range scene.Draw(m).All() {
		switch {
		case !strings.HasPrefix(e.Key, "chip."), e.Tag == "svg:title":
		case e.Parent == ui.RootRequests:
			words = append(words, "|")
		default:
			words = append(words, strings.Fields(e.Text)...)
		}
	}
	return strings.TrimPrefix(strings.Join(words, " "), "| ")
}

func attribute(m *app.Model, key, name string) string {
	e, _ := scenetest.Find(scene.Draw(m), key)
	return scenetest.Attr(e, name)
}

func TestEachRequestHasItsOwnChip(t *testing.T) {
	t.Parallel()
	const two, once = "propose 1 set x 1\npropose 1 set x 2\nstabilize\n", " @anna/1 set x 1\n"
	for name, row := range map[string]struct{ script, want string }{
		"waiting":                  {"propose 1 set x 1", "x=1 at S1 waits"},
		"refused":                  {"campaign 2\npropose 2 set x 1", "x=1 at S2 error"},
		"two at one index":         {split + two + "propose 3 set x 3\nstabilize", "x=1 at S1 stuck | x=2 at S1 stuck | x=3 at S3 ok"},
		"forwarded":                {"partition 1,2\npropose 2 set x 2\nstabilize", "x=2 at S2 stuck"},
		"frozen followers":         {"pause 2\npause 3\npause 4\npropose 1 set x 1", "x=1 at S1 stuck"},
		"folded":                   {split + two + two, "4 writes at S1 stuck"},
		"retried":                  {split + "propose 1" + once + "propose 3" + once + "stabilize", "x=1 again at S3 ok"},
		"retried after its answer": {"propose 1" + once + "stabilize\npartition 1\npropose 1" + once, "x=1 again at S1 ok earlier; retry waits"},
		"a refused retry":          {"propose 2" + once + "stabilize\ncampaign 2\npropose 2" + once, "x=1 again at S2 ok earlier"},
		"leaving a joint configuration": {
			"propose-conf-change 1 r4 r5 transition=explicit\nstabilize\npropose-conf-change 1",
			"remove S4, remove S5 at S1 ok | leave joint at S1 waits",
		},
		"a change at the index of a write": {
			split + two + "crash 1\ncrash 4\npropose-conf-change 3 r1\nstabilize",
			"x=1 at S1 no reply | x=2 at S1 no reply | remove S1 at S3 stuck",
		},
		"the others work for a later leader": {
			split + write + "heal\npropose 3 set x 3",
			"x=1 at S1 stuck | x=3 at S3 waits",
		},
		"a dropped read": {
			split + "read 1 x\nstabilize\nheal\ntick-heartbeat 3\nstabilize\n" + strings.Repeat("propose 3 set y 1\nstabilize\n", 5),
			"read x at S1 no reply" + strings.Repeat(" | y=1 at S3 ok", 3),
		},
		"old and unanswered": {
			split + write + strings.Repeat("propose 3 set y 1\nstabilize\n", 60),
			"x=1 at S1 stuck" + strings.Repeat(" | y=1 at S3 ok", 3),
		},
	} {
		require.Equal(t, row.want, chipsOf(pageAfter(t, desktop, row.script)), name)
	}
}

func TestAReadShowsValuesOnlyOnceItIsAnswered(t *testing.T) {
	t.Parallel()
	const newer, read = split + "propose 3 set x 2\n", "read 1 x\nstabilize\n"
	const fresh, stale = false, true
	for name, row := range map[string]struct{ script, want string }{
		"up to date":                 {read, "read x at S1 x=1"},
		"no value":                   {"read 1 y\nstabilize", "read y at S1 not found"},
		"committed, but not applied": {newer + commit + "read 3 x\nstabilize", "its copy was x=1 stale confirmed answer x=2"},
		"no answer yet":              {"read 1 x", "read x at S1 waits"},
	} {
		require.Contains(t, chipsOf(pageAfter(t, desktop, write+row.script)), row.want, name)
	}
	for name, row := range map[string]struct {
		script  string
		isStale bool
	}{
		"at an old leader":        {newer + "stabilize\n" + read, stale},
		"committed afterwards":    {newer + read, fresh},
		"the others are down":     {newer + commit + "crash 3\ncrash 4\ncrash 5\n" + read, stale},
		"another key is newer":    {split + "propose 3 set y 2\nstabilize\n" + read, fresh},
		"the write has no effect": {split + "propose 3 cas x 7 2\n" + commit + read, fresh},
	} {
		m := pageAfter(t, desktop, write+row.script)
		require.Contains(t, chipsOf(m), "read x at S1 stuck", name)
		for _, c := range requests.Chips(&m.Session, requests.FocusOf(&m.Session, &m.Cards)) {
			require.Equal(t, c.Read && row.isStale, c.Own.Stale, name)
		}
	}
}

func TestAnOlderReadIsStaleOnlyIfItsAnswerWas(t *testing.T) {
	t.Parallel()
	reads := "read 3 x\nstabilize\nread 3 x\nstabilize\n"
	m := pageAfter(t, stage.Size{Width: 560, Height: 500}, write+split+"propose 3 set x 2\n"+commit+reads)
	require.Contains(t, chipsOf(m), "read x at S3 x=2 | read x at S3 x=2")

	m = scenetest.AfterScript(t, "glassraft 1\nconfig without=read-majority\nadd-nodes 5 voters=(1,2,3,4,5)\ncampaign 1\nstabilize\n"+
		write+split+"propose 3 set x 2\nstabilize\nread 1 x\nstabilize\npropose 3 set y 1\nstabilize\n")
	var shown string
	for width := 500.0; width < 900; width += 20 {
		pagetest.Send(t, m, app.Resize{Root: ui.RootStage, Size: stage.Size{Width: width, Height: 500}})
		shown += chipsOf(m) + "\n"
	}
	require.Contains(t, shown, "read x at S1 its copy was stale x=1 ")
}

func TestAPhoneCountsWhatHasNoRoom(t *testing.T) {
	t.Parallel()
	m := pageAfter(t, phone, split+write+"propose 2 set x 2\nstabilize\npropose 3 set x 3")
	require.Equal(t, "x=1 at S1 stuck | x=3 at S3 waits | +1", chipsOf(m))
	require.Empty(t, attribute(m, "caller", "aria-label"))
}

func TestASimulatedClientWaitsUntilItGivesUp(t *testing.T) {
	t.Parallel()
	m := scenetest.AfterScript(t, "glassraft 1\nadd-nodes 3 voters=(1,2,3)\nadd-clients 1 operations=1 attempts=3\nclient 1\nclient 1\n")
	require.Regexp(t, `^[^|]* again at S[^|]* waits$`, chipsOf(m))
	require.NoError(t, m.Session.Execute(script.Do{Event: core.ClientAct{Client: 1}}))
	require.Regexp(t, `^[^|]* error$`, chipsOf(m))
}

func TestTheClientAppearsOnlyToAskAndToBeAnswered(t *testing.T) {
	t.Parallel()
	m := pageAfter(t, desktop, "propose 1 set x 5\nprocess-ready 1")
	var said []string
	for range 5 {
		require.Equal(t, "chip subject", attribute(m, "chip.1", "class"))
		said = append(said, attribute(m, "caller", "aria-label"))
		pagetest.Press(t, m, action.Next)
	}
	require.Equal(t, []string{"client: x=5, a request to S1", "", "", "client: ok, the reply from S1", ""}, said)
}

func TestTheClientFindsRoomAtEveryNode(t *testing.T) {
	t.Parallel()
	for _, node := range []string{"1", "2", "3", "4", "5"} {
		m := pageAfter(t, desktop, "partition 1,2\nread "+node+" x")
		require.Equal(t, "client: read x, a request to S"+node, attribute(m, "caller", "aria-label"))
	}
}

func TestTheStripOpensTheReasons(t *testing.T) {
	t.Parallel()
	m := pageAfter(t, desktop, "propose 1 set y 2\ncrash 1")
	pagetest.Click(t, m, action.ID(attribute(m, "client", "data-act")), "")
	require.Contains(t, scenetest.TextIn(scene.Draw(m), ui.RootInspector), "the node crashed")
}

func TestOnlyAMajorityConfirmsARead(t *testing.T) {
	t.Parallel()
	const lease = "crash 2\nrestart 2 checkquorum=true read-only=lease-based\ntick-heartbeat 1\nstabilize\n"
	const two = "propose-conf-change 1 r3 r4 r5\nstabilize\n"
	for name, row := range map[string]struct{ script, want string }{
		"the leader has a lease":         {lease + "campaign 2\nstabilize\nread 3 x", "answer x=1"},
		"the follower has a lease":       {lease + "read 2 x", "read x at S2 x=1"},
		"another node is the only voter": {two + "propose-conf-change 1 r1\nstabilize\nread 1 x", "answer x=1"},
		"the leader is the only voter":   {two + "propose-conf-change 1 r2\nstabilize\nread 1 x", "read x at S1 x=1"},
	} {
		require.Contains(t, chipsOf(pageAfter(t, desktop, write+row.script+"\nstabilize")), row.want, name)
	}
}

func TestAPhoneLeavesRoomForTheFaultsInForce(t *testing.T) {
	t.Parallel()
	m := pageAfter(t, stage.Size{Width: 390, Height: 410}, write+write)
	pagetest.Send(t, m, app.Narrow(true))
	require.Equal(t, "x=1 at S1 ok | x=1 at S1 ok", chipsOf(m))
	require.NoError(t, m.Do("link loss=10%"))
	require.Equal(t, "x=1 at S1 ok", chipsOf(m))
}
