package main

// scenario is a state of the page to capture. script is the JavaScript that sets it up.
type scenario struct{ name, script string }

// clickJS defines click, which clicks an element, and soon, which waits until the click
// has taken effect.
const clickJS = `const click = (id) => document.querySelector('[data-testid="' + id + '"]').dispatchEvent(new MouseEvent("click", { bubbles: true }));
const soon = () => new Promise((done) => setTimeout(done, 500));
`

// clusterJS defines until, which steps until a condition on the frame is true, and leader,
// which returns the leader of the newest term. It also loads a cluster of five nodes.
const clusterJS = clickJS + `const until = (test) => { for (let i = 0; i < 3000 && !test(glassraft.frame()); i++) glassraft.step(1); };
const leader = (f) => f.nodes.filter((n) => n.role === "leader").sort((a, b) => b.term - a.term)[0];
glassraft.pause();
glassraft.load("glassraft 1\nconfig seed=1\nadd-nodes 5 voters=(1,2,3,4,5)\n");
`

var scenarios = []scenario{
	{"start", `glassraft.play();`}, // play ends the introduction.
	{"election", clusterJS + `until((f) => f.nodes.some((n) => n.role === "candidate" && n.campaign.granted.length === 2));`},
	{"replication", clusterJS + `
		until(leader);
		for (const [k, v] of [["x", 3], ["y", 1], ["x", 4], ["name", "ann"]]) {
			glassraft.do("propose " + leader(glassraft.frame()).id + " set " + k + " " + v);
			glassraft.step(9);
		}
		click("node." + leader(glassraft.frame()).id);`},
	{"partition", clusterJS + `
		until(leader);
		glassraft.do("propose " + leader(glassraft.frame()).id + " set x 1"); glassraft.step(60);
		const cut = leader(glassraft.frame()).id, mate = cut % 5 + 1;
		glassraft.do("partition " + cut + "," + mate + " | " + [1, 2, 3, 4, 5].filter((i) => i !== cut && i !== mate).join(","));
		glassraft.do("propose " + cut + " set x 2");
		until((f) => f.nodes.filter((n) => n.role === "leader").length === 2);
		glassraft.do("propose " + leader(glassraft.frame()).id + " set y 7"); glassraft.step(24);`},
	{"joint", clusterJS + `
		until(leader);
		glassraft.do("propose " + leader(glassraft.frame()).id + " set x 1"); glassraft.step(60);
		glassraft.do("add-nodes 2");
		const head = leader(glassraft.frame()).id;
		glassraft.do("propose-conf-change " + head + " v6 v7 r" + (head % 5 + 1) + " transition=explicit");
		until((f) => f.nodes[head - 1].membership.outgoing && f.messages.length > 4);
		click("node." + head);`},
	{"violation", `
		glassraft.load([
			"glassraft 1", "config seed=1", "add-nodes 3 voters=(1,2,3)",
			"run until leader != none log-level=none", "run for 100ms log-level=none",
			"cut 2 3", "propose 2 set x 1", "run for 45ms log-level=none", // S1 and S2 have the entry, so it is committed.
			"crash 2", "crash 1", "wipe-disk 1", "run for 60ms log-level=none", "restart 1", // S1 has lost the entry.
			"run until not safe within 3s log-level=none", "",
		].join("\n"));`},
	{"intro", clickJS + `glassraft.pause(); click("tour"); await new Promise((done) => setTimeout(done, 16_000));`},
	{"lesson", `location.hash = "lesson.one-copy.6"`},
	{"question", `location.hash = "lesson.two-leaders.4"`},
	{"figure", `location.hash = "lesson.random-timeouts.10"`},
	{"figure-bottom", `location.hash = "lesson.random-timeouts.14"`},
	{"script", clickJS + `location.hash = "lesson.one-copy.1"; await soon(); click("look.script"); await soon(); click("script-next"); await soon(); click("script-next");`},
	{"menu", clusterJS + `until(leader); glassraft.step(40); click("node.2"); click("menu.Cluster");`},
	{"form", clusterJS + `until(leader); glassraft.step(40); click("menu.Cluster"); await new Promise((done) => setTimeout(done, 200)); click("menu.Network.partition");`},
	{"palette", clusterJS + `until(leader); glassraft.step(40); document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "k", ctrlKey: true, bubbles: true }));`},
	{"present", clusterJS + `until(leader); glassraft.step(30); document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "P", shiftKey: true, bubbles: true }));`},
	{"present-lesson", clickJS + `location.hash = "lesson.figure-8-overwritten.6"; await soon(); await soon(); document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "P", shiftKey: true, bubbles: true }));`},
	{"lessons", clickJS + `glassraft.pause(); click("lessons");`},
	{"help", clickJS + `glassraft.pause(); document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "?", bubbles: true }));`},
	{"share", clusterJS + `until(leader); click("share");`},
	{"conflict", clusterJS + `
		until(leader);
		const old = leader(glassraft.frame()).id;
		glassraft.do("propose " + old + " set x 1"); glassraft.step(60);
		for (let i = 2; i < 5; i++) glassraft.do("propose " + old + " set x " + i);
		glassraft.do("process-ready " + old);
		for (const m of glassraft.frame().messages.filter((m) => m.from === old)) glassraft.do("drop " + m.id);
		glassraft.do("crash " + old);
		until((f) => leader(f) && leader(f).id !== old);
		glassraft.do("propose " + leader(glassraft.frame()).id + " set y 9"); glassraft.step(20);
		glassraft.do("restart " + old);
		until((f) => f.messages.some((m) => m.to === old));
		click("node." + old);`},
	{"snapshot", clusterJS + `
		until(leader);
		const lead = leader(glassraft.frame()).id, lag = lead % 5 + 1;
		glassraft.do("crash " + lag);
		for (let i = 1; i < 7; i++) { glassraft.do("propose " + lead + " set k" + i + " " + i); glassraft.step(30); }
		glassraft.step(30);
		glassraft.do("snapshot " + lead);
		glassraft.do("compact " + lead + " " + glassraft.frame().nodes[lead - 1].applied);
		glassraft.do("restart " + lag);
		until((f) => f.messages.some((m) => m.type === "MsgSnap"));
		glassraft.step(1);`},
}
