// picture.js draws parts of the page as SVG or PNG files.

import { addElement, backgroundFill, colourAttributes, drawHTML, drawSVG, measureFont, round } from "./shapes.js";

/**
 * Returns an SVG that is empty except for its background.
 * @param {import("./shapes.js").Box} view
 * @param {import("./shapes.js").Attributes} background
 */
const createPicture = ({ x, y, width, height }, background) => {
  const svg = document.createElementNS("http://www.w3.org/2000/svg", "svg");
  svg.setAttribute("viewBox", [x, y, width, height].map(round).join(" "));
  addElement(svg, "rect", { x, y, width, height, ...background });
  return svg;
};

/**
 * Returns a picture of an SVG on the page, as it looks now.
 * @param {SVGSVGElement} svg
 */
const drawRegion = (svg) => {
  const { width, height } = svg.getBoundingClientRect();
  const view = svg.viewBox.baseVal;
  const picture = createPicture(view !== null && view.width > 0 ? view : { x: 0, y: 0, width, height }, backgroundFill(svg));
  drawSVG(svg, picture, /** @type {DOMMatrix} */ (svg.getScreenCTM()).inverse());
  return { picture, width, height };
};

const margin = 20;
const handoutWidthMin = 480;

/**
 * Splits a text where a line may begin: before a space, and before a Chinese or Japanese character with its opening punctuation.
 * @param {string} text
 */
const splitAtBreaks = (text) => text.trim().replace(/\s+/g, " ").match(/ ?[（“]*[^ ][^ （“\u3040-\u9fff]*/gu) ?? [];

/**
 * Adds the page's sentence and the answers to its question, in lines that fit into the width. Returns the height.
 * @param {Element} picture
 * @param {number} top
 * @param {number} width
 */
const drawCaption = (picture, top, width) => {
  const { fontFamily } = getComputedStyle(document.body);
  const colour = colourAttributes("fill", getComputedStyle(document.body).color);
  const [size, lineHeight] = [16, 22];
  let y = top;
  for (const paragraph of document.querySelectorAll(".say .said > p:not(.hint, .ending), .say .answers button, .challenge-panel h2")) {
    const answer = paragraph.localName === "button";
    const weight = paragraph.matches(".question, h2") ? "600" : "400";
    const measure = measureFont(`${weight} ${size}px ${fontFamily}`);
    const indent = answer ? 18 : 0;
    let line = "";
    const end = () => {
      y += lineHeight;
      addElement(picture, "text", { x: margin + indent, y, "font-family": fontFamily, "font-size": `${size}px`, "font-weight": weight, ...colour }, line);
    };
    if (answer) {
      addElement(picture, "circle", { cx: margin + 5, cy: y + lineHeight - 5.5, r: 4.5, fill: "none", ...colourAttributes("stroke", getComputedStyle(document.body).color) });
    }
    for (const word of splitAtBreaks(paragraph.textContent)) {
      if (line !== "" && measure.measureText(line + word).width > width - 2 * margin - indent) {
        end();
        line = "";
      }
      line += line === "" ? word.trimStart() : word;
    }
    end();
    y += 4;
  }
  return y - top;
};

/**
 * Changes the size of a picture and its background. Their upper left corner stays.
 * @param {SVGSVGElement} picture
 * @param {number} width
 * @param {number} height
 */
const resize = (picture, width, height) => {
  const { x, y } = picture.viewBox.baseVal;
  picture.setAttribute("viewBox", [x, y, width, height].map(round).join(" "));
  picture.firstElementChild?.setAttribute("width", String(round(width)));
  picture.firstElementChild?.setAttribute("height", String(round(height)));
  return { picture, width, height };
};

const findStage = () => /** @type {SVGSVGElement} */ (document.querySelector('[data-root="stage"]'));

/**
 * Adds the decision card and the lists of voters to a drawing of the stage.
 * Returns their right edge and their height, in the stage's coordinates.
 * @param {Element} parent
 * @param {number} x where they begin
 * @param {number} top
 */
const drawCard = (parent, x, top) => {
  const { a: zoom } = /** @type {DOMMatrix} */ (findStage().getScreenCTM());
  document.body.dataset.exporting = "yes"; // This unfolds the card.
  const parts = [...document.querySelectorAll(".card-slot > *")]
    .map((part) => ({ part, box: part.getBoundingClientRect() }))
    .filter(({ box }) => box.height > 0);
  const end = { x, y: 0 };
  for (const { part, box } of parts) {
    const y = Math.max(end.y, margin / 2);
    const group = addElement(parent, "g", { transform: `translate(${round(x)} ${round(top + y)}) scale(${1 / zoom})` });
    drawHTML(part, group, { left: box.left, top: box.top, zoom: 1 });
    end.x = Math.max(end.x, x + box.width / zoom + margin / 2);
    end.y = y + box.height / zoom;
  }
  delete document.body.dataset.exporting;
  return end;
};

/** Returns the part of the stage's view in which something is drawn, with a margin. */
const stageContent = () => {
  const view = findStage().viewBox.baseVal;
  const drawn = findStage().getBBox();
  const x = Math.max(view.x, drawn.x - margin);
  const y = Math.max(view.y, drawn.y - margin);
  const right = Math.min(view.x + view.width, drawn.x + drawn.width + margin);
  const bottom = Math.min(view.y + view.height, drawn.y + drawn.height + margin);
  return right > x && bottom > y ? { x, y, width: right - x, height: bottom - y } : view;
};

/** Returns a picture of the stage, cropped to its content, with the card below it. */
const drawStage = () => {
  const stage = findStage();
  const toScreen = /** @type {DOMMatrix} */ (stage.getScreenCTM());
  const box = stageContent();
  const picture = createPicture(box, backgroundFill(stage));
  drawSVG(stage, picture, toScreen.inverse());
  const end = drawCard(picture, box.x + margin / 2, box.y + box.height);
  const cardHeight = end.y > 0 ? end.y + margin / 2 : 0;
  const whole = resize(picture, Math.max(box.width, end.x - box.x), box.height + cardHeight);
  return { picture, width: whole.width * toScreen.a, height: whole.height * toScreen.a };
};

/** Returns a picture of the visible part of the diagram of messages. */
const drawDiagram = () => drawRegion(/** @type {SVGSVGElement} */ (document.querySelector('[data-root="diagram"]')));

/** Returns the timeline if it shows the clients' chart, which belongs in a handout, and otherwise null. */
const findChart = () => {
  const strip = /** @type {SVGSVGElement} */ (document.querySelector('[data-root="strip"]'));
  return document.body.dataset.clients !== undefined && strip.getBoundingClientRect().width > 0 ? strip : null;
};

/**
 * Adds the clients' chart, if there is one, and scales it to the width. Returns the height.
 * @param {Element} picture
 * @param {number} top
 * @param {number} width
 */
const drawChart = (picture, top, width) => {
  const chart = findChart();
  if (chart === null) {
    return 0;
  }
  const view = chart.viewBox.baseVal;
  const scale = (width - margin) / view.width;
  const group = addElement(picture, "g", { transform: `translate(${margin / 2} ${round(top)}) scale(${scale})` });
  drawSVG(chart, group, /** @type {DOMMatrix} */ (chart.getScreenCTM()).inverse());
  return view.height * scale + margin / 2;
};

/** Returns a picture of the diagram, with the clients' chart and the page's sentence at the bottom. */
const drawDiagramHandout = () => {
  const { picture } = drawDiagram();
  const { width, height } = picture.viewBox.baseVal;
  addElement(picture, "rect", { x: 0, y: height, width, height, ...backgroundFill(findStage()) }); // covers the lines that are out of view
  const y = height + drawChart(picture, height, width);
  return resize(picture, width, y + drawCaption(picture, y, width) + margin);
};

/** Returns a picture of the stage, with the card, the clients' chart and the page's sentence below it. */
const drawHandout = () => {
  const stage = findStage();
  const picture = createPicture({ x: 0, y: 0, width: 0, height: 0 }, backgroundFill(stage));
  const cluster = addElement(picture, "g", {});
  drawSVG(stage, cluster, /** @type {DOMMatrix} */ (stage.getScreenCTM()).inverse());
  const bounds = stage.getBBox();
  const cardEnd = drawCard(cluster, bounds.x, bounds.y + bounds.height);
  const clusterWidth = Math.max(bounds.width, cardEnd.x - bounds.x);
  let y = bounds.height + cardEnd.y + 2 * margin;

  const width = Math.max(handoutWidthMin, clusterWidth + 2 * margin, findChart()?.viewBox.baseVal.width ?? 0);
  cluster.setAttribute("transform", `translate(${round((width - clusterWidth) / 2 - bounds.x)} ${round(margin - bounds.y)})`);
  y += drawChart(picture, y, width);
  y += drawCaption(picture, y, width) + margin;
  return resize(picture, width, y);
};

/**
 * Calls make while the page looks as it is printed, which is light. The user does not see the change, because the browser draws
 * nothing in the meantime.
 * @template T
 * @param {() => T} make
 */
const withPrintLook = (make) => {
  const { theme } = document.body.dataset;
  /** @param {Record<string, string | undefined>} values */
  const set = (values) => {
    for (const [name, value] of Object.entries(values)) {
      if (value === undefined) {
        delete document.body.dataset[name];
      } else {
        document.body.dataset[name] = value;
      }
    }
    for (const animation of document.getAnimations()) {
      if (animation instanceof CSSTransition) {
        animation.finish();
      }
    }
  };
  set({ theme: "light" });
  try {
    return make();
  } finally {
    set({ theme });
  }
};

/** @param {string} root */
const drawRoot = (root) => {
  const showsDiagram = document.body.dataset.diagram !== undefined;
  if (root === "handout") {
    return withPrintLook(showsDiagram ? drawDiagramHandout : drawHandout);
  }
  if (root === "stage") {
    return showsDiagram ? drawDiagram() : drawStage();
  }
  return drawRegion(/** @type {SVGSVGElement} */ (document.querySelector(`[data-root="${root}"]`)));
};

// A PNG has twice as many pixels as the screen has CSS pixels, so that it is sharp on slides.
const pixelRatio = 2;

/**
 * Returns a picture of a region of the page.
 * @param {string} root the region's data-root, or "handout" for the stage and the sentence together
 * @param {boolean} png PNG instead of SVG
 * @returns {Promise<Blob>}
 */
export const drawPicture = async (root, png) => {
  const { picture, width, height } = drawRoot(root);
  picture.setAttribute("width", String(round(width)));
  picture.setAttribute("height", String(round(height)));
  const blob = new Blob([new XMLSerializer().serializeToString(picture)], { type: "image/svg+xml" });
  if (!png) {
    return blob;
  }
  const image = new Image();
  image.src = URL.createObjectURL(blob);
  await image.decode();
  const canvas = document.createElement("canvas");
  canvas.width = width * pixelRatio;
  canvas.height = height * pixelRatio;
  /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d")).drawImage(image, 0, 0, canvas.width, canvas.height);
  URL.revokeObjectURL(image.src);
  return new Promise((resolve) => canvas.toBlob((pixels) => resolve(/** @type {Blob} */ (pixels)), "image/png"));
};
