// host.js defines the object through which the Go program calls JavaScript (host in wasm/main.go).

import { forgetResults, gradeFiles, listFiles } from "./files.js";
import { applyProgramPatch, measureFirstScreen } from "./first-screen.js";
import { requestPersistence, showOfflineStatus } from "./offline-client.js";
import { patchCount } from "./patch.js";
import { hidePending, setPendingProgress, showPending } from "./pending.js";
import { drawPicture } from "./picture.js";
import { readOn } from "./read-on.js";
import { saveFile } from "./save-file.js";
import { inlineBlob, isSingleFile } from "./single-file.js";
import { fetchSiteFile } from "./site-files.js";
import { showSource } from "./source-client.js";
import { packCatalogue } from "./translate.js";
import { hasTaskProgram, runTask } from "./worker-client.js";
import { workerURL } from "./worker-url.js";

/**
 * The return value of a Go function, which cannot throw. It is undefined if the program has ended.
 * @typedef {{result: unknown, error?: undefined} | {error: string} | undefined} GoResult
 */

/**
 * Wraps a Go function in one that returns its result and throws its error.
 * @param {(...args: unknown[]) => GoResult} call
 * @returns {(...args: unknown[]) => unknown}
 */
const throwing = (call) => (...args) => {
  const outcome = call(...args);
  if (outcome === undefined) {
    throw new Error("Glassraft has stopped");
  }
  if (outcome.error !== undefined) {
    throw new Error(outcome.error);
  }
  return outcome.result;
};

/**
 * Saves a picture of a region of the page: see drawPicture.
 * @param {string} root
 * @param {string} name of the file
 * @param {boolean} png
 */
const savePicture = async (root, name, png) => saveFile(name, await drawPicture(root, png));

/** Opens the site's licences in a new tab. The single-file page has no site, so it saves its own copy. */
const openLicences = () => {
  const file = "licences.txt";
  if (isSingleFile) {
    saveFile(file, inlineBlob(file, "text/plain"));
  } else {
    open(file, "_blank", "noopener");
  }
};

/**
 * @param {(saveForReload: () => boolean) => void} started is called once, when the page's API is complete and the first frame is
 *   drawn
 * @param {(sentence: string) => void} fail is called instead if the page cannot start
 */
export const createHost = (started, fail) => ({
  applyPatch: applyProgramPatch,
  fail,
  fetchSiteFile,
  forgetResults,
  gradeFiles,
  hasTaskProgram,
  hidePending,
  listFiles,
  measureFirstScreen,
  openLicences,
  packCatalogue,
  readOn,
  requestPersistence,
  runTask,
  saveFile,
  savePicture,
  setPendingProgress,
  showOfflineStatus,
  showPending,
  showSource,
  started,
  throwing,

  // Only the browser tests use the rest.
  get frames() {
    return patchCount;
  },
  workerURL,
});
