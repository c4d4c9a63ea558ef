package e2e_test

import "testing"

func TestTranslationOfPiecesAndOfThePage(t *testing.T) {
	t.Parallel()
	runModuleTests(t, `
		const words = {
			"{1} crashes.": "{1} fällt aus.", "It is down.": "Er ist aus.", "{1} votes for {2}": "für {2} stimmt {1}", "Safety": "Sicherheit",
			"a heartbeat": "ein Herzschlag", "It sends {1}": "Er sendet {1}", "One. Two.": "Beides.", and: "und", or: "oder", then: "dann",
			"a:": "A:", "b;": "B;", "c!": "C!", "d?": "D?", e: "E",
		};
		const page = document.implementation.createHTMLDocument();
		page.documentElement.lang = "en";
		const start = async (search, language = "en", respond = () => ({ json: async () => words })) => {
			const module = load("translate.js", {
				document: page, location: { search }, navigator: { language }, fetch: async (file) => ((page.title = file), respond()),
				"./config.js": { config: { languages: "de de.json pt pt.json pt-BR br.json" } },
			});
			await module.loadTranslation();
			return module.translate;
		};
		const german = async (text) => log((await start("?lang=de"))(text));
		const choose = async (...all) => (await start(...all), log(page.documentElement.lang, page.title || "no file"));`, []moduleTest{
		{"sentences", `await german("S1 crashes. It is down. It stays so.")`, "S1 fällt aus. Er ist aus. It stays so."},
		{"a whole text before its pieces", `await german("One. Two.")`, "Beides."},
		{"every cut", `await german("a: b; c! d? e · e, then e\ne")`, "A: B; C! D? E · E, dann E\nE"},
		{"values in another order", `await german("S1 votes for S2")`, "für S2 stimmt S1"},
		{"lists of values", `await german("S1, S2 and S3 votes for S4 or S5")`, "für S4 oder S5 stimmt S1, S2 und S3"},
		{"a text in brackets", `await german("It sends (a heartbeat)")`, "Er sendet (ein Herzschlag)"},
		{"symbols around a piece", `await german("✓ Safety →")`, "✓ Sicherheit →"},
		{"the browser's language", `await choose("", "de")`, "de de.json"},
		{"the address before the browser", `await choose("?lang=pt", "de")`, "pt pt.json"},
		{"the region before the language", `await choose("", "pt-BR")`, "pt-BR br.json"},
		{"another region", `await choose("", "de-AT")`, "de de.json"},
		{"an empty language", `await choose("?lang=", "de")`, "en no file"},
		{"an unknown language", `await choose("?lang=fr", "de")`, "en no file"},
		{"a file is no language", `await choose("?lang=de.json")`, "en no file"},
		{"a translation that does not arrive", `await choose("?lang=de", "en", () => raise("no network"))`, "en de.json"},
		{
			"what is on the page", `page.body.innerHTML = '<p title="e" placeholder="e" aria-label="e" aria-valuetext="e" id="e">Safety<b>e</b></p>';
			await start("?lang=de"); log(page.body.innerHTML)`, `<p title="E" placeholder="E" aria-label="E" aria-valuetext="E" id="e">Sicherheit<b>E</b></p>`,
		},
	})
}

func TestNotesShowTextsAndPassKeysOn(t *testing.T) {
	t.Parallel()
	runModuleTests(t, `
		document.body.innerHTML = '<p id="where">-</p><p id="now"></p><p id="notes"></p><p id="next"></p>';
		const [channel, page] = [{ ...listeners(), postMessage: log }, { ...listeners(), getElementById: (id) => $("#" + id) }];
		load("notes.js", { document: page, BroadcastChannel: function () { return channel; }, "./translate.js": { ...shouting, loadTranslation: spy("translate") } });
		const show = (data) => (fire(channel, "message", { data }), log(document.body.textContent));
		const press = (key, modifier) => fire(page, "keydown", { key, [modifier]: true }) && log("default");`, []moduleTest{
		{"notes", `show({ where: "a", now: "b", notes: "c", next: "d" })`, "translate | here | ABCD"},
		{"messages of another such window", `show("here"); show({ key: " " })`, "translate | here | - | -"},
		{"a key of a clicker does not scroll", `press("PageDown")`, "translate | here | {key:PageDown}"},
		{"another key", `press("ArrowDown")`, "translate | here | default"},
		{
			"shortcuts of the browser", `for (const held of ["altKey", "ctrlKey", "metaKey", "shiftKey"]) press("ArrowLeft", held)`,
			"translate | here | default | default | default | default",
		},
	})
}
