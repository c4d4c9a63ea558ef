package e2e_test

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"glassraft/core"
)

func TestSlowNewClusterWithOptions(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	for _, row := range []struct {
		name   string
		fields []field
		config string // in the script
		holds  func(f frame) bool
	}{
		{"seven nodes", []field{{"nodes", "7"}}, "", func(f frame) bool { return len(f.Nodes) == 7 }},
		{"times", []field{{"timeout-min", "400"}, {"latency-min", "2.5"}}, "latency-min-us=2500 election-tick=400 election-tick-top=799", nil},
		{"a seed", []field{{"more", "seed=4711"}}, "seed=4711", nil},
		{"PreVote", []field{{"prevote", "true"}}, "prevote=true", nil},
		{"CheckQuorum", []field{{"checkquorum", "true"}}, "checkquorum=true", nil},
		{"reads on the lease", []field{{"checkquorum", "true"}, {"more", "read-only=lease-based"}}, "read-only=lease-based", func(f frame) bool { return f.Nodes[0].LeaseReads }},
		{"more", []field{{"more", "election-tick=100 loss=5%"}}, "election-tick=100", nil},
		{"etcd", []field{{"etcd", "true"}, {"more", "seed=3"}}, "heartbeat-tick=100 prevote=true", nil},
	} {
		t.Run(row.name, func(t *testing.T) {
			p := p.in(t)
			p.callText("load", threeNodes)
			p.menu("new")
			p.submit(row.fields...)
			require.False(t, p.exists("dialog"))
			f := p.frame()
			require.Equal(t, 1, f.Event)
			require.True(t, row.holds == nil || row.holds(f))
			require.Contains(t, evaluate[string](p, "glassraft.script()"), row.config)
			p.stepUntil(hasLeader)
		})
	}
}

// An invalid value gets an error next to its field, and the run does not change.
func TestSlowWrongInputIsAnsweredBesideItsField(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.callText("load", ledCluster)
	before := p.traceHash()
	for _, row := range []struct {
		id, field, text, error string
	}{
		// This dialog keeps its values and shows the first problem, so its fields come last to first.
		{"new", "more", "speed=9", "speed"},
		{"new", "latency-max", "5", "as long as the first, 10 ms"},
		{"new", "timeout-min", "soon", "Election timeout, in ms: expected a number"},
		{"propose-key", "times", "201", `from 1 to 200, but got "201"`},
		{"propose-key", "key", " ", "empty"},
		{"hostility", "count", "many", "many"},
		{"hostility", "loss", "120%", "120%"},
		{"clock", "speed", "5000%", "5000%"},
		{"disk", "speed", "slow", "slow"},
		{"timeout", "ticks", "-3", "-3"},
		{"change-members", "changes", "x9", "x9"},
		{"partition", "groups", "1 | 1,2", ""},
		{"partition", "groups", "9", "9"},
		{"link", "loss", "101%", "101%"},
		{"hostility", "for", "never", "never"},
	} {
		t.Run(row.id+" "+row.field+" "+row.text, func(t *testing.T) {
			p := p.in(t)
			p.menu(row.id)
			if row.field == "for" {
				p.press("level.rough")
			}
			p.submit(field{row.field, row.text})
			p.requireWrong(row.field, row.error)
			require.NotEmpty(t, p.text("dialog-error"))
			require.Equal(t, before, p.traceHash())
			p.key(kb.Escape)
			require.False(t, p.exists("dialog"))
		})
	}
}

func TestSlowPalette(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.callText("load", ledCluster)
	p.blur()
	open := func() {
		p.waitForDraw(func() { p.keys("k", chromedp.KeyModifiers(kb.ModifierCtrl)) })
		p.WaitUntil(t, `document.activeElement?.dataset.testid === "palette-query"`)
	}
	typed := func(text string) {
		p.waitForDraw(func() { p.keys(text) })
		p.WaitUntil(t, query(testID("palette-query"))+".value === "+quoted(t, text))
		p.waitForLayout()
	}
	matches := func() []string {
		return evaluate[[]string](p, `[...document.querySelectorAll('[data-testid="match"]')].map((m) => m.textContent)`)
	}

	open()
	typed("cut the power")
	require.Len(t, matches(), 1)
	p.key(kb.Enter)
	require.False(t, p.exists("palette"))
	require.Equal(t, "power-cut", p.lastLine())

	open()
	typed("restart")
	require.Greater(t, len(matches()), 1)
	require.Equal(t, "true", evaluate[string](p, query("#palette-0")+".ariaSelected"))
	p.key(kb.ArrowDown)
	require.Equal(t, "true", evaluate[string](p, query("#palette-1")+".ariaSelected"))
	require.Equal(t, "palette-1", p.attribute("palette-query", "aria-activedescendant"))
	p.key(kb.ArrowUp)
	p.click("#palette-1")
	require.Equal(t, "restart 3", p.lastLine(), "restart all that are down")

	open()
	typed("crash 2 how=clean")
	p.key(kb.Enter)
	require.Equal(t, "crash 2 how=clean", p.lastLine(), "a command of the script language")

	open()
	before := p.traceHash()
	typed("crash 9")
	p.key(kb.Enter)
	require.True(t, p.exists("palette"))
	require.Contains(t, p.text("dialog-error"), "S9")
	require.Equal(t, before, p.traceHash())
	p.key(kb.Escape)

	open()
	typed("<b>nothing</b>")
	require.Empty(t, matches())
	p.key(kb.Enter)
	require.NotEmpty(t, p.text("dialog-error"))
	p.key(kb.Escape)
	require.False(t, p.exists("palette"))

	open()
	typed("partition")
	p.key(kb.Enter)
	require.True(t, p.exists("field.groups"), "an action with fields opens its dialog")
	p.key(kb.Escape)
}

func TestSlowDialogContents(t *testing.T) {
	t.Parallel()
	p := openPage(t)

	p.run("help lists every key", func(t *testing.T, p *page) {
		p.menu("help")
		keys := evaluate[[]string](p, `[...document.querySelectorAll(".keys dt")].map((k) => k.textContent)`)
		for _, key := range []string{"Space", "Left", "Right", "Shift + Right", "Shift + Left", ".", "?", "Ctrl + K", "1 to 9", "Shift + P"} {
			require.Contains(t, keys, key)
		}
		require.Equal(t, len(keys), evaluate[int](p, `document.querySelectorAll(".keys dd").length`))
		require.True(t, evaluate[bool](p, `document.querySelector("dialog").open && document.querySelector("dialog").matches(":modal")`))
		p.press("dialog-close")
		require.False(t, p.exists("dialog"))
	})

	p.run("safety lists every property", func(t *testing.T, p *page) {
		p.callText("load", threeNodes)
		require.Contains(t, p.text("safety"), "hold")
		p.press("safety")
		names := evaluate[[]string](p, `[...document.querySelectorAll(".safety dt")].map((k) => k.textContent)`)
		require.Greater(t, len(names), 8)
		for _, name := range names {
			require.True(t, strings.HasPrefix(name, "✓ "), name)
		}
		for _, meaning := range evaluate[[]string](p, `[...document.querySelectorAll(".safety dd")].map((k) => k.textContent)`) {
			require.Greater(t, len(meaning), 20, "each has an explanation")
		}
		p.key(kb.Escape)
		require.False(t, p.exists("dialog"))
	})

	p.run("typing replaces the example of a dialog", func(t *testing.T, p *page) {
		p.menu("run-until")
		p.keys("leaders = 2")
		require.Equal(t, "leaders = 2", evaluate[string](p, query(testID("field.condition"))+".value"))
	})
}

// While a run plays, the weather brings faults by itself, and it stops at the time that was set.
func TestSlowWeather(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.callText("load", "glassraft 1\nconfig seed=1\nadd-nodes 5 voters=(1,2,3,4,5)\n")
	p.menu("hostility")
	p.press("level.cruel")
	require.False(t, evaluate[bool](p, query(testID("field.loss"))+".disabled"), "the faults add to the network settings")
	require.Contains(t, p.text("dialog"), "They add to the settings above")
	p.submit(field{"for", "20"})
	require.False(t, p.exists("dialog"))
	p.speed("10× real time")
	p.press("play")
	// The first faults come at 0 ms. To see that the weather continues, wait until time has passed and another fault
	// has come.
	p.WaitUntil(t, `/\nwait until(.|\n)*\n(crash|power-cut)/.test(glassraft.script())`)
	p.clickOnly(testID("play"))
	p.WaitUntil(t, "!glassraft.frame().playing")
	require.Empty(t, p.frame().Violations)
	require.Greater(t, p.frame().Now, 20*core.Millisecond)
}

func TestSlowLongDialogsOpenAtTheTop(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(1280, 480))
	for id, open := range map[string]func(string){"safety": p.press, "help": p.menu} {
		open(id)
		require.Greater(t, evaluate[int](p, query("dialog")+".scrollHeight"), 480, id)
		require.Zero(t, evaluate[float64](p, query("dialog")+".scrollTop"), id)
		if id == "help" {
			require.Contains(t, p.texts("dialog :is(h2, h3)")[0], "picture", "the legend comes first")
		}
		p.key(kb.Escape)
	}
}

// requireWrong checks that the open dialog shows an error next to a field, and that screen readers get it, too.
func (p *page) requireWrong(name, text string) {
	p.t.Helper()
	require.True(p.t, p.exists("dialog"), "the dialog stays open")
	require.Contains(p.t, p.text("dialog-error"), text)
	require.Equal(p.t, "alert", p.attribute("dialog-error", "role"))
	require.Equal(p.t, "true", p.attribute("field."+name, "aria-invalid"))
	require.Equal(p.t, evaluate[string](p, query(testID("dialog-error"))+".id"), p.attribute("field."+name, "aria-describedby"))
}
