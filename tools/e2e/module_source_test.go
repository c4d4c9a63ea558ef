package e2e_test

import "testing"

func TestSourceClientSendsOneMessageAtATime(t *testing.T) {
	t.Parallel()
	runModuleTests(t, `
		document.body.dataset.code = "yes";
		document.body.innerHTML = '<div class="source-status"><p></p><progress></progress><button></button></div><div data-root="source" tabindex="0"></div>';
		let worker, updates = [], download = async () => "program";
		const { showSource } = load("source-client.js", {
			"./download.js": { downloadProgram: () => download(), fetchOrThrow: async () => ({ text: () => "" }) }, "./worker-url.js": { workerURL: String },
			Worker: class extends EventTarget { terminate = spy("terminate"); postMessage = (message) => log((worker = this, message.program ?? message)); },
		});
		const show = (...more) => { updates.push(...more); showSource((fromStart) => updates.length && updates.shift() + (fromStart ? "!" : ""), spy("request")); };
		const answer = (data, ...operations) => fire(worker, "message", { data: { patch: JSON.stringify(operations), ...data } });
		const make = (id, tag, ...attributes) => ["c", "source." + id, "source", tag, null, "", "id", id, ...attributes];
		const started = async (...operations) => { show("first"); await settle(); answer({}); answer({}, ...operations); entries.length = 0; };
		const status = () => log($(".source-status").dataset.state, $(".source-status p").textContent);
		const key = (id, key, more) => { if ($(id).dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true, cancelable: true, ...more }))) log("left", key); else answer({}); };`, []moduleTest{
		{
			"the start", `show("a"); status(); await settle(); show(); answer({}); status(); answer({}, make("b", "button")); status()`,
			"loading Loading the source of etcd/raft | program | a! | loading Loading the source of etcd/raft | ready ",
		},
		{
			"clicks come first, and the panel's own work last", `await started(make("b", "button", "data-source", "go", "data-arg", "7"));
			show("a"); show("b"); $("#b").click(); answer({ again: "more" }); answer({}); answer({}); answer({})`, "a | [go,7] | b | [more,]",
		},
		{"a closed tab sends nothing", `await started(); show("a"); delete document.body.dataset.code; answer({ again: "more" })`, "a"},
		{"a request", `await started(); show("a"); answer({ seek: 4 })`, "a | request 4 undefined"},
		{
			"keys", `await started(make("t", "div", "data-source-keys", "ArrowLeft o"), make("b", "button"));
			key("#t", "ArrowLeft"); key("#t", "ArrowLeft", { shiftKey: true }); key("#t", "o", { ctrlKey: true }); key("#t", "x"); key("#b", "o")`,
			"[key,ArrowLeft] | left ArrowLeft | left o | left x | left o",
		},
		{
			"typing is faster than the worker", `await started(make("f", "input", "data-source-input", "yes")); $("#f").focus();
			for (const text of ["a", "ab"]) { $("#f").value = text; $("#f").dispatchEvent(new Event("input", { bubbles: true })); }
			answer({}, ["v", "source.f", "a"]); log($("#f").value)`, "[input,a] | [input,ab] | ab",
		},
		{
			"a fault, and a new worker", `await started(make("b", "button")); answer({ fault: "why" }); status(); show("a"); log($("#b"));
			$(".source-status button").click(); await settle(); answer({}); answer({}, make("b", "button")); log($("#b").id)`,
			"terminate | failed This tab has stopped because of a fault of its own (why). Your run is not affected. | null | program | a! | b",
		},
		{
			"no download", `download = async () => raise("why"); show(); await settle(); show(); status();
			download = async () => "again"; $(".source-status button").click()`, "failed The source did not load: why | again",
		},
	})
}
