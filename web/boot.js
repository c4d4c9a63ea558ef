// boot.js starts the Go program in the page, and says what went wrong if that fails. It decides nothing else.
//
// The page's other scripts and the Go program use its globals glassraft, glassraftStarted and glassraftThrowing: globals.d.ts has
// their types. The build puts the scripts that the program needs in front of this one (tools/site/join.go), so they all share one
// element. Its attributes data-module... say where the program is, and how large. Go comes from wasm_exec.js, which is part of the
// Go toolchain that compiled the program.
"use strict";

(() => {
  /** @param {string} id of an element in index.html */
  const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));
  const attributes = /** @type {HTMLScriptElement} */ (document.currentScript).dataset;

  // --- The program and the page --------------------------------------------------------------------------------------

  /** @type {() => void} */
  let started;
  /** @type {(why: Error) => void} */
  let refused;
  /** @type {Promise<void>} */
  const ready = new Promise((resolve, reject) => {
    started = resolve;
    refused = reject;
  });
  ready.catch(() => {}); // The page shows the failure already. Without this, the browser would report it a second time.
  globalThis.glassraft = /** @type {Glassraft} */ ({ ready }); // Go adds the rest before it resolves the promise.

  // Go cannot throw exceptions, so its functions return { result } or { error }. This turns such a function into one that throws.
  globalThis.glassraftThrowing = (call) => (...args) => {
    const outcome = call(...args);
    if (outcome === undefined) {
      throw new Error("Glassraft has stopped");
    }
    if (outcome.error !== undefined) {
      throw new Error(outcome.error);
    }
    return outcome.result;
  };

  globalThis.glassraftStarted = () => {
    byId("loading").hidden = true;
    started();
  };

  // --- Failure -------------------------------------------------------------------------------------------------------

  // The page keeps each run in localStorage, under a key with this prefix, as the JSON of { saved, written }. saved is the
  // file in base64, and written is the time of writing, in milliseconds since 1970.
  const keptPrefix = "glassraft.run.";
  const keptFile = "glassraft-run.graft";

  const keptInStorage = () => {
    /** @type {{bytes: Uint8Array<ArrayBuffer>, written: number} | null} */
    let latest = null;
    for (const key of Object.keys(localStorage).filter((key) => key.startsWith(keptPrefix))) {
      try {
        const { saved, written = 0 } = /** @type {{saved: string, written?: number}} */ (JSON.parse(localStorage.getItem(key) ?? ""));
        const bytes = Uint8Array.from(atob(saved), (letter) => letter.charCodeAt(0));
        if (latest === null || written >= latest.written) {
          latest = { bytes, written };
        }
      } catch {
        // This is not a run, but there may be others.
      }
    }
    return latest?.bytes;
  };

  /** Returns the run that was written last, or undefined. */
  const kept = () => {
    try {
      const bytes = keptInStorage();
      return bytes?.length ? bytes : undefined;
    } catch {
      return undefined; // The page may not use storage.
    }
  };

  /** @param {Uint8Array<ArrayBuffer>} bytes */
  const save = (bytes) => {
    const link = document.createElement("a");
    link.href = URL.createObjectURL(new Blob([bytes], { type: "application/octet-stream" }));
    link.download = keptFile;
    link.click();
    setTimeout(() => URL.revokeObjectURL(link.href), 60_000); // By then, the browser has read it.
  };

  /**
   * Shows a sentence about the first failure. It hides later ones, because the first one is their cause.
   * @param {string} sentence
   */
  const fail = (sentence) => {
    const failure = byId("failure");
    if (!failure.hidden) {
      return;
    }
    byId("loading").hidden = true;
    byId("failure-sentence").textContent = glassraftWords(sentence);
    byId("reload").addEventListener("click", () => location.reload());
    const run = kept();
    if (run !== undefined) {
      byId("rescue").hidden = false;
      byId("rescue-button").addEventListener("click", () => save(run));
    }
    failure.hidden = false;
    failure.scrollIntoView({ block: "nearest" });
    refused(new Error(sentence));
  };

  /** @param {string} how */
  const stopped = (how) => fail(`Glassraft has stopped because of a fault of its own (${how}). Please reload the page.`);

  // --- Start ---------------------------------------------------------------------------------------------------------

  /**
   * Reports whether WebAssembly exists but is forbidden. That shows only when it is used, so this starts the smallest program.
   * Safari forbids only the start, and other browsers also the compilation.
   */
  const barred = () => {
    try {
      new WebAssembly.Instance(new WebAssembly.Module(new Uint8Array([0x00, 0x61, 0x73, 0x6d, 0x01, 0x00, 0x00, 0x00])));
      return false;
    } catch {
      return true;
    }
  };

  /** @param {number} bytes */
  const megabytes = (bytes) => (bytes / 1e6).toFixed(1);

  let shownMs = 0; // when the progress was last shown
  /** @type {Progress} */
  const show = (received, total, unpacked) => {
    const pauseMs = 200; // Each change costs a layout and a picture, while the download needs the processor.
    if (received < total && performance.now() - shownMs < pauseMs) {
      return;
    }
    shownMs = performance.now();
    const bar = /** @type {HTMLProgressElement} */ (byId("progress"));
    bar.max = total;
    bar.value = received;
    const [here, whole] = [megabytes(received), megabytes(total)];
    byId("loading-text").textContent = unpacked
      ? glassraftWords(`Loading the Raft library: ${here} of ${whole} MB, unpacked`)
      : glassraftWords(`Loading the Raft library: ${here} of ${whole} MB`);
  };

  const boot = async () => {
    if (location.protocol === "file:" && !globalThis.glassraftHeld) {
      fail("Glassraft needs a web server, because browsers won't load a program from a local file. " +
        "In the folder of this page, run “python3 -m http.server”, and open the address that it prints.");
      return;
    }
    if (typeof WebAssembly !== "object") {
      fail("Glassraft needs WebAssembly, which this browser does not offer or has switched off. Please try another browser.");
      return;
    }
    if (barred()) {
      fail("Glassraft needs WebAssembly, which this site's Content-Security-Policy or the browser's settings forbid here. " +
        "Please try another browser, or ask whoever runs the site to allow 'wasm-unsafe-eval'.");
      return;
    }
    if (typeof globalThis.glassraftDownload !== "function") { // The build puts download.js into opening.js.
      fail("Glassraft did not load: “opening.js” is missing. Please check the connection and reload the page.");
      return;
    }
    const go = new Go();
    let status = 0;
    go.exit = (code) => {
      status = code;
    };
    const module = {
      name: "the Raft library",
      url: String(attributes.module),
      bytes: Number(attributes.moduleBytes),
      gzipBytes: Number(attributes.moduleGzipBytes),
    };
    let instance;
    try {
      instance = await WebAssembly.instantiate(await glassraftDownload(module, show), go.importObject);
    } catch (error) {
      const { message } = /** @type {Error} */ (error);
      fail(`Glassraft did not load: ${message}`);
      return;
    }
    await glassraftWords.ready; // The first picture must be in the reader's language.
    await go.run(instance); // Resolves when the program ends, even if it panics.
    stopped(`exit status ${status}`);
  };

  // A WebAssembly trap in a callback ends the program, and only the window hears of it.
  addEventListener("error", (event) => {
    if (typeof WebAssembly === "object" && event.error instanceof WebAssembly.RuntimeError) {
      stopped(event.error.message);
    }
  });

  boot().catch((/** @type {Error} */ error) => stopped(error.message));
})();
