// focus.js moves the keyboard's focus, and makes sure that a patch never drops it.

/** Reports whether the reader is in this page. A frame must not take the focus from the page around it. */
export const hasReader = () => top === self || document.hasFocus();

/** @param {Element} element */
export const isShown = (element) => element.getClientRects().length > 0;

/** @type {Element | null} */
let moved = null; // the element to which the current patch has moved the focus
/** @type {Element[]} */
let regions = []; // around the keyboard's focus before the patch, innermost first
/** @type {Element | null} */
let item = null; // the list item that had the focus before the patch
let suggestionHadFocus = false;

/**
 * Scrolls the window to the element that has the keyboard's focus.
 * @param {boolean} isHeading puts it at the top, so that the words below it are in view too
 */
const revealFocus = (isHeading = false) => {
  const element = document.activeElement;
  if (element?.matches(":focus-visible:not([data-caret])")) { // The browser follows a caret.
    const box = element.getBoundingClientRect();
    if (box.top < 0 || box.bottom > innerHeight) {
      element.scrollIntoView({ block: "nearest" });
      const { top, bottom } = element.getBoundingClientRect(); // A scroll margin that is meant for its pane may have kept it outside.
      scrollBy(0, isHeading ? top : Math.min(top, Math.max(bottom - innerHeight, 0))); // the least that brings it into the window
    }
  }
};

/** @param {Element | null} element */
export const moveFocus = (element) => {
  if (element !== null && hasReader()) {
    /** @type {HTMLElement} */ (element).focus({ preventScroll: true });
    moved = element;
  }
};

/**
 * Gives the focus to a heading or a region, from which the keyboard and a screen reader can go on.
 * @param {Element | undefined} element
 */
const parkFocus = (element) => {
  if (element === undefined || !hasReader()) {
    return;
  }
  const added = ["data-parked", "tabindex"].filter((name) => !element.hasAttribute(name));
  added.forEach((name) => element.setAttribute(name, "-1"));
  element.addEventListener("blur", () => added.forEach((name) => element.removeAttribute(name)), { once: true });
  /** @type {HTMLElement} */ (element).focus({ preventScroll: true });
};

// Orca jumps to a drop-down list that appears, and then passes its reading keys to the page. So a heading that comes with such a
// list gets the focus after a delay. A key ends the delay before it acts, so that Tab starts from the heading. A click cancels it.
const headingDelayMs = 500;
let headingTimer = 0;
/** @type {Element | undefined} */
let delayedHeading;

const cancelDelay = () => {
  clearTimeout(headingTimer);
  delayedHeading = undefined;
};
const endDelay = () => {
  if (document.activeElement === document.body) {
    parkFocus(delayedHeading);
  }
  cancelDelay();
};
addEventListener("keydown", endDelay, { capture: true });
addEventListener("pointerdown", cancelDelay, { capture: true });

/** Gives the focus to the page's heading, at once or after that delay, unless it is in a dialog, or the patch has put it into a field. */
export const focusHeading = () => {
  cancelDelay();
  const isTyping = moved?.matches("input, textarea") ?? false;
  if (!isTyping && document.querySelector("dialog[open]") === null) {
    const heading = [...document.querySelectorAll("main h2"), ...document.querySelectorAll("main")].find(isShown);
    parkFocus(heading);
    revealFocus(true);
    if (heading === document.activeElement && [...document.querySelectorAll("main select")].some(isShown)) {
      /** @type {HTMLElement} */ (heading).blur(); // A screen reader doesn't notice a focus that ends within the same patch.
      regions = [];
      delayedHeading = heading;
      headingTimer = setTimeout(endDelay, headingDelayMs);
    }
    moved = null;
    suggestionHadFocus = false;
  }
};

/** @param {HTMLDialogElement} dialog */
export const showModal = (dialog) => {
  dialog.inert = !hasReader(); // Otherwise it takes the focus.
  dialog.showModal();
  dialog.inert = false;
};

/** Notes where the focus is before a patch. */
export const rememberFocus = () => {
  const focused = document.activeElement?.matches(":focus-visible") ? document.activeElement : null;
  suggestionHadFocus ||= focused?.matches(".suggestions *") ?? false;
  moved = null;
  item = document.activeElement?.closest("li") ?? null;
  regions = [];
  for (let around = focused?.parentElement; around; around = around.parentElement) {
    if (around.matches("div[role=group], section, nav, header, main")) {
      regions.push(around);
    } else if (around.matches("dialog")) {
      regions.push(...document.querySelectorAll("main"));
    }
  }
};

/**
 * Gives the focus to a dialog's first control. If the focus was in a list item that remains, it stays in that item.
 * @param {HTMLDialogElement} dialog
 */
export const refocusDialog = (dialog) => {
  const controls = "input, select, textarea, button";
  const nearby = dialog.contains(item) ? item?.querySelector(controls) : null;
  moveFocus(nearby ?? dialog.querySelector(controls));
};

/** Restores the focus if the patch has removed its element, and scrolls a newly focused element into view. */
export const keepFocus = () => {
  if (document.activeElement?.matches("body, dialog:not([open]) *")) {
    parkFocus(regions.find(isShown));
  }
  // The suggestions are gone while a move plays. If one had the focus, the next gets it, unless the user has moved on.
  suggestionHadFocus &&= document.activeElement?.matches("[data-parked]") ?? false;
  if (suggestionHadFocus) {
    moveFocus(document.querySelector(".suggestions button"));
  }
  if (moved !== null) {
    revealFocus(); // Read on may have taken it over.
  }
};
