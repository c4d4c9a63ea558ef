// preload.js is the entry point of the small script at the top of index.html, which runs before the first paint. It requests
// the Go program, and hides the home page from those who follow a link, or who may have a run or a theme to restore.

import { config } from "./config.js";
import { requestProgram } from "./download.js";
import { removeLoginParameter } from "./login.js";
import { hideHomePage, holdClicks } from "./opening.js";
import { checkCachedPage } from "./update.js";

const isReturningVisitor = () => {
  try {
    return "glassraft.draft" in sessionStorage || Object.keys(localStorage).some((key) => key.startsWith("glassraft."));
  } catch {
    return false; // The page may not use storage, so it cannot know.
  }
};

removeLoginParameter();

// Only the request starts early: compiling now would delay the first paint. A link with rel=preload won't do, because it
// would load the whole plain file from a host that does not compress it.
if (config.preload !== undefined && location.protocol !== "file:" && typeof WebAssembly === "object") {
  globalThis.glassraftPreload = requestProgram(config.preload);
  globalThis.glassraftPreload.catch(() => {}); // boot.js handles the failure.
  globalThis.glassraftPageCheck = checkCachedPage(); // It starts here, because an update may have deleted boot.js.
}

const opensSomething = location.hash.length > 1 || document.getElementById("opened-file") !== null;
if (top !== self || opensSomething || isReturningVisitor()) {
  hideHomePage();
}
holdClicks();
