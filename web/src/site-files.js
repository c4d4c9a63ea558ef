// site-files.js fetches the lists of lessons, questions, challenges and scripts, and the script files, for the Go program. The
// program knows a list by its name without the hash. The page has the full name, so the program always gets the lists
// of its own build.

import { config } from "./config.js";
import { confirmReload, showNotice } from "./offline-client.js";
import { say } from "./translate.js";
import { hostHasAnotherBuild } from "./update.js";

/** @param {string} path */
const nameInThisBuild = (path) => Object.values(config).find((name) => name?.replace(/\.[0-9a-f]{12}\./, ".") === path) ?? path;

/** Offers a reload if the site was updated while the page was open. */
const offerNewBuild = async () => {
  await glassraft.ready; // If the program can't start without the file, boot.js reloads the page instead.
  if (await hostHasAnotherBuild()) {
    showNotice(say("A new version of Glassraft is ready. Your run stays."), {
      Reload: [say("Reload"), () => confirmReload(() => location.reload())],
    });
  }
};

/** @param {string} path */
export const fetchSiteFile = async (path) => {
  const response = await fetch(nameInThisBuild(path));
  const isWebPage = response.headers.get("Content-Type")?.startsWith("text/html"); // Some hosts send one for a missing file.
  if (!response.ok || isWebPage) {
    offerNewBuild().catch(() => {}); // The program reports the missing file in any case.
  }
  return response;
};
