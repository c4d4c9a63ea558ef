package main

// measurement is one benchmark of the page. Its script runs in the page and returns the results as lines of text.
type measurement struct {
	name   string
	setup  string // JavaScript that runs before the measurement
	script string
	// step is the body of a JavaScript function of i. It runs stepCount times after the script, and each run is timed separately.
	step         string
	stepsToStops bool // after the script, Next goes from stop to stop, and each frame is timed separately
	onlyPlays    bool // the script only plays, so its processor time is reported per frame
	// If duringLoad is true, the script starts while the page is still loading; otherwise
	// once its API is ready, with the first cluster paused.
	duringLoad       bool
	visit            visit
	skipInComparison bool // omit with -against: the measurement repeats another one, or needs a feature that release 1 lacks
}

// visit says how a measurement opens the page. The zero value is the home page, in a wide window and on a fast network.
type visit struct {
	link  string // the address, relative to the site
	phone bool   // the window is as small as a phone's
	slow  bool   // the network is throttled: see slowNetwork
}

// slowLink measures how soon a link shows its picture on a slow network.
func slowLink(name string, v visit) measurement {
	v.slow = true
	return measurement{name: name, visit: v, script: linkJS, duringLoad: true, skipInComparison: true}
}

// stepJS goes two steps forwards and one back.
const stepJS = `await painted(() => key(i % 3 === 2 ? "ArrowLeft" : "ArrowRight"));`

// crowdJS puts 216 messages in flight between nine nodes.
const crowdJS = `
		glassraft.load(busy(9));
		const leader = () => glassraft.frame().nodes.find((n) => n.role === "leader");
		for (let i = 0; i < 400 && glassraft.frame().messages.length < 210; i++) {
			glassraft.do("propose " + leader().id + " set k" + (i % 7) + " " + i);
			glassraft.do("process-ready " + leader().id);
		}`

var measurements = []measurement{
	{name: "the first picture", script: startupJS, duringLoad: true},
	{name: "the first picture, again", script: startupJS, duringLoad: true, skipInComparison: true},
	{name: "the first picture, once more", script: startupJS, duringLoad: true, skipInComparison: true},
	slowLink("a link to a lesson at 1.6 Mbit/s", visit{link: "#lesson.a-write"}),
	slowLink("a link to a lesson at 1.6 Mbit/s, in Chinese on a phone", visit{link: "?lang=zh#lesson.a-write", phone: true}),
	slowLink("a link to a challenge at 1.6 Mbit/s, in Chinese", visit{link: "?lang=zh#challenge.back-from-the-dead"}),
	{name: "given logs: Figure 7", skipInComparison: true, script: givenJS + `
		const rows = ["1114455666", "111445566", "1114", "11144556666", "111445566677", "1114444", "11122233333"];
		return answerAndStart(rows.map((row) => [...row]));`},
	{name: "given logs: the largest", skipInComparison: true, script: givenJS + `
		const log = (termAt) => Array.from({ length: 40 }, (_, i) => termAt(i));
		// Each of the 99 terms has an entry, and so needs an election.
		const minority = [log((i) => 1 + i), log((i) => Math.min(41 + i, 59))];
		const majority = Array(7).fill(log((i) => 60 + i));
		return answerAndStart([...minority, ...majority]);`},
	{name: "an input at a step", setup: `
		glassraft.load(busy(5));
		glassraft.do("run for 200ms log-level=none");`, script: `
		const steps = [],
			floor = [];
		for (let i = 0; i < 30; i++) floor.push(await painted(() => {}));
		for (let i = 0; i < 150; i++) steps.push(await painted(() => key(i % 3 === 2 ? "ArrowLeft" : "ArrowRight")));
		return [
			describeTimes("input to picture", steps) + "; " + longTasks(),
			describeTimes("the floor, without any input", floor),
		].join("\n");`, step: stepJS},
	{name: "a step to a stop", stepsToStops: true, skipInComparison: true, setup: `
		glassraft.load(busy(5) + "add-clients 1 operations=0\n");
		stepBy("stops");
		await sleep(500);`, script: `return "5 nodes and a client";`},
	{name: "a jump in 10,000 events", script: `
		glassraft.load(busy(5) + "add-clients 3 operations=0\n");
		await until(10000, 60000);
		longTasks();
		const total = glassraft.frame().total;
		const scrub = document.querySelector('[data-testid="scrub"]');
		const jumps = [];
		for (let i = 0; i < 100; i++) jumps.push(await painted(() => scrubTo(scrub, 1 + ((i * 7919) % total))));
		const steps = [];
		glassraft.seek(total);
		await sleep(300);
		for (let i = 0; i < 60; i++) steps.push(await painted(() => key("ArrowRight")));
		return [
			describeTimes("input to picture", jumps) + ", in " + total + " events",
			describeTimes("a step at their end", steps) + "; " + longTasks(),
		].join("\n");`},
	{name: "scrubbing", script: `
		glassraft.load(busy(5) + "add-clients 3 operations=0\n");
		await until(3000, 30000);
		await sleep(500);
		longTasks();
		const line = document.querySelector('[data-root="strip"]') ?? document.querySelector('[data-root="timeline"]'), // Release 1 has no strip.
			box = line.getBoundingClientRect();
		const point = (type, part) =>
			line.dispatchEvent(
				new PointerEvent(type, {
					bubbles: true,
					cancelable: true,
					button: 0,
					pointerId: 1,
					clientX: box.left + 45 + (box.width - 60) * part,
					clientY: box.top + 40,
				}),
			);
		const late = [],
			gaps = [];
		let pictures = 0,
			moves = 0,
			pending = [],
			last = 0;
		point("pointerdown", 0.8);
		// The pointer moves back and forth and sends 120 events a second, however busy the page is.
		const began = performance.now();
		let next = began;
		while (performance.now() - began < 4000) {
			const now = await frame();
			if (last) gaps.push(now - last);
			last = now;
			await nextTask();
			if (pending.length) {
				pictures++;
				const done = performance.now();
				for (const moved of pending) late.push(done - moved);
				pending = [];
			}
			for (; next <= performance.now(); next += 1000 / 120) {
				const part = 0.45 + 0.4 * Math.cos((next - began) / 400);
				pending.push(next);
				moves++;
				point("pointermove", part);
			}
		}
		point("pointerup", 0.5);
		return [
			describeTimes("from a move to its picture", late),
			moves + " moves, " + pictures + " pictures, " + describeFrames("they came", gaps) + "; " + longTasks(),
		].join("\n");`},
	{name: "5 nodes at normal activity", onlyPlays: true, setup: `
		glassraft.load(busy(5) + "add-clients 2 operations=0\n");
		await setSpeed(3);
		glassraft.play();
		await sleep(500);
		longTasks();`, script: `
		const gaps = await frames(8000);
		glassraft.pause();
		return describeFrames("with 2 clients at 1/50 speed", gaps) + "; " + longTasks();`},
	{name: "9 nodes and 200 messages", onlyPlays: true, setup: crowdJS + `
		await setSpeed(1);
		await sleep(500);
		glassraft.play();
		await frame();
		longTasks();`, script: `
		const most = glassraft.frame().messages.length,
			gaps = [],
			left = [];
		for (let i = 0; i < 4; i++) {
			gaps.push(...(await frames(500)));
			left.push(glassraft.frame().messages.length);
		}
		glassraft.pause();
		const name = most + ", then " + left.join(", ") + " messages in flight, at 1/200 speed";
		return describeFrames(name, gaps) + "; " + longTasks();`},
	{name: "a step among 200 messages", setup: crowdJS, script: `return glassraft.frame().messages.length + " messages in flight";`, step: stepJS},
	{name: "25 nodes", setup: `
		glassraft.load(busy(25) + "add-clients 2 operations=0\n");
		await setSpeed(2);
		glassraft.play();
		await sleep(500);
		longTasks();`, script: `
		const gaps = await frames(5000);
		const presses = [];
		for (let i = 0; i < 40; i++) presses.push(await painted(() => key("1")));
		glassraft.pause();
		const steps = [];
		for (let i = 0; i < 30; i++) steps.push(await painted(() => key("ArrowRight")));
		return [
			describeFrames("with 2 clients at 1/100 speed", gaps),
			describeTimes("a step", steps),
			describeTimes("a node chosen while it plays", presses) + "; " + longTasks(),
		].join("\n");`},
	{name: "10 times real time", setup: `
		glassraft.load(busy(3));
		await setSpeed(8);
		glassraft.play();
		await sleep(500);
		longTasks();`, script: `
		const lines = [];
		const began = glassraft.frame(),
			before = megabytes();
		const taken = [],
			gaps = [];
		for (let i = 0; i < 4; i++) {
			gaps.push(...(await frames(4000)));
			for (let j = 0; j < 10; j++) {
				const asked = performance.now();
				setTimeout(() => key(j % 2 ? "1" : "2"), 2);
				await sleep(3);
				await shown();
				taken.push(performance.now() - asked - 2);
			}
			lines.push(megabytes().toFixed(1) + " MB at event " + glassraft.frame().total);
		}
		const end = glassraft.frame();
		glassraft.pause();
		const seconds = ((end.now - began.now) / 1e6).toFixed(0);
		const memory = before.toFixed(1) + " MB, then " + lines.join(", ");
		return [
			seconds + " virtual seconds, " + (end.total - began.total) + " events in 17 s: memory " + memory,
			describeFrames("meanwhile", gaps),
			describeTimes("input to picture meanwhile", taken) + "; " + longTasks(),
		].join("\n");`},
	{name: "what Go holds", script: `
		glassraft.load(busy(5) + "add-clients 2 operations=0\n");
		glassraft.step(50);
		await sleep(500);
		const before = held();
		for (let round = 0; round < 20; round++) {
			glassraft.step(100);
			key("ArrowRight");
			key("?");
			await frame();
			key("Escape");
			document.querySelector("dialog").close();
			await frame();
			await frame();
			glassraft.seek(20);
			key("ArrowLeft");
			await frame();
		}
		for (let i = 0; i < 3; i++) {
			glassraft.step(1000);
			await sleep(100);
		}
		const after = held() + ", " + megabytes().toFixed(1) + " MB";
		return "at first " + before + "; after 5,000 steps, 20 dialogs and 40 jumps " + after;`},
	{name: "100,000 events", script: `
		glassraft.load(busy(3));
		const took = await until(100000, 110000);
		const total = glassraft.frame().total;
		await sleep(500);
		longTasks();
		const steps = [],
			jumps = [];
		for (let i = 0; i < 40; i++) steps.push(await painted(() => key(i % 2 ? "ArrowLeft" : "ArrowRight")));
		const scrub = document.querySelector('[data-testid="scrub"]');
		for (let i = 0; i < 20; i++) jumps.push(await painted(() => scrubTo(scrub, 1 + ((i * 79190) % total))));
		return [
			total + " events in " + figure("all events", took) + " ms, " + megabytes().toFixed(0) + " MB",
			describeTimes("a step at their end", steps),
			describeTimes("a jump", jumps) + "; " + longTasks(),
		].join("\n");`},
	{name: "Next in a long run", skipInComparison: true, script: `
		glassraft.load(busy(3) + "add-clients 1 operations=0\n");
		stepBy("stops");
		const pressesAfter = async (events) => {
			await until(events, 110000);
			const times = [];
			for (let i = 0; i < 40; i++) {
				await sleep(100);
				const began = performance.now();
				key("ArrowRight");
				times.push(performance.now() - began);
			}
			return times;
		};
		const early = await pressesAfter(1000);
		const late = await pressesAfter(100000);
		return [
			describeTimes("a press after 1,000 events", early),
			describeTimes("a press after 100,000 events", late),
			"ratio of the medians: " + (at(late, 0.5) / at(early, 0.5)).toFixed(2) + ", ending at event " + glassraft.frame().total,
		].join("\n");`},
	{name: "Next in both views", skipInComparison: true, script: `
		glassraft.load(busy(3) + "add-clients 1 operations=0\n");
		stepBy("stops");
		const lines = [];
		for (const events of [1000, 100000]) {
			await until(events, 110000);
			const times = { nodes: [], messages: [] };
			for (const view of ["messages", "nodes", "messages", "nodes"]) {
				document.querySelector('[data-testid="view-' + view + '"]').click();
				await sleep(500);
				for (let i = 0; i < 30; i++) times[view].push(await painted(() => key("ArrowRight")));
			}
			lines.push(
				describeTimes("Nodes after " + events + " events", times.nodes),
				describeTimes("Messages after " + events + " events", times.messages),
				"ratio of the medians: " + (at(times.messages, 0.5) / at(times.nodes, 0.5)).toFixed(2) + ", ending at event " + glassraft.frame().total,
			);
		}
		return lines.join("\n");`},
	{name: "the source in a short run", skipInComparison: true, setup: sourceJS + `
		glassraft.load(busy(5) + "add-clients 2 operations=0\n");
		glassraft.step(500);
		await openSource();
		longTasks();`, script: sourceJS + `
		return (await followSteps(100)) + "; " + longTasks();`},
	{name: "the source in 100,000 events", skipInComparison: true, script: sourceJS + `
		glassraft.load(busy(3));
		await until(100000, 100000);
		await sleep(500);
		longTasks();
		const total = glassraft.frame().total,
			gaps = [],
			took = await openSource(gaps);
		const catchingUp = describeFrames("meanwhile", gaps) + "; " + longTasks();
		return [
			"it caught up with " + total + " events in " + took.toFixed(0) + " ms",
			catchingUp,
			(await followSteps(100)) + "; " + longTasks(),
		].join("\n");`},
	{name: "the source while the run plays", skipInComparison: true, script: sourceJS + `
		const lines = [];
		for (const [speed, name] of [
			[3, "1/50 speed"],
			[8, "10 times real time"],
		]) {
			for (const open of [false, true]) {
				glassraft.load(busy(5) + "add-clients 2 operations=0\n");
				await setSpeed(speed);
				if (open) await openSource();
				glassraft.play();
				await sleep(500);
				longTasks();
				const label = name + ", the tab " + (open ? "open" : "closed");
				lines.push(describeFrames(label, await frames(4000)) + "; " + longTasks());
				glassraft.pause();
				if (open) key("v");
			}
		}
		return lines.join("\n");`},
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
		longTasks();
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
		return "report after " + seconds + " s\n" + describeFrames("meanwhile", gaps) + "; " + longTasks();`},
	{name: "a search", skipInComparison: true, script: `
		const click = async (id) => {
			document.querySelector('[data-testid="' + id + '"]').click();
			await frame();
			await frame();
		};
		await click("menu.Menu");
		await click("menu.Menu.palette");
		document.querySelector('[data-match="find"]').click();
		await frame();
		await frame();
		const field = document.querySelector('[data-testid="field.condition"]');
		field.value = "leaders = 3";
		field.dispatchEvent(new Event("input", { bubbles: true }));
		await frame();
		await click("dialog-submit");
		await sleep(2000);
		longTasks();
		const gaps = await frames(5000),
			progress = document.querySelector('[data-testid="searching"]')?.textContent;
		await click("find-end");
		return describeFrames("meanwhile", gaps) + "; " + longTasks() + "; " + progress;`},
}
