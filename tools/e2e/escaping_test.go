package e2e_test

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestSlowHostileTextStaysText(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	evaluate[any](p, `(() => {
		globalThis.alarms = [];
		document.addEventListener("securitypolicyviolation", (event) => alarms.push(event.violatedDirective));
		globalThis.alert = () => alarms.push("alert");
	})()`)
	for _, row := range []struct {
		hostile  string
		readable bool // by the key-value machine
	}{
		{`set x <img src=x onerror=alert(1)>`, false},
		{`set x <script>alert(1)</script>`, true},
		{`set x "><svg onload=alert(1)>`, false},
		{`set x javascript:alert(1)`, true},
		{`<iframe srcdoc="<script>alert(1)</script>">`, false},
	} {
		hostile := row.hostile
		p.callText("load", threeNodes)
		p.call("step(12)")
		p.stepUntil(hasLeader)
		count := evaluate[int](p, `document.querySelectorAll("img, script, iframe, svg:not(.line-icon)").length`)
		p.request(hostile)
		p.press("propose")
		if !row.readable {
			require.NotEmpty(t, p.text("request-error"), "the page says that the key-value machine can't read it")
			p.callText("do", fmt.Sprintf("propose %d %s", p.leader().ID, hostile)) // the engine replicates any text
		}
		p.call("step(20)")
		p.stepUntil(func(f frame) bool { n, _ := f.Leader(); return n.Log.Last().Index == 2 && n.Applied == 2 })
		leader := p.leader()
		require.Equal(t, hostile, leader.Log.Entries[1].Text)
		cell := "log." + strconv.Itoa(int(leader.ID)) + ".2"
		require.Contains(t, p.attribute(cell, "aria-label"), hostile)
		p.clickNode(leader.ID)
		require.Equal(t, count, evaluate[int](p, `document.querySelectorAll("img, script, iframe, svg:not(.line-icon)").length`))
		require.Zero(t, evaluate[int](p, `document.querySelectorAll("[onerror], [onload], [srcdoc]").length`))
	}
	message := evaluate[string](p, `(() => { try { glassraft.do("<img src=x onerror=alert(1)>"); } catch (error) { return error.message; } })()`)
	require.Contains(t, message, "<img")
	p.waitForLayout()
	require.Empty(t, evaluate[[]string](p, "alarms"))
}

func TestSlowHostileTextIsSeenAsItIs(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.callText("load", threeNodes+"propose 1 set x <b>bold</b>\n")
	require.Contains(t, p.text("stop-headline"), "<b>bold</b>")
	require.Zero(t, evaluate[int](p, `[...document.querySelectorAll(".said *")].filter((e) => e.textContent === "bold").length`))
}

func TestSlowPageContactsNoOtherHost(t *testing.T) {
	t.Parallel()
	var requests func() []string
	p := openPage(t, func(p *page) { requests = p.WatchRequests(t) })
	p.call("step(50)")
	p.key("?")
	p.waitForLayout()
	addresses := requests()
	require.NotEmpty(t, addresses)
	for _, address := range addresses {
		require.True(t, strings.HasPrefix(address, p.URL), address)
	}
}
