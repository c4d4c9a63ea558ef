// translate.js loads the catalogue of the reader's language (core/say), and translates index.html and the texts that JavaScript
// makes. The Go programs get the catalogue from here, and translate their own texts.

import { chosenLanguage, listCatalogues } from "./language.js";

/** @type {Map<string, string> | undefined} */
let catalogue; // undefined in English

/** The name of the catalogue that was loaded, or "". */
export let catalogueFile = "";

/**
 * Returns a text in the reader's language, with values in place of the names in braces. The template must be a single string
 * literal, so that it can be extracted from the source.
 * @param {string} template
 * @param {Record<string, unknown>} values
 */
export const say = (template, values = {}) => (catalogue?.get(template) ?? template)
  .replace(/\{(\w+)\}/g, (whole, /** @type {string} */ name) => (Object.hasOwn(values, name) ? String(values[name]) : whole));

/** Returns the catalogue in the form that wasm/internal/catalogue unpacks. That is much quicker than JSON is in Go. */
export const packCatalogue = () => [...catalogue ?? []].flat().join("\0");

/**
 * Translates the texts that are on the page.
 * @param {string} language
 * @param {Map<string, string>} translations
 */
export const translatePage = (language, translations) => {
  /**
   * @param {string} text which keeps the white space around it
   * @param {string} meaning of a word that has several
   */
  const lookUp = (text, meaning = "") => text.replace(text.trim(),
    (words) => translations.get(meaning === "" ? words : `${meaning}\u0004${words}`) ?? words);
  document.documentElement.lang = language;
  const texts = document.createTreeWalker(document.documentElement, NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    const text = /** @type {Text} */ (texts.currentNode);
    if (!text.parentElement?.closest("script, style, code, kbd, [translate=no]")) {
      text.data = lookUp(text.data, text.parentElement?.dataset.meaning);
    }
  }
  for (const name of ["aria-label", "aria-valuetext", "placeholder", "title"]) {
    for (const element of document.querySelectorAll(`[${name}]`)) {
      element.setAttribute(name, lookUp(element.getAttribute(name) ?? ""));
    }
  }
};

/** Loads the catalogue of the reader's language, and translates what is on the page. It rejects if the catalogue does not arrive. */
export const loadTranslation = async () => {
  const language = chosenLanguage();
  const file = listCatalogues().get(language);
  if (file === undefined) {
    return;
  }
  const response = await fetch(file);
  if (!response.ok) {
    throw new Error(`the server answered ${response.status} for ${file}`);
  }
  catalogue = new Map(Object.entries(/** @type {Record<string, string>} */ (await response.json())));
  catalogueFile = file;
  translatePage(language, catalogue);
};
