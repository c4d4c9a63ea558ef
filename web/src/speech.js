// speech.js copies what is new in the elements with data-speak into the page's live region. That is one paragraph of plain text,
// because screen readers announce the elements of a tree separately, and in any order.

import { hasReader, isShown } from "./focus.js";

const gatherMs = 150; // One action may take several patches.
const headlineGapMs = 3000;

/** @type {Map<Element, string> | null} */
let spoken = null; // the parts that are on the page and need not be said again; null while the page loads
let spokenAt = -Infinity;
let gatherTimer = 0;
let headlineTimer = 0;

/**
 * @param {Node} node
 * @returns {string}
 */
const textOf = (node) => {
  if (!(node instanceof Element)) {
    return node.textContent ?? "";
  }
  if (node.matches("li > [role=img]")) { // the state of a goal
    return `${node.getAttribute("aria-label")} `;
  }
  const text = node.matches("[aria-hidden=true], [role=img], [role=alert]") ? "" : Array.from(node.childNodes, textOf).join("");
  return node.matches("p") ? `${asSentence(text)} ` : text + (node.matches("button > *, li > *") ? " " : "");
};

/**
 * Adds a full stop where one is missing, so that the voice pauses.
 * @param {string} text
 */
const asSentence = (text) => text.trim().replace(/[\p{L}\p{N}]$/u, "$&.");

/**
 * Returns the paragraphs, goals and answers in an element, in reading order.
 * @param {Element} element
 * @returns {Element[]}
 */
const partsOf = (element) => (
  element.matches("[data-speak=whole], p, li, h3, strong, .answers button") ? [element] : [...element.children].flatMap(partsOf)
);

/** @param {string} text */
const announce = (text) => {
  document.getElementById("speech")?.replaceChildren(text);
  spokenAt = performance.now();
};

const speakHeadline = () => {
  const words = document.querySelector("[data-speak=headline]");
  const text = words === null ? "" : asSentence(textOf(words.querySelector("p") ?? words));
  const waitMs = spokenAt + headlineGapMs - performance.now();
  const isSaid = document.getElementById("speech")?.textContent?.startsWith(text);
  if (isSaid || !hasReader()) {
    return;
  }
  if (waitMs > 0) {
    clearTimeout(headlineTimer);
    headlineTimer = setTimeout(speakHeadline, waitMs);
  } else {
    announce(text);
  }
};

const speak = () => {
  gatherTimer = 0;
  const parts = [...document.querySelectorAll("[data-speak=parts], [data-speak=whole]")].filter(isShown).flatMap(partsOf);
  const texts = new Map(parts.map((part) => [part, asSentence(textOf(part))]));
  const changed = [...texts].filter(([part, text]) => text !== "" && spoken !== null && spoken.get(part) !== text);
  // The screen reader has just said what has the focus. Only a question between a text and its answers is worth repeating.
  const news = changed.filter(([part], i) => part !== document.activeElement || (i > 0 && part.matches(".question")) || part.matches("button"));
  spoken = texts;
  if (news.length > 0) {
    announce(news.map(([, text]) => text).join(" "));
  } else if (document.querySelector("[data-speak]") === null) { // The reader has gone to a list.
    document.getElementById("speech")?.replaceChildren();
  }
  speakHeadline();
};

/** Call it after each patch. */
export const speakNews = () => {
  if (document.body.dataset.opening === undefined) {
    gatherTimer ||= setTimeout(speak, spoken === null ? 0 : gatherMs);
  }
};
