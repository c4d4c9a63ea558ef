package e2e_test

import "testing"

func TestOfflineClientFollowsTheSettingAndOffersUpdates(t *testing.T) {
	t.Parallel()
	const (
		installed  = "register offline | active tidy"
		everything = installed + " | active tidy | active worker.wasm | active source.wasm"
		offered    = "A NEW VERSION OF GLASSRAFT IS READY. YOUR RUN STAYS.,RELOAD,CLOSE"
		kept       = everything + " | THIS BROWSER NOW KEEPS THE PAGE, AND ALL ITS FEATURES WORK WITHOUT A NETWORK.,CLOSE"
		moved      = "THIS SITE HAS MOVED OR NEEDS A LOGIN. SAVED WORK STAYS AT THIS ADDRESS. SAVE IT AS A FILE BEFORE YOU RELOAD.,RELOAD,CLOSE"
		warned     = "THIS RUN CAN'T BE SAVED HERE, AND A RELOAD WOULD LOSE IT. SAVE IT AS A FILE FIRST.,RELOAD,CLOSE"
	)
	runModuleTests(t, `
		document.body.innerHTML = '<div class="notices" id="page"></div>';
		let succeeds = true; // the answer of a service worker
		const worker = (name) => ({ ...listeners(), postMessage: (task, ports) => (log(name, task), ports?.[0]?.postMessage(succeeds)) });
		const cached = new Set(["index.html", "worker.wasm", "source.wasm"]);
		const found = { ...listeners(), scope: "https://site.test/a/", active: worker("active") };
		const location = { href: "https://site.test/a/index.html", hostname: "site.test", search: "", reload: spy("reload") };
		const saved = storage({});
		const serviceWorker = { register: spy("register", found), getRegistration: async () => found };
		const savingData = { navigator: { serviceWorker, connection: { saveData: true } } };
		const client = (fakes) => load("offline-client.js", {
			location, localStorage: saved,
			navigator: { serviceWorker, connection: { saveData: false } },
			caches: { match: async (name) => cached.has(name) }, "./config.js": { config: { worker: "worker.wasm", traced: "source.wasm" } },
			"./translate.js": shouting, "./worker-url.js": { workerURL: (name) => name }, ...fakes,
		});
		const start = (fakes) => (void logOutcome(client(fakes).startOfflineClient().then(() => new Promise(() => {}))), settle());
		const notice = () => log([...document.querySelectorAll("[role=status]:has(+ #page) p > *")].map((part) => part.textContent).join() || "no notice");
		const press = (label) => ($('[data-testid="offline-' + label + '"]').click(), settle());
		const keep = async () => { await press("Keep it"); while ($("[data-testid=offline]").textContent.startsWith("DOWNLOADING")) await settle(); };
		const become = (worker, state) => ((worker.state = state), fire(worker, "statechange"), settle());
		const reload = async (save = () => true) => {
			found.waiting = worker("waiting");
			const module = client();
			module.setSaveForReload(save);
			await module.startOfflineClient();
			entries.length = 0;
			await press("Reload");
			notice();
		};
		const turnAway = async (fakes) => {
			serviceWorker.controller = found.active;
			const module = client(fakes);
			await module.startOfflineClient();
			while (!$("[data-testid=offline]")) await settle();
			return module;
		};
		const keepWith = async (persist) => {
			await client({ top: {}, localStorage: forbidden, navigator: { serviceWorker, storage: { persist } } }).showOfflineStatus();
			await keep();
			notice();
		};`,
		[]moduleTest{
			{"on by default", `await start(); notice(); log($("#page").previousSibling.className)`, installed + " | no notice | notices"},
			{"the reader's language", `await start({ "./translate.js": { catalogueFile: "de.json" } })`, "register offline | active de.json | active tidy"},
			{"not in a frame", `await start({ top: {} })`, ""},
			{"not on this machine", `for (location.hostname of ["localhost", "127.0.0.1", "[::1]"]) await start()`, ""},
			{"on similar hosts", `for (location.hostname of ["localhost.test", "my-localhost"]) await start()`, installed + " | " + installed},
			{"not if the browser saves data", `await start(savingData)`, "active leave"},
			{"saving data, but switched on", `saved["glassraft-offline"] = "on"; await start(savingData)`, installed},
			{
				"saving data, and asked for", `client(savingData).showOfflineStatus(); await keep()`,
				"store glassraft-offline on | " + everything,
			},
			{
				"saving data, and asked for in the address",
				`location.search = "?offline=on"; await start(savingData)`,
				"store glassraft-offline on | " + installed,
			},
			{"switched off", `saved["glassraft-offline"] = "off"; await start()`, "active leave"},
			{"the address before the setting", `saved["glassraft-offline"] = "on"; location.search = "?offline=off"; await start()`, "active leave"},
			{"forbidden storage", `await start({ localStorage: forbidden })`, installed},
			{"the worker of a site above", `location.search = "?offline=off"; found.scope = "https://site.test/"; await start()`, ""},
			{
				"a worker that is not active yet", `location.search = "?offline=off"; found.active = null;
				found.installing = worker("installing"); await start(); found.waiting = worker("waiting"); await start()`, "installing leave | waiting leave",
			},
			{"a sandboxed frame", `await start({ navigator: forbidden })`, ""},
			{
				"no service workers", `client({ navigator: {} }).showOfflineStatus(); notice()`,
				"THIS BROWSER CAN'T KEEP THE PAGE HERE. MOST BROWSERS ALLOW IT ONLY OVER HTTPS.,CLOSE",
			},
			{
				"switching off", `await client().showOfflineStatus(); notice(); await press("Stop keeping it"); notice(); await press("Close"); notice()`,
				"THIS BROWSER KEEPS THE PAGE, SO IT ALSO OPENS WITHOUT A NETWORK.,STOP KEEPING IT,CLOSE | store glassraft-offline off | active leave | " +
					"THIS BROWSER NO LONGER KEEPS THE PAGE. IT NEEDS A NETWORK TO OPEN.,CLOSE | no notice",
			},
			{
				"switching on", `client({ top: {} }).showOfflineStatus(); await keep(); log($("[data-testid=offline] button").type)`,
				"store glassraft-offline on | " + everything + " | button",
			},
			{
				"switching on without storage", `client({ top: {}, localStorage: forbidden }).showOfflineStatus(); notice(); await keep(); notice()`,
				"THIS BROWSER DOESN'T KEEP THE PAGE, SO IT NEEDS A NETWORK TO OPEN.,KEEP IT,CLOSE | " + kept,
			},
			{
				"switching on fails", `succeeds = false; client({ top: {}, localStorage: forbidden }).showOfflineStatus(); await keep(); notice()`,
				installed + " | active tidy | NOT EVERYTHING COULD BE KEPT. PLEASE CHECK THE CONNECTION AND HOW MUCH ROOM THE BROWSER HAS.,CLOSE",
			},
			{"persistence is refused", `await keepWith(spy("persist", Promise.resolve(false)))`, "persist | " + kept},
			{"persistence is never answered", `await keepWith(spy("persist", new Promise(() => {})))`, "persist | " + kept},
			{"an installed app", `await client({ matchMedia: () => ({ matches: true }) }).startOfflineClient()`, everything},
			{
				"an app that is being installed", `await start(); entries.length = 0; fire(fakeWindow, "appinstalled");
				while (entries.length < 5) await settle()`, everything,
			},
			{
				"the first installation is no update", `found.active = null; const first = found.installing = worker("first"); await start();
				found.waiting = first; await become(first, "installed"); notice(); await become(first, "activated")`, "register offline | no notice | first tidy",
			},
			{
				"an installation that fails", `found.active = null; found.installing = worker("first"); await start(); await become(found.installing, "redundant")`,
				"register offline | error: the files did not arrive, or there is no room for them",
			},
			{"an update that waits", `found.waiting = worker(); await start(); notice()`, installed + " | " + offered},
			{
				"an update that another tab has found", `found.installing = worker(); await start(); await become(found.waiting = found.installing); notice()`,
				installed + " | " + offered,
			},
			{
				"an update that is found later", `await start(); found.installing = worker(); fire(found, "updatefound");
				await become(found.waiting = found.installing); notice()`, installed + " | " + offered,
			},
			{"one reload, after the update", `await reload(); await become(found.waiting); await become(found.waiting)`, "waiting takeOver | no notice | reload"},
			{
				"an update that another tab has taken", `found.waiting = worker(); await start(); found.waiting = null; await press("Reload")`,
				installed + " | reload",
			},
			{"a run that is saved just in time", `await reload(spy("save", true))`, "save | waiting takeOver | no notice"},
			{"a run that can't be saved", `await reload(() => false); await press("Reload")`, warned + " | waiting takeOver"},
			{"a frame of a site that has moved", `await turnAway({ top: {} }); notice()`, "active checkHost | " + moved},
			{
				"no update replaces that warning", `await turnAway(); entries.length = 0; found.installing = worker();
				fire(found, "updatefound"); await become(found.waiting = found.installing); notice()`, moved,
			},
			{
				"its button protects the run", `(await turnAway({ top: {} })).setSaveForReload(() => false);
				await press("Reload"); notice(); await press("Reload")`, "active checkHost | " + warned + " | reload",
			},
			{"a program that has stopped", `await reload(() => raise("exited"))`, warned},
		})
}

func TestServiceWorkerKeepsBuildsApart(t *testing.T) {
	t.Parallel()
	runModuleTests(t, `
		const scope = "https://site.test/a/", prefix = "glassraft " + scope + " ";
		const hash = "2689367b205c"; // of "ok", the content of every file
		const kept = new Map(); // the caches by name, each a Map of responses by address
		const address = (request) => new URL(request.url ?? request, scope).href;
		let refusals = 0; // how many more files the caches lose
		const caches = {
			keys: async () => [...kept.keys()], delete: async (name) => kept.delete(name),
			match: async (request, { cacheName } = {}) => [...kept].filter(([name]) => name === (cacheName ?? name))
				.map(([, files]) => files.get(address(request))?.clone()).find(Boolean),
			open: async (cacheName) => {
				const files = kept.get(cacheName) ?? kept.set(cacheName, new Map()).get(cacheName);
				return {
					keys: async () => [...files.keys()].map((url) => ({ url })), match: (request) => caches.match(request, { cacheName }),
					put: async (request, response) => refusals-- > 0 || files.set(address(request), response), delete: async (request) => files.delete(address(request)),
				};
			},
		};
		const keep = async (cache, file, text) => (await caches.open(prefix + cache)).put(file, new Response(text));
		const list = () => log([...kept].map(([name, files]) => name.replace(prefix, "") + ":" + [...files.keys()].join().replaceAll(scope, "")).join(" "));
		const ok = (headers) => new Response("ok", { headers });
		let network = () => ok();
		const self = {
			...listeners(), location: { href: scope + "offline.js" }, skipWaiting: spy("skip", Promise.resolve()),
			registration: { scope, installing: null, waiting: null, unregister: spy("unregister") },
			clients: { get: async (id) => id === "open" ? {} : undefined, claim: spy("claim") },
		};
		// send starts the worker of the build "new", which has these files, and returns its reaction to an event.
		const send = async (type, fields, ...files) => {
			load("offline.js", {
				self, caches, BUILD_VERSION: "new", BUILD_FILES: Object.fromEntries(files.map((name) => [name, hash])),
				fetch: async (request, options) => (log("fetch", address(request).replace(scope, ""), ...Object.values(options ?? {})), network(request, options)),
			});
			let reaction;
			fire(self, type, { ports: [], ...fields, waitUntil: (promise) => (reaction = promise), respondWith: (promise) => (reaction = promise) });
			return reaction;
		};
		const install = (...files) => send("install", {}, ...files).then(list, (error) => log("error:", error.message));
		const ask = (url, fields, clientId) => logOutcome(send("fetch", { request: { method: "GET", url: address(url), ...fields }, clientId, resultingClientId: "tab" }, "a", hash)
			.then((response) => response?.text() ?? "not answered"));
		const headers = async (file) => log(...(await caches.match(file)).headers.values());
		const packed = () => new Response(new Blob(["ok"]).stream().pipeThrough(new CompressionStream("gzip")));
		const twoBuilds = async () => { await keep("old", "a", "old a"); await keep("new", "a", "new a"); await keep("pages", "?open", prefix + "old"); };`,
		[]moduleTest{
			{"a file keeps its type", `network = () => ok({ "Content-Type": "text/css" }); await install("a"); await headers("a")`, "fetch a | new:a | gzip text/css"},
			{
				"a program from a host that compresses", `network = () => ok({ "Content-Encoding": "br" }); await install("a.wasm"); await headers("a.wasm")`,
				"fetch a.wasm | new:a.wasm | gzip application/wasm",
			},
			{
				"a program from a plain host", `network = (name) => name.endsWith(".gz") ? packed() : { headers: new Headers(), body: { cancel: async () => log("cancel") } };
				await install("a.wasm")`, "fetch a.wasm | cancel | fetch a.wasm.gz | new:a.wasm",
			},
			{
				"a host that declares .gz as a coding", `network = (name) => ok(name.endsWith(".gz") ? { "Content-Encoding": "gzip" } : {}); await install("a.wasm")`,
				"fetch a.wasm | fetch a.wasm.gz | new:a.wasm",
			},
			{"a connection that breaks once", `network = (_, again) => again ? ok() : raise("broken"); await install("a")`, "fetch a | fetch a reload | new:a"},
			{
				"a file of another build", `network = () => new Response("other"); await install("a")`,
				"fetch a | fetch a reload | error: a did not arrive, or belongs to another build",
			},
			{
				"only files with a hash are taken from other builds", `await keep("old", "a", ""); await keep("old", hash, ""); await keep("new", "b", ""); await install("a", "b", hash)`,
				"fetch a | old:a,2689367b205c new:b,a,2689367b205c",
			},
			{"no extra unasked", `await install("a", "words/de.1.json", "worker.1.wasm", "source.1.wasm")`, "fetch a | new:a"},
			{
				"the catalogue that a page uses", `for (const data of ["words/de.1.json", "words/de.1.json", "b"]) await send("message", { data }, "words/de.1.json"); list()`,
				"fetch words/de.1.json | new:words/de.1.json",
			},
			{
				"a new build keeps the language", `await keep("old", "words/de.1.json", ""); await install("words/de.2.json", "words/fr.2.json")`,
				"fetch words/de.2.json | old:words/de.1.json new:words/de.2.json",
			},
			{"a cache that loses a file starts again", `refusals = 1; await install("a", "b")`, "fetch a | fetch b | fetch a | fetch b | new:a,b"},
			{"a cache that keeps nothing", `refusals = 9; await install("a")`, "fetch a | fetch a | error: the browser did not keep all files"},
			{
				"builds that no open page needs are deleted", `await twoBuilds(); await keep("older", "a", ""); await keep("pages", "?closed", prefix + "older");
				await caches.open("other"); await send("activate"); list()`, "claim | old:a new:a pages:?open other:",
			},
			{"a build that installs stays", `self.registration.installing = {}; await keep("next", "a", ""); await send("activate"); list()`, "claim | next:a pages:"},
			{"a build that waits stays", `self.registration.waiting = {}; await keep("next", "a", ""); await send("activate"); list()`, "claim | next:a pages:"},
			{"tidying", `await keep("old", "a", ""); await send("message", { data: "tidy" }, "a"); list()`, "fetch offline.js HEAD no-store manual | fetch a | new:a pages:"},
			{
				"a site that is gone", `network = () => ({ status: 410 }); await twoBuilds(); await caches.open("other"); await send("message", { data: "tidy" }); list()`,
				"fetch offline.js HEAD no-store manual | unregister | other:",
			},
			{"a server in trouble", `network = () => ({ status: 503 }); await send("message", { data: "tidy" })`, "fetch offline.js HEAD no-store manual"},
			{
				"a failed update marks the old pages", `self.registration.active = {}; await keep("old", "a.html", ""); await keep("old", "b", "");
				network = () => new Response("edited"); await install("a.html"); entries.length = 0; list()`, "old:b,a.html?outdated new:",
			},
			{
				"but not if the network is down", `self.registration.active = {}; await keep("old", "a.html", "");
				network = () => raise("down"); await install("a.html"); entries.length = 0; list()`, "old:a.html new:",
			},
			{
				"nor if a login has expired", `self.registration.active = {}; await keep("old", "a.html", "");
				network = () => new Response("", { status: 401 }); await install("a.html"); entries.length = 0; list()`, "old:a.html new:",
			},
			{"an outdated page comes from the network", `await keep("new", "a.html?outdated", "kept"); await ask("a.html", { mode: "navigate" })`, "fetch a.html | ok"},
			{
				"or from its build without one", `await keep("new", "a.html?outdated", "kept"); network = () => raise("down");
				await ask("a.html", { mode: "navigate" }); list()`, "fetch a.html | kept | new:a.html?outdated pages:?tab",
			},
			{
				"tidying keeps that mark", `await keep("new", "a.html?outdated", ""); await send("message", { data: "tidy" }, "a.html"); list()`,
				"fetch offline.js HEAD no-store manual | new:a.html?outdated pages:",
			},
			{"taking over", `await send("message", { data: "takeOver" })`, "skip"},
			{"a page gets the files of its build", `await twoBuilds(); await ask("a?b", {}, "open"); list()`, "old a | old:a new:a pages:?open"},
			{
				"a new page gets the new build", `await keep("new", "index.html", "page"); await ask("#x", { mode: "navigate" });
				log((await (await caches.match("?tab")).text()).replace(prefix, ""))`, "page | new",
			},
			{"a page from the network is not noted", `await ask("b", { mode: "navigate" }); log(kept.size)`, "fetch b | ok | 0"},
			{"an unknown page uses the network", `await twoBuilds(); await ask("a")`, "fetch a | ok"},
			{"except for a file with a hash", `await keep("new", hash, "kept"); await ask(hash)`, "kept"},
			{"and the new build without one", `await twoBuilds(); network = () => raise("down"); await ask("a")`, "fetch a | new a"},
			{"a file that is nowhere", `network = () => raise("down"); await ask("a")`, "fetch a | error: down"},
			{"a damaged file is dropped", `await twoBuilds(); await ask("a", { cache: "reload" }, "open"); list()`, "fetch a | ok | old: new:a pages:?open"},
			{
				"but not the only copy", `await twoBuilds(); network = () => raise("down"); await ask("a", { cache: "reload" }, "open"); list()`,
				"fetch a | new a | old:a new:a pages:?open",
			},
			{"another method", `await ask("a", { method: "HEAD" })`, "not answered"},
			{"another site", `await ask("../b/")`, "not answered"},
			{"switched off in the address", `await ask("a?lang=de&offline=off")`, "not answered"},
		})
}
