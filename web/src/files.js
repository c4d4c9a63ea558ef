// files.js lists the files that the user drops or chooses, tells results of challenges from other files, and remembers what is
// being graded. The worker reads them (wasm/grade).

import { runTask } from "./worker-client.js";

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
const listFiles = async (source) => {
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

/** How much of a file is searched for a result, in bytes. */
const headBytes = 256 << 10;

/**
 * Returns the start of a file, without the zero bytes of UTF-16.
 * @param {File} file
 */
const headOf = async (file) => (await file.slice(0, headBytes).text().catch(() => "")).replaceAll("\0", "");

const scriptStart = /^[\s\ufffd]*(#[^\r\n]*[\r\n]\s*)*glassraft\s+\d/;
const challengeLine = /^challenge\s/m;
const resultLink = /(#|%23)result\d|result\d+\.\d+\.[\w-]{40}/;
const logLine = /"level\\?"+:|etcdserver|raft\.node: |became \w+ at term \d/;

/** How xz, zstd, lz4, bzip2, 7-Zip, RAR, a journal, and etcd's database and WAL begin in headOf. The worker reads or names them. */
const logMagic = ["\ufffd7zXZ", "(\ufffd/", "\x04\"M\x18", "BZh", "7z\ufffd", "Rar!", "LPKSHHRH", "\x04\ufffd\ufffd\x0c", "\x04\ufffd\x08\x04", "\x04\x08\x04"];
const tarStart = /^[^\n]{1,200}\d{6} \w[^\n]{0,100}ustar/;

/**
 * Reports whether a zip archive has logs and no results. It looks at the beginnings of the last members.
 * @param {File} file
 */
const zipHasLogs = async (file) => {
  const list = new DataView(await file.slice(-headBytes).arrayBuffer());
  let hasLog = false;
  for (let at = list.byteLength - 46, members = 0; at >= 0 && members < 200; at--) {
    if (list.getUint32(at) !== 0x504b0102) {
      continue;
    }
    members++;
    const header = list.getUint32(at + 42, true);
    const lengths = new DataView(await file.slice(header + 26, header + 30).arrayBuffer());
    const start = header + 30 + lengths.getUint16(0, true) + lengths.getUint16(2, true);
    const stream = file.slice(start, start + list.getUint32(at + 20, true)).stream();
    const reader = (list.getUint16(at + 10, true) === 8 ? stream.pipeThrough(new DecompressionStream("deflate-raw")) : stream).getReader();
    const head = new TextDecoder().decode((await reader.read()).value).replaceAll("\0", "");
    await reader.cancel();
    const name = new TextDecoder().decode(list.buffer.slice(at + 46, at + 46 + list.getUint16(at + 28, true)));
    if (scriptStart.test(head) || resultLink.test(head) || name === "[Content_Types].xml" || name === "mimetype") {
      return false;
    }
    hasLog ||= /\.log\b/.test(name) || head.startsWith("\x1f\ufffd") || logLine.test(head);
  }
  return hasLog;
};

/**
 * Lists files, and says what they are: "results", one "script", "logs" that are packed, or "" for anything else.
 * @param {DataTransfer | FileList | File[]} source
 */
export const sortFiles = async (source) => {
  const files = await listFiles(source);
  let hasArchive = false;
  let hasLog = false;
  let isPacked = false;
  for (const file of files) {
    const head = await headOf(file);
    const isScript = scriptStart.test(head);
    if (isScript && files.length === 1 && !file.name.includes("/")) {
      return { files, kind: "script" };
    }
    if ((isScript ? challengeLine : resultLink).test(head)) {
      return { files, kind: "results" };
    }
    const isZip = head.startsWith("PK\x03\x04"); // or the file of a spreadsheet program
    if (isZip ? await zipHasLogs(file).catch(() => false) : logMagic.some((magic) => head.startsWith(magic)) || tarStart.test(head)) {
      isPacked = true;
    } else if (isZip || /\.xls$/i.test(file.name)) {
      hasArchive = true;
    } else {
      hasLog ||= head.startsWith("\x1f\ufffd") || logLine.test(head);
    }
  }
  return { files, kind: hasArchive && !hasLog ? "results" : isPacked ? "logs" : "" };
};

/** @type {{challenges: File[], results: File[]}} */
let graded = { challenges: [], results: [] };

/** The files of the table that the page shows. */
let accepted = graded;

/** @type {AbortController | undefined} */
let grading;

/** @param {boolean} all forget the teacher's challenges, too */
export const forgetResults = (all) => {
  grading?.abort();
  graded = accepted = { challenges: all ? [] : accepted.challenges, results: [] };
};

/**
 * Adds files to those that are graded, and grades them all again. It returns nothing if a later call has taken over.
 * @param {"challenges" | "results"} kind
 * @param {File[]} files
 * @param {(fraction: number) => void} onProgress
 */
export const gradeFiles = async (kind, files, onProgress) => {
  grading?.abort();
  const { signal } = grading = new AbortController();
  const once = new Map([...graded[kind], ...files].map((file) => [`${file.size} ${file.lastModified} ${file.name}`, file]));
  const asked = graded = { ...graded, [kind]: [...once.values()] };
  try {
    const answer = await runTask("grade", asked, onProgress, signal);
    if (signal.aborted) {
      return undefined;
    }
    accepted = asked;
    return answer;
  } catch (error) {
    if (signal.aborted) {
      return undefined;
    }
    graded = accepted; // Otherwise a file that is no challenge would spoil each later attempt.
    throw error;
  }
};
