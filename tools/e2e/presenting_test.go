package e2e_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"glassraft/core/script"
	"glassraft/wasm/app/link"
)

func TestPresentingHidesAndEnlarges(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(1440, 900))
	p.callText("load", ledCluster)
	p.blur()
	size := func(selector string) float64 {
		return evaluate[float64](p, "parseFloat(getComputedStyle("+query(selector)+").fontSize)")
	}
	sentence, label := size(testID("why")), p.box(".log .write").Height
	hidden := []string{`[data-root="menus"]`, ".panel.side"}
	for _, part := range hidden {
		require.True(t, p.visible(part), part)
	}
	p.key("P")
	for _, part := range hidden {
		require.False(t, p.visible(part), part)
	}
	for _, part := range []string{testID("stage"), testID("logs"), testID("why"), testID("propose")} {
		require.True(t, p.visible(part), part)
	}
	require.Greater(t, size(testID("why")), sentence)
	require.Greater(t, p.box(".log .write").Height, label)
	require.LessOrEqual(t, evaluate[int](p, "document.documentElement.scrollWidth"), 1440)
	p.stepByEvents()
	event := p.frame().Event
	p.key(" ")
	p.key(" ")
	p.key(kb.ArrowRight)
	require.Greater(t, p.frame().Event, event, "stepping works as before")
	event = p.frame().Event
	p.press("next")
	require.Equal(t, event+1, p.frame().Event)
	p.press("present")
	for _, part := range hidden {
		require.True(t, p.visible(part), part)
	}
	p.key("P")
	p.key(kb.Escape)
	for _, part := range hidden {
		require.True(t, p.visible(part), part)
	}
}

// The tests of legibility in wasm/picture/table/draw assume these sizes.
func TestThePresentedControlsLeaveThePictureItsRoom(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.callText("load", ledCluster)
	p.blur()
	p.key("P")
	for window, picture := range map[[2]int64][2]float64{{1280, 720}: {947, 671}, {1024, 768}: {1024, 495}} {
		p.Resize(t, window[0], window[1], false)
		p.waitForLayout()
		stage := p.box(".stage")
		require.InDeltaSlice(t, picture[:], []float64{stage.Width, stage.Height}, 1, window)
	}
}

// presentLesson opens a step of a lesson on a small projector.
func presentLesson(t *testing.T, step string) *page {
	t.Helper()
	p := lessonAt(t, step, 1280, 720)
	p.blur()
	p.key("P")
	p.waitForLayout()
	return p
}

// The back row can read a lesson, and nobody has to scroll.
func TestPresentedNarrationIsAsLargeAsFits(t *testing.T) {
	t.Parallel()
	long := strings.Repeat("\n  A node that hears from no leader for a while starts an election.", 7)
	packed, err := link.WrapLesson(script.MeaningsToday, "glassraft 1\nadd-nodes 3 voters=(1,2,3)\nsay Short.\nsay Long."+long+"\ncampaign 1\nstabilize\nsay Short again.\n")
	require.NoError(t, err)
	p := startPageAt(t, nil, "#"+packed.At(1), reducedMotion, viewport(1280, 720))
	p.waitText("lesson-say", "Short.")
	p.blur()
	size := func() float64 {
		p.waitForLayout()
		return evaluate[float64](p, "parseFloat(getComputedStyle("+query(".say .said")+").fontSize)")
	}
	usual := size()
	p.key("P")
	require.InDelta(t, 24, size(), 0.1)

	p.key(kb.PageDown)
	shrunk := size()
	require.Less(t, shrunk, 23.0)
	require.Greater(t, shrunk, 18.0)
	require.LessOrEqual(t, evaluate[int](p, query(".say")+".scrollHeight - "+query(".say")+".clientHeight"), 1)
	stops := 0
	for p.key(kb.PageDown); p.text("lesson-step") == "step 2 of 3"; p.key(kb.PageDown) {
		require.LessOrEqual(t, size(), shrunk, "the short text of a stop doesn't grow within the step")
		stops++
	}
	require.Positive(t, stops)
	require.InDelta(t, 24, size(), 0.1, "the next step starts afresh")

	p.Resize(t, 1920, 1080, false)
	require.InDelta(t, 36, size(), 0.5)
	p.Resize(t, 1280, 720, false)
	p.key("P")
	require.Equal(t, usual, size())
}

func TestSlowPresentedLessonShowsTheValuesThatItMentions(t *testing.T) {
	t.Parallel()
	p := presentLesson(t, "exactly-once.1")
	for _, row := range []struct{ text, state string }{{"The cart says “teatea”", "cart=teatea"}, {"keeps a session for each client", "cart=tea"}} {
		for !p.exists("lesson-say") || !strings.Contains(p.text("lesson-say"), row.text) {
			require.False(t, p.lessonEnds(), "no text says %q", row.text)
			p.key(kb.PageDown)
		}
		p.waitForLayout()
		require.Contains(t, p.texts(".log .pair"), row.state)
		require.Regexp(t, `tea\b`, p.texts(".log .write"))
		require.Empty(t, evaluate[cells](p, visibleCells).Cut)
	}
}

func TestSlowAPresentedQuestionOnAPhoneCoversNothing(t *testing.T) {
	t.Parallel()
	p := lessonAt(t, "figure-8-overwritten.9", 390, 844)
	p.blur()
	p.key("P")
	p.waitForLayout()
	require.LessOrEqual(t, p.box(".log").at(0, 1).Y, p.box(".question").Y)
}

func TestSlowPresentedLessonHighlightsTheNodeThatItMentions(t *testing.T) {
	t.Parallel()
	p := presentLesson(t, "figure-7.2")
	require.Contains(t, p.text("lesson-say"), "This is follower")
	require.Equal(t, []string{"S7"}, p.texts(".node .name.named"))
}

func TestSlowLettersChooseTheAnswersOfAPresentation(t *testing.T) {
	t.Parallel()
	p := presentLesson(t, "figure-8-overwritten.9")
	second := p.texts(".answers button")[1]
	step := p.text("lesson-step")
	p.key("b")
	for p.text("lesson-step") == step {
		p.key(kb.PageDown)
	}
	p.waitText("lesson-foretold", second)
}

// The back row can read everything on the stage: on a projector with 1920x1080 pixels, no text is smaller than 16 px.
func TestSlowPresentedStageHasNoSmallText(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(1920, 1080))
	p.callText("load", "glassraft 1\nconfig break=vote-not-persisted\nadd-nodes 9 voters=(1,2,3,4,5,6,7,8,9)\ncampaign 1\nprocess-ready 1\n")
	p.blur()
	p.key("P")
	small := evaluate[[]string](p, `(() => {
		const ground = document.querySelector(".node .ground"); // It has no outline, which Firefox would add to its width.
		const { width } = `+boxOf+`(ground), enlarged = width / ground.getBoundingClientRect().width; // Safari states letters in enlarged pixels, too.
		const scale = enlarged * width / ground.r.baseVal.value / 2;
		return [...document.querySelectorAll(".stage text, .summary *")].filter((e) => e.checkVisibility() && e.textContent !== "" &&
			parseFloat(getComputedStyle(e).fontSize) * (e instanceof SVGElement ? scale * e.getScreenCTM().a / ground.getScreenCTM().a : 1) < 16).map((e) => e.textContent);
	})()`)
	require.Empty(t, small)
	require.True(t, p.visible(testID("cluster-breaks")), "one of the texts is on the stage, next to the nodes")
}

func TestAClickerPlaysAnImprovisedCrashAndReturnsToTheLesson(t *testing.T) {
	t.Parallel()
	p := presentLesson(t, "a-write.1") // It doesn't ask for this crash.
	text, height := p.text("lesson-say"), p.box(".stage").at(0, 1).Y
	p.key(fmt.Sprint(uint64(p.leader().ID)))
	require.Equal(t, height, p.box(".stage").at(0, 1).Y, "the picture keeps its size")
	p.key("x")
	for p.exists("lesson-what-if") {
		p.key(kb.PageDown)
	}
	require.Len(t, p.texts(".node.leader"), 1)
	p.key(kb.PageDown)
	p.waitText("lesson-say", text)
}

func TestAClickerWorksAfterATypedWrite(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(1280, 720))
	p.callText("load", ledCluster)
	p.blur()
	p.key("P")
	p.request("y=2")
	p.key(kb.Enter)
	written := p.frame().Event
	p.keys(kb.PageDown)
	require.Greater(t, p.frame().Event, written)
	p.keys(kb.PageUp)
	require.Equal(t, written, p.frame().Event)
	p.request("y=2")
	p.keys(kb.ArrowLeft + "1")
	require.Equal(t, "y=12", evaluate[string](p, query(testID("request"))+".value"), "the field keeps the other keys")
}

func TestTheHourEndsWithThreeRings(t *testing.T) {
	t.Parallel()
	p := lessonAt(t, "snapshot.14", 1280, 720)
	p.blur()
	for !p.lessonEnds() {
		p.key(kb.PageDown)
	}
	p.press("course-ending")
	p.waitText("ending", "That was Raft.")
	require.Len(t, p.texts(".recaps .node-band"), 6)
	p.press("ending-course")
	p.waitText("course", "Raft in one hour")
}

// A presenter's clicker and the keys for slides go through a lesson.
func TestSlowTheKeysOfSlidesGoThroughALesson(t *testing.T) {
	t.Parallel()
	p := lessonAt(t, "first-election.1", 1280, 720)
	p.blur()
	for _, press := range []struct{ key, step string }{
		{kb.PageDown, "step 2 of"}, {kb.PageUp, "step 1 of"}, {kb.ArrowRight, "step 2 of"}, {kb.ArrowLeft, "step 1 of"}, {" ", "step 2 of"},
	} {
		p.keys(press.key)
		p.waitText("lesson-step", press.step)
	}
}

// Every node's log is completely visible, both while presenting and in a frame.
func TestSlowEveryLogIsVisibleWhenPresentedOrEmbedded(t *testing.T) {
	t.Parallel()
	const lesson = "figure-8-overwritten.3"
	room := lessonAt(t, lesson, 1280, 720)
	room.key("P")
	room.waitForLayout()
	frame := startPageAt(t, nil, "embed.html#lesson."+lesson, viewport(1000, 520), reducedMotion)
	frame.waitText("lesson-say", "S")
	frame.waitForLayout()
	for name, p := range map[string]*page{"room": room, "frame": frame} {
		seen := evaluate[cells](p, visibleCells)
		require.Equal(t, 5, seen.Rows, name)
		require.Empty(t, seen.Cut, name)
	}
	back := lessonAt(t, lesson, 1920, 1080)
	back.key("P")
	back.waitForLayout()
	require.GreaterOrEqual(t, evaluate[float64](back, "parseFloat(getComputedStyle("+query(testID("lesson-say"))+").fontSize)"), 27.0, "for the back row")
}

// The notes belong to one tab. A clicker works in whichever of the two windows the teacher clicked last.
func TestTheSpeakersWindowFollowsItsTabAndPassesKeysOn(t *testing.T) {
	t.Parallel()
	p := lessonAt(t, "first-election.1", 1280, 720)
	other := &page{p.NewSibling(t), t}
	other.Navigate(t, other.URL+"#lesson.a-write.1")
	other.waitText("lesson-step", "step 1 of")
	p.menu("notes")
	const notes = `open("", "glassraft-notes")`
	at := func(step string) {
		p.WaitUntil(t, notes+`.document.querySelector("#where")?.textContent.includes("The first election: `+step+`")`)
	}
	press := func(key string) {
		evaluate[bool](p, notes+`.document.dispatchEvent(new KeyboardEvent("keydown", { key: "`+key+`", code: "" }))`)
	}
	at("step 1 of")
	for _, row := range []struct{ key, step string }{
		{"PageDown", "step 2 of"}, {"PageUp", "step 1 of"}, {"ArrowRight", "step 2 of"}, {"ArrowLeft", "step 1 of"}, {" ", "step 2 of"},
	} {
		press(row.key)
		at(row.step)
	}
	require.Contains(t, other.text("lesson-step"), "step 1 of")

	p.reload()
	p.call("lessonNext()")
	at("step 3 of")

	p.openLesson("first-election.6")
	at("step 6 of")
	press("B")
	at("step 7 of")
}

func TestSlowAPresentedSentenceKeepsClearOfTheListsOfVoters(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(1024, 768))
	p.callText("load", ledCluster+"partition 2\npropose-conf-change 1 r2\nstabilize\n")
	p.blur()
	p.key("P")
	p.stepByEvents()
	p.stepUntil(func(frame) bool { return len(p.texts(".voter-lists")) > 0 && len(p.texts(".decision")) == 0 })
	require.LessOrEqual(t, p.box(".headline").at(1, 0).X, p.box(".voter-lists").X)
}

func TestSlowTheListsOfVotersOutlastTheCardThatTheyExplain(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(1366, 768))
	p.callText("load", ledCluster+"add-nodes 2\npropose-conf-change 1 r2 r3 v4 v5\n")
	p.pressUntil(func(f frame) bool { return len(f.Nodes[0].Membership.Outgoing) > 0 })
	p.clickNode(1)
	p.menu("isolate")
	p.pressUntil(func(frame) bool { return strings.Contains(p.text("stop-headline"), "wins term") })
	p.waitForLayout()
	require.True(t, p.visible(".voter-lists"))
	p.blur()
	p.key("P")
	p.waitForLayout()
	require.True(t, p.visible(".voter-lists"))
}

// Nobody scrolls a projector, so a long sentence, the card and a notice must all be in view at once.
func TestSlowAPresentedStopIsNeitherCutNorCovered(t *testing.T) {
	t.Parallel()
	for _, size := range [][2]int64{{1024, 768}, {1920, 1080}} {
		p := openPage(t, viewport(size[0], size[1]))
		p.callText("load", ledCluster+"propose 1 set x 2\nstabilize\n")
		p.blur()
		p.key("P")
		p.key(kb.ArrowLeft)
		p.press("propose")
		require.True(t, p.visible(".notices p"), "acting in the past has begun a branch")
		long := strings.Repeat("The longest sentences have 250 letters. ", 7)[:250]
		evaluate[string](p, query(".subject + p")+`.textContent = "`+long+`"`)
		p.waitForLayout()
		require.Empty(t, evaluate[[]string](p, `[...document.querySelectorAll(".words-column *")]
			.filter((e) => getComputedStyle(e).overflowY !== "visible" && e.clientHeight > 1)
			.filter((e) => e.scrollHeight > e.clientHeight + 1 || e.scrollWidth > e.clientWidth + 1).map((e) => e.textContent)`), size)
		require.LessOrEqual(t, p.box(".decision").at(0, 1).Y, p.box(".notices p").Y, size)
	}
}

func TestAReloadKeepsPresentationMode(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(1366, 768))
	p.callText("load", ledCluster)
	p.blur()
	for _, isPresenting := range []bool{true, false} {
		p.key("P")
		p.reload()
		require.Equal(t, isPresenting, evaluate[bool](p, `document.body.hasAttribute("data-present")`))
	}
}

func TestSlowPageDownInTheSpeakersWindowScrollsALongTextFirst(t *testing.T) {
	t.Parallel()
	long := strings.Repeat("\n  A node that hears from no leader for a while starts an election.", 30)
	packed, err := link.WrapLesson(script.MeaningsToday, "glassraft 1\nadd-nodes 3 voters=(1,2,3)\nsay Long."+long+"\nsay Short.\n")
	require.NoError(t, err)
	p := startPageAt(t, nil, "#"+packed.At(1), reducedMotion, viewport(1280, 720))
	p.waitText("lesson-say", "Long.")
	p.menu("notes")
	const notes = `open("", "glassraft-notes").document`
	p.WaitUntil(t, notes+`.querySelector("#where")?.textContent.includes("step 1 of")`)
	evaluate[bool](p, notes+`.dispatchEvent(new KeyboardEvent("keydown", { key: "PageDown", code: "" }))`)
	p.WaitUntil(t, query(".say")+".scrollTop > 0 || glassraft.lesson().step > 1")
	require.Equal(t, "step 1 of 2", p.text("lesson-step"))
}
