// read-on.js keeps a reader from skipping words that lie below the edge of their pane. Until their end has been on screen, the
// column has the class "unread", and the button Read on stands in for the one that leads on. The page's API knows nothing of this.

const column = document.querySelector(".words-column");
const pane = document.querySelector(".say");

const whiteSpace = 3; // below the letters of a line, in pixels
const overlap = 48; // of one pane with the next: a line or an answer that the edge has cut comes back whole

/** @type {string | null} */
let readText = null; // the pane's text, once its end has been on screen

/**
 * @param {string} selector
 * @returns {HTMLElement | null}
 */
const find = (selector) => column?.querySelector(selector) ?? null;

/**
 * Reports whether a line of text ends below the edge. The frame of an answer or a card may be cut while all its words are in view.
 * @param {Element} box
 */
const hasLineBelow = (box) => {
  const edge = box.getBoundingClientRect().bottom;
  const texts = document.createTreeWalker(box, NodeFilter.SHOW_TEXT);
  const range = new Range();
  while (texts.nextNode()) {
    range.selectNodeContents(texts.currentNode);
    const { bottom, height } = range.getBoundingClientRect();
    if (bottom > edge && height > 0) { // Firefox also gives a position to the white space between elements.
      return true;
    }
  }
  return false;
};

/**
 * Reports whether words lie below the edge. They end before the list of a challenge's moves, which the player knows.
 * @param {Element} box
 */
const hasWordsBelow = (box) => {
  const moves = box.querySelector(".body > .made");
  if (moves !== null) {
    return moves.getBoundingClientRect().top > box.getBoundingClientRect().bottom;
  }
  const overflows = box.scrollHeight - box.scrollTop - box.clientHeight > parseFloat(getComputedStyle(box).paddingBottom) + whiteSpace;
  return overflows && hasLineBelow(box);
};

/** @param {Element} box */
const isUnread = (box) => {
  if (hasWordsBelow(box)) {
    return readText !== box.textContent;
  }
  readText = box.scrollTop > 0 ? box.textContent : null; // Words that fit now may not fit once the layout has settled.
  return false;
};

/** Brings back the button that leads on, so that it can get the focus. */
export const hideReadOn = () => column?.classList.toggle("unread", false);

/** Shows Read on or the button behind it. The focus passes from one to the other, but never to the link that skips a question. */
export const updateReadOn = () => {
  const button = find(".read-on");
  if (button === null || pane === null) {
    hideReadOn();
    return;
  }
  const main = find(".read-on + .primary");
  const hasFocus = document.activeElement === button || document.activeElement === main;
  const isShown = column?.classList.toggle("unread", isUnread(pane));
  if (hasFocus) {
    (isShown ? button : main ?? find(".question"))?.focus({ preventScroll: true });
  }
};

/** Scrolls by one pane if Read on is shown, and reports whether it is. */
export const readOn = () => {
  if (pane === null || !find(".read-on")?.checkVisibility()) {
    return false;
  }
  pane.scrollBy({
    top: Math.max(pane.clientHeight - overlap, pane.clientHeight / 2),
    behavior: document.body.dataset.motion === "none" ? "instant" : "smooth",
  });
  updateReadOn();
  return true;
};

pane?.addEventListener("scroll", updateReadOn);
column?.addEventListener("click", ({ target }) => {
  if (target instanceof Element && target.closest(".read-on") !== null) {
    readOn();
  }
});
