// single-file.js stands in for the server in the single-file page (tools/site/internal/single). There, the site's files are inside the
// page, in elements <script type="text/plain" data-file="NAME">.

export const isSingleFile = document.querySelector("script[data-file]") !== null;

/** @param {string} file */
const inlineText = (file) => document.querySelector(`[data-file="${CSS.escape(file)}"]`)?.textContent;

/**
 * Returns a file that the page contains as plain text: a worker's script, or the licences.
 * @param {string} file
 * @param {string} type its media type
 */
export const inlineBlob = (file, type) => new Blob([inlineText(file) ?? ""], { type });

/**
 * @param {string} text
 * @returns {Uint8Array<ArrayBuffer>}
 */
export const decodeBase64 = (text) => Uint8Array.fromBase64?.(text) ?? Uint8Array.from(atob(text), (letter) => letter.charCodeAt(0));

/**
 * Replaces fetch, so that the other modules and the Go program need not know about the single file. The page contains the files
 * for fetch compressed with gzip and encoded in base64.
 * @type {typeof fetch}
 */
export const fetchInline = (resource) => {
  const text = inlineText(/** @type {string} */ (resource)); // The page passes only strings.
  if (text === undefined) {
    return Promise.resolve(new Response(null, { status: 404, statusText: "Not Found" }));
  }
  const stream = new Blob([decodeBase64(text)]).stream().pipeThrough(new DecompressionStream("gzip"));
  return Promise.resolve(new Response(stream, { headers: { "Content-Encoding": "gzip" } })); // as after a download
};
