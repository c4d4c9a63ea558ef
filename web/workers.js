// workers.js is the only place that names the files of workers. The attributes data-offline and data-task of this script's element
// hold them, and the Content-Security-Policy allows no others. It also loads keep.js, which keeps the page for use without a network,
// and links the manifest. globals.d.ts describes the globals glassraftWorker and glassraftOffline.
"use strict";

(() => {
  const { keep, manifest, offline, task } = /** @type {HTMLScriptElement} */ (document.currentScript).dataset;
  const files = { offline, task };
  const rules = {
    /** @param {string} file */
    createScriptURL(file) {
      if (!Object.values(files).includes(file)) {
        throw new TypeError(`no worker of this page: ${file}`);
      }
      return globalThis.glassraftHeld?.(file) ?? file;
    },
  };
  const policy = globalThis.trustedTypes?.createPolicy("glassraft", rules) ?? rules;
  globalThis.glassraftWorker = (name) => policy.createScriptURL(String(files[name]));

  globalThis.glassraftOffline = async (asked) => {
    await import(`./${keep}`); // This replaces the function.
    return glassraftOffline(asked);
  };
  // A browser that sees a manifest checks at once whether it can install the page. That would delay the start by about 5 %.
  const afterStart = async () => {
    await globalThis.glassraft.ready;
    await import(`./${keep}`);
    document.head.append(Object.assign(document.createElement("link"), { rel: "manifest", href: manifest }));
    await glassraftOffline(false);
  };
  if (!globalThis.glassraftHeld) { // The single-file page needs no network anyway, and can't be installed.
    addEventListener("load", () => {
      afterStart().catch(() => {}); // The next visit tries again.
    });
  }
})();
