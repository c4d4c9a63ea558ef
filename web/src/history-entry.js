// history-entry.js keeps the reader's place in a teacher's own lesson when its address is entered again. Firefox then
// clears the state of the history entry without a popstate event, so a reload would start the lesson over. This module
// puts the state back. Chromium keeps the state by itself.

const readEntry = () => ({ address: location.href, state: /** @type {unknown} */ (history.state) });

let previous = readEntry();

if ("navigation" in globalThis) {
  navigation.addEventListener("currententrychange", () => {
    const isCleared = history.state === null && previous.state !== null && location.href === previous.address;
    const isLessonInLink = location.hash.startsWith("#lesson1."); // see IsLesson in wasm/app/link
    if (isCleared && isLessonInLink) {
      history.replaceState(previous.state, "");
    }
    previous = readEntry();
  });
}
