// update.js notices that the site has been updated since the browser cached this page. A page keeps its name in every build, and
// a browser may use its copy for days if the host sends no Cache-Control. By then, the files that it names may be gone.

const hashedName = /[\w/-]+\.[0-9a-f]{12}\.\w+/g;

// How long to wait for a fresh copy of the page. The limit is short while the cached page may still work.
const startTimeoutMs = 3_000;
const failureTimeoutMs = 15_000;

const navigationTiming = () => /** @type {PerformanceNavigationTiming | undefined} */ (performance.getEntriesByType("navigation")[0]);

/** Returns the names of the files that make up this page's build: its style sheet, its main script, its programs and its lists. */
const namesOfThisBuild = () => [...document.querySelectorAll('link[rel="stylesheet"][href^="style."], script[data-module]')]
  .flatMap((element) => element.outerHTML.match(hashedName) ?? []);

/**
 * Reports whether a fresh copy of this page names another build. It returns false if the host can't be reached, or answers with
 * anything else, such as a login page.
 * @param {number} timeoutMs
 */
export const hostHasAnotherBuild = async (timeoutMs = failureTimeoutMs) => {
  try {
    // The cache mode "reload" won't do, because the service worker takes it to mean that its own copy is damaged.
    const response = await fetch(location.href, { cache: "no-cache", redirect: "manual", signal: AbortSignal.timeout(timeoutMs) });
    const page = await response.text();
    const isGlassraft = response.ok && /data-module="?glassraft\./.test(page);
    return isGlassraft && namesOfThisBuild().some((name) => !page.includes(name));
  } catch {
    return false;
  }
};

/**
 * Reloads the page if the host has another build, and then never resolves. Call it only before the program has started, when there
 * is no work to lose. A page that is itself the result of a reload stays, so that hosts with inconsistent answers cause no loop.
 * @param {number} timeoutMs
 */
export const reloadIfOutdated = async (timeoutMs = failureTimeoutMs) => {
  if (navigationTiming()?.type !== "reload" && await hostHasAnotherBuild(timeoutMs)) {
    location.reload();
    await new Promise(() => {});
  }
};

/**
 * Calls reloadIfOutdated if the browser took this page from its cache without asking the host. Waiting for a file to fail is not
 * enough: most lists are first needed after the start, and reloading the page around a frame doesn't renew the frame.
 */
export const checkCachedPage = async () => {
  if (navigationTiming()?.transferSize === 0) {
    await reloadIfOutdated(startTimeoutMs);
  }
};
