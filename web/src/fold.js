// fold.js makes the text and the decision card fit into the column of words. It adds one class after the other until they do, and
// the style sheets say what each hides: the previous text and the move that the button also names, all checks but one, and then that one. Whatever is left scrolls.

const steps = ["snug", "tight", "tightest"];

const words = document.querySelector(".say");

const fold = () => {
  if (words === null) {
    return;
  }
  if (words.classList.contains(steps[0])) {
    words.classList.remove(...steps);
  }
  if (words.querySelector(".previous, .yours, .decision") === null) { // While a run plays, this saves a layout in every frame.
    return;
  }
  for (const step of steps) {
    if (words.scrollHeight <= words.clientHeight + 1) {
      return;
    }
    words.classList.add(step);
  }
};

const changes = new MutationObserver(fold);

/** Folds the words at once if a patch has changed them, so that what is then scrolled into view stays there. */
export const foldChangedWords = () => {
  if (changes.takeRecords().length > 0) {
    fold();
  }
};

if (words !== null) {
  for (const part of words.children) {
    changes.observe(part, { subtree: true, childList: true, characterData: true, attributeFilter: ["class"] });
  }
  new ResizeObserver(fold).observe(words, { box: "border-box" });
}
