package e2e_test

import "testing"

func TestAnInputMethodKeepsItsKeys(t *testing.T) {
	t.Parallel()
	const setup = `
		load("input-method.js");
		fakeWindow.addEventListener("keydown", (event) => log("key", event.keyCode));
		const send = (type, ms, fields) =>
			fakeWindow.dispatchEvent(Object.defineProperty(Object.assign(new Event(type), fields), "timeStamp", { value: ms }));
		const end = (ms) => send("compositionend", ms);
		const key = (ms, keyCode, isComposing = false) => send("keydown", ms, { keyCode, isComposing });`
	runModuleTests(t, setup, []moduleTest{
		{"during a composition", `key(1000, 229, true)`, ""},
		{"directly after one, as in Safari", `end(1000); key(1005, 229)`, ""},
		{"with the earlier time at which it was pressed", `end(1000); key(800, 229)`, ""},
		{"only one key", `end(1000); key(1005, 229); key(1010, 229)`, "key 229"},
		{"not an ordinary Enter", `end(1000); key(1005, 13)`, "key 13"},
		{"not a phone's Enter", `key(5, 229)`, "key 229"},
		{"not a phone's Enter after a finished word", `end(1000); key(1300, 229)`, "key 229"},
	})
}
