// first-screen.js shows the first screen of a lesson or a challenge of the course while the program loads, if a link leads there.
// The build draws each screen with the program's own code: tools/site/internal/first/screen.go describes the files.

import { chosenLanguage } from "./language.js";
import { isKeptOffline } from "./offline-client.js";
import { applyPatch, resetPage } from "./patch.js";
import { isSingleFile } from "./single-file.js";
import { interpolateStage } from "./stage-grid.js";
import { hideProgress, showTitle } from "./status.js";
import { finishAnimations, holdClicks, markHeldClick, takeOver } from "./takeover.js";
import { translatePage } from "./translate.js";
import { storedTheme } from "./stored-theme.js";

/**
 * @typedef {{patch: string, stage: import("./stage-grid.js").StageGrid}} Patches
 * @typedef {{link: string, page: string, wide: Patches, narrow: Patches}} Picture
 * @typedef {{title: string, task?: string, words?: Record<string, string>, picture?: Picture}} FirstScreen
 */

/** @type {"index.html" | "first screen" | "program"} */
let drawnBy = "index.html";

/**
 * Returns the size that a ResizeObserver reports for an element.
 * @param {Element} element
 */
const contentSize = (element) => {
  const { paddingLeft, paddingRight, paddingTop, paddingBottom } = getComputedStyle(element);
  return {
    width: Math.max(element.clientWidth - parseFloat(paddingLeft) - parseFloat(paddingRight), 0),
    height: Math.max(element.clientHeight - parseFloat(paddingTop) - parseFloat(paddingBottom), 0),
  };
};

/** @param {string} name */
const measure = (name) => contentSize(/** @type {Element} */ (document.querySelector(`[data-measure="${name}"]`)));

/** Returns the sizes of the regions in the first screen, so that the program can start with them. It is empty without a screen. */
export const measureFirstScreen = () => Array.from(
  drawnBy === "first screen" ? document.querySelectorAll("[data-measure]") : [],
  (region) => ({ name: region.getAttribute("data-measure"), ...contentSize(region) }),
);

const applyStoredTheme = () => {
  const { theme = "", contrast = false } = storedTheme();
  Object.assign(document.body.dataset, { theme, contrast: contrast ? "high" : "" });
};

/**
 * @param {string} page
 * @param {Patches} patches for the window's width
 */
const draw = (page, { patch, stage }) => {
  resetPage();
  applyPatch(page);
  applyPatch(patch);
  applyStoredTheme();
  document.body.dataset.opening = "link"; // This takes the progress out of the layout, so it comes before the measuring.
  applyPatch(interpolateStage(stage, measure("stage")));
  finishAnimations();
  markHeldClick();
};

/** @param {Picture} picture */
const showPicture = ({ page, wide, narrow }) => {
  const narrowWindow = matchMedia("(max-width: 640px)");
  const redraw = () => {
    if (drawnBy !== "program") {
      draw(page, narrowWindow.matches ? narrow : wide);
    }
  };
  drawnBy = "first screen";
  holdClicks();
  narrowWindow.addEventListener("change", redraw); // The reader has turned the phone.
  redraw();
};

/**
 * Shows the screen that the page's address links to, if there is one. For a later step or a quiz, whose text and picture differ,
 * it shows only the title and the quiz's task. It rejects if the file does not arrive.
 */
export const showFirstScreen = async () => {
  const link = location.hash.slice(1).replace(/[.,;:!?)\]}>'"]+$/, ""); // A chat program may have added punctuation.
  const name = /^(lesson|challenge)\.[^.]+/.exec(link)?.[0];
  if (name === undefined || isSingleFile || isKeptOffline()) { // These two have the program at hand, and lack the screens.
    return;
  }
  const language = chosenLanguage();
  const hash = BUILD_FIRST_SCREENS[`${name}.${language}`];
  if (hash === undefined) {
    return;
  }
  const response = await fetch(`first/${name}.${language}.${hash}.json`);
  const { title, task = "", words, picture } = /** @type {FirstScreen} */ (await response.json());
  if (drawnBy === "program") {
    return;
  }
  if (words !== undefined) { // The whole catalogue takes seconds on a slow connection.
    translatePage(language, new Map(Object.entries(words)));
  }
  if (picture !== undefined && [name, picture.link].includes(link)) {
    showPicture(picture);
  } else {
    showTitle(title, task);
  }
};

/**
 * Applies a patch of the program. The first one replaces the first screen.
 * @param {string} patch
 */
export const applyProgramPatch = (patch) => {
  const replacesScreen = drawnBy === "first screen";
  drawnBy = "program";
  if (!replacesScreen) {
    applyPatch(patch);
    return;
  }
  takeOver(() => {
    hideProgress(); // Without data-opening, it would push the picture down.
    resetPage();
    applyPatch(patch);
  });
};
