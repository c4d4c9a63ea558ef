package e2e_test

import (
	"crypto/sha256"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"
	"rsc.io/qr"

	"glassraft/tools/e2e"
	"glassraft/web"
)

// writeLesson writes a lesson in the editor and loads it.
func (p *page) writeLesson(title string) {
	p.t.Helper()
	p.menu("lesson-new")
	p.WaitUntil(p.t, "document.activeElement === "+query(testID("script-input")))
	text := quoted(p.t, strings.Replace(web.Template, "My lesson", title, 1))
	p.waitForDraw(func() {
		evaluate[any](p, `((field) => { field.value = `+text+`; field.dispatchEvent(new Event("input", { bubbles: true })); })(`+query(testID("script-input"))+`)`)
	})
	p.press("script-load")
	p.waitText("lesson-title", title)
}

// openShare opens the dialog Share, which a lesson has in its menu.
func (p *page) openShare() {
	p.t.Helper()
	if !p.exists("share") {
		p.press("menu.Menu")
	}
	p.click(`header [data-act="share"]`)
}

// shareLesson opens the Share dialog and returns the link to the lesson, without the page's address.
func (p *page) shareLesson() string {
	p.t.Helper()
	p.openShare()
	p.WaitUntil(p.t, query(testID("share-lesson"))+" !== null")
	fragment, ours := strings.CutPrefix(evaluate[string](p, query(testID("share-lesson"))+".value"), p.URL)
	require.True(p.t, ours)
	return fragment
}

func TestSlowTeacherSharesALesson(t *testing.T) {
	t.Parallel()
	const title = "Who leads <b>here</b>?"
	p := openPage(t, clipboard)
	p.writeLesson(title)
	p.press("lesson-next")
	p.waitText("lesson-step", "step 2 of 4")
	fragment := p.shareLesson()
	require.Equal(t, evaluate[string](p, query(testID("share-start"))+".value"), evaluate[string](p, "clip"), "Share copies the link to the start")
	evaluate[any](p, query(testID("save-lesson"))+".scrollIntoView()")
	at := p.box(testID("save-lesson")).at(0.5, 0.5)
	name, file := p.Download(t, func() { p.Click(t, at.X, at.Y) })
	require.Equal(t, "Who leads _b_here__b__.txt", name)
	require.Contains(t, string(file), "title "+title)

	student := startPageAt(t, nil, fragment, reducedMotion, viewport(390, 844))
	student.waitText("lesson-title", title)
	student.waitText("lesson-step", "step 2 of 4")
	student.waitText("lesson-question", "S1 has the shortest timeout. What will it do?")
	require.Equal(t, p.traceHash(), student.traceHash())
	require.False(t, student.exists("banner"))
	require.Equal(t, evaluate[string](p, "clip"), p.URL+evaluate[string](student, "location.hash"))
	student.nextStep()
	student.waitText("lesson-step", "step 3 of 4")
	student.reload()
	student.waitText("lesson-title", title)
	student.waitText("lesson-step", "step 3 of 4")
}

// The embed code shows the lesson in a frame on another page, at the same step.
func TestSlowTeacherEmbedsALesson(t *testing.T) {
	t.Parallel()
	code := ""
	post := func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "text/html; charset=utf-8")
		_, _ = w.Write([]byte(`<!doctype html><title>A post</title><link rel="icon" href="data:,"><p>A post.</p>` + code))
	}
	p := startPageAt(t, e2e.Overrides{"/post.html": post}, "#lesson.first-election.3", reducedMotion, clipboard)
	p.waitText("lesson-step", "step 3 of ")
	p.openShare()
	p.press("share-way-embed")
	p.clickOnly(testID("share-embed-copy"))
	p.WaitUntil(t, `clip.startsWith("<iframe")`)
	code = evaluate[string](p, "clip")
	require.Equal(t, code, evaluate[string](p, query(testID("share-embed"))+".value"))

	reader := p.NewSibling(t)
	reader.Resize(t, 800, 900, false)
	reader.Navigate(t, p.URL+"post.html")
	reader.WaitUntil(t, `frames[0]?.document.querySelector('[data-testid="lesson-step"]')?.textContent.startsWith("step 3 of ")`)
	require.True(t, e2e.Evaluate[bool](t, reader, `frames[0].document.querySelector('.lesson [data-act="lesson-continue"]').checkVisibility()`), "the lesson can continue there")
}

// The QR code contains the link. It is dark on white even if the page is dark, has the quiet zone that scanners need,
// and is as large as the page.
func TestQRCodeOfALink(t *testing.T) {
	t.Parallel()
	p := startPageAt(t, nil, "#lesson.first-election.3", reducedMotion, func(p *page) { p.EmulateMedia(p.t, "prefers-color-scheme", "dark") })
	p.openShare()
	p.press("share-way-code")
	path := query(testID("share-code") + " path")
	p.WaitUntil(t, path+`?.getAttribute("d")?.length > 0`)
	link := evaluate[string](p, query(testID("share-lesson"))+".value")
	want, err := qr.Encode(link, qr.L)
	require.NoError(t, err)
	require.Equal(t, fmt.Sprintf("-4 -4 %d %[1]d", want.Size+8), evaluate[string](p, path+`.ownerSVGElement.getAttribute("viewBox")`))
	for y := 0; y < want.Size; y += 3 { // Only every third row, because the browser has to check each module.
		var row strings.Builder
		for x := range want.Size + 8 {
			row.WriteString(map[bool]string{true: "#", false: " "}[want.Black(x-4, y)])
		}
		require.Equal(t, row.String(), evaluate[string](p, fmt.Sprintf(
			`Array.from({ length: %d }, (_, x) => %s.isPointInFill(new DOMPoint(x - 3.5, %d.5)) ? "#" : " ").join("")`, want.Size+8, path, y)))
	}
	colours := evaluate[[]string](p, `[getComputedStyle(`+path+`).fill, getComputedStyle(`+query(testID("share-code"))+`).backgroundColor]`)
	require.Equal(t, []string{"rgb(0, 0, 0)", "rgb(255, 255, 255)"}, colours)

	p.WaitUntil(t, fmt.Sprintf(`%s.getBoundingClientRect().height > 0.9 * Math.min(innerWidth, innerHeight)`, query(testID("share-code"))))
	p.press("share-code")
	require.False(t, p.exists("share-code"))
	require.True(t, p.visible(testID("share-lesson")), "the links are back")
}

// runWithALongLink returns a script whose values don't compress, so that a link to the script is long too.
func runWithALongLink() string {
	var script strings.Builder
	script.WriteString(ledCluster)
	for i := range 100 {
		fmt.Fprintf(&script, "propose 1 set x %.20x\nstabilize log-level=none\n", sha256.Sum256([]byte{byte(i)}))
	}
	return script.String()
}

// Some chat programs drop long links, so the page says what to do about that.
func TestSlowLongLinkComesWithAdvice(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.callText("load", threeNodes)
	require.Less(t, len(p.shareLink()), 2_000)
	require.False(t, p.exists("share-long"))
	p.press("dialog-close")

	p.callText("load", runWithALongLink())
	require.Greater(t, len(p.shareLink()), 2_000)
	require.Contains(t, p.text("share-long"), "Ask people to paste the link into the address bar, or send a file.")
	at := p.box(testID("share-save")).at(0.5, 0.5)
	name, _ := p.Download(t, func() { p.Click(t, at.X, at.Y) })
	require.Equal(t, "run.graft", withoutFigures(name))
}

// A QR code covers the page, but not the button that closes it. Escape closes it, too.
func TestSlowQRCodeCanBeClosed(t *testing.T) {
	t.Parallel()
	p := startPageAt(t, nil, "#lesson.02a-first-election.3", reducedMotion, viewport(1280, 720))
	for name, closes := range map[string]func(){
		"button": func() { p.press("dialog-close") },
		"Escape": func() { p.key(kb.Escape) },
	} {
		p.openShare()
		p.press("share-way-code")
		p.WaitUntil(t, query(testID("share-code")+" path")+" !== null")
		code, button := p.box(testID("share-code")), p.box(testID("dialog-close"))
		require.GreaterOrEqual(t, button.X, code.X+code.Width, "the button covers the code")
		require.LessOrEqual(t, button.X+button.Width, 1280.0, "the button is not on the page")
		closes()
		p.WaitUntil(t, `!document.querySelector("dialog").open`)
		require.False(t, p.exists("dialog-close"), name)
	}
}

// If a code would be too dense for phones, the page says so and shows only the link.
func TestSlowLongLinkHasNoQRCode(t *testing.T) {
	t.Parallel()
	p := openPage(t, clipboard)
	p.callText("load", runWithALongLink())
	p.openShare()
	p.press("share-way-code")
	require.Contains(t, p.text("share.code.long"), "too dense")
	require.True(t, p.visible(testID("share-link")))
	require.False(t, p.exists("share-code"))
}
