// patch.js applies the DOM patches that the Go program sends. It makes nearly all changes to the page, and decides nothing.
//
// The elements of index.html with a data-root attribute exist from the start, with that key, and cannot be moved or removed;
// wasm/scene/doc.go has a table of all data- attributes. Text is only ever set as text, and everything that could run or load
// something is refused. So no text from a link or a file becomes code, whatever the Go program does with it.

import { keepFocus, moveFocus, refocusDialog, rememberFocus, showModal } from "./focus.js";
import { foldChangedWords } from "./fold.js";
import { hasMarkedNames, hasUnbreakable, markNames } from "./names.js";
import { followPlace } from "./place.js";
import { hideReadOn, updateReadOn } from "./read-on.js";
import { speakNews } from "./speech.js";

const svgNamespace = "http://www.w3.org/2000/svg";
const svgPrefix = "svg:";
const tags = new Set((
  "a div span p button table thead tbody tr th td caption dl dt dd ul ol li h2 h3 h4 i em small mark strong code pre label input " +
  "section u select option details summary b kbd textarea progress svg:svg svg:g svg:circle svg:path svg:line svg:rect svg:text " +
  "svg:tspan svg:title svg:polygon"
).split(" "));
const attributeName = /^[a-z][a-z0-9-]*$/i; // No colon, so no xlink:href.
const attributesRefused = new Set(["action", "formaction", "href", "src", "srcdoc", "srcset", "style"]);

/** @type {Map<string, Element>} */
const elements = new Map(); // by key
/** @type {WeakMap<Element, string>} */
const keys = new WeakMap(); // by element
/** @type {Set<string>} */
const roots = new Set(); // the keys of the elements in index.html

/**
 * @param {string} key
 * @param {Element} element
 */
const register = (key, element) => {
  elements.set(key, element);
  keys.set(element, key);
};

/** @param {Element} element */
export const keyOf = (element) => keys.get(element);

/** @param {string} key */
const elementByKey = (key) => {
  const element = elements.get(key);
  if (element === undefined) {
    throw new Error(`unknown key ${JSON.stringify(key)}`);
  }
  return element;
};

/** @param {string} key */
const movableElement = (key) => {
  if (roots.has(key)) {
    throw new Error(`${JSON.stringify(key)} is a region of the page and stays where it is`);
  }
  return elementByKey(key);
};

/**
 * @param {Element} element
 * @param {string} parent
 * @param {string | null} before
 */
const insert = (element, parent, before) => {
  const place = elementByKey(parent);
  const sibling = before === null ? null : elementByKey(before);
  if (sibling !== null && sibling.parentNode !== place) {
    throw new Error(`${JSON.stringify(before)} is not inside ${JSON.stringify(parent)}`);
  }
  place.insertBefore(element, sibling);
};

/** @param {string} tag */
const create = (tag) => {
  if (!tags.has(tag)) {
    throw new Error(`tag ${JSON.stringify(tag)} is not allowed`);
  }
  return tag.startsWith(svgPrefix)
    ? document.createElementNS(svgNamespace, tag.slice(svgPrefix.length))
    : document.createElement(tag);
};

/** @type {Set<string>} */
const checkedAttributes = new Set(); // names that checkAttribute has accepted

/** @param {string} name */
const checkAttribute = (name) => {
  if (checkedAttributes.has(name)) {
    return;
  }
  const lower = String(name).toLowerCase();
  if (!attributeName.test(lower) || lower.startsWith("on") || attributesRefused.has(lower)) {
    throw new Error(`attribute ${JSON.stringify(name)} is not allowed`);
  }
  checkedAttributes.add(name);
};

// When data-in-view changes, the element is scrolled into view inside its frame. The page itself does not scroll, unless the
// frame cannot, such as that of a lesson on a phone. When data-focus changes, the element also gets the focus. When
// data-reveal changes, everything around the element scrolls as far as needed, the page included.
/** @type {Set<Element>} */
const pendingScrolls = new Set();
/** @type {HTMLElement | null} */
let pendingFocus = null;
/** @type {Element | null} */
let pendingReveal = null;
let pageChanged = false; // an element with data-page has come or gone
/**
 * @param {Element} element
 * @param {string} name
 */
const queueScrollAndFocus = (element, name) => {
  if (name === "data-in-view") {
    pendingScrolls.add(element);
  } else if (name === "data-focus") {
    pendingFocus = /** @type {HTMLElement} */ (element);
  } else if (name === "data-reveal") {
    pendingReveal = element;
  } else if (name === "data-page") {
    pageChanged = true;
  }
};
/**
 * Returns how much of a row the upper edge of a frame hides, and how much it leaves. Both are 0 if it cuts no row.
 * @param {Element} frame
 * @param {Element} owner its data-rows attribute is the selector of the rows
 */
const cutRow = (frame, owner) => {
  const edge = frame.getBoundingClientRect().top + frame.clientTop;
  const boxes = [...owner.querySelectorAll(owner.getAttribute("data-rows") ?? "")].map((row) => row.getBoundingClientRect());
  const cut = boxes.find(({ top, bottom }) => top < edge - 1 && bottom > edge + 1);
  return cut === undefined ? { hidden: 0, visible: 0 } : { hidden: edge - cut.top, visible: cut.bottom - edge };
};

/**
 * Scrolls a frame with data-rows so that it begins with a whole row: past the row that is cut or, at its end, back.
 * @param {Element} frame
 */
const alignRows = (frame) => {
  frame.scrollTop += cutRow(frame, frame).visible;
  frame.scrollTop -= cutRow(frame, frame).hidden;
};

/**
 * Scrolls to an element with data-reveal. If it is in a panel with data-rows, the panel then begins with a whole row, and its
 * style sheet gets the room that this takes as --cut.
 * @param {Element} element
 */
const reveal = (element) => {
  const panel = /** @type {HTMLElement | null | undefined} */ (element.parentElement?.closest("[data-rows]"));
  panel?.style.removeProperty("--cut");
  element.scrollIntoView({ block: "nearest" });
  if (panel?.parentElement) {
    const { hidden } = cutRow(panel.parentElement, panel);
    panel.parentElement.scrollTop -= hidden;
    panel.style.setProperty("--cut", `${hidden}px`);
  }
};
const flushScrollAndFocus = () => {
  if (pendingFocus !== null) {
    hideReadOn();
    moveFocus(pendingFocus);
    if (pendingFocus instanceof HTMLTextAreaElement && pendingFocus.dataset.caret !== undefined) {
      pendingFocus.setSelectionRange(Number(pendingFocus.dataset.caret), Number(pendingFocus.dataset.caret));
    } else {
      pendingScrolls.delete(pendingFocus);
      pendingScrolls.add(pendingFocus); // moves it to the end
    }
    pendingFocus = null;
  }
  for (const element of pendingScrolls) {
    const tabs = element.closest(".tabs"); // On a phone they are a row that scrolls sideways.
    if (tabs !== null) {
      const [tab, row] = [element.getBoundingClientRect(), tabs.getBoundingClientRect()];
      tabs.scrollLeft += (tab.left + tab.right - row.left - row.right) / 2;
    }
    const frame = element.closest(".scroll");
    if (frame === null) {
      continue;
    }
    const fixed = getComputedStyle(frame).overflowY !== "visible";
    const scroller = fixed ? frame : document.documentElement;
    const outer = fixed ? frame.getBoundingClientRect() : { top: 0, bottom: innerHeight, height: innerHeight };
    const inner = element.getBoundingClientRect();
    // Bars that stay at the ends of a frame cover what scrolls below them. The style's scroll margins say how high they are;
    // without these, a third of the frame is enough.
    const { scrollMarginTop, scrollMarginBottom } = getComputedStyle(element);
    const top = outer.top + (parseFloat(scrollMarginTop) || outer.height / 3);
    const bottom = outer.bottom - (parseFloat(scrollMarginBottom) || outer.height / 3);
    if (inner.top < top) {
      scroller.scrollTop -= top - inner.top;
    } else if (inner.bottom > bottom) {
      scroller.scrollTop += Math.min(inner.bottom - bottom, inner.top - top);
    }
  }
  if (pendingReveal !== null) {
    reveal(pendingReveal);
  }
  for (const frame of new Set([...pendingScrolls].map((element) => element.closest(".scroll[data-rows]")))) {
    if (frame !== null) {
      alignRows(frame);
    }
  }
  pendingScrolls.clear();
  pendingReveal = null;
};

// A dialog is open while it has the attribute data-open. It opens after the whole patch, when everything inside it exists.
/** @type {Set<HTMLDialogElement>} */
const pendingDialogs = new Set();
/**
 * @param {Element} element
 * @param {string} name
 */
const queueDialog = (element, name) => {
  if (name === "data-open" && element instanceof HTMLDialogElement) {
    pendingDialogs.add(element);
  }
};
/** @type {HTMLDialogElement | null} */
let modal = null; // the open dialog
const flushDialogs = () => {
  for (const dialog of pendingDialogs) {
    if (dialog.dataset.open === undefined) {
      dialog.close();
      modal = null;
    } else if (!dialog.open) {
      showModal(dialog);
      dialog.scrollTo(0, 0); // needed if its only button, which gets the focus, is at the end
      modal = dialog;
    }
  }
  pendingDialogs.clear();
  // The element that had the focus may be gone, as when a dialog replaces another one.
  if (modal?.open && !modal.contains(document.activeElement)) {
    refocusDialog(modal);
  }
};

// The names in a text are marked after the whole patch, which may change both the text and its data-names.
/** @type {Set<Element>} */
const pendingNames = new Set();
/**
 * @param {Element} element
 * @param {string} name
 */
const queueNames = (element, name) => {
  if (name === "data-names") {
    pendingNames.add(element);
  }
};

// The original attributes and text of each region of index.html that a patch has changed, by key.
/** @type {Map<string, {attributes: Map<string, string>, text: string | null}>} */
const initialRegions = new Map();

/** @param {string} key */
const saveRegion = (key) => {
  if (!roots.has(key) || initialRegions.has(key)) {
    return;
  }
  const region = elementByKey(key);
  const attributes = new Map(Array.from(region.attributes, ({ name, value }) => [name, value]));
  initialRegions.set(key, { attributes, text: region.firstElementChild === null ? region.textContent : null });
};

const restoreRegions = () => {
  for (const [key, { attributes, text }] of initialRegions) {
    const region = elementByKey(key);
    // Only close() may remove "open": without it, a dialog would be hidden but still modal, and block the page.
    for (const name of region.getAttributeNames().filter((name) => !attributes.has(name) && name !== "open")) {
      region.removeAttribute(name);
    }
    for (const [name, value] of attributes) {
      region.setAttribute(name, value);
    }
    if (text !== null) {
      region.textContent = text;
    }
    queueDialog(region, "data-open");
  }
};

// The focused field and its selection when the page was emptied. They are restored once the page is filled again.
/** @type {{key: string, start: number | null, end: number | null} | null} */
let savedCaret = null;
const restoreCaret = () => {
  if (savedCaret === null) {
    return;
  }
  const { key, start, end } = savedCaret;
  savedCaret = null;
  const field = /** @type {HTMLInputElement | undefined} */ (elements.get(key));
  field?.focus({ preventScroll: true });
  if (start !== null) {
    field?.setSelectionRange(start, end);
  }
};

/** Resets the page to index.html, so that it can be filled again. The tab Source stays: another program draws it. */
export const resetPage = () => {
  const focused = /** @type {HTMLInputElement} */ (document.activeElement);
  const key = keys.get(focused);
  savedCaret = key === undefined ? null : { key, start: focused.selectionStart ?? null, end: focused.selectionEnd ?? null };
  for (const [key, element] of elements) {
    if (!roots.has(key) && !key.startsWith("source.")) {
      element.remove();
      elements.delete(key);
    }
  }
  restoreRegions();
  rememberFocus(); // Nothing has the focus now; restoreCaret brings it back.
};

/**
 * @param {Element} element
 * @param {string} name
 * @param {string} value
 */
const setAttribute = (element, name, value) => {
  const isFragment = name === "href" && element instanceof HTMLAnchorElement && value.startsWith("#");
  if (!isFragment) {
    checkAttribute(name);
  }
  element.setAttribute(name, value);
  queueDialog(element, name);
  queueNames(element, name);
  queueScrollAndFocus(element, name);
};

/**
 * @param {Element} element
 * @param {string} text
 */
const setText = (element, text) => {
  const { firstChild } = element;
  if (text !== "" && firstChild instanceof Text && firstChild.nextSibling === null) {
    firstChild.data = text; // A new text node would need more layout.
  } else {
    element.textContent = text;
  }
  if (hasUnbreakable(element, text)) {
    pendingNames.add(element);
  }
};

// In a patch, an operation is an array with its name first: ["t", "why", "S1 crashes."].
const operations = new Map(Object.entries({
  /**
   * Creates an element inside parent, before a sibling or last (null). The attributes are names and values in turn.
   * @type {(key: string, parent: string, tag: string, before: string | null, text?: string, ...attributes: string[]) => void}
   */
  c(key, parent, tag, before, text = "", ...attributes) {
    if (elements.has(key)) {
      throw new Error(`key ${JSON.stringify(key)} is taken`);
    }
    const element = create(tag);
    insert(element, parent, before);
    register(key, element);
    for (let i = 0; i < attributes.length; i += 2) {
      setAttribute(element, attributes[i], attributes[i + 1]);
    }
    if (text !== "") {
      setText(element, text);
    }
  },
  /**
   * Sets an attribute.
   * @type {(key: string, name: string, value: string) => void}
   */
  a(key, name, value) {
    saveRegion(key);
    setAttribute(elementByKey(key), name, value);
  },
  /**
   * Removes an attribute.
   * @type {(key: string, name: string) => void}
   */
  d(key, name) {
    saveRegion(key);
    elementByKey(key).removeAttribute(name);
    queueDialog(elementByKey(key), name);
    queueNames(elementByKey(key), name);
  },
  /**
   * Sets the text of an element that contains no elements.
   * @type {(key: string, text: string) => void}
   */
  t(key, text) {
    const element = elementByKey(key);
    if (element.firstElementChild !== null && !hasMarkedNames(element)) {
      throw new Error(`${JSON.stringify(key)} holds elements, which text would wipe out`);
    }
    saveRegion(key);
    setText(element, text);
    if (element.hasAttribute("data-names")) {
      pendingNames.add(element);
    }
  },
  /**
   * Sets a control's value, if it differs, so that the caret stays. A checkbox is checked by "true".
   * @type {(key: string, value: string) => void}
   */
  v(key, value) {
    const control = /** @type {HTMLInputElement} */ (elementByKey(key)); // Selects and text areas have these properties, too.
    if (control.type === "checkbox") {
      control.checked = value === "true";
    } else if (control.value !== value) {
      control.value = value;
      if (control.dataset.caret !== undefined) { // The program set the text, so it also places the caret.
        pendingFocus ??= control;
        control.setSelectionRange(Number(control.dataset.caret), Number(control.dataset.caret));
      }
    }
  },
  /**
   * Moves an element into parent, before a sibling or to the end (null).
   * @type {(key: string, parent: string, before: string | null) => void}
   */
  m(key, parent, before) {
    insert(movableElement(key), parent, before);
  },
  /**
   * Removes an element. Its key and those of its descendants are free again.
   * @type {(key: string) => void}
   */
  r(key) {
    const element = movableElement(key);
    pageChanged ||= element.hasAttribute("data-page");
    for (const gone of [element, ...element.querySelectorAll("*")]) {
      elements.delete(/** @type {string} */ (keys.get(gone)));
    }
    element.remove();
  },
  /** Empties the page after a fault. */
  e: resetPage,
}));

/**
 * Removes everything that patches have put into a region.
 * @param {string} root
 */
export const emptyRegion = (root) => {
  for (const gone of elementByKey(root).querySelectorAll("*")) {
    elements.delete(/** @type {string} */ (keys.get(gone)));
  }
  elementByKey(root).replaceChildren();
};

/** The number of patches that were applied without an error. The browser tests wait for it to grow. */
export let patchCount = 0;

/**
 * Applies a patch. It throws only because of a bug in the page's own code, and even then applies every operation that it can:
 * most of a frame is better than half of it.
 * @param {string} text a JSON array of operations
 */
export const applyPatch = (text) => {
  /** @type {Error | null} */
  let firstError = null;
  rememberFocus();
  for (const [index, operation] of /** @type {[string, ...unknown[]][]} */ (JSON.parse(text)).entries()) {
    const [name, ...operands] = operation;
    try {
      const apply = /** @type {((...operands: unknown[]) => void) | undefined} */ (operations.get(name));
      if (apply === undefined) {
        throw new Error(`unknown operation ${JSON.stringify(name)}`);
      }
      apply(...operands);
    } catch (error) {
      firstError ??= new Error(`patch: operation ${index} ${JSON.stringify(operation)}: ${/** @type {Error} */ (error).message}`, { cause: error });
    }
  }
  pendingNames.forEach(markNames);
  pendingNames.clear();
  foldChangedWords();
  flushDialogs(); // Nothing behind a dialog can take the focus until it has closed.
  if (pageChanged) { // Another page starts at its top.
    pageChanged = false;
    scrollTo(0, 0);
  }
  flushScrollAndFocus();
  followPlace();
  updateReadOn();
  restoreCaret();
  keepFocus();
  speakNews();
  if (firstError !== null) {
    throw firstError;
  }
  patchCount++;
};

for (const root of document.querySelectorAll("[data-root]")) {
  const key = String(root.getAttribute("data-root"));
  register(key, root);
  roots.add(key);
}
