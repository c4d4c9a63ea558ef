// page-zoom.js sets data-zoomed on the root element while the user has pinched to zoom in. The style sheet then lets one finger move
// the page, even on the picture.

const zoomedScaleMin = 1.01; // A pinch back out may not end at exactly 1.

const markZoom = () => {
  document.documentElement.toggleAttribute("data-zoomed", (visualViewport?.scale ?? 1) >= zoomedScaleMin);
};

visualViewport?.addEventListener("resize", markZoom);
markZoom(); // A reload keeps the zoom.
