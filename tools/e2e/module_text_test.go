package e2e_test

import "testing"

func TestLanguageIsMatchedAndLoaded(t *testing.T) {
	t.Parallel()
	runModuleTests(t, `
		const page = document.implementation.createHTMLDocument();
		page.documentElement.lang = "en";
		const fakes = (languages, search = "", localStorage = storage({})) => ({
			location: { search }, navigator: { languages: languages.split(" ") }, localStorage,
			"./config.js": { config: { languages: "pt pt.json pt-PT pt-pt.json zh-Hans zh.json" } },
		});
		const choose = (...all) => log(load("language.js", fakes(...all)).chosenLanguage());
		const start = async (respond = () => Response.json({ e: "乙", "{a} and {b}": "{b}和{a}" })) => {
			const module = load("translate.js", { ...fakes("zh"), document: page, fetch: async () => respond() });
			await module.loadTranslation().catch(() => log("failed"));
			return module;
		};
		const fail = async (respond) => { const { say, packCatalogue } = await start(respond); log(page.documentElement.lang, say("e"), packCatalogue().length); };`, []moduleTest{
		{"Simplified Chinese", `for (const tag of ["zh", "zh-Hans", "zh-cn", "zh_CN", "zh-SG", "zh-Hans-HK"]) choose(tag)`, "zh-Hans | zh-Hans | zh-Hans | zh-Hans | zh-Hans | zh-Hans"},
		{"Traditional Chinese", `for (const list of ["zh-TW", "zh-HK", "zh-Hant", "zh-TW zh"]) choose(list)`, "en | en | en | zh-Hans"},
		{"the whole list, in order", `choose("fr zh en"); choose("fr en-GB zh")`, "zh-Hans | en"},
		{"the region", `choose("pt-PT"); choose("pt-AO")`, "pt-PT | pt"},
		{
			"the address, then the choice", `for (const search of ["?lang=en", "", "?lang=", "?lang=fr", "?lang=zh.json"]) choose("zh", search, storage({ "glassraft-language": "pt" }))`,
			"en | pt | pt | pt | pt",
		},
		{"forbidden storage", `choose("zh", "", forbidden)`, "zh-Hans"},
		{
			"the choice replaces the address's", `for (const kept of [storage({}), forbidden]) load("language.js", {
				localStorage: kept, location: { href: "https://site.test/?lang=en#course" }, history: { replaceState: (_, __, to) => log(to.search + to.hash) },
			}).rememberLanguage("pt")`, "store glassraft-language pt | #course | ?lang=pt#course",
		},
		{"templates", `const { say } = await start(); log(say("{a} and {b}", { a: "$& {b}", b: 2 }), say("{a} or {b}", { a: 1 }))`, "2和$& {b} 1 or {b}"},
		{"the form for Go", `log((await start()).packCatalogue().split("\0"))`, "[e,乙,{a} and {b},{b}和{a}]"},
		{
			"what is on the page", `page.body.innerHTML = '<p title="e" id="e"> e <b translate="no">e</b>e e</p>'; await start(); log(page.documentElement.lang, page.body.innerHTML)`,
			`zh-Hans <p title="乙" id="e"> 乙 <b translate="no">e</b>e e</p>`,
		},
		{
			"a catalogue that does not arrive", `for (const respond of [() => raise("down"), () => new Response("<p>"), () => Response.json({ e: "x" }, { status: 404 })]) await fail(respond)`,
			"failed | en e 0 | failed | en e 0 | failed | en e 0",
		},
	})
}

func TestNotesShowTextsAndPassKeysOn(t *testing.T) {
	t.Parallel()
	runModuleTests(t, `
		document.body.innerHTML = '<p id="lost" hidden></p><p id="where">-</p><p id="now"></p><p id="notes"></p><p id="next"></p>';
		const [opener, page] = [{ closed: false, postMessage: ({ key }) => log(key ?? "ask") }, { ...listeners(), getElementById: (id) => $("#" + id) }];
		let tick;
		load("notes.js", {
			document: page, window: { opener }, location: { origin: "here" }, setInterval: (run) => (tick = run),
			"./translate.js": { loadTranslation: () => Promise.resolve() }, "./login.js": { removeLoginParameter: () => {} },
		});
		const notes = { where: "a", now: "b", notes: "c", next: "d" };
		const show = (message) => (fire(fakeWindow, "message", { source: opener, origin: "here", data: notes, ...message }), log(document.body.textContent));
		const wait = () => (tick(), $("#lost").hidden || log("lost"));
		const press = (key, modifier) => fire(page, "keydown", { key, [modifier]: true }) && log("default");`, []moduleTest{
		{"notes", `show({})`, "ask | abcd"},
		{"another tab, another site, another message", `show({ source: {} }); show({ origin: "there" }); show({ data: null })`, "ask | - | - | -"},
		{"a tab that stops answering and returns", `wait(); wait(); wait(); show({}); wait()`, "ask | ask | ask | ask | lost | abcd | ask"},
		{"a tab that is closed", `opener.closed = true; wait()`, "ask | ask | lost"},
		{"a key of a clicker does not scroll", `press("PageDown")`, "ask | PageDown"},
		{"letters", `press("b"); press("B", "shiftKey"); press("и")`, "ask | b | B | и"},
		{"another key", `press("ArrowDown")`, "ask | default"},
		{
			"shortcuts of the browser", `for (const held of ["altKey", "ctrlKey", "metaKey", "shiftKey"]) press("ArrowLeft", held)`,
			"ask | default | default | default | default",
		},
	})
}
