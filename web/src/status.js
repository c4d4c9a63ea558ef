// status.js shows the progress of the download, and the notice that appears if the Go program fails to start or crashes.

import { percentOf } from "./download.js";
import { saveFile } from "./save-file.js";
import { decodeBase64 } from "./single-file.js";
import { say } from "./translate.js";

/** @param {string} id of an element in index.html */
const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

// --- Progress --------------------------------------------------------------------------------------------------------

const progressIntervalMs = 200; // Each update costs a layout and a paint, while the download needs the processor.
let progressShownMs = 0;

/** @type {import("./download.js").Progress} */
export const showProgress = (received, total) => {
  if (received < total && performance.now() - progressShownMs < progressIntervalMs) {
    return;
  }
  progressShownMs = performance.now();
  const bar = /** @type {HTMLProgressElement} */ (byId("progress"));
  bar.max = total;
  bar.value = received;
  byId("loading-text").textContent = say("Loading the Raft library: {percent}%", { percent: percentOf(received, total) });
};

/**
 * Says which lesson or challenge is loading.
 * @param {string} title
 * @param {string} text of the step, or the task of a quiz
 */
export const showTitle = (title, text) => {
  byId("loading-title").textContent = title;
  byId("loading-task").textContent = text;
};

export const hideProgress = () => {
  byId("loading").hidden = true;
};

// --- Failure ---------------------------------------------------------------------------------------------------------

// The program autosaves each run in localStorage, under a key with this prefix, as the JSON of { saved, written }. saved is the
// file in base64, and written is the time of writing, in milliseconds since 1970.
const autosavePrefix = "glassraft.run.";

const autosaveKeys = () => {
  try {
    return Object.keys(localStorage).filter((key) => key.startsWith(autosavePrefix));
  } catch {
    return []; // The page may not use storage.
  }
};

/** Returns the run that was autosaved last, or undefined. */
const latestAutosave = () => {
  /** @type {{bytes: Uint8Array<ArrayBuffer>, written: number} | undefined} */
  let latest;
  for (const key of autosaveKeys()) {
    try {
      const { saved, written = 0 } = /** @type {{saved: string, written?: number}} */ (JSON.parse(localStorage.getItem(key) ?? ""));
      const bytes = decodeBase64(saved);
      if (latest === undefined || written >= latest.written) {
        latest = { bytes, written };
      }
    } catch {
      // This is not a run, but there may be others.
    }
  }
  return latest?.bytes.length ? latest.bytes : undefined;
};

/**
 * Shows a failure, with buttons to reload the page and to save the last run. It ignores all failures but the first, which is
 * their cause.
 * @param {string} sentence
 */
export const showFailure = (sentence) => {
  const notice = byId("failure");
  if (!notice.hidden) {
    return;
  }
  hideProgress();
  byId("failure-sentence").textContent = sentence;
  byId("reload").addEventListener("click", () => location.reload());
  const run = latestAutosave();
  if (run !== undefined) {
    byId("rescue").hidden = false;
    byId("rescue-button").addEventListener("click", () => {
      saveFile("glassraft-run.graft", new Blob([run], { type: "application/octet-stream" }));
    });
  }
  notice.hidden = false;
  notice.scrollIntoView({ block: "nearest" });
};
