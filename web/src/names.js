// names.js marks the names in a sentence, such as "S1" and "term 2". It works on the text that the page shows, so a sentence is
// translated as a whole first. A name that the translation lacks is not marked.

/** @type {WeakSet<Element>} */
const marked = new WeakSet();

/**
 * Reports whether an element's children are only the marks in its text.
 * @param {Element} element
 */
export const hasMarkedNames = (element) => marked.has(element);

/**
 * Wraps the phrases that an element lists in its attribute data-names: "S1=who,term 2=t2" gives each phrase a class.
 * @param {Element} element
 */
export const markNames = (element) => {
  const names = element.getAttribute("data-names")?.split(",") ?? [];
  const classes = new Map(names.map((name) => /** @type {[string, string]} */ (name.toLowerCase().split("="))));
  const parts = (element.textContent ?? "").split(/\b(S\d+|[Tt]erm \d+)\b/).filter((text) => text !== "").map((text) => {
    const className = classes.get(text.toLowerCase());
    return className === undefined ? text : Object.assign(document.createElement("b"), { className, textContent: text });
  });
  const whole = document.createElement("span"); // A live region reads each node that is added, so only one is.
  whole.append(...parts);
  element.replaceChildren(whole);
  marked.add(element);
};
