// place.js does what a browser does for another page, when the body's data-place changes: it sets the title, moves the focus,
// and restores a list's scroll position and focus after Back or Forward.

import { focusHeading, moveFocus } from "./focus.js";

const siteTitle = document.title;
const scrollers = [document.documentElement, ...document.querySelectorAll('[data-root="course"]')];

/** @type {string | null} */
let place = null; // null before the first patch
/** @type {Map<string | null, number[]>} */
const scrollPositions = new Map(); // of the scrollers, by place
/** @type {Map<string | null, string>} */
const exits = new Map(); // the test ID of the link by which the reader has left a list, by place
let isReturning = false;

addEventListener("click", ({ target }) => {
  const link = target instanceof Element ? target.closest('[data-root="course"] a') : null;
  exits.set(place, link?.getAttribute("data-testid") ?? "");
}, { capture: true });

addEventListener("scroll", () => {
  if (document.body.dataset.course !== undefined) {
    scrollPositions.set(place, scrollers.map((scroller) => scroller.scrollTop));
  }
}, { capture: true, passive: true });

addEventListener("popstate", (event) => {
  isReturning = event.state !== null; // A new link has no state.
});

/** Call it after each patch. */
export const followPlace = () => {
  const left = place;
  place = document.body.dataset.place ?? "";
  if (place === left) {
    return;
  }
  setTimeout(() => { // By then the program has added the entry to the history, so the previous entry keeps its title.
    document.title = place === "" ? siteTitle : `${place} · Glassraft`;
  });
  if (left !== null) {
    focusHeading();
  }
  if (isReturning) {
    scrollPositions.get(place)?.forEach((position, i) => scrollers[i].scrollTo(0, position));
    moveFocus(document.querySelector(`a[data-testid="${exits.get(place) ?? ""}"]`));
  } else {
    scrollPositions.delete(place);
  }
  isReturning = false;
};
