// prerender.js removes the picture that the build renders into index.html (tools/site/prerender.go), which new visitors see
// while the program loads.

/** Hides the prerendered picture, by removing the attributes that make the style sheet show it. */
export const hidePrerendered = () => {
  const { dataset } = document.body;
  delete dataset.opening;
  delete dataset.lesson;
  delete dataset.minute;
};

/** Removes the prerendered picture from the page. */
export const removePrerendered = () => {
  hidePrerendered();
  for (const element of document.querySelectorAll("[data-early]")) {
    element.remove();
  }
};
