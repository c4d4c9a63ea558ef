// export.js gives tasks to the program wasm/worker: exports in the forms that other tools read, QR codes, and the logs of real
// clusters. The program is downloaded when the user first needs it. Each task runs in a worker of its own (worker/task.js), so that
// the page stays usable. The page's Go program calls glassraftExport: globals.d.ts has its type. The attributes data-export... of
// this script's element say where the program is, and how large.
"use strict";

(() => {
  const attributes = /** @type {HTMLScriptElement} */ (document.currentScript).dataset;

  /** @type {Promise<WebAssembly.Module> | undefined} */
  let downloaded;

  const program = () => {
    downloaded ??= glassraftDownload({
      name: "the program that writes exports",
      url: String(attributes.export),
      bytes: Number(attributes.exportBytes),
      gzipBytes: Number(attributes.exportGzipBytes),
    }, () => {});
    downloaded.catch(() => {
      downloaded = undefined; // The next task tries again.
    });
    return downloaded;
  };

  /**
   * @param {Worker} worker
   * @param {TaskMessage} task
   * @param {((part: number) => void) | undefined} tell
   * @param {AbortSignal | undefined} signal
   * @returns {Promise<TaskAnswer>}
   */
  const answerOf = (worker, task, tell, signal) => new Promise((resolve, reject) => {
    signal?.addEventListener("abort", () => reject(new Error("it was cancelled")));
    worker.addEventListener("message", (/** @type {MessageEvent<number | TaskAnswer>} */ { data }) => {
      if (typeof data === "number") {
        tell?.(data);
      } else {
        resolve(data);
      }
    });
    worker.addEventListener("error", (event) => reject(new Error(event.message || "its worker did not start")));
    worker.postMessage(task);
  });

  /**
   * For errors: the name of the program, and what it could not do.
   * @type {Record<string, [string, string]>}
   */
  const tasks = {
    logs: ["The program that reads logs", "These logs can't be explained"],
    find: ["The program that searches", "The search failed"],
  };

  globalThis.glassraftExport = async (kind, input, tell, signal) => {
    const [name, failure] = tasks[kind] ?? ["The export", "This run cannot be exported"];
    /** @type {WebAssembly.Module} */
    let module;
    try {
      module = await program();
    } catch (error) {
      const { message } = /** @type {Error} */ (error);
      throw new Error(`${name} could not be loaded: ${message}`, { cause: error });
    }
    signal?.throwIfAborted();
    const worker = new Worker(glassraftWorker("task"));
    try {
      const { content, error, fault } = await answerOf(worker, { program: module, kind, input }, tell, signal);
      if (error !== undefined) {
        throw new Error(`${failure}: ${error}.`);
      }
      if (content === undefined) {
        throw new Error(`The task stopped because of a fault of its own (${fault}).`);
      }
      return content;
    } finally {
      worker.terminate();
    }
  };
})();
