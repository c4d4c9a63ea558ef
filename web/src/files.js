// files.js lists the files that the user drops or chooses, and remembers what is being graded. wasm/internal/filekind decides what they are.

import { runTask } from "./worker-client.js";

/** @import { GradeInput } from "./worker/messages.js" */

/**
 * Returns a file whose name is its path, which a worker would not see otherwise. It copies no content.
 * @param {File} file
 * @param {string} path
 */
const withPath = (file, path) => (path === "" ? file : new File([file], path, { lastModified: file.lastModified }));

/**
 * Returns the files in and below a folder.
 * @param {FileSystemEntry} entry
 * @returns {Promise<File[]>}
 */
const filesOf = async (entry) => {
  const path = entry.fullPath.slice(1);
  if (entry.isFile) {
    // A file that cannot be read counts as empty, so that it still gets a row.
    return new Promise((resolve) => /** @type {FileSystemFileEntry} */ (entry).file(
      (file) => resolve([withPath(file, path)]),
      () => resolve([new File([], path)]),
    ));
  }
  const reader = /** @type {FileSystemDirectoryEntry} */ (entry).createReader();
  /** @type {File[][]} */
  const lists = [];
  while (entry.name !== ".git") {
    /** @type {FileSystemEntry[]} */
    const some = await new Promise((resolve, reject) => reader.readEntries(resolve, reject));
    if (some.length === 0) {
      break;
    }
    lists.push(...await Promise.all(some.map(filesOf)));
  }
  return lists.flat();
};

/**
 * A drop's items are gone once its event is over, so this takes them all before it waits.
 * @param {DataTransfer | FileList | File[]} source
 */
export const listFiles = async (source) => {
  if (!(source instanceof DataTransfer)) {
    return Array.from(source, (file) => withPath(file, file.webkitRelativePath));
  }
  const lists = Array.from(source.items, (item) => {
    const entry = item.webkitGetAsEntry();
    const file = item.getAsFile();
    return entry?.isDirectory ? filesOf(entry) : Promise.resolve(file ? [file] : []);
  });
  return (await Promise.all(lists)).flat();
};

/** @type {GradeInput} */
let graded = { challenges: [], results: [], class: [], settings: [], earlier: [] };

/** The files of the table that the page shows. */
let accepted = graded;

/** @type {AbortController | undefined} */
let grading;

/** @param {boolean} all forget the teacher's challenges and class list, too */
export const forgetResults = (all) => {
  grading?.abort();
  graded = accepted = { ...accepted, ...(all && { challenges: [], class: [] }), results: [], settings: [], earlier: [] };
};

/**
 * Adds files to those that are graded, and grades them all again. A class list and settings replace the earlier ones. It returns nothing if a
 * later call has taken over.
 * @param {keyof GradeInput} kind
 * @param {File[]} files
 * @param {(fraction: number) => void} onProgress
 */
export const gradeFiles = async (kind, files, onProgress) => {
  grading?.abort();
  const { signal } = grading = new AbortController();
  const kept = kind === "class" || kind === "settings" ? [] : graded[kind];
  const once = new Map([...kept, ...files].map((file) => [`${file.size} ${file.lastModified} ${file.name}`, file]));
  const asked = graded = { ...graded, [kind]: [...once.values()] };
  try {
    const answer = await runTask("grade", asked, onProgress, signal);
    if (signal.aborted) {
      return undefined;
    }
    graded = accepted = { ...asked, earlier: [new File([answer], "answer")] };
    return answer;
  } catch (error) {
    if (signal.aborted) {
      return undefined;
    }
    graded = accepted; // Otherwise a file that is no challenge would spoil each later attempt.
    throw error;
  }
};
