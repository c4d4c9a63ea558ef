package e2e_test

import "testing"

func TestAScrollMarginDoesNotHideTheFocus(t *testing.T) {
	t.Parallel()
	const setup = `
		document.body.innerHTML = '<main><input id="field"></main>';
		const { keepFocus, moveFocus } = load("focus.js");
		$("main").style.padding = "300vh 0";
		const reveal = (margin, from) => {
			$("#field").style.scrollMargin = margin;
			scrollTo(0, from);
			moveFocus($("#field"));
			keepFocus();
			const { top, bottom } = $("#field").getBoundingClientRect();
			log(top > -1 && bottom < innerHeight + 1);
		};`
	runModuleTests(t, setup, []moduleTest{
		{"below the window", `reveal("100vh 0", 0)`, "true"},
		{"above the window", `reveal("100vh 0", 1e6)`, "true"},
	})
}
