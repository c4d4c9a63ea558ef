// takeover.js hands the page from a link's first screen (first-screen.js) to the program, without a lost click or a jump. The two
// pictures have the same elements, but on the stage some are a few pixels apart, because the screen's places are interpolated.

import { keyOf } from "./patch.js";

// --- Clicks ----------------------------------------------------------------------------------------------------------

/** @type {string | null} */
let heldName = null; // of the control that was clicked last

const controls = () => [...document.querySelectorAll("[data-act]")];

/** @param {Element} control */
const nameOf = (control) => keyOf(control) ?? control.getAttribute("data-act"); // Those in index.html have no key.

/** @param {Element} control */
const isHeld = (control) => nameOf(control) === heldName;

/** Marks the control that was clicked last as busy. */
export const markHeldClick = () => {
  for (const control of controls()) {
    control.ariaBusy = isHeld(control) ? "true" : null;
  }
};

/** @param {Event} event */
const holdClick = (event) => {
  const control = event.target instanceof Element ? event.target.closest("[data-act]") : null;
  if (control === null || control.ariaDisabled === "true") {
    return;
  }
  event.stopPropagation(); // The program listens before it has opened the link.
  heldName = nameOf(control);
  markHeldClick();
};

/**
 * Treats Enter and Space as a click. The browser does that only for buttons, and not for the controls on the stage.
 * @param {KeyboardEvent} event
 */
const holdKey = (event) => {
  if (event.key === "Enter" || event.key === " ") {
    holdClick(event);
  }
};

const holding = new AbortController();

/** Keeps the last click on a control until the program takes over. */
export const holdClicks = () => {
  const options = { capture: true, signal: holding.signal };
  addEventListener("click", holdClick, options);
  addEventListener("keydown", holdKey, options);
};

const releaseClick = () => {
  holding.abort();
  const control = controls().find(isHeld);
  control?.removeAttribute("aria-busy");
  control?.dispatchEvent(new MouseEvent("click", { bubbles: true }));
};

// --- The picture -----------------------------------------------------------------------------------------------------

const glideMs = 300;

/** @param {Element} element */
const centreOf = (element) => {
  const { x, y, width, height } = element.getBoundingClientRect();
  return { x: x + width / 2, y: y + height / 2 };
};

/** Returns the things in the stage's layers. */
const stageElements = () => /** @type {SVGGraphicsElement[]} */ (
  [...document.querySelectorAll('[data-root="stage"] > [data-root] > *')]
);

/** Returns the length of the stage's unit, as centreOf measures it. In Firefox, getScreenCTM lacks the CSS property zoom. */
const stageScale = () => {
  const stage = /** @type {SVGSVGElement} */ (document.querySelector('[data-root="stage"]'));
  return stage.getBoundingClientRect().width / stage.viewBox.baseVal?.width || 1;
};

/** Ends the animations that new elements start: the reader has seen these elements already. */
export const finishAnimations = () => {
  for (const animation of document.querySelector("main")?.getAnimations({ subtree: true }) ?? []) {
    if (animation.effect?.getComputedTiming().endTime !== Infinity) {
      animation.finish();
    }
  }
};

/**
 * Calls replace, and lets each element on the stage glide from the place of the element that had its key before. Then it
 * passes on the click.
 * @param {() => void} replace
 */
export const takeOver = (replace) => {
  const places = new Map(stageElements().map((element) => [keyOf(element), centreOf(element)]));
  queueMicrotask(releaseClick); // The program is calling this function, and handles the click afterwards.
  replace();
  finishAnimations();
  if (document.body.dataset.motion === "none") {
    return;
  }
  const scale = stageScale();
  for (const element of stageElements()) {
    const [from, to] = [places.get(keyOf(element)), centreOf(element)];
    if (from !== undefined) {
      const offset = `${(from.x - to.x) / scale}px ${(from.y - to.y) / scale}px`;
      element.animate({ translate: [offset, "0 0"] }, { duration: glideMs, easing: "ease-in-out" });
    }
  }
};
