//go:build slides

package e2e_test

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"
)

// revealPath is where npm installs reveal.js.
const revealPath = "../../web/node_modules/reveal.js"

// In reveal.js, the key for the next slide goes through the lesson first, and the one for the previous slide goes back through it.
func TestPlayerInSlides(t *testing.T) {
	t.Parallel()
	_, example := examplesOfPlayer(t)
	p := openHostPage(t, `<link rel="stylesheet" href="reveal.js/dist/reveal.css">
		<link rel="stylesheet" href="reveal.js/dist/theme/white.css">
		<div class="reveal"><div class="slides"><section>Before</section>`+example+`<section>After</section></div></div>
		<script src="reveal.js/dist/reveal.js"></script><script>Reveal.initialize({ transition: "none" });</script>`+eventRecorder, revealPath)
	slide := func() int { return evaluate[int](p, "Reveal.getIndices().h") }
	p.WaitUntil(t, `Reveal.isReady() && heard.at(-1) === "ready 1"`)
	require.Zero(t, slide())
	p.keys(kb.ArrowRight)
	p.WaitUntil(t, "Reveal.getIndices().h === 1")
	size := evaluate[[]float64](p, `[player.offsetWidth, player.offsetHeight]`)
	require.Equal(t, []float64{960, 700}, size, "the player is as large as the slide")
	slides := evaluate[[]float64](p, edgesOf(`document.querySelector(".slides")`))
	frameEdges := evaluate[[]float64](p, edgesOf(`player.shadowRoot.querySelector("iframe")`))
	require.InDeltaSlice(t, slides, frameEdges, 1, "the player's frame lies on the slide")

	leads := func() bool { return hasLeader(evaluate[frame](p, "shown().glassraft.frame()")) }
	require.False(t, leads())
	steps := evaluate[int](p, "player.place.steps")
	const optionsInView = `[...shown().document.querySelectorAll('[data-testid="lesson-option"]')]`
	played := 0
	for step := 2; step <= steps; step++ {
		p.keys(kb.ArrowRight)
		p.WaitUntil(t, fmt.Sprintf("player.place.step === %d ? %s.length === 0 : %[2]s.length > 0", step, optionsInView))
		for option := range evaluate[int](p, optionsInView+".length") {
			p.keys(kb.ArrowRight)
			p.WaitUntil(t, fmt.Sprintf(`%s[%d].ariaPressed === "true"`, optionsInView, option))
			played++
		}
		if evaluate[int](p, "player.place.step") < step {
			p.keys(kb.ArrowRight)
		}
		p.WaitUntil(t, fmt.Sprintf("player.place.step === %d", step))
		require.Equal(t, 1, slide())
	}
	require.True(t, leads())
	require.Positive(t, played, "the options of a try play, too")
	p.keys(kb.ArrowRight)
	p.WaitUntil(t, "Reveal.getIndices().h === 2")
	p.keys(kb.ArrowLeft)
	p.WaitUntil(t, "Reveal.getIndices().h === 1")
	for step := steps - 1; step > 0; step-- {
		p.keys(kb.ArrowLeft)
		p.WaitUntil(t, fmt.Sprintf("player.place.step === %d", step))
		require.Equal(t, 1, slide())
	}
	p.keys(kb.ArrowLeft)
	p.WaitUntil(t, "Reveal.getIndices().h === 0")
	require.Empty(t, p.ConsoleErrors())
}
