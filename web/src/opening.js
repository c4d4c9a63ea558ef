// opening.js has what a first screen (first-screen.js) needs from its first paint on. While the page shows one, the body has the
// attribute data-opening. Both preload.js and boot.js contain this module, so it keeps its state in the page.

/** Hides the home page that index.html starts with, by removing the attributes that make the style sheet show it. */
export const hideHomePage = () => {
  const { dataset } = document.body;
  if (dataset.opening === "home") {
    delete dataset.opening;
    delete dataset.lesson;
    delete dataset.home;
  }
};

/** Returns the control whose click waits for the program, or null. */
export const heldControl = () => document.querySelector('[data-act][aria-busy="true"]');

/** @param {Event} event */
const holdClick = (event) => {
  const control = event.target instanceof Element ? event.target.closest("[data-act]") : null;
  if (document.body.dataset.opening === undefined || control === null || control.ariaDisabled === "true") {
    return;
  }
  if (control instanceof HTMLAnchorElement) {
    const { ctrlKey, metaKey, shiftKey } = /** @type {MouseEvent} */ (event);
    if (ctrlKey || metaKey || shiftKey) { // The browser opens the link in another tab or window.
      return;
    }
    event.preventDefault();
  }
  event.stopPropagation(); // The program listens before it has drawn the page.
  heldControl()?.removeAttribute("aria-busy");
  control.setAttribute("aria-busy", "true");
};

/** Marks the control of a first screen that was clicked last as busy, and notes the key O. takeover.js passes both on. */
export const holdClicks = () => {
  addEventListener("click", holdClick, { capture: true });
  addEventListener("keydown", (event) => {
    if (event.key === "Enter" || event.key === " ") { // The browser makes a click of these only for buttons, and not on the stage.
      holdClick(event);
    }
    const opensFile = ["o", "O"].includes(event.key) && !event.ctrlKey && !event.metaKey && !event.altKey;
    if (opensFile && document.body.dataset.opening !== undefined) {
      event.stopPropagation();
      document.documentElement.dataset.heldKey = "o";
    }
  }, { capture: true });
};
