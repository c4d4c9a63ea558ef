// words.js translates the page into the reader's language, as far as there is a translation. The language is the one in
// the address (?lang=de), or else the browser's. The page's other scripts use the global glassraftWords, which
// globals.d.ts describes. The attribute data-languages of this script's element lists the site's translations: language
// and file in turn. tools/internal/words/pieces_test.go says how a text is cut into pieces, and has the same regular expressions.
"use strict";

(() => {
  const value = String.raw`(?:\([^()]*\)|“[^”]*”|[\w@/=+#§-]*\d(?:[\w%=/+]|[.:|][\w%=/+])*|\b[a-z]+\+[a-z]+\b)`;
  const values = new RegExp(value + `(?:(?:, ?` + value + `)*(?: and | or )` + value + `|(?:, ?` + value + `)+)?`, "g");
  const cuts = new RegExp(String.raw`([^\n]*?)([.:;!?]\s+| · |, then |\n|$)`, "g");
  const parts = new RegExp(String.raw`^([^\w“(§]*)(.*?)([^\w”)§.:;!?%…]*)$`, "s");

  // This maps pieces and whole texts to their translations. It is empty in English.
  /** @type {Map<string, string>} */
  let words = new Map();

  /**
   * @param {string} text
   * @returns {string}
   */
  const sayValue = (text) => text.startsWith("(")
    ? `(${say(text.slice(1, -1))})`
    : text.replace(/ (and|or) /g, (_, /** @type {string} */ word) => ` ${words.get(word) ?? word} `);

  /** @param {string} text */
  const sayPiece = (text) => {
    const [, before, middle, after] = /** @type {RegExpExecArray} */ (parts.exec(text)); // The expression matches every text.
    /** @type {string[]} */
    const held = [];
    const piece = middle.replace(values, (v) => `{${held.push(v)}}`);
    const said = words.get(piece) ?? piece;
    return before + said.replace(/\{(\d+)\}/g, (_, n) => sayValue(held[Number(n) - 1])) + after;
  };

  /** @param {string} text */
  const say = (text) => {
    if (words.size === 0) {
      return text;
    }
    return words.get(text) ?? text.replace(cuts, (_, /** @type {string} */ piece, /** @type {string} */ cut) => {
      const mark = cut !== "" && ".:;!?".includes(cut[0]) ? cut[0] : "";
      return sayPiece(piece + mark) + cut.slice(mark.length).replace("then", (word) => words.get(word) ?? word);
    });
  };

  globalThis.glassraftWords = say;
  say.attributes = new Set(["aria-label", "aria-valuetext", "placeholder", "title"]);

  /**
   * Translates the text that is already on the page.
   * @param {string} language
   */
  const sayPage = (language) => {
    document.documentElement.lang = language;
    const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    while (texts.nextNode()) {
      const text = /** @type {Text} */ (texts.currentNode);
      text.data = say(text.data);
    }
    for (const name of say.attributes) {
      for (const element of document.querySelectorAll(`[${name}]`)) {
        element.setAttribute(name, say(element.getAttribute(name) ?? ""));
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
      words = new Map(Object.entries(/** @type {Record<string, string>} */ (await response.json())));
      sayPage(language);
    } catch {
      // The page stays in English.
    }
  };

  const site = String(/** @type {HTMLScriptElement} */ (document.currentScript).dataset.languages).split(" ");
  const asked = new URLSearchParams(location.search).get("lang") ?? navigator.language;
  const at = [asked, asked.split("-")[0]] // with the region, or else without it
    .map((wanted) => site.findIndex((language, i) => i % 2 === 0 && language === wanted && language !== ""))
    .find((i) => i >= 0);
  say.ready = at === undefined ? Promise.resolve() : load(site[at], site[at + 1]);
})();
