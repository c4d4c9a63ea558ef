// notes.js is the entry point of notes.html, the window with the speaker's notes. It talks only to the tab that opened it
// (wasm/notes.go), which stays its opener across a reload of either. A clicker sends its keys to the window that has the focus,
// so this one passes them on.

import { removeLoginParameter } from "./login.js";
import { loadTranslation } from "./translate.js";

removeLoginParameter();

/**
 * The texts that the page sends, in the reader's language.
 * @typedef {object} Notes
 * @property {string} where the position in the lesson or the run
 * @property {string} now the current step, or the last event
 * @property {string} notes the speaker's notes on the current step
 * @property {string} next the text of the next step
 */

loadTranslation().catch(() => {}); // The main window reports a missing translation.

const askEveryMs = 1000;
const unansweredMax = 3; // Counting requests instead of time allows for browsers that slow down the timers of a hidden window.
const clickerKeys = new Set(["PageDown", "PageUp", "ArrowRight", "ArrowLeft"]);
let unanswered = 0;

/** @param {string} id */
const element = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/** @type {{readonly opener: Window | null}} */
const notesWindow = window;
const tab = () => notesWindow.opener;

/**
 * Asks the tab for its notes, and passes a key on if there is one.
 * @param {{key?: string, code?: string}} press
 */
const send = (press) => tab()?.postMessage({ speakersNotes: true, ...press }, "/");

const ask = () => {
  element("lost").hidden = tab()?.closed === false && unanswered < unansweredMax;
  unanswered++;
  send({});
};

addEventListener("message", (/** @type {MessageEvent<Notes | null>} */ { source, origin, data }) => {
  if (source !== tab() || origin !== location.origin || typeof data?.where !== "string") {
    return;
  }
  unanswered = 0;
  element("lost").hidden = true;
  for (const name of /** @type {const} */ (["where", "now", "notes", "next"])) {
    if (element(name).textContent !== data[name]) { // Replacing a text would deselect it.
      element(name).textContent = data[name];
    }
  }
});

document.addEventListener("keydown", (event) => {
  const { key, code } = event;
  const isPassedOn = key.length === 1 || (clickerKeys.has(key) && !event.shiftKey);
  if (isPassedOn && !event.altKey && !event.ctrlKey && !event.metaKey) {
    event.preventDefault(); // These keys would scroll the notes.
    send({ key, code });
  }
});

setInterval(ask, askEveryMs);
ask();
