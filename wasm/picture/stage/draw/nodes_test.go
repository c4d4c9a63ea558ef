package draw_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/picture/stage"
	"glassraft/wasm/scene"
	"glassraft/wasm/ui"
	"glassraft/wasm/vdom"
)

// ledBy1 returns the script of a cluster in which S1 leads, and x is 1.
func ledBy1(nodes int) string {
	voters := "1"
	for id := 2; id <= nodes; id++ {
		voters += fmt.Sprintf(",%d", id)
	}
	return fmt.Sprintf("glassraft 1\nconfig seed=1\nadd-nodes %d voters=(%s)\ncampaign 1\nstabilize\npropose 1 set x 1\nstabilize\n", nodes, voters)
}

func TestANodeShowsWhatFitsIntoIt(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		nodes             int
		line, words, name string
	}{
		{5, "", "S2 / follower / term 1", "S2 follower term 1, commit 2"},
		{5, "pause 2", "S2 / follower / frozen / term 1", "S2 follower frozen term 1, commit 2, frozen"},
		{5, "crash 2", "S2 / down / term 1", "S2 down term 1"},
		{5, "clock 2 50%\ncampaign 2", "S2 / candidate / clock 50% / term 2", "S2 candidate clock 50% term 2, commit 2, clock at 50%"},
		{7, "campaign 2\nprocess-ready 2", "S2 / candidate / term 2", "S2 candidate term 2, commit 2"},
		{7, "", "S2 / follower / term 1", "S2 follower term 1, commit 2"},
		{7, "disk 2 10%", "S2 / follower / term 1", "S2 follower term 1, commit 2, slow disk at 10%"},
		{10, "pause 2\nclock 2 50%", "2", "node 2 follower term 1, commit 2, frozen, clock at 50%"},
	} {
		s := scene.Draw(scenetest.AfterScript(t, ledBy1(row.nodes)+row.line+"\n"))
		node, _ := scenetest.Find(s, "node.2")
		require.Equal(t, row.words, scenetest.WordsIn(s, "node.2"))
		require.Equal(t, row.name, scenetest.Attr(node, "aria-label"))
		if row.line == "disk 2 10%" {
			require.Equal(t, "slow disk", scenetest.WordsIn(s, "tag.S2"), "the disc has no room for it")
		}
		_, hasSign := scenetest.Find(s, "node.2.sign")
		require.Equal(t, row.nodes == 10, hasSign, "a sign stands in for the word")
	}
}

// The stages of two phones with many rows, and of windows of 800 × 600 and 1366 × 650.
var crowdedSizes = []stage.Size{{Width: 390, Height: 516}, {Width: 360, Height: 431}, {Width: 766, Height: 254}, {Width: 976, Height: 454}}

func TestUpToNineNodesSayTheirNameAndTerm(t *testing.T) {
	t.Parallel()
	for nodes := 3; nodes <= 9; nodes++ {
		m := scenetest.AfterScript(t, ledBy1(nodes)+"campaign 2\nprocess-ready 2\n")
		for _, size := range crowdedSizes {
			pagetest.Send(t, m, app.Resize{Root: ui.RootStage, Size: size})
			s, plan := scene.Draw(m), m.Stage.Plan()
			where := fmt.Sprintf("%d nodes in %v", nodes, size)
			require.Regexp(t, "^S2[ /]+(candidate / )?term 2$", scenetest.WordsIn(s, "node.2"), where)
			for _, e := range scenetest.Drawn(s, "node.2") {
				if e.Tag == "svg:text" {
					pixels := scenetest.Number(t, scenetest.Attr(e, "font-size")) * plan.NodeScale() * plan.Scale
					require.GreaterOrEqual(t, pixels, 10.0, "%q with %s", e.Text, where)
				}
			}
			requireLabelsApart(t, m, &scene.Painter{}, where, map[string]int{})
		}
	}
}

func TestSmallNodesShowCampaignsAndOldTerms(t *testing.T) {
	t.Parallel()
	s := scenetest.Elements(scene.Draw(scenetest.AfterScript(t, ledBy1(11)+"campaign 2\nprocess-ready 2\n")))
	require.Contains(t, scenetest.Attr(s["node.2"], "class"), "campaigns")
	require.NotContains(t, scenetest.Attr(s["node.2"], "class"), "behind")
	require.Contains(t, scenetest.Attr(s["node.3"], "class"), "behind")
}

func TestANodeSaysThatItsVoteIsNotOnDisk(t *testing.T) {
	t.Parallel()
	m := scenetest.AfterScript(t, "glassraft 1\nconfig async-storage-writes=true\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nprocess-ready 1\n")
	require.Equal(t, "S1 / candidate / saving vote / term 1", scenetest.WordsIn(scene.Draw(m), "node.1"))
	require.NoError(t, m.Do("process-append-thread 1"))
	require.Equal(t, "S1 / candidate / term 1", scenetest.WordsIn(scene.Draw(m), "node.1"))
}

func TestOnlyALessonUnderlinesTheNodesOfItsText(t *testing.T) {
	t.Parallel()
	s := scenetest.Elements(scene.Draw(scenetest.LessonAt(t, "first-election.3", labelSizes[2])))
	require.Equal(t, "name named", scenetest.Attr(s["node.1.name"], "class"))
	require.Equal(t, "name", scenetest.Attr(s["node.4.name"], "class"))
	s = scenetest.Elements(scene.Draw(scenetest.AfterScript(t, ledBy1(3)+"pause 2\n")))
	require.Equal(t, "name", scenetest.Attr(s["node.2.name"], "class"))
}

func TestWordsOfNodesInRowsHaveElevenPixels(t *testing.T) {
	t.Parallel()
	toTerm11 := strings.Repeat("campaign 2\nstabilize\ncampaign 1\nstabilize\n", 5)
	for _, nodes := range []int{4, 5, 7} {
		for _, elections := range []string{"", toTerm11} {
			m := scenetest.AfterScript(t, ledBy1(nodes)+elections+"campaign 2\nprocess-ready 2\n")
			pagetest.Send(t, m, app.Narrow(true))
			for height := 240.0; height <= 480; height += 8 {
				pagetest.Send(t, m, app.Resize{Root: ui.RootStage, Size: stage.Size{Width: 390, Height: height}})
				plan := m.Stage.Plan()
				for _, e := range scenetest.Drawn(scene.Draw(m), "node.") {
					if e.Tag == "svg:text" {
						pixels := scenetest.Number(t, scenetest.Attr(e, "font-size")) * plan.NodeScale() * plan.Scale
						require.GreaterOrEqual(t, pixels, 11.0, "%q with %d nodes in %v", e.Text, nodes, height)
					}
				}
			}
		}
	}
}

func TestAFarNodesTagGivesTheDelayWhereThereIsRoom(t *testing.T) {
	t.Parallel()
	require.Equal(t, "far: +40 ms", scenetest.WordsIn(scene.Draw(scenetest.LessonAt(t, "write-latency.2", ringSize)), "tag.S5"))
	require.Equal(t, "far", scenetest.WordsIn(scene.Draw(scenetest.LessonAt(t, "write-latency.3", phoneSize)), "tag.S5"))
	require.Equal(t, "far: +40 ms", scenetest.WordsIn(scene.Draw(scenetest.LessonAt(t, "write-latency.8", phoneSize)), "tag.S1"))
}

func TestALessonTagsThePastThatExplainsADecision(t *testing.T) {
	t.Parallel()
	require.Equal(t, "already voted for S2", scenetest.WordsIn(scene.Draw(scenetest.LessonAt(t, "first-election.7", ringSize)), "tag.S3"))
	require.Equal(t, "led term 2, was frozen", scenetest.WordsIn(scene.Draw(scenetest.LessonAt(t, "leader-crash.11", ringSize)), "tag.S2"))
}

func TestOnlyANodeThatIsNoMemberIsCalledOutside(t *testing.T) {
	t.Parallel()
	const (
		added   = "add-nodes 1\npropose-conf-change 1 v4\nstabilize\ntick-heartbeat 1\nstabilize\npower-cut\n"
		removed = "add-nodes 1\npropose-conf-change 1 v4\nstabilize\npropose-conf-change 1 r4\nstabilize\n"
		restart = "restart 1 async-storage-writes=true\n" // It replays its log later.
	)
	for lines, isOutside := range map[string]bool{
		added + restart: false,
		added + "restart 4 async-storage-writes=true\n": false,
		removed:               true,
		removed + "crash 4\n": true,
		removed + "power-cut\n" + restart + "stabilize\n": true,
	} {
		node, _ := scenetest.Find(scene.Draw(scenetest.AfterScript(t, ledBy1(3)+lines)), "node.4")
		require.Equal(t, isOutside, strings.Contains(scenetest.Attr(node, "aria-label"), "outside"), lines)
	}
}

func TestANodeShowsThatItWaitsForABlockingWrite(t *testing.T) {
	t.Parallel()
	start := strings.Replace(ledBy1(5), "seed=1", "seed=1 blocking-writes=true write-min-us=2000 write-max-us=2000", 1) + "run for 10ms\n"
	for lines, want := range map[string]string{
		"":                               "S1 / leader / term 1",
		"propose 1 set x 2\nrun for 1ms": "S1 / leader / writing / term 1",
		"propose 1 set x 2\nrun for 2ms": "S1 / leader / term 1",
		"disk 1 1%\npropose 1 set x 2\nrun for 99ms": "S1 / leader / slow disk / term 1",
	} {
		require.Equal(t, want, scenetest.WordsIn(scene.Draw(scenetest.AfterScript(t, start+lines+"\n")), "node.1"), lines)
	}
}

func TestASlowDiskLooksUnlikeAHungOneAndItsBadgeCoversTheTimer(t *testing.T) {
	t.Parallel()
	m := scenetest.AfterScript(t, ledBy1(5)+"disk 2 hang\ndisk 3 10%\n")
	pagetest.Send(t, m, app.Resize{Root: ui.RootStage, Size: phoneSize})
	s := scene.Draw(m)
	sign := func(key string) string { return scenetest.Attr(scenetest.Elements(s)[key+".badge.sign"], "d") }
	require.NotEmpty(t, sign("node.2"))
	require.NotEmpty(t, sign("node.3"))
	require.NotEqual(t, sign("node.2"), sign("node.3"))
	order := func(key string) int { return slices.IndexFunc(s, func(g *vdom.Group) bool { return g.Key() == key }) }
	require.Positive(t, order("timer.3"))
	require.Greater(t, order("node.3.badge"), order("timer.3"))
}
