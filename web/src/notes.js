// notes.js is the entry point of notes.html, the window with the speaker's notes. It talks to the page on the projector
// (wasm/notes.go) over a BroadcastChannel. A clicker sends its keys to the window that has the focus, so this one passes them on.

import { removeLoginParameter } from "./login.js";
import { loadTranslation } from "./translate.js";

removeLoginParameter();

/**
 * The texts that the page sends, in the reader's language.
 * @typedef {object} Notes
 * @property {string} where the position in the lesson or the run
 * @property {string} now the current step, or the last event
 * @property {string} notes the speaker's notes on the next step
 * @property {string} next the text of the next step
 */

/**
 * A message on the channel: the page's notes, "here", with which a window that has just opened asks for them, or a key that was
 * pressed in that window.
 * @typedef {Notes | "here" | {key: string}} NotesMessage
 */

loadTranslation().catch(() => {}); // The main window reports a missing translation.

const channel = new BroadcastChannel("glassraft.notes");
const clickerKeys = new Set(["PageDown", "PageUp", " ", "ArrowRight", "ArrowLeft"]);
channel.addEventListener("message", (/** @type {MessageEvent<NotesMessage>} */ { data }) => {
  if (typeof data !== "object" || !("where" in data)) {
    return;
  }
  for (const name of /** @type {const} */ (["where", "now", "notes", "next"])) {
    /** @type {HTMLElement} */ (document.getElementById(name)).textContent = data[name];
  }
});

/**
 * Reports whether a key asks for a black screen. Clickers send "." or B, which may arrive in upper case, or as a letter of
 * another script (see shortcutLetter in wasm/keyboard.go).
 * @param {KeyboardEvent} event
 */
const isBlankKey = ({ key, code }) => /^[.b]$/i.test(key) || (code === "KeyB" && /[^\p{sc=Latin}\p{sc=Common}]/u.test(key));

document.addEventListener("keydown", (event) => {
  if ((clickerKeys.has(event.key) || isBlankKey(event)) && !event.altKey && !event.ctrlKey && !event.metaKey && !event.shiftKey) {
    event.preventDefault(); // These keys would scroll the notes.
    // On the page, "." and B can also repeat an action or answer a question.
    channel.postMessage({ key: isBlankKey(event) ? "Blank" : event.key });
  }
});
channel.postMessage("here");
