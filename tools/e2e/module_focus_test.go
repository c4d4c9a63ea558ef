package e2e_test

import "testing"

// focusSetup gives a page a link, and a heading with a drop-down list. arrive does what a patch to another place does, and elapse
// fires the timers.
const focusSetup = `
	document.body.innerHTML = '<a id="link" href="#">Play</a><main><h2 id="heading">Free play</h2><select></select><input id="field"></main>';
	const timers = new Map();
	let timerCount = 0;
	const { focusHeading, keepFocus, moveFocus, rememberFocus } = load("focus.js", {
		setTimeout: (run) => (timers.set(++timerCount, run), timerCount),
		clearTimeout: (timer) => timers.delete(timer),
	});
	const arrive = () => { rememberFocus(); focusHeading(); keepFocus(); };
	const elapse = () => timers.forEach((run) => run());
	const focused = () => log(document.activeElement.id || document.activeElement.localName);
	$("#link").focus();`

func TestTheHeadingGetsTheFocusAfterADropDownList(t *testing.T) {
	t.Parallel()
	runModuleTests(t, focusSetup, []moduleTest{
		{"at once without a list", `$("select").hidden = true; arrive(); focused()`, "heading"},
		{"after a delay with one", `arrive(); focused(); elapse(); focused()`, "body | heading"},
		{"no region gets it meanwhile", `$("#field").focus(); arrive(); focused()`, "body"},
		{
			"before the first key acts, and only once", `arrive(); log(fire(fakeWindow, "keydown")); focused();
			$("#heading").blur(); fire(fakeWindow, "keydown"); elapse(); focused()`, "true | heading | body",
		},
		{"not after a click", `arrive(); fire(fakeWindow, "pointerdown"); elapse(); focused()`, "body"},
		{"not once the focus has moved", `arrive(); $("#link").focus(); elapse(); focused()`, "link"},
		{"not while the reader types", `arrive(); $("#field").focus(); fire(fakeWindow, "keydown"); elapse(); focused()`, "field"},
		{"not in the next place", `arrive(); moveFocus($("#field")); focusHeading(); $("#field").blur(); elapse(); focused()`, "body"},
	})
}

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
