//go:build a11y

package a11y_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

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

// TestViewsMeetWCAG checks every view, light and dark.
func TestViewsMeetWCAG(t *testing.T) {
	t.Parallel()
	for _, screen := range screens {
		t.Run(screen.name, func(t *testing.T) {
			t.Parallel()
			tab := openPage(t, screen, "light")
			for i, v := range views {
				t.Run(v.name, func(t *testing.T) {
					if i > 0 && (v.path != "" || views[i-1].path != "") {
						// The page saves its state when it is left, so clear the
						// storage at an address where the page doesn't run.
						tab.Navigate(t, tab.URL+"build.json")
						e2e.Evaluate[any](t, tab, "localStorage.clear(), sessionStorage.clear()")
						tab.Navigate(t, tab.URL+strings.TrimPrefix(v.path, fresh))
					}
					e2e.Evaluate[bool](t, tab, inPage(v.script()))
					auditBothSchemes(t, tab)
				})
			}
		})
	}
}

// TestLessonsMeetWCAG checks a step near the beginning of every lesson, in a wide light
// window and on a dark phone.
func TestLessonsMeetWCAG(t *testing.T) {
	t.Parallel()
	for i, scheme := range []string{"light", "dark"} {
		t.Run(screens[i].name+"/"+scheme, func(t *testing.T) {
			t.Parallel()
			tab := openPage(t, screens[i], scheme)
			for _, lesson := range web.Lessons() {
				t.Run(lesson.Name, func(t *testing.T) {
					e2e.Evaluate[bool](t, tab, inPage(fmt.Sprintf(
						`location.hash = "lesson.%s.3"; await seen("lesson-title", %q); await seen("lesson-step", "step ");`, lesson.Name, lesson.Title)))
					audit(t, tab, allRules)
				})
			}
		})
	}
}

// TestSpeakerNotesMeetWCAG checks the window with the speaker's notes, both without a tab and while
// another window shows the lesson.
func TestSpeakerNotesMeetWCAG(t *testing.T) {
	t.Parallel()
	for _, screen := range screens {
		t.Run(screen.name, func(t *testing.T) {
			notes := harness.NewTab(t, nil)
			emulate(t, notes, screen, "light")
			notes.Navigate(t, notes.URL+"notes.html")
			notes.WaitUntil(t, `!document.querySelector('[data-testid="notes-lost"]').hidden`)
			auditBothSchemes(t, notes)
			e2e.Evaluate[any](t, notes, `void (window.opener = open("index.html#lesson.one-copy.3", "", "width=900,height=700"))`)
			notes.WaitUntil(t, `document.querySelector('[data-testid="notes-where"]').textContent.includes("step 3 of ")`)
			auditBothSchemes(t, notes)
		})
	}
}

// TestManualMeetsWCAG checks pages of the manual with a picture, tables and code, while the search shows its results.
func TestManualMeetsWCAG(t *testing.T) {
	t.Parallel()
	for _, screen := range screens {
		t.Run(screen.name, func(t *testing.T) {
			tab := harness.NewTab(t, nil)
			emulate(t, tab, screen, "light")
			for _, page := range []string{"page.html", "scripts.html", "questions.html"} {
				tab.Navigate(t, tab.URL+page)
				e2e.Evaluate[bool](t, tab, `(field => (field.value = "gradebook", field.dispatchEvent(new Event("input"))))(document.querySelector("#search-field"))`)
				tab.WaitUntil(t, `!document.querySelector("#search-results").hidden`)
				auditBothSchemes(t, tab)
			}
		})
	}
}

// openPage opens the page in a new tab.
func openPage(t *testing.T, on screen, scheme string) *e2e.Tab {
	t.Helper()
	tab := harness.NewTab(t, nil)
	emulate(t, tab, on, scheme)
	tab.Navigate(t, tab.URL)
	return tab
}

// emulate sets a tab's size and colour scheme, and asks for reduced motion.
func emulate(t *testing.T, tab *e2e.Tab, on screen, scheme string) {
	t.Helper()
	tab.EmulateMedia(t, "prefers-color-scheme", scheme)
	tab.EmulateMedia(t, "prefers-reduced-motion", "reduce")
	tab.Resize(t, on.width, on.height, on.mobile)
}

// ruleSet is a selection of axe-core's rules.
type ruleSet struct {
	runOnly   string // axe-core's option, as JavaScript
	passesMin int    // With fewer rules that apply and pass, axe-core has not checked the page.
}

var (
	// Only 6 rules apply to the speaker's notes, which are plain text.
	allRules    = ruleSet{`{ type: "tag", values: ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa"] }`, 6}
	colourRules = ruleSet{`{ type: "rule", values: ["color-contrast", "link-in-text-block"] }`, 1}
)

// auditBothSchemes checks a light page with all rules. The dark scheme changes nothing but colours, so it only gets the rules
// that look at them.
func auditBothSchemes(t *testing.T, tab *e2e.Tab) {
	t.Helper()
	audit(t, tab, allRules)
	tab.EmulateMedia(t, "prefers-color-scheme", "dark")
	defer tab.EmulateMedia(t, "prefers-color-scheme", "light")
	tab.WaitUntil(t, `matchMedia("(prefers-color-scheme: dark)").matches && !document.getAnimations().some((a) => a.playState === "running")`)
	audit(t, tab, colourRules)
}

// audit requires that axe-core checks something and finds no violations.
func audit(t *testing.T, tab *e2e.Tab, rules ruleSet) {
	t.Helper()
	if !e2e.Evaluate[bool](t, tab, `"axe" in globalThis`) {
		source, err := os.ReadFile(axePath)
		require.NoError(t, err, "run make test-a11y, which installs it")
		e2e.Evaluate[bool](t, tab, string(source)+";true")
	}
	// With resultTypes, axe-core does not compute a selector for every element that passes.
	found := e2e.Evaluate[struct {
		Passes     int      `json:"passes"`
		Violations []string `json:"violations"`
	}](t, tab, `(async () => {
		const result = await axe.run(document, { runOnly: `+rules.runOnly+`, resultTypes: ["violations"] });
		const describe = (v) => v.nodes.map((n) => v.id + ": " + n.html.slice(0, 160) + " " + n.failureSummary.replaceAll("\n", " "));
		return { passes: result.passes.length, violations: result.violations.flatMap(describe) };
	})()`)
	require.GreaterOrEqual(t, found.Passes, rules.passesMin, "axe-core has checked nothing")
	require.Empty(t, found.Violations, strings.Join(found.Violations, "\n"))
}
