package main

// measurement is one benchmark of the page. Its script runs in the page and returns the results as lines of text.
type measurement struct {
	name   string
	setup  string // JavaScript that runs before the measurement
	script string
	// If duringLoad is true, the script starts while the page is still loading; otherwise
	// once its API is ready, with the first cluster paused.
	duringLoad       bool
	reloads          bool   // the page is reloaded between the setup and the script
	slowLink         string // the page opens at this address, on slowNetwork; "" for the home page on a fast one
	skipInComparison bool   // omit with -against, because release 0.1 lacks the feature
}

var measurements = []measurement{
	{name: "the first picture", script: startupJS, duringLoad: true},
	{name: "a link to a lesson at 1.6 Mbit/s", slowLink: "#lesson.a-write", script: linkJS, duringLoad: true, skipInComparison: true},
	{name: "an input at a step", setup: `
		glassraft.load(busy(5));
		glassraft.do("run for 200ms log-level=none");`, script: `
		const steps = [],
			floor = [];
		for (let i = 0; i < 30; i++) floor.push(await painted(() => {}));
		for (let i = 0; i < 150; i++) steps.push(await painted(() => key(i % 3 === 2 ? "ArrowLeft" : "ArrowRight")));
		return [
			describeTimes("input to picture", steps),
			describeTimes("the floor, without any input", floor),
		].join("\n");`},
	{name: "the pace of free play", skipInComparison: true, script: `
		const byID = (id) => document.querySelector('[data-testid="' + id + '"]');
		const lines = [];
		stepBy("stops");
		location.hash = "play";
		await sleep(1000);
		glassraft.play();
		for (const button of ["propose", "propose", "propose", "crash", "crash"]) {
			while (!byID("suggestion.0")) await frame();
			const began = performance.now();
			byID(button).click();
			while (!/ answers| wins/.test(byID("stop-headline").textContent)) await frame();
			lines.push(byID("stop-headline").textContent + " after " + (performance.now() - began).toFixed(0) + " ms");
		}
		return lines.join("\n");`},
	{name: "steady clients", skipInComparison: true, script: steadyClientsJS},
	{name: "Share after a minute of load", skipInComparison: true, setup: shareJS, reloads: true, script: `
		await glassraft.ready;
		const { events, ms } = JSON.parse(sessionStorage.shared);
		while (glassraft.frame().total < events) await frame();
		await shown();
		const reload = performance.now();
		return events + " events: Share " + ms.toFixed(0) + " ms, a reload " + reload.toFixed(0) + " ms, ratio " + (ms / reload).toFixed(2);`},
	{name: "a jump in 10,000 events", script: `
		glassraft.load(busy(5) + "add-clients 3 operations=1000000\n");
		await until(10000, 60000);
		const total = glassraft.frame().total;
		const scrub = document.querySelector('[data-testid="scrub"]');
		const jumps = [];
		for (let i = 0; i < 100; i++) jumps.push(await painted(() => scrubTo(scrub, 1 + ((i * 7919) % total))));
		return describeTimes("input to picture", jumps) + ", in " + total + " events";`},
	{name: "25 nodes", setup: `
		glassraft.load(busy(25) + "add-clients 2 operations=1000000\n");
		await setSpeed(2);
		glassraft.play();
		await sleep(500);`, script: `
		return describeFrames("with 2 clients at 1/100 speed", await frames(5000));`},
	{name: "Next after 100,000 events", setup: `
		glassraft.load(busy(3) + "add-clients 1 operations=1000000\n");
		stepBy("stops");
		await until(100000, 110000);`, script: `
		const times = [];
		for (let i = 0; i < 100; i++) times.push(await painted(() => key("ArrowRight")));
		return describeTimes("input to picture", times) + ", with " + figure("memory, in MB", megabytes()) + " MB of memory";`},
	{name: "Next in each view", skipInComparison: true, script: `
		glassraft.load(busy(3) + "add-clients 1 operations=1000000\n");
		stepBy("stops");
		const lines = [];
		for (const events of [1000, 100000]) {
			await until(events, 110000);
			const times = { nodes: [], storage: [], messages: [] };
			for (const view of ["messages", "storage", "nodes", "messages", "storage", "nodes"]) {
				document.querySelector('[data-testid="view-' + view + '"]').click();
				await sleep(500);
				for (let i = 0; i < 30; i++) times[view].push(await painted(() => key("ArrowRight")));
			}
			lines.push(
				describeTimes("Nodes after " + events + " events", times.nodes),
				describeTimes("Storage after " + events + " events", times.storage),
				describeTimes("Messages after " + events + " events", times.messages),
				"Messages to Nodes, ratio of the medians: " + (at(times.messages, 0.5) / at(times.nodes, 0.5)).toFixed(2) + ", ending at event " + glassraft.frame().total,
			);
		}
		return lines.join("\n") + ", with " + megabytes().toFixed(0) + " MB of memory";`},
	{name: "Next with many keys", skipInComparison: true, script: `
		const lines = [];
		for (const keys of [400, 4000]) {
			const writes = Array.from({ length: keys }, (_, i) => "propose 1 set k" + i + " " + i + "\nstabilize\n");
			glassraft.load("glassraft 1\nlog-level none\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\n" + writes.join(""));
			stepBy("stops");
			for (const tab of ["story", "why"]) {
				openTab(tab);
				await sleep(1000);
				const work = [],
					times = [];
				const next = () => {
					const began = performance.now();
					key("ArrowRight");
					work.push(performance.now() - began);
				};
				for (let i = 0; i < 100; i++) {
					if (i % 10 === 0) await painted(() => glassraft.do("propose 1 set " + tab + i + " 1"));
					times.push(await painted(next));
				}
				const name = keys + " keys, " + tab + " tab, ";
				lines.push(describeTimes(name + "input to picture", times), describeTimes(name + "the key's handler", work));
			}
		}
		const floor = [];
		for (let i = 0; i < 30; i++) floor.push(await painted(() => {}));
		return [...lines, describeTimes("the floor, without any input", floor)].join("\n");`},
	{name: "Save figure in a busy run", skipInComparison: true, script: saveFigureJS, setup: `
		glassraft.load(busy(5) + "add-clients 1 operations=1000000\n");`},
	{name: "Save figure in an idle run", skipInComparison: true, script: saveFigureJS, setup: `
		glassraft.load(busy(5) + "propose leader set x 1\n");`},
	{name: "half a million lines of logs", skipInComparison: true, script: `
		const ids = ["918d434a0ff36a1c", "1d86119c9abf5353", "1cdec7cb16fb42af"],
			texts = [[], [], []];
		let clock = Date.UTC(2026, 0, 1);
		const write = (member, msg, fields) => {
			const ts = new Date(clock).toISOString();
			const line = { level: "info", ts, logger: "raft", caller: "etcdserver/zap_raft.go:77", msg, ...fields };
			texts[member].push(JSON.stringify(line) + "\n");
		};
		for (let term = 2; texts[0].length + texts[1].length + texts[2].length < 500000; term++) {
			const next = (term + 1) % 3,
				third = (term + 2) % 3;
			for (let i = 0; i < 1000; i++) {
				clock += 20;
				write(i % 3, "apply request took too long", {
					took: 100 + (i % 50) + "ms",
					"expected-duration": "100ms",
					prefix: "read-only range ",
					request: "key:",
				});
			}
			clock += 1300;
			write(next, ids[next] + " is starting a new election at term " + term);
			write(next, ids[next] + " became candidate at term " + (term + 1));
			write(next, ids[next] + " received MsgVoteResp from " + ids[third] + " at term " + (term + 1));
			write(next, ids[next] + " became leader at term " + (term + 1));
		}
		const dataTransfer = new DataTransfer();
		texts.forEach((lines, i) => dataTransfer.items.add(new File([lines.join("")], "etcd-" + (i + 1) + ".log")));
		await sleep(1000);
		const began = performance.now(),
			gaps = [];
		document
			.querySelector('[data-testid="stage"]')
			.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
		let last = began;
		while (document.querySelector('[data-testid="report"]') === null && last - began < 60000) {
			const now = await frame();
			gaps.push(now - last);
			last = now;
		}
		const seconds = ((last - began) / 1000).toFixed(1);
		return "report after " + seconds + " s\n" + describeFrames("meanwhile", gaps);`},
}
