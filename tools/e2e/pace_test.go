package e2e_test

import (
	"fmt"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"
)

// While the run plays, Why keeps the last important sentence, however many heartbeats follow.
func TestWhyKeepsWhatMattersWhileItPlays(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(1440, 900))
	p.callText("load", newThree)
	p.speed("real time")
	p.call("play()")
	p.waitText("why", "is the leader for term 1")
	p.WaitUntil(t, fmt.Sprintf("glassraft.frame().event > %d", p.frame().Event+60))
	require.Contains(t, p.text("why"), "is the leader for term 1")
}

// evenly makes the page's clock advance by 10 ms per frame, however long the browser takes.
func evenly(p *page) {
	p.beforehand(`{
		const draw = requestAnimationFrame.bind(globalThis);
		let drawn = 0, now = 0;
		globalThis.requestAnimationFrame = (callback) => draw((at) => {
			if (at !== drawn) [drawn, now] = [at, now + 10];
			callback(now);
		});
	}`)
}

// passes returns how many virtual milliseconds pass in 20 frames.
func (p *page) passes() float64 {
	p.t.Helper()
	before := p.text("time")
	p.pictures()
	return number(p.t, p.text("time")) - number(p.t, before)
}

func number(t testing.TB, text string) float64 {
	t.Helper()
	n, err := strconv.ParseFloat(text, 64)
	require.NoError(t, err)
	return n
}

// Time passes faster while only heartbeats are in flight.
func TestHeartbeatsGoByFaster(t *testing.T) {
	t.Parallel()
	p := openPage(t, evenly)
	p.callText("load", newLed)
	p.speed("1/50 speed")
	p.press("play")
	quiet := p.passes()
	p.callText("do", "propose 1 set x 2")
	busy := p.passes()
	require.Positive(t, busy)
	require.Greater(t, quiet, 3*busy)
}
