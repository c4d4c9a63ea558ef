// reading.js gives a page of the manual the theme that the visitor has chosen, and its search. The index is loaded for the first query.

import "./input-method.js";
import { removeLoginParameter } from "./login.js";
import { storedTheme } from "./stored-theme.js";

/** @typedef {{address: string, page: string, heading: string, text: string}} Section  A docSection of tools/site. */

const RESULTS_MAX = 10;

/**
 * Returns how well a section fits some words, or 0 if it lacks one. Headings count most, and the words as a phrase more than apart.
 * @param {Section} section
 * @param {string[]} words
 */
const scoreOf = (section, words) => {
  const [page, heading, text] = [section.page, section.heading, section.text].map((each) => each.toLowerCase());
  let score = words.length > 1 && `${heading} ${text}`.includes(words.join(" ")) ? 10 : 0;
  for (const word of words) {
    const points = (heading.includes(word) ? 10 : 0) + (page.includes(word) ? 2 : 0) + Math.min(text.split(word).length - 1, 5);
    if (points === 0) {
      return 0;
    }
    score += points;
  }
  return score;
};

/**
 * Returns a result with the text around a word.
 * @param {Section} section
 * @param {string} word
 */
const resultFor = (section, word) => {
  const start = Math.max(section.text.toLowerCase().indexOf(word) - 40, 0);
  const link = Object.assign(document.createElement("a"), {
    href: section.address,
    textContent: section.heading === section.page ? section.page : `${section.page}: ${section.heading}`,
  });
  const item = document.createElement("li");
  item.append(link, `${start > 0 ? "…" : ""}${section.text.slice(start, start + 130)}…`);
  return item;
};

const addSearch = () => {
  const field = /** @type {HTMLInputElement} */ (document.getElementById("search-field"));
  const results = /** @type {HTMLElement} */ (document.getElementById("search-results"));
  const [status, list] = results.children;
  /** @type {Promise<Section[]> | undefined} */
  let index;
  const search = async () => {
    index ??= /** @type {Promise<Section[]>} */ (fetch(String(field.dataset.index)).then((response) => response.json()));
    const sections = await index.catch(() => undefined);
    const words = field.value.toLowerCase().split(/\s+/).filter(Boolean);
    const scored = (sections ?? []).map((section) => ({ section, score: scoreOf(section, words) })).filter(({ score }) => score > 0);
    scored.sort((a, b) => b.score - a.score);
    list.replaceChildren(...scored.slice(0, RESULTS_MAX).map(({ section }) => resultFor(section, words[0])));
    const count = scored.length === 1 ? "1 section" : `${scored.length} sections`;
    status.textContent = scored.length > RESULTS_MAX ? `The best ${RESULTS_MAX} of ${count}` : count;
    if (sections === undefined) {
      index = undefined; // The next key tries again.
      status.textContent = "The search could not be loaded.";
    }
    results.hidden = words.length === 0;
  };
  field.addEventListener("input", () => void search());
  field.addEventListener("keydown", (event) => {
    if (event.key === "Enter" && field.value.trim() !== "") {
      void search().then(() => list.querySelector("a")?.click());
    }
  });
  document.addEventListener("keydown", (event) => {
    if (event.key === "Escape") {
      results.hidden = true;
    }
  });
  document.addEventListener("focusin", (event) => {
    if (!field.parentElement?.contains(/** @type {Node} */ (event.target))) {
      results.hidden = true;
    }
  });
  document.addEventListener("click", (event) => {
    results.hidden = event.target !== field || field.value === "";
  });
};

removeLoginParameter();
document.documentElement.dataset.theme = storedTheme().theme ?? "";
document.addEventListener("DOMContentLoaded", addSearch);
