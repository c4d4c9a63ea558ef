// fold.js makes the text and the decision card fit into the column of words. It adds one class after the other until they do, and
// the style sheets say what each hides: the previous text and the move that the button also names, all checks but one, then that one, and then the lists of voters. Whatever is left scrolls.
// In a presentation, the sentence may have a box of its own, and nobody can scroll. There, it gets smaller type until it fits.
// A presented headline keeps to three lines, and its other sentences join the text below it.
// A presented lesson starts each step in enlarged type, and gives that up before it hides any part of the card.

import { markNames } from "./names.js";
import { updateReadOn } from "./read-on.js";

const steps = ["snug", "tight", "tightest", "crammed"];
const sentenceSteps = ["wordy", "wordiest"];
const enlargements = [1.32, 1.24, 1.16, 1.08, 1]; // At 1280 x 720, these give 24 px down to 18 px.
const headlineLinesMax = 3;
const sentenceEnd = /[.?] |[。？]/g;

/** @type {HTMLElement | null} */
const words = document.querySelector(".say");
const lessonHead = document.querySelector('[data-root="lesson-head"]');

let fitted = { slide: "", level: 0 }; // level is an index into enlargements

/** @param {Element | null} box */
const overflows = (box) => box !== null && box.scrollHeight > box.clientHeight + 1;

/**
 * @param {Element} column
 * @param {string[]} classes
 * @param {() => boolean} isTooLong
 */
const addWhile = (column, classes, isTooLong) => {
  for (const name of classes) {
    if (!isTooLong()) {
      return;
    }
    column.classList.add(name);
  }
};

/**
 * Gives a presented lesson the largest type that fits. Within a step, the type never grows, so that it doesn't jump back and forth
 * as cards and stops come and go.
 * @param {HTMLElement} column
 */
const fitLesson = (column) => {
  const slide = `${innerWidth} ${innerHeight} ${lessonHead?.textContent}`; // The head has the title and the step's number.
  for (let level = slide === fitted.slide ? fitted.level : 0; level < enlargements.length; level++) {
    fitted = { slide, level };
    column.style.setProperty("--enlarged", String(enlargements[level]));
    if (!overflows(column)) {
      return;
    }
  }
};

/**
 * Returns a range for each sentence of an element but the first, from its start to the end of the element.
 * @param {Element} element
 */
const tailsOf = (element) => {
  const tails = [];
  const texts = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
  for (let text = texts.nextNode(); text !== null; text = texts.nextNode()) {
    for (const end of (text.textContent ?? "").matchAll(sentenceEnd)) {
      const tail = new Range();
      tail.selectNodeContents(element);
      tail.setStart(text, end.index + end[0].length);
      tails.push(tail);
    }
  }
  return tails.filter((tail) => tail.toString() !== "");
};

/**
 * Sets the last sentences of a presented headline as ordinary text, until the others fit into headlineLinesMax.
 * @param {Element} headline
 * @param {boolean} isPresented
 */
const shortenHeadline = (headline, isPresented) => {
  const isTooLong = () => {
    const height = headline.clientHeight - (headline.querySelector(".rest")?.clientHeight ?? 0);
    return height > (headlineLinesMax + 0.5) * parseFloat(getComputedStyle(headline).lineHeight);
  };
  if (headline.querySelector(".rest") !== null) {
    markNames(headline); // It rebuilds the headline from its text.
  }
  for (let kept = isPresented ? tailsOf(headline).length : 0; kept > 0 && isTooLong(); kept--) {
    markNames(headline);
    const rest = Object.assign(document.createElement("span"), { className: "rest" });
    rest.append(tailsOf(headline)[kept - 1].extractContents());
    headline.append(rest);
  }
};

const fold = () => {
  if (words === null) {
    return;
  }
  if (words.matches(".snug, .wordy")) {
    words.classList.remove(...steps, ...sentenceSteps);
  }
  const isPresented = document.body.hasAttribute("data-present");
  const headline = words.querySelector(".headline .subject");
  if (headline !== null) {
    shortenHeadline(headline, isPresented);
    changes.takeRecords(); // These changes are no reason to fold again.
  }
  if (isPresented) {
    addWhile(words, sentenceSteps, () => overflows(words.querySelector(".headline")));
  }
  if (isPresented && document.body.hasAttribute("data-lesson")) {
    fitLesson(words);
  } else {
    fitted.slide = "";
  }
  if (words.querySelector(".previous, .yours, .decision") !== null) { // While a run plays, this saves a layout in every frame.
    addWhile(words, steps, () => overflows(words) || isPresented && overflows(words.querySelector(".card-slot")));
    if (!isPresented && overflows(words)) { // The reader has to scroll anyway, and should then find the check that decided.
      words.classList.remove("tightest", "crammed");
    }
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
  const sizes = new ResizeObserver(() => {
    fold();
    updateReadOn();
  });
  for (const box of [words, ...document.querySelectorAll(".notice-slot")]) {
    sizes.observe(box, { box: "border-box" });
  }
}
