// translate.js translates the page into the reader's language, as far as there is a translation. It cuts each text into pieces
// and looks up each piece. tools/internal/words/pieces_test.go explains the rules, and has the same regular expressions.

import { config } from "./config.js";

const value = String.raw`(?:\([^()]*\)|“[^”]*”|[\w@/=+#§-]*\d(?:[\w%=/+]|[.:|][\w%=/+])*|\b[a-z]+\+[a-z]+\b)`;
const values = new RegExp(value + `(?:(?:, ?` + value + `)*(?: and | or )` + value + `|(?:, ?` + value + `)+)?`, "g");
const cuts = new RegExp(String.raw`([^\n]*?)([.:;!?]\s+| · |, then |\n|$)`, "g");
const parts = new RegExp(String.raw`^([^\w“(§]*)(.*?)([^\w”)§.:;!?%…]*)$`, "s");

// The translations of pieces and whole texts, by their English form. It is empty in English.
/** @type {Map<string, string>} */
let translations = new Map();

/**
 * @param {string} text
 * @returns {string}
 */
const translateValue = (text) => text.startsWith("(")
  ? `(${translate(text.slice(1, -1))})`
  : text.replace(/ (and|or) /g, (_, /** @type {string} */ word) => ` ${translations.get(word) ?? word} `);

/** @param {string} text */
const translatePiece = (text) => {
  const [, before, middle, after] = /** @type {RegExpExecArray} */ (parts.exec(text)); // The expression matches every text.
  /** @type {string[]} */
  const inserted = [];
  const piece = middle.replace(values, (v) => `{${inserted.push(v)}}`);
  const translated = translations.get(piece) ?? piece;
  return before + translated.replace(/\{(\d+)\}/g, (_, n) => translateValue(inserted[Number(n) - 1])) + after;
};

/**
 * Returns a text in the reader's language. Pieces without a translation stay in English.
 * @param {string} text
 */
export const translate = (text) => {
  if (translations.size === 0) {
    return text;
  }
  return translations.get(text) ?? text.replace(cuts, (_, /** @type {string} */ piece, /** @type {string} */ cut) => {
    const mark = cut !== "" && ".:;!?".includes(cut[0]) ? cut[0] : "";
    return translatePiece(piece + mark) + cut.slice(mark.length).replace("then", (word) => translations.get(word) ?? word);
  });
};

/** The attributes whose values people read or hear. */
export const translatedAttributes = new Set(["aria-label", "aria-valuetext", "placeholder", "title"]);

/**
 * Translates the text that is already on the page.
 * @param {string} language
 */
const translatePage = (language) => {
  document.documentElement.lang = language;
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    const text = /** @type {Text} */ (texts.currentNode);
    text.data = translate(text.data);
  }
  for (const name of translatedAttributes) {
    for (const element of document.querySelectorAll(`[${name}]`)) {
      element.setAttribute(name, translate(element.getAttribute(name) ?? ""));
    }
  }
};

/**
 * @param {string} language
 * @param {string} file
 */
const load = async (language, file) => {
  try {
    const response = await fetch(file);
    translations = new Map(Object.entries(/** @type {Record<string, string>} */ (await response.json())));
    translatePage(language);
  } catch {
    // The page stays in English.
  }
};

/**
 * Loads the translation for the language in the address (?lang=de), or else for the browser's, and translates the page. It never
 * rejects. The script's attribute data-languages lists the site's translations: language and file in turn.
 */
export const loadTranslation = async () => {
  const available = String(config.languages).split(" ");
  const requested = new URLSearchParams(location.search).get("lang") ?? navigator.language;
  const at = [requested, requested.split("-")[0]] // with the region, or else without it
    .map((wanted) => available.findIndex((language, i) => i % 2 === 0 && language === wanted && language !== ""))
    .find((i) => i >= 0);
  if (at !== undefined) {
    await load(available[at], available[at + 1]);
  }
};
