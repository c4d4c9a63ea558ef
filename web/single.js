// single.js is the first script of the single-file page (tools/site/single.go), which has no server. What the page would load from
// there is in the page itself: elements <script type="text/plain" data-file="NAME"> hold the files, compressed with gzip and in
// base64. single.js answers fetch from them, so that the other scripts and the Go program need not know.
"use strict";

(() => {
  /** @param {string} file */
  const held = (file) => document.querySelector(`[data-file="${CSS.escape(file)}"]`)?.textContent;

  /**
   * @param {string} text in base64
   * @returns {Uint8Array<ArrayBuffer>}
   */
  const bytesOf = (text) => Uint8Array.fromBase64?.(text) ?? Uint8Array.from(atob(text), (letter) => letter.charCodeAt(0));

  globalThis.fetch = (resource) => {
    const text = held(/** @type {string} */ (resource)); // The page asks for nothing else.
    if (text === undefined) {
      return Promise.resolve(new Response(null, { status: 404, statusText: "Not Found" }));
    }
    const stream = new Blob([bytesOf(text)]).stream().pipeThrough(new DecompressionStream("gzip"));
    return Promise.resolve(new Response(stream, { headers: { "Content-Encoding": "gzip" } })); // as after a download
  };

  // Workers cannot load a file from here. Their files are held as plain text.
  globalThis.glassraftHeld = (file) => URL.createObjectURL(new Blob([held(file) ?? ""], { type: "text/javascript" }));

  // The licences are held as plain text, too.
  globalThis.glassraftLicences = (file) => glassraftOffer(file, new Blob([held(file) ?? ""], { type: "text/plain" }));
})();
