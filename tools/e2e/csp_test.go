package e2e_test

import (
	"bytes"
	"net/http"
	"os"
	"path/filepath"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"glassraft/tools/e2e"
)

// violations is JavaScript that records what the page's Content-Security-Policy blocks.
const violations = `
	globalThis.violations = [];
	addEventListener("securitypolicyviolation", (event) => violations.push(event.effectiveDirective));`

func TestSlowPolicyIsNeverViolated(t *testing.T) {
	t.Parallel()
	p := openAnimatedPage(t, func(p *page) { p.Preload(t, violations) })
	p.call("step(60)")
	p.stepUntil(hasLeader)
	p.clickNode(p.leader().ID)
	p.key(kb.ArrowRight)
	p.key("?")
	require.Empty(t, evaluate[[]string](p, "violations"))
}

// Even if foreign content gets into the page, the policy keeps it from running, loading or sending anything.
func TestPolicyRefuses(t *testing.T) {
	t.Parallel()
	element := func(tag, set string) string {
		return `const e = document.createElement("` + tag + `"); ` + set + `; document.body.append(e);`
	}
	tests := []struct{ name, attempt, directive string }{
		{"an inline script", element("script", `e.append("ran = true")`), "require-trusted-types-for"},
		{"an inline script as text", element("script", `e.textContent = "ran = true"`), "require-trusted-types-for"},
		{"a script from elsewhere", element("script", `e.setAttribute("src", "data:text/javascript,ran=true")`), ""},
		{"a handler", element("button", `e.setAttribute("onclick", "ran = true"); e.click()`), ""},
		{"HTML from text", `document.body.innerHTML = "<p>x</p>"; ran = true;`, "require-trusted-types-for"},
		{"eval", `eval("ran = true")`, ""},
		{"a function from text", `new Function("ran = true")()`, ""},
		{"a timer from text", `setTimeout("ran = true")`, ""},
		{"a worker from text", `new Worker(URL.createObjectURL(new Blob(["0"]))); ran = true;`, "require-trusted-types-for"},
		{"another policy", `trustedTypes.createPolicy("other", {}); ran = true;`, "trusted-types"},
		{"the same policy again", `trustedTypes.createPolicy("glassraft", { createScriptURL: (url) => url }); ran = true;`, "trusted-types"},
		{"an inline style", element("style", `e.append("body { outline: 1px solid red }")`), "style-src-elem"},
		{"a style attribute", element("p", `e.setAttribute("style", "color: red")`), "style-src-attr"},
		{"a frame", element("iframe", `e.src = "about:blank#x"; e.src = location.origin + "/index.html"`), "frame-src"},
		{"an object", element("object", `e.data = "icon.svg"`), ""},
		{"a picture from elsewhere", element("img", `e.src = "http://127.0.0.1:9/x.png"`), "img-src"},
		{"a request elsewhere", `fetch("http://127.0.0.1:9/").then(() => { ran = true; }, () => {});`, "connect-src"},
		{"a form", element("form", `e.action = "/x"`) + `e.submit();`, "form-action"},
		{"another base", `const e = document.createElement("base"); e.href = "http://127.0.0.1:9/"; document.head.append(e);`, "base-uri"},
	}
	harness, err := startOnce()
	require.NoError(t, err)
	tab := harness.NewTab(t, withoutProgram(t))
	tab.Preload(t, violations+"globalThis.ran = false;")
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			tab.Navigate(t, tab.URL)
			e2e.Evaluate[any](t, tab, `new Promise((resolve) => setTimeout(() => {
				try { `+test.attempt+` } catch { } finally { resolve(); }
			}))`) // Run it from a timer, because code from the debugger may use eval.
			if test.directive == "" {
				tab.WaitUntil(t, "violations.length > 0")
			} else { // This violation need not be the first.
				tab.WaitUntil(t, "violations.includes("+quoted(t, test.directive)+")")
			}
			require.False(t, e2e.Evaluate[bool](t, tab, "ran"))
			require.Equal(t, "none", e2e.Evaluate[string](t, tab, "getComputedStyle(document.body).outlineStyle"))
		})
	}
}

// The page's only policy for trusted types accepts the page's own workers, and nothing else.
func TestSlowPolicyKnowsTheWorkers(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	require.Equal(t, "offline.js", evaluate[string](p, `String(glassraftHost.workerURL("offline"))`))
	for _, name := range []string{"", "other", "offline.js", "https://example.org/x.js", "constructor", "module"} {
		require.Contains(t, evaluate[string](p, `(() => { try { return String(glassraftHost.workerURL(`+quoted(t, name)+`)); } catch (error) { return error.message; } })()`),
			"no worker of this page", name)
	}
}

// The policy also blocks inline code in the HTML that the server sends.
func TestSlowPolicyRefusesWhatIsWrittenInline(t *testing.T) {
	t.Parallel()
	harness, err := startOnce()
	require.NoError(t, err)
	index, err := os.ReadFile(filepath.Join(harness.Dir, "index.html"))
	require.NoError(t, err)
	tab := harness.NewTab(t, e2e.Overrides{"/": func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "text/html")
		_, _ = w.Write(append(bytes.Clone(index), []byte(`<script>ran = true;</script><style>body { outline: 1px solid red }</style>
			<p style="color: red" id="p"><img src="icon.svg" onload="ran = true" onerror="ran = true">`)...))
	}})
	tab.Preload(t, violations+"globalThis.ran = false;")
	tab.Navigate(t, tab.URL)
	tab.WaitReady(t)
	tab.WaitUntil(t, `["script-src-elem", "style-src-elem", "style-src-attr", "script-src-attr"].every((directive) => violations.includes(directive))`)
	require.False(t, e2e.Evaluate[bool](t, tab, "ran"))
	require.Equal(t, "none", e2e.Evaluate[string](t, tab, "getComputedStyle(document.body).outlineStyle"))
}
