// notes.js shows the speaker's notes in a window of their own. It says "here" when it opens, and the page on the
// projector then sends its notes, over a channel of this site. A clicker sends its keys to the window that has the
// focus, so this one passes them on to the page.
"use strict";

(() => {
  const channel = new BroadcastChannel("glassraft.notes");
  const clicker = new Set(["PageDown", "PageUp", " ", "ArrowRight", "ArrowLeft", "b", "."]);
  channel.addEventListener("message", (/** @type {MessageEvent<NotesMessage>} */ { data }) => {
    if (typeof data !== "object" || !("where" in data)) {
      return;
    }
    for (const name of /** @type {const} */ (["where", "now", "notes", "next"])) {
      /** @type {HTMLElement} */ (document.getElementById(name)).textContent = glassraftWords(data[name]);
    }
  });
  document.addEventListener("keydown", (event) => {
    if (clicker.has(event.key) && !event.altKey && !event.ctrlKey && !event.metaKey && !event.shiftKey) {
      event.preventDefault(); // These keys would scroll the notes.
      // Clickers send "." or "b" for a black screen. On the page, these keys can also repeat an action or answer a question.
      channel.postMessage({ key: event.key === "." || event.key === "b" ? "Blank" : event.key });
    }
  });
  channel.postMessage("here");
})();
