package e2e_test

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/e2e"
	"glassraft/web"
)

// clipboard gives the page a fake clipboard. A copy waits until the test calls settle, and then succeeds or fails.
func clipboard(p *page) {
	p.Preload(p.t, `Object.defineProperty(navigator, "clipboard", { value: {
		writeText(text) { globalThis.clip = text; return new Promise((resolve, reject) => { globalThis.settle = (ok) => ok ? resolve() : reject(new Error("no")); }); },
	} });`)
}

// shareLink opens the Share dialog and returns the link to the run.
func (p *page) shareLink() string {
	p.t.Helper()
	p.openShare()
	p.WaitUntil(p.t, query(testID("share-link"))+" !== null")
	return evaluate[string](p, query(testID("share-link"))+".value")
}

func TestLinkOpensInAFreshBrowser(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.callText("load", threeNodes)
	p.call("step(80)")
	p.call("back(9)")
	p.callText("do", "campaign 2")
	p.call("back(2)")
	was, script := p.position(), evaluate[string](p, "glassraft.script()")
	link := p.shareLink()
	require.True(t, strings.HasPrefix(link, p.URL+"#run4."), link)

	_, fragment, _ := strings.Cut(link, "#")
	q := startPageAt(t, nil, "#"+fragment[:60]+"%0D%0A"+fragment[60:]+").")
	require.Equal(t, was, q.position())
	require.Equal(t, script, evaluate[string](q, "glassraft.script()"))
	require.Equal(t, "#play", evaluate[string](q, "location.hash"), "a reload must restore later changes, not the link")
	q.call("step(3)")
	since := q.position()
	require.NotEqual(t, was, since)
	q.reload()
	require.Equal(t, since, q.position())
	require.Contains(t, q.text("banner-text"), "Your run is back")
}

func TestSlowLinkDoesNotDestroyTheRun(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.callText("load", threeNodes)
	p.call("step(20)")
	link := p.shareLink()
	p.press("dialog-close")
	linked := p.position()
	p.call("step(20)")
	was := p.position()
	evaluate[any](p, "location.href = "+quoted(t, link))
	p.WaitUntil(t, query(testID("banner"))+" !== null")
	require.Equal(t, linked.hash, p.position().hash)
	p.press("banner-open-kept")
	p.WaitUntil(t, `document.querySelector('[data-testid="banner-start-anew"]') !== null`)
	require.Equal(t, was, p.position())
}

func TestSlowLinkIsCopiedOnlyWhereItSaysSo(t *testing.T) {
	t.Parallel()
	p := openPage(t, clipboard)
	p.call("step(20)")
	link := p.shareLink()
	require.Equal(t, link, evaluate[string](p, "clip"))
	require.Empty(t, p.text("share-state"), "the result is not known yet")
	require.True(t, evaluate[bool](p, `((field) => field.selectionStart === 0 && field.selectionEnd === field.value.length)(`+query(testID("share-link"))+`)`))
	p.waitForDraw(func() { evaluate[any](p, "settle(false)") })
	require.Contains(t, p.text("share-state"), "blocked copying")
	p.press("share-copy")
	require.Empty(t, p.text("share-state"))
	p.waitForDraw(func() { evaluate[any](p, "settle(true)") })
	require.Equal(t, "Copied: Link to the run", p.text("share-state"))
}

// The page treats the content of a link only as text. If it can't open a link, it says so in one sentence and shows the
// usual cluster.
func TestSlowHostileLinksAreAnsweredBySentences(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct{ fragment, want string }{
		"script":       {"run1.<script>globalThis.ran=1</script><img src=x onerror=globalThis.ran=1>", "This link cannot be opened: it was damaged on its way"},
		"oversize":     {"run1.200000." + strings.Repeat("A", 200_000), "This link cannot be opened: it has 200012 characters"},
		"cut short":    {"run1.900." + strings.Repeat("A", 300), "This link cannot be opened: it has been cut short (300 of 900 characters are left)"},
		"wrong":        {"run1.12.AAAAAAAAAAAA", "This link cannot be opened: it was damaged on its way"},
		"lesson":       {"lesson.<script>globalThis.ran=1</script><img src=x onerror=globalThis.ran=1>", "This link cannot be opened: there is no lesson of this name here."},
		"another time": {"run7.4.AAAA", "This link cannot be opened: it was made by another version of Glassraft"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := startPageAt(t, nil, "#"+row.fragment)
			p.call("pause()")
			require.Contains(t, p.text("banner-text"), row.want)
			require.False(t, p.exists("error"), "the page says it only once")
			require.Len(t, p.frame().Nodes, 5)
			require.True(t, evaluate[bool](p, `globalThis.ran === undefined`))
			require.Zero(t, evaluate[int](p, `document.querySelectorAll("main img, main script").length`))
			require.Equal(t, "#play", evaluate[string](p, "location.hash"))
			p.press("banner-dismiss")
			require.False(t, p.exists("banner"))
			p.stepByEvents()
			event := p.frame().Event
			p.press("next")
			require.Greater(t, p.frame().Event, event, "the page keeps working")
		})
	}
}

// A link opens the step that it names. If that step no longer exists, the link opens the nearest one, and the page says
// so.
func TestSlowLinkToAStepOutlivesIt(t *testing.T) {
	t.Parallel()
	lesson := web.Lessons()[0]
	lesson.Text = strings.Replace(web.Template, "\nask ", "\nstep the-bet\nask ", 1)
	list, err := json.Marshal([]web.Lesson{lesson})
	require.NoError(t, err)
	overrides := e2e.Overrides{"/" + web.LessonsIndex: func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(list) }}
	for link, want := range map[string]struct{ step, note string }{
		"the-bet":  {"step 2 of 4", ""},
		"the-vote": {"step 1 of 4", "This lesson has no step “the-vote”. This is its first one."},
		"9":        {"step 4 of 4", "This lesson has no step “9”. This is its last one, step 4."},
	} {
		t.Run(link, func(t *testing.T) {
			t.Parallel()
			p := startPageAt(t, overrides, "#lesson."+lesson.Name+"."+link, reducedMotion)
			p.waitText("lesson-step", want.step)
			require.Equal(t, want.note != "", p.exists("banner"))
			if want.note != "" {
				require.Equal(t, want.note, p.text("banner-text"))
			}
		})
	}
}

func TestSlowALinkToAStepThatIsGoneSaysSo(t *testing.T) {
	t.Parallel()
	p := lessonAt(t, "prevote.9", 1280, 720)
	p.waitText("banner-text", "This lesson has changed since the link was made. This is its nearest step.")
}
