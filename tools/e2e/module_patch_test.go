package e2e_test

import "testing"

// patchSetup gives a page the regions "a", "b" and "dialog". An element that make creates has its key as its id.
const patchSetup = `
	document.body.innerHTML = '<div data-root="a" id="a"></div><p data-root="b" id="b" lang="en">text</p><dialog data-root="dialog"></dialog>';
	const { applyPatch } = load("patch.js");
	const patch = (...operations) => applyPatch(JSON.stringify(operations));
	const make = (key, parent, tag, ...attributes) => ["c", key, parent, tag, null, "", "id", key, ...attributes];
	const focused = () => log(document.activeElement.id || "no focus");`

func TestPatchSetsTextsValuesAndTheFocus(t *testing.T) {
	t.Parallel()
	runModuleTests(t, patchSetup, []moduleTest{
		{
			"a text node is used again, and an empty one removed", `const node = $("#b").firstChild; patch(["t", "b", "x"]); log(node.data);
			$("#b").append("y"); patch(["t", "b", "z"]); log($("#b").textContent); patch(["t", "b", ""]); log($("#b").firstChild)`, "x | z | null",
		},
		{
			"names are marked", `patch(["c", "k", "a", "p", null, "S1 or S10, S2", "data-names", "S1=who,S2=t2"]); log($("#a p").innerHTML);
			patch(["t", "k", "S2"]); log($("#a p").innerHTML); patch(["d", "k", "data-names"], ["t", "k", "S1"]); log($("#a p").innerHTML)`,
			`<span><b class="who">S1</b> or S10, <b class="t2">S2</b></span> | <span><b class="t2">S2</b></span> | <span>S1</span>`,
		},
		{
			"names in any language", `patch(["c", "k", "a", "p", null, "S1在任期 2当选，不是任期 20。Term 3", "data-names", "S1=who,任期 2=t2,term 3=t3,(=x"]); log($("#a span").innerHTML)`,
			`<b class="who">S1</b>在<b class="t2">任期 2</b>当选，不是任期 20。<b class="t3">Term 3</b>`,
		},
		{
			"a lesson's numbers stay with their names", `patch(make("column", "a", "div", "class", "lesson-column"), ["c", "k", "column", "p", null, "x = 5 at index 1"]);
			log($("#column p span").innerHTML); patch(["t", "k", "Nothing"]); log($("#column p").innerHTML)`,
			`<span class="unbroken">x = 5</span> at <span class="unbroken">index 1</span> | Nothing`,
		},
		{
			"a refused attribute stays refused", `for (const name of ["action", "srcdoc", "srcset", "srcset"]) try { patch(["a", "b", name, ""]); } catch { log(name); }`,
			"action | srcdoc | srcset | srcset",
		},
		{"a checkbox", `patch(make("k", "a", "input", "type", "checkbox")); for (const value of ["true", "false"]) { patch(["v", "k", value]); log($("#k").checked); }`, "true | false"},
		{"a value takes no focus", `patch(make("k", "a", "input"), ["v", "k", "abc"]); focused()`, "no focus"},
		{
			"a value with a caret", `patch(make("k", "a", "textarea", "data-caret", "1"), ["v", "k", "abc"]); focused(); log($("#k").selectionStart, $("#k").selectionEnd);
			$("#k").blur(); patch(["v", "k", "abc"]); focused()`, "k | 1 1 | no focus",
		},
		{"the focus is given once", `patch(make("k", "a", "button", "data-focus", "1")); focused(); $("#k").blur(); patch(); focused()`, "k | no focus"},
		{
			"the selection outlives a reset, once", `const fill = [make("k", "a", "input"), ["v", "k", "abcd"]]; patch(...fill); $("#k").focus(); $("#k").setSelectionRange(1, 3);
			patch(["e"], ...fill); focused(); log($("#k").selectionStart, $("#k").selectionEnd); $("#k").blur(); patch(); focused()`, "k | 1 3 | no focus",
		},
		{"the tab Source outlives a reset", `patch(make("source.k", "a", "p"), make("k", "a", "p")); patch(["e"]); patch(["t", "source.k", "x"]); log($("#a").innerHTML)`, `<p id="source.k">x</p>`},
		{"the focus of a button outlives a reset", `patch(make("k", "a", "button")); $("#k").focus(); patch(["e"], make("k", "a", "button")); focused()`, "k"},
		{
			"a reset restores what came first", `for (const change of [["t", "b", "x"], ["a", "b", "lang", "de"], ["d", "b", "lang"]]) {
				const { applyPatch } = load("patch.js");
				applyPatch(JSON.stringify([change, ["a", "b", "class", "c"], ["e"]]));
				log($("#b").textContent, $("#b").lang, $("#b").attributes.length);
			}`, "text en 3 | text en 3 | text en 3",
		},
		{
			"a dialog opens and closes", `for (const close of [["d", "dialog", "data-open"], ["e"]]) {
				patch(["a", "dialog", "data-open", ""], ["a", "b", "data-open", ""]); log($("dialog").matches(":modal")); patch(close); log($("dialog").matches("[open], :modal"));
			}`, "true | false | true | false",
		},
		{
			"a dialog outlives a reset", `const fill = [["a", "dialog", "data-open", ""], make("k", "dialog", "button"), make("l", "dialog", "input")];
			patch(...fill); $("#l").focus(); patch(["e"], ...fill); log($("dialog").matches("[open]:modal")); focused()`, "true | l",
		},
		{
			"a dialog that the user has closed stays closed", `patch(["a", "dialog", "data-open", ""]); $("dialog").close(); patch(["a", "dialog", "class", ""]); log($("dialog").open)`,
			"false",
		},
		{
			"the focus stays in a dialog", `patch(["a", "dialog", "data-open", "1"], make("k", "dialog", "button"), make("l", "dialog", "button")); $("#l").focus();
			patch(); focused(); patch(["r", "k"], ["r", "l"], make("m", "dialog", "input"), ["a", "dialog", "data-open", "2"]); focused()`, "l | m",
		},
	})
}

func TestPatchScrollsNoFurtherThanNeeded(t *testing.T) {
	t.Parallel()
	runModuleTests(t, patchSetup+`
		// The frame is 90 pixels high. The elements k and l are 20 pixels high, and start 300 and 620 pixels below its top.
		patch(make("frame", "a", "div", "class", "scroll"), make("k", "frame", "div", "tabindex", "0"), make("l", "frame", "div"));
		const frame = $("#frame");
		frame.style.cssText = "height: 90px; overflow-y: auto";
		for (const row of frame.children) row.style.cssText = "height: 20px; margin: 300px 0";
		const show = (from, ...more) => { frame.scrollTop = from; patch(...more, ["a", "k", "data-in-view", "1"]); log(Math.round(frame.scrollTop)); };`,
		[]moduleTest{
			{"to the middle third", `show(0); show(500); show(265)`, "260 | 270 | 265"},
			{"to the scroll margins", `$("#k").style.scrollMargin = "5px 0 10px"; show(0); show(500)`, "240 | 295"},
			{"to the top of a tall element", `$("#k").style.height = "200px"; show(0)`, "270"},
			{"only once", `show(0); frame.scrollTop = 0; patch(); log(frame.scrollTop)`, "260 | 0"},
			{"to the focus", `patch(["a", "k", "data-focus", "1"]); log(Math.round(frame.scrollTop))`, "260"},
			{"to the focus last", `patch(["a", "k", "data-in-view", "1"], ["a", "l", "data-in-view", "1"], ["a", "k", "data-focus", "1"]); log(Math.round(frame.scrollTop))`, "270"},
			{
				"not to a caret", `const fill = [make("far", "b", "textarea", "data-caret", "0"), ["v", "far", "x"]]; document.body.style.paddingTop = "9000px";
				patch(...fill); patch(["e"], ...fill); focused(); log(scrollY)`, "far | 0",
			},
			{"past an element without a frame", `show(0, ["a", "b", "data-in-view", "1"])`, "260"},
			{
				"the page, if the frame can't", `frame.style.cssText = "padding: 3000px 0"; show(0);
				log(Math.abs($("#k").getBoundingClientRect().bottom - innerHeight * 2 / 3) < 2); scrollTo(0, 0)`, "0 | true",
			},
			{
				"a tab to the middle of its row", `frame.className = "tabs"; frame.style.cssText = "width: 100px; overflow-x: auto";
				$("#k").style.cssText = "width: 20px; margin-left: 300px"; $("#l").style.width = "900px";
				frame.scrollLeft = 50; patch(["a", "k", "data-in-view", "1"]); log(Math.round(frame.scrollLeft))`, "260",
			},
		})
}
