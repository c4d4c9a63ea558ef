// worker-client.js runs long tasks in the Go program wasm/worker: exports, QR codes, searches, grading, checking lessons, looking
// into archives, and reading the logs of real clusters. The program is downloaded when the user first needs it. Each task gets a Web
// Worker of its own (worker/task.js), so that the page stays responsive.

import { config } from "./config.js";
import { downloadOnDemand, isCached } from "./offline-client.js";
import { isSingleFile } from "./single-file.js";
import { packCatalogue, say } from "./translate.js";
import { workerURL } from "./worker-url.js";

/** @import { TaskRequest, TaskResult } from "./worker/messages.js" */

/** @type {Promise<WebAssembly.Module> | undefined} */
let compiled;

/** Reports whether a task can start without a download. */
export const hasTaskProgram = async () => compiled !== undefined || isSingleFile || await isCached(String(config.worker));

const loadProgram = () => {
  compiled ??= downloadOnDemand({
    name: say("the program that writes exports"),
    url: String(config.worker),
    bytes: Number(config.workerBytes),
    gzipBytes: Number(config.workerGzipBytes),
  }, () => {});
  compiled.catch(() => {
    compiled = undefined; // The next task tries again.
  });
  return compiled;
};

/**
 * @param {Worker} worker
 * @param {TaskRequest} task
 * @param {((part: number) => void) | undefined} onProgress
 * @param {AbortSignal | undefined} signal
 * @returns {Promise<TaskResult>}
 */
const sendTask = (worker, task, onProgress, signal) => new Promise((resolve, reject) => {
  signal?.addEventListener("abort", () => reject(new Error(say("it was cancelled"))));
  worker.addEventListener("message", (/** @type {MessageEvent<number | TaskResult>} */ { data }) => {
    if (typeof data === "number") {
      onProgress?.(data);
    } else {
      resolve(data);
    }
  });
  worker.addEventListener("error", (event) => reject(new Error(event.message || say("its worker did not start"))));
  worker.postMessage(task);
});

/**
 * Returns the two messages for a kind of task: that its program did not load, and that the program could not do it.
 * @param {string} kind
 * @param {string} reason
 */
const errorTexts = (kind, reason) => ({
  logs: [say("The program that reads logs could not be loaded: {reason}", { reason }), say("These logs can't be explained: {reason}.", { reason })],
  grade: [say("The program that grades could not be loaded: {reason}", { reason }), say("This can't be used: {reason}.", { reason })],
  archives: [say("The program that reads archives could not be loaded: {reason}", { reason }), say("The archive cannot be read: {reason}.", { reason })],
  lint: [say("The program that checks lessons could not be loaded: {reason}", { reason }), say("The check failed: {reason}.", { reason })],
  qr: [say("The program that draws QR codes could not be loaded: {reason}", { reason }), say("This can't be used: {reason}.", { reason })],
  "losing-move": [say("The program that searches could not be loaded: {reason}", { reason }), say("The search failed: {reason}.", { reason })],
  find: [say("The program that searches could not be loaded: {reason}", { reason }), say("The search failed: {reason}.", { reason })],
})[kind] ?? [say("The export could not be loaded: {reason}", { reason }), say("This run cannot be exported: {reason}.", { reason })];

/**
 * Runs a task and returns its output. Its errors are written for users.
 * @param {TaskRequest["kind"]} kind
 * @param {TaskRequest["input"]} input
 * @param {(progress: number) => void} [onProgress] receives the fraction that is done or, for a search, the number of runs
 * @param {AbortSignal} [signal] ends the task at once
 */
export const runTask = async (kind, input, onProgress, signal) => {
  /** @type {WebAssembly.Module} */
  let module;
  try {
    module = await loadProgram();
  } catch (error) {
    const { message } = /** @type {Error} */ (error);
    throw new Error(errorTexts(kind, message)[0], { cause: error });
  }
  signal?.throwIfAborted();
  const worker = new Worker(workerURL("task"));
  try {
    const { content, error, fault } = await sendTask(worker, { program: module, catalogue: packCatalogue(), kind, input }, onProgress, signal);
    if (error !== undefined) {
      throw new Error(errorTexts(kind, error)[1]);
    }
    if (content === undefined) {
      throw new Error(say("The task stopped because of a fault of its own ({cause}).", { cause: fault }));
    }
    return content;
  } finally {
    worker.terminate();
  }
};
