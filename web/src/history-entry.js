// If the address of a teacher's own lesson is entered again, Firefox clears the state of the history entry without a
// popstate event. A reload would then start the lesson over. This module puts the state back, which Chromium keeps anyway.

const readEntry = () => ({ address: location.href, state: /** @type {unknown} */ (history.state) });

let previous = readEntry();

if ("navigation" in globalThis) {
  navigation.addEventListener("currententrychange", () => {
    const isCleared = history.state === null && previous.state !== null && location.href === previous.address;
    if (isCleared && location.hash.startsWith("#lesson1.")) {
      history.replaceState(previous.state, "");
    }
    previous = readEntry();
  });
}
