package e2e_test

import "testing"

func TestEmbedScriptAnswersAndInformsItsParent(t *testing.T) {
	t.Parallel()
	runModuleTests(t, `
		const [ready, changes, page] = [Promise.withResolvers(), new EventTarget(), document.implementation.createHTMLDocument()];
		const parent = { postMessage: ({ glassraft, ...message }) => log(...Object.values(message).flatMap((value) => (value instanceof Object ? Object.values(value) : value))) };
		let challenge = null, linkError = "", playing = false;
		const move = (fields) => (challenge = { name: "", title: "C", code: "c", moves: 1, solved: false, result: "r", link: "k", ...fields }, fire(changes, "challenge"));
		let lesson = { name: "l", title: "T", step: 1, steps: 2, ended: false };
		const start = (fakes) => (load("embed.js", {
			parent, location: { hash: "" }, document: page, setInterval: () => "timer", clearInterval: spy("stop"),
			glassraft: {
				ready: ready.promise, lesson: () => lesson, challenge: () => challenge, linkError: () => linkError, frame: () => ({ playing }),
				on: (type, listener) => changes.addEventListener(type, () => listener(type === "lesson" ? lesson : challenge)),
				...Object.fromEntries(["step", "back", "lessonNext", "lessonAdvance", "lessonBack", "play", "pause"].map((name) => [name, spy(name + "()")])),
			},
			...fakes,
		}), settle());
		const started = async () => { ready.resolve(); await start(); entries.length = 0; };
		const send = (data) => (fire(fakeWindow, "message", { source: parent, data: { glassraft: 1, ...data } }), settle());
		const call = async (...calls) => { for (const call of calls) await send({ id: 7, call }); };
		const change = (fields) => (Object.assign(lesson, fields), fire(changes, "lesson"), settle());`, []moduleTest{
		{"a start", `ready.resolve(); await start()`, "loading | stop timer | ready l T 1 2 false"},
		{"a broken link", `lesson = null; linkError = "cut"; ready.resolve(); await start()`, "loading | stop timer | ready   0 0 true | error cut"},
		{"no frame", `ready.resolve(); await start({ window: parent })`, ""},
		{"a failure", `await start(); ready.reject(new Error("why")); await settle(); await call("play")`, "loading | stop timer | error why | 7 why"},
		{
			"a lesson that arrives late", `await start(); await call("play"); log("arrives"); ready.resolve(); await settle()`,
			"loading | arrives | stop timer | ready l T 1 2 false | play() | 7 l T 1 2 false",
		},
		{"calls in a lesson", `await started(); await call("next", "back")`, "lessonNext() | 7 l T 1 2 false | lessonBack() | 7 l T 1 2 false"},
		{
			"next answers when its playback ends", `playing = true; await started(); await call("next"); log("arrives"); await change({ step: 2 })`,
			"lessonNext() | arrives | step l T 2 2 false | 7 l T 2 2 false",
		},
		{"another call ends the wait", `playing = true; await started(); await call("next", "pause")`, "lessonNext() | pause() | 7 l T 1 2 false | 7 l T 1 2 false"},
		{"a call that plays tries", `await started(); await call("advance")`, "lessonAdvance() | 7 l T 1 2 false"},
		{"the end", `lesson.ended = true; await started(); await call("next", "advance")`, "7 l T 1 2 true | 7 l T 1 2 true"},
		{
			"calls in a run", `lesson = null; await started(); await call("next", "back", "pause")`,
			"step() | 7   0 0 true | back() | 7   0 0 true | pause() | 7   0 0 true",
		},
		{
			"steps and the end", `await started(); await change({ step: 2 }); await change({ ended: true })`,
			"step l T 2 2 false | step l T 2 2 true | end l T 2 2 true",
		},
		{"leaving a lesson does not end it", `await started(); lesson = null; fire(changes, "lesson")`, "step   0 0 true"},
		{"a challenge of the course", `await started(); move({ name: "n" }); move({ name: "n", solved: true }); move({ name: "n", solved: true })`, "solved n C 1 r k"},
		{"the reader's own challenge", `await started(); move({}); move({ solved: true })`, ""},
		{
			"the challenge of the link", `move({}); ready.resolve(); await start({ location: { hash: "#lesson1" } }); entries.length = 0;
			move({ solved: true }); move({ code: "other" }); move({ code: "other", solved: true })`, "solved  C 1 r k",
		},
		{"themes", `await started(); for (const theme of ["dark", ""]) { await send({ theme }); log(page.documentElement.style.colorScheme || "none"); }`, "dark | none"},
		{
			"Escape leaves, unless it closes a dialog", `await started(); page.body.innerHTML = "<dialog></dialog>";
			const press = (key) => (log(key), fire(fakeWindow, "keydown", { key }));
			press("a"); press("Escape"); page.body.innerHTML = "<dialog open></dialog>"; press("Escape")`, "a | Escape | leave | Escape",
		},
	})
}

func TestPlayerElementControlsItsFrame(t *testing.T) {
	t.Parallel()
	const embed = "https://site.test/package/site/embed.html"
	runModuleTests(t, `
		const [tag, timers] = ["player-" + crypto.randomUUID(), new Set()];
		let theme; // as last sent to the frame
		load("player.js", {
			customElements: { define: (_, type) => customElements.define(tag, type) }, window: { focus: spy("focus") },
			setTimeout: (run) => (timers.add(run), run), clearTimeout: (run) => timers.delete(run),
			document: {
				baseURI: "https://site.test/blog/",
				createElement: () => Object.assign(document.createElement("div"), { blur: spy("blur"), contentWindow: {
					postMessage: (data) => "call" in data ? log("send", data.id, data.call) : (theme = data.theme), location: { replace: spy("replace") },
				} }),
			},
		});
		const player = document.createElement(tag), frame = () => player.shadowRoot.firstChild;
		for (const type of ["ready", "step", "end", "error"]) player.addEventListener(type, (event) => log(type, event.message ?? event.detail.step));
		const set = (attributes) => Object.entries(attributes).forEach(([name, value]) => player.setAttribute(name, value));
		const show = (attributes = {}) => (set(attributes), document.body.append(player));
		const hear = (data, source = frame().contentWindow) => fire(fakeWindow, "message", { source, data: { glassraft: 1, ...data } });
		const ready = (steps = 2) => hear({ event: "ready", lesson: "l", title: "T", step: 1, steps, ended: false });`, []moduleTest{
		{"nothing loads outside a page", `set({ lesson: "l" }); log(frame())`, "null"},
		{"no lesson", `show(); log(frame().src, frame().title, frame().loading)`, embed + " Glassraft lazy"},
		{"a lesson and its step", `show({ lesson: "l" }); log(frame().src); set({ step: 3 }); log(frame().src)`, embed + "#lesson.l.1 | " + embed + "#lesson.l.3"},
		{
			"a link before a lesson", `show({ lesson: "l" }); for (const link of ["https://other.test/#abc", "def"]) { set({ link }); log(frame().src); } ready(0)`,
			embed + "#abc | " + embed + "#def | ready 1",
		},
		{
			"a challenge before a lesson", `show({ lesson: "l", challenge: "c" }); log(frame().src); hear({ event: "ready", step: 0, steps: 0, challenge: "c" })`,
			embed + "#challenge.c | ready 0",
		},
		{"no such challenge", `show({ challenge: "c" }); ready(0)`, `ready 1 | error there is no challenge "c"`},
		{"another site", `show(); set({ src: "raft/embed.html" }); log(frame().src)`, "https://site.test/blog/raft/embed.html"},
		{"a step in a running lesson", `show({ lesson: "l" }); ready(); set({ step: 2 }); set({ step: 2 })`, "ready 1 | replace " + embed + "#lesson.l.2"},
		{"a run needs no steps", `show(); ready(0)`, "ready 1"},
		{
			"title and theme keep the frame", `show(); const first = frame(); ready(); set({ title: "Mine" }); log(first.title);
			set({ theme: "dark" }); log(first.style.colorScheme, theme, frame() === first)`, "ready 1 | Mine | dark dark true",
		},
		{"a frame that loads gets the theme", `show({ theme: "dark" }); theme = ""; hear({ event: "loading" }); log(theme)`, "dark"},
		{"hidden", `show(); log(getComputedStyle(player).display); player.hidden = true; log(getComputedStyle(player).display)`, "block | none"},
		{
			"early calls wait, and hurry the frame", `show(); player.play(); player.pause(); log(frame().loading); ready(); hear({ event: "step", step: 2 })`,
			"eager | ready 1 | send 1 play | send 2 pause | step 2",
		},
		{"a call outside a page", `player.next(); show(); log(frame().loading)`, "eager"},
		{
			"answers go to their calls", `show(); ready(); logOutcome(player.next()); logOutcome(player.back());
			hear({ id: 2, step: 5 }); hear({ id: 1, error: "why" }); await settle(); log(player.place); ready()`,
			"ready 1 | send 1 next | send 2 back | {step:5} | error: why | {step:5} | ready 1",
		},
		{
			"another lesson ends the calls", `show(); ready(); logOutcome(player.next()); set({ lesson: "m" }); await settle(); log(player.place); ready()`,
			"ready 1 | send 1 next | error: the player opens something else | null | ready 1",
		},
		{
			"removal ends the calls and the wait", `show(); fire(frame(), "load"); const call = player.next(); call.catch(() => {}); player.remove(); ready(); log(timers.size); logOutcome(call)`,
			"0 | error: the player was removed from the page",
		},
		{"a failure of the frame", `show(); logOutcome(player.next()); hear({ event: "error", error: "why" })`, "error why | error: why"},
		{"no wait for a frame that is ready", `show(); ready(); fire(frame(), "load"); log(timers.size)`, "ready 1 | 0"},
		{"other messages", `show(); hear({ event: "ready" }, {}); hear({ event: "ready", glassraft: 2 }); hear({ event: "other" }); log(player.place)`, "null"},
		{"leaving", `show(); hear({ event: "leave" })`, "blur | focus"},
	})
}
