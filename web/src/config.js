// config.js exports the data- attributes of the running script's element, where the build writes the names and sizes of the
// site's files.

export const config = /** @type {HTMLScriptElement} */ (document.currentScript).dataset;
