// prerender.js removes the picture that the build renders into index.html (tools/site/prerender.go), which new visitors see
// while the program loads. It also keeps what they do with that picture until the program can react. Visitors who follow a link
// get the picture of first-screen.js instead.

/** Hides the prerendered picture, by removing the attributes that make the style sheet show it. */
export const hidePrerendered = () => {
  const { dataset } = document.body;
  delete dataset.opening;
  delete dataset.lesson;
  delete dataset.minute;
};

// The prerendered ways into the page have their action's ID in data-early. They cannot act yet, so a click only marks one as busy.
const earlyWay = "button[data-early]";

/** Marks the prerendered way that was clicked last. resumeEarlyInput acts on it. */
export const listenForEarlyClicks = () => {
  document.addEventListener("click", ({ target }) => {
    const clicked = target instanceof Element ? target.closest(earlyWay) : null;
    if (clicked !== null) {
      for (const way of document.querySelectorAll(earlyWay)) {
        way.setAttribute("aria-busy", String(way === clicked));
      }
    }
  });
};

/** @type {{clicked?: string | null, focused?: string | null}} */
const earlyInput = {}; // the IDs of the ways' actions

/** Passes the focus and the click that a prerendered way got on to the real one. The program must have drawn the page. */
export const resumeEarlyInput = () => {
  /** @param {string | null | undefined} id */
  const way = (id) => /** @type {HTMLElement | null} */ (id ? document.querySelector(`[data-root="places"] [data-act="${id}"]`) : null);
  if (earlyInput.clicked) {
    way(earlyInput.clicked)?.click();
  } else {
    way(earlyInput.focused)?.focus();
  }
};

/** Removes the prerendered picture from the page. */
export const removePrerendered = () => {
  earlyInput.clicked = document.querySelector(`${earlyWay}[aria-busy="true"]`)?.getAttribute("data-early");
  earlyInput.focused = document.querySelector(`${earlyWay}:focus`)?.getAttribute("data-early");
  hidePrerendered();
  for (const element of document.querySelectorAll("[data-early]")) {
    element.remove();
  }
};
