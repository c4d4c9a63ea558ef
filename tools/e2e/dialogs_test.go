package e2e_test

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"glassraft/core"
)

// Each menu opens and closes with the keyboard. A click elsewhere closes it, too.
func TestMenusOpenAndClose(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.callText("load", newLed)
	for _, menu := range []string{"Cluster", "Run", "View"} {
		t.Run(menu, func(t *testing.T) {
			p := p.in(t)
			id := "menu." + menu
			before := p.frameText()
			p.focus(testID(id))
			p.key(kb.Enter)
			require.True(t, p.exists("menu-list"))
			require.Equal(t, "true", p.attribute(id, "aria-expanded"))
			require.Equal(t, id, evaluate[string](p, "document.activeElement.dataset.testid"), "the focus stays")
			p.keys(kb.Tab)
			first := evaluate[string](p, `document.querySelector('[data-testid="menu-list"] button').dataset.testid`)
			require.Equal(t, first, evaluate[string](p, "document.activeElement.dataset.testid"), "Tab leads to its first action")
			p.key(kb.Escape)
			require.False(t, p.exists("menu-list"))
			require.Equal(t, "false", p.attribute(id, "aria-expanded"))

			p.press(id)
			require.True(t, p.exists("menu-list"))
			require.Equal(t, 1, p.count("menu-list"))
			p.click("header")
			require.False(t, p.exists("menu-list"), "a click elsewhere closes it")
			require.Equal(t, before, p.frameText())
		})
	}
	p.press("menu.Cluster")
	p.press("menu.View")
	require.Equal(t, 1, p.count("menu-list"), "only one is open")
	p.press("menu.View")
	require.Zero(t, p.count("menu-list"))
}

func TestNewClusterWithOptions(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	for _, row := range []struct {
		name   string
		fields []field
		config string // in the script
		so     func(f frame) bool
	}{
		{"seven nodes", []field{{"nodes", "7"}}, "", func(f frame) bool { return len(f.Nodes) == 7 }},
		{"learners", []field{{"nodes", "3"}, {"learners", "2"}}, "", func(f frame) bool { return f.Nodes[3].Standing == "learner" && f.Nodes[4].Standing == "learner" }},
		{"a seed", []field{{"seed", "4711"}}, "seed=4711", nil},
		{"PreVote", []field{{"prevote", "true"}}, "prevote=true", nil},
		{"CheckQuorum", []field{{"checkquorum", "true"}}, "checkquorum=true", nil},
		{"asynchronous storage writes", []field{{"async-storage-writes", "true"}}, "async-storage-writes=true", func(f frame) bool { return f.Nodes[0].Async }},
		{"reads on the lease", []field{{"checkquorum", "true"}, {"read-only", "lease-based"}}, "read-only=lease-based", func(f frame) bool { return f.Nodes[0].LeaseReads }},
		{"step down on removal", []field{{"step-down-on-removal", "true"}}, "step-down-on-removal=true", nil},
		{"inflight", []field{{"inflight", "2"}}, "inflight=2", nil},
		{"size of a message", []field{{"max-size-per-msg", "64"}}, "max-size-per-msg=64", nil},
		{"more", []field{{"more", "election-tick=100 loss=5%"}}, "election-tick=100", nil},
	} {
		t.Run(row.name, func(t *testing.T) {
			p := p.in(t)
			p.callText("load", newThree)
			p.menu("new")
			p.ask(row.fields...)
			require.False(t, p.exists("dialog"))
			f := p.frame()
			require.Equal(t, 1, f.Event)
			require.True(t, row.so == nil || row.so(f))
			require.Contains(t, evaluate[string](p, "glassraft.script()"), row.config)
			p.stepUntil(hasLeader)
		})
	}
}

// An invalid value gets an error next to its field, and the run does not change.
func TestWrongInputIsAnsweredBesideItsField(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.callText("load", newLed)
	before := p.traceHash()
	for _, row := range []struct {
		id, field, text, error string
	}{
		{"new", "nodes", "0", `"0" (legal: 1 to `},
		{"new", "nodes", "99999999999999999999", "legal: 1 to "},
		{"new", "nodes", "many", `"many" (legal: 1 to `},
		{"new", "learners", "-1", `"-1" (legal: 0 to `},
		{"new", "seed", "x", "x"},
		{"new", "read-only", "lease-based", ""},
		{"new", "inflight", "none", "none"},
		{"new", "more", "speed=9", "speed"},
		{"propose-key", "times", "201", `"201" (legal: 1 to 200)`},
		{"propose-key", "key", " ", "empty"},
		{"add-clients", "count", "0", "0"},
		{"add-clients", "reads", "120%", "120%"},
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
			if row.id == "hostility" {
				p.enter(field{"level", "rough"})
			}
			p.ask(field{row.field, row.text})
			p.requireWrong(row.field, row.error)
			require.NotEmpty(t, p.text("dialog-error"))
			require.Equal(t, before, p.traceHash())
			p.key(kb.Escape)
			require.False(t, p.exists("dialog"))
		})
	}
}

func TestPalette(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.callText("load", newLed)
	p.blur()
	open := func() {
		p.drawn(func() { p.keys("k", chromedp.KeyModifiers(kb.ModifierCtrl)) })
		p.WaitUntil(t, `document.activeElement?.dataset.testid === "palette-query"`)
	}
	typed := func(text string) {
		p.drawn(func() { p.keys(text) })
		p.WaitUntil(t, query(testID("palette-query"))+".value === "+quoted(t, text))
		p.pictures()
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

func TestHelpListsEveryKey(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.press("help")
	keys := evaluate[[]string](p, `[...document.querySelectorAll(".keys dt")].map((k) => k.textContent)`)
	for _, key := range []string{"Space", "Left", "Right", "Shift + Right", "Shift + Left", ".", "?", "Ctrl + K", "1 to 9", "Shift + P", "w"} {
		require.Contains(t, keys, key)
	}
	require.Equal(t, len(keys), evaluate[int](p, `document.querySelectorAll(".keys dd").length`))
	require.True(t, evaluate[bool](p, `document.querySelector("dialog").open && document.querySelector("dialog").matches(":modal")`))
	p.press("dialog-close")
	require.False(t, p.exists("dialog"))
}

func TestSafetyListsEveryProperty(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.callText("load", newThree)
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
}

func TestLookAtANodesOwnValue(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.callText("load", newLed)
	before := p.traceHash()
	for _, row := range []struct{ node, key, want string }{
		{"2", "x", "S2 has 1 for x"},
		{"3", "y", "S3 has nothing for y"},
	} {
		p.menu("read-local")
		p.ask(field{"node", row.node}, field{"key", row.key})
		require.Contains(t, p.text("notice"), row.want)
		require.Contains(t, p.text("notice"), "may be old")
		require.Equal(t, before, p.traceHash(), "a local read adds no event")
	}
}

// While a run plays, the weather brings faults by itself, and it stops at the time that was set.
func TestWeather(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.callText("load", "glassraft 1\nconfig seed=1\nadd-nodes 5 voters=(1,2,3,4,5)\n")
	p.menu("hostility")
	for _, f := range []field{{"level", "cruel"}, {"for", "20s"}, {"seed", "3"}, {"compact", "5"}} {
		p.enter(f)
	}
	p.waitText("dialog-line", "hostility cruel for=20000ms seed=3 compact-after=5")
	p.press("dialog-submit")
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

// A click on anything shows all its details in the inspector.
func TestInspector(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.callText("load", newLed+"add-clients 1 operations=3\npropose 1 set y 2\nprocess-ready 1\n")
	for _, row := range []struct {
		name, select_ string
		wants         []string
	}{
		{"a leader", testID("node.1") + " .body", []string{"S1: leader in term 1", "vote", "on disk", "configuration", "What it knows about the others", "Replicate", "match", "waiting"}},
		{"a follower", testID("node.2") + " .body", []string{"S2: follower in term 1", "leaderS1", "snapshotnone", "x"}},
		{"an entry", testID("log.index.2"), []string{"Index 2 on every node", "set x 1", "applied"}},
		{"a cell of the logs", testID("log.1.3"), []string{"Index 3 on every node", "set y 2", "not there"}},
		{"a message", testID("message") + " .hit", []string{"MsgApp from S1", "Entries:[1/3", "term", "sent"}},
	} {
		t.Run(row.name, func(t *testing.T) {
			p := p.in(t)
			p.click(row.select_)
			for _, want := range row.wants {
				require.Contains(t, p.text("inspector"), want)
			}
			p.key(kb.Escape)
		})
	}
	p.press("tab.inspector")
	p.press("client.c1")
	require.Contains(t, p.text("inspector"), "Client c1")
	require.Contains(t, p.text("inspector"), "operation")
}

// If a leader sends nothing more to a peer, the inspector says why, and what the leader is waiting for. Once that has
// arrived, the note disappears.
func TestInspectorSaysWhatAPausedPeerWaitsFor(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(1440, 900))
	for name, row := range map[string]struct{ script, want, release string }{
		"nobody answers": {
			newThree + "crash 3\ncampaign 1\nstabilize log-level=none\n",
			"S3Probe, nothing more is sent until it responds to the last message, or to a heartbeat", "restart 3",
		},
		"too much is under way": {
			"glassraft 1\nconfig seed=1 inflight=1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize log-level=none\npropose 1 set x 1\nprocess-ready 1\n",
			"S3Replicate, nothing more is sent until one of 1 messages is acknowledged", "run for 1ms",
		},
		"a snapshot": {
			newLed + "crash 3\npropose 1 set x 2\nstabilize log-level=none\nsnapshot 1\ncompact 1 3\nrestart 3\nrun until in-flight(MsgSnap) = 1 log-level=none\n",
			"S3Snapshot, nothing more is sent until the snapshot has arrived or failed", "run for 1ms",
		},
	} {
		t.Run(name, func(t *testing.T) {
			p := p.in(t)
			p.callText("load", row.script)
			p.clickNode(1)
			require.Contains(t, p.text("inspector"), row.want)
			p.callText("do", row.release)
			p.drawn(func() { p.callText("do", "run for 300ms") })
			require.Contains(t, p.text("inspector"), "S3Replicate")
			require.NotContains(t, p.text("inspector"), "nothing more is sent")
		})
	}
}
