// worker-client.js runs long tasks in the Go program wasm/worker: exports, QR codes, searches, grading, and reading the logs of
// real clusters. The program is downloaded when the user first needs it. Each task gets a Web Worker of its own (worker/task.js), so that
// the page stays responsive.

import { config } from "./config.js";
import { downloadProgram } from "./download.js";
import { workerURL } from "./worker-url.js";

/** @import { TaskRequest, TaskResult } from "./worker/messages.js" */

/** @type {Promise<WebAssembly.Module> | undefined} */
let compiled;

const loadProgram = () => {
  compiled ??= downloadProgram({
    name: "the program that writes exports",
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
  signal?.addEventListener("abort", () => reject(new Error("it was cancelled")));
  worker.addEventListener("message", (/** @type {MessageEvent<number | TaskResult>} */ { data }) => {
    if (typeof data === "number") {
      onProgress?.(data);
    } else {
      resolve(data);
    }
  });
  worker.addEventListener("error", (event) => reject(new Error(event.message || "its worker did not start")));
  worker.postMessage(task);
});

/**
 * The words for error messages, by kind of task: the name of the program, and what it could not do.
 * @type {Record<string, [string, string]>}
 */
const errorTexts = {
  logs: ["The program that reads logs", "These logs can't be explained"],
  grade: ["The program that grades", "This can't be your challenge"],
  find: ["The program that searches", "The search failed"],
};

/**
 * Runs a task and returns its output. Its errors are written for users.
 * @param {TaskRequest["kind"]} kind
 * @param {TaskRequest["input"]} input
 * @param {(progress: number) => void} [onProgress] receives the fraction that is done or, for a search, the number of runs
 * @param {AbortSignal} [signal] ends the task at once
 */
export const runTask = async (kind, input, onProgress, signal) => {
  const [name, failure] = errorTexts[kind] ?? ["The export", "This run cannot be exported"];
  /** @type {WebAssembly.Module} */
  let module;
  try {
    module = await loadProgram();
  } catch (error) {
    const { message } = /** @type {Error} */ (error);
    throw new Error(`${name} could not be loaded: ${message}`, { cause: error });
  }
  signal?.throwIfAborted();
  const worker = new Worker(workerURL("task"));
  try {
    const { content, error, fault } = await sendTask(worker, { program: module, kind, input }, onProgress, signal);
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
