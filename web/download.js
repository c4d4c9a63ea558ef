// download.js downloads a Go program, decompresses it if neither the host nor the browser does, and compiles it while it
// arrives. boot.js and export.js use its global glassraftDownload, which globals.d.ts describes. The build puts it into
// opening.js, the page's first script. It at once requests the program that the attribute data-first of that script's element
// names. boot.js is at the end of index.html, so that the browser first requests what the first picture needs.
"use strict";

(() => {
  const reload = "Please check the connection and reload the page.";
  const again = "Please reload the page; if that does not help, the site has to be put on its server again.";

  /**
   * Returns an error with a message for users.
   * @param {string} what happened
   * @param {string} advice on what to do
   */
  const failure = (what, advice) => new Error(`${what}. ${advice}`);

  /** @param {number} bytes */
  const megabytes = (bytes) => (bytes / 1e6).toFixed(1);

  /**
   * @param {string} url
   * @param {RequestCache} cache
   */
  const get = async (url, cache = "default") => {
    let response;
    try {
      response = await fetch(url, { cache });
    } catch {
      throw failure("the server cannot be reached", reload);
    }
    if (!response.ok) {
      throw failure(`the server answered “${`${response.status} ${response.statusText}`.trim()}” for “${url}”`, again);
    }
    return response;
  };

  /**
   * Reports whether the host compressed the response, in which case the browser has decompressed it already.
   * @param {Response} response
   */
  const unpackedBy = (response) => {
    const coding = response.headers.get("Content-Encoding");
    return coding !== null && coding !== "" && coding.toLowerCase() !== "identity";
  };

  const kinds = [
    { kind: "module", magic: [0x00, 0x61, 0x73, 0x6d] },
    { kind: "gzip", magic: [0x1f, 0x8b] },
  ];

  /**
   * Returns the kind of file in a stream, and the stream with all its bytes still in it. The first bytes decide, because
   * neither names nor headers can be trusted: some hosts declare a .gz file as an encoding, so that the browser decompresses
   * it, and some send a web page if a file is missing.
   * @param {ReadableStream<Uint8Array<ArrayBuffer>>} stream
   */
  const kindOf = async (stream) => {
    const [ahead, whole] = stream.tee();
    const reader = ahead.getReader();
    /** @type {number[]} */
    const head = [];
    while (head.length < 4) {
      const { done, value } = await reader.read();
      if (done) {
        break;
      }
      head.push(...value.subarray(0, 4));
    }
    void reader.cancel(); // This settles only when the whole has been read, so do not wait for it.
    const found = kinds.find(({ magic }) => magic.every((byte, i) => byte === head[i]));
    return { kind: found?.kind, whole };
  };

  /**
   * Passes a stream on, and reports each piece to tell. If the stream breaks or ends too early, it ends with an error. That
   * error also goes to trouble, because the browser's compiler may replace it with one of its own.
   * @param {ReadableStream<Uint8Array<ArrayBuffer>>} stream
   * @param {number} total
   * @param {(received: number, total: number) => void} tell
   * @param {(error: Error) => void} trouble
   * @returns {ReadableStream<Uint8Array<ArrayBuffer>>}
   */
  const counted = (stream, total, tell, trouble) => {
    const reader = stream.getReader();
    let received = 0;
    /**
     * @param {ReadableStreamDefaultController} controller
     * @param {string} how
     */
    const stop = (controller, how) => {
      const error = failure(`the download ${how} after ${megabytes(received)} of ${megabytes(total)} MB`, reload);
      trouble(error);
      controller.error(error);
    };
    return new ReadableStream({
      async pull(controller) {
        let piece;
        try {
          piece = await reader.read();
        } catch {
          stop(controller, "stopped");
          return;
        }
        if (!piece.done) {
          received += piece.value.byteLength;
          tell(received, total);
          controller.enqueue(piece.value);
        } else if (received < total) {
          stop(controller, "ended");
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
   * @param {Progress} show
   */
  const compile = async (response, module, show) => {
    /** @type {Error | null} */
    let known = null;
    /** @param {Error} error */
    const trouble = (error) => {
      known ??= error;
    };
    const unpacked = unpackedBy(response);
    try {
      const { kind, whole } = await kindOf(response.body ?? new Blob().stream()); // An answer such as 204 has no body.
      /** @type {(received: number, total: number) => void} */
      const tell = (received, total) => show(received, total, unpacked && kind === "module");
      let stream;
      if (kind === "gzip") {
        stream = counted(whole, module.gzipBytes, tell, trouble).pipeThrough(new DecompressionStream("gzip"));
      } else if (kind === "module") {
        stream = counted(whole, module.bytes, tell, trouble);
      } else {
        known = failure(`what the server sent for “${module.url}” is not ${module.name}`, again);
        throw known;
      }
      const program = new Response(stream, { headers: { "Content-Type": "application/wasm" } });
      return await WebAssembly.compileStreaming(program);
    } catch (error) {
      const damaged = error instanceof WebAssembly.CompileError;
      throw known ?? (damaged ? failure(`${module.name} arrived damaged`, again) : failure(/** @type {Error} */ (error).message, reload));
    }
  };

  /**
   * Requests a program. If the host does not compress it, this requests the compressed file next to it: a fifth of the bytes.
   * @param {string} url
   */
  const smallest = async (url) => {
    const response = await get(url);
    if (unpackedBy(response) || typeof DecompressionStream !== "function") {
      return response;
    }
    response.body?.cancel().catch(() => {}); // The connection may have broken already.
    return fetch(url + ".gz");
  };

  // Only the request starts early: compiling now would delay the first picture. A link with rel=preload won't do, because it
  // would load the whole plain file from a host that does not compress it.
  const { first } = /** @type {HTMLScriptElement} */ (document.currentScript).dataset;
  const requested = first === undefined || location.protocol === "file:" || typeof WebAssembly !== "object" ? undefined : smallest(first);
  requested?.catch(() => {}); // glassraftDownload handles the failure.

  // After a failure, this tries once more, with the plain file and without the browser's cache, which may hold a broken one.
  globalThis.glassraftDownload = async (module, show) => {
    try {
      const response = module.url === first && requested ? requested : smallest(module.url);
      return await compile(await response, module, show);
    } catch {
      return compile(await get(module.url, "reload"), module, show);
    }
  };
})();
