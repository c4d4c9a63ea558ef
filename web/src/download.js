// download.js downloads a Go program, decompresses it if neither the host nor the browser does, and compiles it while it
// arrives.

import { say } from "./translate.js";

/**
 * A Go program of the site.
 * @typedef {object} Program
 * @property {string} name in error messages
 * @property {string} url
 * @property {number} bytes
 * @property {number} gzipBytes the size of url + ".gz"
 */

/**
 * Receives the progress of a download. If the browser decompresses the response, the numbers count bytes of the program and not
 * of the transfer, so users should see only their ratio.
 * @typedef {(received: number, total: number) => void} Progress
 */

class ConnectionError extends Error {}

/** @param {string} problem */
const connectionError = (problem) => new ConnectionError(say("{problem}. Please check the connection and reload the page.", { problem }));

/** @param {unknown} error */
export const isConnectionError = (error) => error instanceof ConnectionError;

/** @param {string} problem */
const siteError = (problem) => new Error(
  say("{problem}. Please reload the page; if that does not help, the site has to be put on its server again.", { problem }),
);

/**
 * Returns a whole percentage, which is 100 only when everything has arrived.
 * @param {number} received
 * @param {number} total
 */
export const percentOf = (received, total) => Math.min(Math.floor(100 * received / total), 100);

/**
 * @param {string} url
 * @param {RequestCache} cache
 */
export const fetchOrThrow = async (url, cache = "default") => {
  let response;
  try {
    response = await fetch(url, { cache });
  } catch {
    throw connectionError(say("the server cannot be reached"));
  }
  if (!response.ok) {
    throw siteError(say("the server answered “{status}” for “{url}”", { status: `${response.status} ${response.statusText}`.trim(), url }));
  }
  return response;
};

/**
 * Reports whether the host compressed the response, in which case the browser has decompressed it already.
 * @param {Response} response
 */
const isContentEncoded = (response) => {
  const coding = response.headers.get("Content-Encoding");
  return coding !== null && coding !== "" && coding.toLowerCase() !== "identity";
};

const signatures = [
  { kind: "module", magic: [0x00, 0x61, 0x73, 0x6d] },
  { kind: "gzip", magic: [0x1f, 0x8b] },
];

/**
 * Returns the kind of file in a stream, and the stream with all its bytes still in it. The first bytes decide, because
 * neither names nor headers can be trusted: some hosts declare a .gz file as an encoding, so that the browser decompresses
 * it, and some send a web page if a file is missing.
 * @param {ReadableStream<Uint8Array<ArrayBuffer>>} stream
 */
const sniff = async (stream) => {
  const [peek, whole] = stream.tee();
  const reader = peek.getReader();
  /** @type {number[]} */
  const head = [];
  while (head.length < 4) {
    const { done, value } = await reader.read();
    if (done) {
      break;
    }
    head.push(...value.subarray(0, 4));
  }
  void reader.cancel(); // This settles only when the other branch has been read, so do not wait for it.
  const found = signatures.find(({ magic }) => magic.every((byte, i) => byte === head[i]));
  return { kind: found?.kind, whole };
};

/**
 * Passes a stream on, and reports each chunk to onChunk. If the stream breaks or ends too early, it ends with an error. That
 * error also goes to onError, because the browser's compiler may replace it with one of its own.
 * @param {ReadableStream<Uint8Array<ArrayBuffer>>} stream
 * @param {number} total
 * @param {Progress} onChunk
 * @param {(error: Error) => void} onError
 * @returns {ReadableStream<Uint8Array<ArrayBuffer>>}
 */
const withProgress = (stream, total, onChunk, onError) => {
  const reader = stream.getReader();
  let received = 0;
  /**
   * @param {ReadableStreamDefaultController} controller
   * @param {boolean} isBroken
   */
  const stop = (controller, isBroken) => {
    const percent = percentOf(received, total);
    const error = connectionError(isBroken
      ? say("the download stopped at {percent}%", { percent })
      : say("the download ended at {percent}%", { percent }));
    onError(error);
    controller.error(error);
  };
  return new ReadableStream({
    async pull(controller) {
      let chunk;
      try {
        chunk = await reader.read();
      } catch {
        stop(controller, true);
        return;
      }
      if (!chunk.done) {
        received += chunk.value.byteLength;
        onChunk(received, total);
        controller.enqueue(chunk.value);
      } else if (received < total) {
        stop(controller, false);
      } else {
        controller.close();
      }
    },
    cancel: (reason) => reader.cancel(reason),
  });
};

/**
 * Compiles the program in a response, whatever its Content-Type is, and whether or not it is still compressed.
 * @param {Response} response
 * @param {Program} module
 * @param {Progress} onProgress
 */
const compile = async (response, module, onProgress) => {
  /** @type {Error | null} */
  let firstError = null;
  /** @param {Error} error */
  const onError = (error) => {
    firstError ??= error;
  };
  try {
    const { kind, whole } = await sniff(response.body ?? new Blob().stream()); // An answer such as 204 has no body.
    let stream;
    if (kind === "gzip") {
      stream = withProgress(whole, module.gzipBytes, onProgress, onError).pipeThrough(new DecompressionStream("gzip"));
    } else if (kind === "module") {
      stream = withProgress(whole, module.bytes, onProgress, onError);
    } else {
      firstError = siteError(say("what the server sent for “{url}” is not {program}", { url: module.url, program: module.name }));
      throw firstError;
    }
    const program = new Response(stream, { headers: { "Content-Type": "application/wasm" } });
    return await WebAssembly.compileStreaming(program);
  } catch (error) {
    const damaged = error instanceof WebAssembly.CompileError;
    throw firstError ?? (damaged ? siteError(say("{program} arrived damaged", { program: module.name })) : connectionError(/** @type {Error} */ (error).message));
  }
};

/**
 * Requests a program. If the host does not compress it, this requests the compressed file next to it: a fifth of the bytes.
 * @param {string} url
 */
export const requestProgram = async (url) => {
  const response = await fetchOrThrow(url);
  if (isContentEncoded(response) || typeof DecompressionStream !== "function") {
    return response;
  }
  response.body?.cancel().catch(() => {}); // The connection may have broken already.
  return fetch(url + ".gz");
};

/**
 * Downloads and compiles a program. After a failure it tries once more, with the plain file and without the browser's cache,
 * which may hold a damaged copy. Its errors are written for users.
 * @param {Program} program
 * @param {Progress} onProgress
 * @param {Promise<Response>} response the result of requestProgram, if the request has already been sent
 */
export const downloadProgram = async (program, onProgress, response = requestProgram(program.url)) => {
  try {
    return await compile(await response, program, onProgress);
  } catch {
    return compile(await fetchOrThrow(program.url, "reload"), program, onProgress);
  }
};
