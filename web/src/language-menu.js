// language-menu.js fills the language menu of index.html. It needs neither the Go program nor a catalogue, because it must work for
// those who can't read the page.

import { chosenLanguage, listCatalogues, listLanguages, rememberLanguage } from "./language.js";
import { confirmReload, showNotice } from "./offline-client.js";

/**
 * Where each translation comes from and how to correct it, in its own language and in English.
 * @type {Record<string, [string, string] | undefined>}
 */
const credits = {
  "zh-Hans": [
    "中文翻译由 AI 模型完成，尚未经母语者校对。如发现错误，请修改 web/translations 中的 PO 文件，或到托管本站源代码的地方提交 issue。",
    "The Chinese translation was made by a model, and has not yet been checked by a native speaker. To send a correction, edit the PO " +
      "files in web/translations, or open an issue where this copy's source is hosted.",
  ],
};

/**
 * What each language says when its catalogue does not arrive. For that reason, the text can't be in the catalogue.
 * @type {Record<string, string | undefined>}
 */
const missingTexts = {
  "en": "The translation did not load. Its first use needs a network and the latest version of this page.",
  "zh-Hans": "中文翻译未能加载。首次使用需要联网，并且页面须为最新版本。",
};

/**
 * Says that a language did not load, in that language and in English.
 * @param {string} language
 */
export const showMissingLanguage = (language = chosenLanguage()) => {
  showNotice([missingTexts[language], missingTexts.en].filter(Boolean).join(" "));
};

/**
 * Reloads the page in another language, unless its catalogue needs a network and there is none.
 * @param {string} language
 */
const switchTo = async (language) => {
  const file = listCatalogues().get(language);
  if (file !== undefined) {
    try {
      await fetch(file); // Any answer will do: if the host has a new build, the reload leads to it.
    } catch {
      showMissingLanguage(language);
      return;
    }
  }
  confirmReload(() => {
    rememberLanguage(language);
    location.reload(); // The program restores its state, as after any reload.
  });
};

/** @param {HTMLElement} menu */
const fill = (menu) => {
  const buttons = listLanguages().map((lang) => {
    const isCurrent = lang === document.documentElement.lang;
    const textContent = new Intl.DisplayNames(lang, { type: "language" }).of(lang);
    const button = Object.assign(document.createElement("button"), { type: "button", lang, textContent, autofocus: isCurrent });
    button.setAttribute("aria-current", String(isCurrent));
    button.dataset.testid = `language-${lang}`;
    button.addEventListener("click", () => {
      menu.hidePopover();
      if (isCurrent) {
        rememberLanguage(lang);
      } else {
        void switchTo(lang);
      }
    });
    return button;
  });
  const notes = listLanguages().flatMap((language) => (credits[language] ?? []).map(
    (textContent, i) => Object.assign(document.createElement("p"), { lang: [language, "en"][i], textContent }),
  ));
  menu.replaceChildren(...buttons, ...notes);
};

export const startLanguageMenu = () => {
  const [opener, menu] = ["language", "languages"].map((id) => /** @type {HTMLElement} */ (document.getElementById(id)));
  opener.hidden = listLanguages().length === 1;
  menu.addEventListener("beforetoggle", ({ newState }) => newState === "open" && fill(menu));
  menu.addEventListener("keydown", (event) => event.stopPropagation()); // The page's shortcuts would take Escape.
  menu.addEventListener("focusout", ({ relatedTarget }) => { // The menu must not cover what has the focus.
    if (relatedTarget instanceof Element && relatedTarget !== opener && !menu.contains(relatedTarget)) {
      menu.hidePopover();
    }
  });
};
