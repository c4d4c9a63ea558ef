// names.js marks the names in a sentence, such as "S1" and "term 2". Both the sentence and its names are in the reader's language.
// A name that the translation lacks is not marked.

/** @type {WeakSet<Element>} */
const marked = new WeakSet();

/**
 * Reports whether an element's children are only the marks in its text.
 * @param {Element} element
 */
export const hasMarkedNames = (element) => marked.has(element);

/**
 * Returns the pattern of a phrase that is not part of a longer word or number: "S1" is not in "S10". Chinese has no such boundaries.
 * @param {string} phrase
 */
const patternOf = (phrase) => phrase.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&").replace(/^\w/, "\\b$&").replace(/\w$/, "$&\\b");

const unbreakable = /\b(?:[a-z] =|index|term) \d+/i; // "x = 5" and "index 1" must stay on one line.

/**
 * Reports whether a text of a lesson or a challenge needs marks although it has no names.
 * @param {Element} element
 * @param {string} text
 */
export const hasUnbreakable = (element, text) => unbreakable.test(text) && element.closest(".lesson-column, .challenge-panel") !== null;

/**
 * Wraps the phrases that an element lists in its attribute data-names: "S1=who,term 2=t2" gives each phrase a class.
 * @param {Element} element
 */
export const markNames = (element) => {
  const names = element.getAttribute("data-names")?.split(",") ?? [];
  const classes = new Map(names.map((name) => /** @type {[string, string]} */ (name.toLowerCase().split("="))));
  const phrases = [...classes.keys()].filter(Boolean).sort((a, b) => b.length - a.length);
  const anyPhrase = new RegExp(`(${[...phrases.map(patternOf), unbreakable.source].join("|")})`, "i");
  const parts = (element.textContent ?? "").split(anyPhrase).filter((text) => text !== "").map((text) => {
    const className = classes.get(text.toLowerCase());
    if (className === undefined && unbreakable.test(text)) {
      return Object.assign(document.createElement("span"), { className: "unbroken", textContent: text });
    }
    return className === undefined ? text : Object.assign(document.createElement("b"), { className, textContent: text });
  });
  const whole = document.createElement("span"); // A live region reads each node that is added, so only one is.
  whole.append(...parts);
  element.replaceChildren(whole);
  marked.add(element);
};
