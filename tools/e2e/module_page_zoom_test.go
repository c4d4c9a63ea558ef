package e2e_test

import "testing"

func TestAZoomedPageIsMarked(t *testing.T) {
	t.Parallel()
	const setup = `
		const visualViewport = new EventTarget();
		const zoomed = () => log(document.documentElement.hasAttribute("data-zoomed"));
		const start = (scale) => { visualViewport.scale = scale; load("page-zoom.js", { visualViewport }); zoomed(); };
		const pinch = (scale) => { visualViewport.scale = scale; fire(visualViewport, "resize"); zoomed(); };`
	runModuleTests(t, setup, []moduleTest{
		{"in and out", `start(1); pinch(2); pinch(1)`, "false | true | false"},
		{"from the start", `start(2)`, "true"},
		{"not after a rounding error", `start(1.0001)`, "false"},
	})
}
