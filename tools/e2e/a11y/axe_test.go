//go:build a11y

package a11y_test

import (
	"context"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"

	"glassraft/tools/e2e"
	"glassraft/web"
)

// axePath is where npm installs axe-core.
const axePath = "../../../web/node_modules/axe-core/axe.min.js"

type screen struct {
	name          string
	width, height int64
	mobile        bool
}

// screens are a wide window and a phone; sizes are in CSS pixels.
var screens = []screen{
	{"wide", 1440, 900, false},
	{"phone", 390, 844, true},
}

// TestViewsMeetWCAG checks every view.
func TestViewsMeetWCAG(t *testing.T) {
	axe, harness := begin(t)
	for _, screen := range screens {
		for _, scheme := range []string{"light", "dark"} {
			t.Run(screen.name+"/"+scheme, func(t *testing.T) {
				t.Parallel()
				tab := open(t, harness, screen, scheme)
				for i, v := range views {
					t.Run(v.name, func(t *testing.T) {
						if i > 0 && (v.path != "" || views[i-1].path != "") {
							// The page saves its state when it is left, so clear the
							// storage at an address where the page doesn't run.
							tab.DoChromedp(t, chromedp.Navigate(tab.URL+"scripts/index.json"))
							e2e.Evaluate[any](t, tab, "localStorage.clear(), sessionStorage.clear()")
							tab.DoChromedp(t, chromedp.Navigate(tab.URL+strings.TrimPrefix(v.path, fresh)))
						}
						e2e.Evaluate[bool](t, tab, inPage(v.seen()))
						judge(t, tab, axe)
					})
				}
			})
		}
	}
}

// TestLessonsMeetWCAG checks a step near the beginning of every lesson, in a wide light
// window and on a dark phone.
func TestLessonsMeetWCAG(t *testing.T) {
	axe, harness := begin(t)
	for i, scheme := range []string{"light", "dark"} {
		t.Run(screens[i].name+"/"+scheme, func(t *testing.T) {
			t.Parallel()
			tab := open(t, harness, screens[i], scheme)
			for _, lesson := range web.Lessons() {
				t.Run(lesson.Name, func(t *testing.T) {
					e2e.Evaluate[bool](t, tab, inPage(fmt.Sprintf(
						`location.hash = "lesson.%s.3"; await seen("lesson-title", %q); await seen("lesson-step", "step ");`, lesson.Name, lesson.Title)))
					judge(t, tab, axe)
				})
			}
		})
	}
}

// TestSpeakerNotesMeetWCAG checks the window with the speaker's notes while
// another window shows the lesson.
func TestSpeakerNotesMeetWCAG(t *testing.T) {
	axe, harness := begin(t)
	for _, screen := range screens {
		for _, scheme := range []string{"light", "dark"} {
			t.Run(screen.name+"/"+scheme, func(t *testing.T) {
				t.Parallel()
				projector := open(t, harness, screen, scheme)
				e2e.Evaluate[bool](t, projector, inPage(`location.hash = "lesson.one-copy.3"; await seen("lesson-step", "step 3 of ");`))
				notes := projector.NewSibling(t)
				appear(t, notes, screen, scheme)
				notes.DoChromedp(t, chromedp.Navigate(notes.URL+"notes.html"))
				notes.WaitUntil(t, `document.querySelector('[data-testid="notes-where"]').textContent.includes("step 3 of ")`)
				judge(t, notes, axe)
			})
		}
	}
}

// begin returns the source of axe-core and a running harness.
func begin(t *testing.T) (axe string, harness *e2e.Harness) {
	t.Helper()
	text, err := os.ReadFile(axePath)
	require.NoError(t, err, "run make test-a11y, which installs it")
	harness, err = e2e.Start(context.Background())
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, harness.Close()) })
	return string(text), harness
}

// open opens the page in a new tab.
func open(t *testing.T, harness *e2e.Harness, on screen, scheme string) *e2e.Tab {
	t.Helper()
	tab := harness.NewTab(t, nil)
	appear(t, tab, on, scheme)
	tab.DoChromedp(t, chromedp.Navigate(tab.URL))
	return tab
}

// appear sets a tab's size and colour scheme.
func appear(t *testing.T, tab *e2e.Tab, on screen, scheme string) {
	t.Helper()
	tab.DoChromedp(t, chromedp.Func(func(ctx context.Context, target *chromedp.Target) error {
		_, err := cdp.Call(ctx, target, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{
			Features: []*emulation.MediaFeature{{Name: "prefers-color-scheme", Value: scheme}, {Name: "prefers-reduced-motion", Value: "reduce"}},
		})
		return err
	}))
	options := []chromedp.EmulateViewportOption{}
	if on.mobile {
		options = append(options, chromedp.EmulateMobile, chromedp.EmulateTouch)
	}
	tab.DoChromedp(t, chromedp.EmulateViewport(on.width, on.height, options...))
}

// judge requires that axe-core checked something and found no violations.
func judge(t *testing.T, tab *e2e.Tab, axe string) {
	t.Helper()
	found := e2e.Evaluate[struct {
		Passes     int      `json:"passes"`
		Violations []string `json:"violations"`
	}](t, tab, axe+`;(async () => {
		const result = await axe.run(document, { runOnly: { type: "tag", values: ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa"] } });
		const told = (v) => v.nodes.map((n) => v.id + ": " + n.html.slice(0, 160) + " " + n.failureSummary.replaceAll("\n", " "));
		return { passes: result.passes.length, violations: result.violations.flatMap(told) };
	})()`)
	require.Greater(t, found.Passes, 5, "axe-core has checked nothing") // Only 6 rules apply to the speaker's notes, which are plain text.
	require.Empty(t, found.Violations, strings.Join(found.Violations, "\n"))
}
