package main

// instrumentationJS runs in the page before its own scripts. It gets access to the program's memory.
const instrumentationJS = `
globalThis.watched = {};
let toolchains;
Object.defineProperty(globalThis, "Go", {
	configurable: true,
	get: () => toolchains,
	set: (Go) => {
		toolchains = class extends Go {
			run(instance) {
				watched.memory = instance.exports.mem;
				return super.run(instance);
			}
		};
	},
});
`

// helpersJS holds functions for all measurements. A picture counts as shown when the frame
// that contains the change has been laid out.
const helpersJS = `
const frame = () => new Promise((done) => requestAnimationFrame(done));
const sleep = (ms) => new Promise((done) => setTimeout(done, ms));
const nextTask = () =>
	new Promise((done) => {
		const c = new MessageChannel();
		c.port1.onmessage = done;
		c.port2.postMessage(0);
	});
const shown = async () => {
	await frame();
	await nextTask();
};
const at = (list, part) => [...list].sort((a, b) => a - b)[Math.min(list.length - 1, Math.floor(list.length * part))];
// figure records a number for comparisons, and returns it as text.
const figures = [];
const figure = (name, ms, digits = 0) => {
	figures.push({ name, ms });
	return ms.toFixed(digits);
};
const spread = (name, list) => {
	const median = figure(name + ", median", at(list, 0.5), 1);
	const high = figure(name + ", 95th percentile", at(list, 0.95), 1);
	return "median " + median + ", 95th percentile " + high + ", most " + Math.max(...list).toFixed(1) + " ms";
};
const describeTimes = (name, list) => name + ": " + spread(name, list);
// painted calls act and returns how many ms pass until the next picture is drawn. It acts just after a frame, so it waits for the next
// one even if act does nothing.
const painted = async (act) => {
	await frame();
	await sleep(3);
	const began = performance.now();
	act();
	await shown();
	return performance.now() - began;
};
const key = (name) =>
	document.body.dispatchEvent(new KeyboardEvent("keydown", { key: name, bubbles: true, cancelable: true }));
const busy = (nodes) => {
	const voters = Array.from({ length: nodes }, (_, i) => i + 1).join(",");
	return [
		"glassraft 1",
		"config seed=3 async-storage-writes=true",
		"add-nodes " + nodes + " voters=(" + voters + ")",
		"run until leader != none within 5s log-level=none",
		"run for 100ms log-level=none\n",
	].join("\n");
};
// frames waits for the given time and returns the ms between pictures.
const frames = async (ms) => {
	const gaps = [];
	let last = await frame();
	const end = last + ms;
	while (last < end) {
		const now = await frame();
		gaps.push(now - last);
		last = now;
	}
	return gaps;
};
const describeFrames = (name, gaps) => {
	const rate = (1000 * gaps.length) / gaps.reduce((a, b) => a + b, 0);
	const over = (ms) => gaps.filter((gap) => gap > ms).length;
	return [
		name + ": " + spread("between pictures", gaps) + " between pictures",
		rate.toFixed(0) + " pictures a second",
		over(17) + " of " + gaps.length + " over 17 ms",
		over(50) + " over 50 ms",
	].join(", ");
};
const setSpeed = async (to) => {
	const control = document.querySelector('[data-testid="speed"]');
	control.value = String(to);
	control.dispatchEvent(new Event("change", { bubbles: true }));
	await frame();
};
// stepBy sets the switch beside Next. Builds without it step by events.
const stepBy = (unit) => document.querySelector('[data-testid="by-' + unit + '"]')?.click();
// openTab opens a tab of the panel, which has either a button or an option in the list of more panels.
const openTab = (name) => {
	const control = document.querySelector('[data-testid="tab.' + name + '"]');
	if (control.tagName !== "OPTION") return control.click();
	control.selected = true;
	control.dispatchEvent(new Event("change", { bubbles: true }));
};
const scrubTo = (scrub, event) => {
	scrub.value = String(event);
	scrub.dispatchEvent(new Event("input", { bubbles: true }));
};
const megabytes = () => watched.memory.buffer.byteLength / 1e6;
// startClients loads five nodes with a config line, which may be empty, and presses Start clients.
const startClients = async (config) => {
	glassraft.load("glassraft 1\n" + config + "add-nodes 5 voters=(1,2,3,4,5)\nrun for 1s log-level=none\n");
	stepBy("stops");
	await shown();
	document.querySelector('[data-act="start-clients"]').click();
	glassraft.pause();
};
// until steps to the given event, for at most the given ms. It pauses between steps so that the page can draw.
const until = async (events, ms) => {
	const began = performance.now();
	while (glassraft.frame().total < events && performance.now() - began < ms) {
		glassraft.step(Math.min(500, events - glassraft.frame().total));
		await frame();
	}
};
`

// startupJS reports when the first picture appears, which is part of index.html, and when
// the program has drawn its own.
const startupJS = `
await glassraft.ready;
await shown();
const after = performance.now();
const [page] = performance.getEntriesByType("navigation");
const wire = performance.getEntriesByType("resource").reduce((sum, r) => sum + r.transferSize, page.transferSize);
const [first] = performance.getEntriesByName("first-contentful-paint");
return [
	"after " + figure("anything is painted, even a progress bar", first.startTime) + " ms",
	"that of the program after " + figure("the program has drawn its picture", after) + " ms",
	wire + " bytes over the wire",
	megabytes().toFixed(1) + " MB of memory",
].join(", ");
`

// linkJS reports when the nodes are first painted, which happens together with the text, and when the program has taken over.
// It starts after the page's load event, so it cannot report an earlier time.
const linkJS = `
const hasNodes = () => [...document.querySelectorAll(".stage .body")].some((node) => node.checkVisibility());
while (!hasNodes()) await frame();
await shown();
const picture = performance.now();
await glassraft.ready;
await shown();
return [
	"text and picture after " + figure("the text and the picture are painted", picture) + " ms",
	"the program after " + figure("the program has taken over", performance.now()) + " ms",
].join(", ");
`

// saveFigureJS plays 100,000 events, and reports how long Save figure then takes.
const saveFigureJS = `
await until(100000, 120000);
stepBy("stops");
document.querySelector('[data-testid="view-messages"]').click();
await shown();
const times = [], save = document.querySelector('[data-act="save-figure"]');
save.dataset.arg = "run";
for (let i = 0; i < 3; i++) times.push(await painted(() => save.click()));
return describeTimes("after " + glassraft.frame().total + " events", times) + ", with " + megabytes().toFixed(0) + " MB of memory";
`

// shareJS plays a minute under load, and leaves the time that Share then takes in sessionStorage.
const shareJS = `
await startClients("config async-storage-writes=true\n");
for (let i = 0; i < 6; i++) await painted(() => glassraft.do("run for 10s log-level=none"));
await sleep(2500); // Autosave catches up with these events.
const events = glassraft.frame().total, began = performance.now();
document.querySelector('[data-act="share"]').click();
while (!document.querySelector('[data-testid="share-link"]')) await frame();
await shown();
sessionStorage.shared = JSON.stringify({ events, ms: performance.now() - began });
`

// steadyClientsJS plays five nodes after Start clients. It reports how fast simulated time passes, and what a frame
// costs: the time from the start of the page's callback until the browser has laid out and painted the result.
const steadyClientsJS = `
const realTime = 7, asFastAsPossible = 9;
const requestFrame = requestAnimationFrame;
const playFiveSeconds = async (speed) => {
	await setSpeed(speed);
	const costs = [], from = glassraft.frame().now;
	globalThis.requestAnimationFrame = (callback) =>
		requestFrame((now) => {
			const began = performance.now();
			callback(now);
			nextTask().then(() => costs.push(performance.now() - began));
		});
	glassraft.play();
	const began = performance.now();
	await sleep(5000);
	const realMs = performance.now() - began;
	globalThis.requestAnimationFrame = requestFrame;
	glassraft.pause();
	const pace = (glassraft.frame().now - from) / 1000 / realMs;
	return { costs, text: pace.toFixed(2) + " times the clock, " + (1000 * costs.length / realMs).toFixed(0) + " frames a second" };
};

await startClients("");
const lines = [], medians = [];
for (const events of [10000, 100000]) {
	while (glassraft.frame().total < events) {
		glassraft.do("run for 1s log-level=none");
		await frame();
	}
	await sleep(2500); // Autosave catches up with these events.
	const name = "real time after " + events + " events", played = await playFiveSeconds(realTime);
	lines.push(name + ": " + played.text + ", " + describeTimes("a frame", played.costs));
	medians.push(at(played.costs, 0.5));
}
lines.push("ratio of the two median frames: " + (medians[1] / medians[0]).toFixed(2));
lines.push("as fast as possible after that: " + (await playFiveSeconds(asFastAsPossible)).text);
return lines.join("\n") + ", ending at event " + glassraft.frame().total + " with " + megabytes().toFixed(0) + " MB of memory";
`
