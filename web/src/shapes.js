// shapes.js converts elements of the page to standalone SVG, for picture.js. The result looks the same in every viewer: styles
// become plain attributes, colours are rgb(), and HTML becomes rectangles and texts where the browser has put them.

/** @typedef {Record<string, string | number>} Attributes */
/** @typedef {{x: number, y: number, width: number, height: number}} Box */

/**
 * Rounds a coordinate to two decimals.
 * @param {number} x
 */
export const round = (x) => Math.round(x * 100) / 100;

/**
 * Appends an SVG element to parent, with its numbers rounded.
 * @param {Element} parent
 * @param {string} tag
 * @param {Attributes} attributes
 */
export const addElement = (parent, tag, attributes, text = "") => {
  const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
  for (const [name, value] of Object.entries(attributes)) {
    element.setAttribute(name, String(typeof value === "number" ? round(value) : value));
  }
  element.textContent = text;
  parent.append(element);
  return element;
};

/**
 * Returns a colour as attributes. The style sheet mixes colours in sRGB, so a browser computes either rgb() or color(srgb),
 * whose parts go up to 1.
 * @param {"fill" | "stroke"} name
 * @param {string} css
 * @returns {Attributes}
 */
export const colourAttributes = (name, css) => {
  const [r, g, b, alpha = 1] = (css.match(/\d[\d.]*(?:e-?\d+)?/g) ?? []).map(Number);
  if (b === undefined || alpha === 0) {
    return { [name]: "none" };
  }
  const most = css.startsWith("color(") ? 255 : 1;
  const colour = `rgb(${[r, g, b].map((part) => Math.round(part * most)).join(",")})`;
  return alpha === 1 ? { [name]: colour } : { [name]: colour, [`${name}-opacity`]: alpha };
};

/** @param {CSSStyleDeclaration} style */
const isHidden = (style) => style.display === "none" || style.visibility === "hidden" || style.clipPath !== "none";

/**
 * Returns the styles that differ from their defaults, as attributes.
 * @param {CSSStyleDeclaration} style
 * @param {Record<string, string>} defaults
 */
const nonDefaultStyles = (style, defaults) => {
  /** @type {Attributes} */
  const attributes = {};
  for (const [name, value] of Object.entries(defaults)) {
    if (style.getPropertyValue(name) !== value) {
      attributes[name] = style.getPropertyValue(name);
    }
  }
  return attributes;
};

const strokeDefaults = { "stroke-width": "1px", "stroke-dasharray": "none", "stroke-dashoffset": "0px", "stroke-linecap": "butt", "stroke-linejoin": "miter" };
const fontDefaults = { "font-size": "", "font-family": "", "font-weight": "400", "letter-spacing": "normal", "text-anchor": "start" };

/**
 * @param {CSSStyleDeclaration} style
 * @returns {Attributes}
 */
const fontAttributes = (style) => {
  const font = nonDefaultStyles(style, fontDefaults);
  if (style.textDecorationLine !== "none") {
    font["text-decoration"] = style.textDecorationLine;
  }
  return font;
};

/**
 * Returns the attributes of a shape's stroke. If its dashes are relative to a pathLength, this converts them, because not every
 * program supports that.
 * @param {SVGGraphicsElement} element
 * @param {CSSStyleDeclaration} style
 */
const strokeAttributes = (element, style) => {
  const line = nonDefaultStyles(style, strokeDefaults);
  if (element instanceof SVGGeometryElement && element.hasAttribute("pathLength") && style.strokeDasharray !== "none") {
    const scale = element.getTotalLength() / element.pathLength.baseVal;
    line["stroke-dasharray"] = style.strokeDasharray.split(/[\s,]+/).map((part) => round(parseFloat(part) * scale)).join(" ");
    line["stroke-dashoffset"] = parseFloat(style.strokeDashoffset) * scale;
  }
  return line;
};

/**
 * Returns the colour behind an element.
 * @param {Element | null} element
 * @returns {Attributes}
 */
export const backgroundFill = (element) => {
  if (element === null) {
    return { fill: "rgb(255,255,255)" };
  }
  const fill = colourAttributes("fill", getComputedStyle(element).backgroundColor);
  return fill.fill === "none" ? backgroundFill(element.parentElement) : fill;
};

/**
 * @param {DOMMatrix} m
 * @returns {Attributes}
 */
const transformAttribute = (m) => {
  const parts = [m.a, m.b, m.c, m.d, m.e, m.f].map((part) => Math.round(part * 1000) / 1000);
  return parts.join() === "1,0,0,1,0,0" ? {} : { transform: `matrix(${parts.join(" ")})` };
};

// --- SVG on the page -----------------------------------------------------------------------------------------------------

/**
 * Draws an element of an SVG and everything inside it. Other programs do not know the transforms in the style sheet, so each
 * shape gets a transform attribute of its own.
 * @param {SVGGraphicsElement} element
 * @param {Element} parent
 * @param {DOMMatrix} toPicture maps the screen to the picture
 */
export const drawSVG = (element, parent, toPicture) => {
  const style = getComputedStyle(element);
  if (isHidden(style) || element.localName === "title") {
    return;
  }
  const opacity = nonDefaultStyles(style, { opacity: "1" });
  if (element.localName === "g" || element.localName === "svg") {
    const group = style.opacity === "1" ? parent : addElement(parent, "g", opacity);
    for (const child of element.children) {
      drawSVG(/** @type {SVGGraphicsElement} */ (child), group, toPicture);
    }
    return;
  }
  const fill = colourAttributes("fill", style.fill);
  const stroke = colourAttributes("stroke", style.stroke);
  if (fill.fill === "none" && stroke.stroke === "none") {
    return;
  }
  const faint = nonDefaultStyles(style, { "fill-opacity": "1", "stroke-opacity": "1" });
  /** @type {Attributes} */
  const shape = { ...opacity, ...faint, ...transformAttribute(toPicture.multiply(/** @type {DOMMatrix} */ (element.getScreenCTM()))) };
  for (const { name, value } of element.attributes) {
    if (!/^(class|style|transform|pathLength|tabindex|role|id|text-anchor|data-.*|aria-.*)$/.test(name)) {
      shape[name] = value;
    }
  }
  /** @type {Attributes} */
  const line = stroke.stroke === "none" ? {} : { ...stroke, ...strokeAttributes(element, style) };
  if (element.localName !== "text") {
    addElement(parent, element.localName, { ...shape, ...fill, ...line });
    return;
  }
  const text = element.textContent;
  const font = fontAttributes(style);
  if (stroke.stroke !== "none") { // A halo around the letters: not every program can paint it behind them.
    addElement(parent, "text", { ...shape, ...font, ...line, fill: "none" }, text);
  }
  const drawn = addElement(parent, "text", { ...shape, ...font, ...fill }, element.childElementCount > 0 ? "" : text);
  for (const span of element.children) {
    addElement(drawn, "tspan", fontAttributes(getComputedStyle(span)), span.textContent);
  }
};

// --- HTML on the page ----------------------------------------------------------------------------------------------------

/**
 * Draws the background, border and outline of an element, as far as the page uses them.
 * @param {Element} parent
 * @param {CSSStyleDeclaration} style
 * @param {Box} box
 */
const drawBox = (parent, style, box) => {
  const { x, y, width, height } = box;
  const border = style.borderTopStyle === "none" ? 0 : parseFloat(style.borderTopWidth);
  const radius = parseFloat(style.borderTopLeftRadius);
  /** @param {number} by */
  const inside = (by) => ({ x: x + by, y: y + by, width: width - 2 * by, height: height - 2 * by, rx: Math.max(0, radius - by) });
  const fill = colourAttributes("fill", style.backgroundColor);
  if (fill.fill !== "none") {
    addElement(parent, "rect", { ...inside(border / 2), ...fill });
  }
  if (border > 0) {
    const dashes = { dashed: `${border * 2.5} ${border * 2}`, dotted: `${border} ${border * 1.2}` }[style.borderTopStyle];
    addElement(parent, "rect", {
      ...inside(border / 2), fill: "none", ...colourAttributes("stroke", style.borderTopColor), "stroke-width": border, ...(dashes && { "stroke-dasharray": dashes }),
    });
  }
  if (style.outlineStyle === "solid") {
    const thickness = parseFloat(style.outlineWidth);
    const out = parseFloat(style.outlineOffset) + thickness / 2;
    addElement(parent, "rect", { ...inside(-out), fill: "none", ...colourAttributes("stroke", style.outlineColor), "stroke-width": thickness });
  }
};

/** @type {CanvasRenderingContext2D | undefined} */
let measuringContext; // It is created on first use, to keep the page's start fast.

/**
 * Returns a canvas context that measures text in a font. It is valid until the next call.
 * @param {string} font as in CSS
 */
export const measureFont = (font) => {
  measuringContext ??= /** @type {CanvasRenderingContext2D} */ (document.createElement("canvas").getContext("2d"));
  measuringContext.font = font;
  return measuringContext;
};

/** @param {CSSStyleDeclaration} style */
const measureStyle = (style) => measureFont(`${style.fontWeight} ${style.fontSize} ${style.fontFamily}`);

/**
 * Shortens a text to a width, with an ellipsis.
 * @param {CSSStyleDeclaration} style
 * @param {string} text
 * @param {number} width
 */
const truncate = (style, text, width) => {
  const measure = measureStyle(style);
  let fits = text;
  while (fits !== "" && measure.measureText(fits === text ? text : `${fits}…`).width > width + 1) {
    fits = fits.slice(0, -1);
  }
  return fits === text ? text : `${fits}…`;
};

/**
 * Returns the lines of a text as the browser has broken them, each with its place on the screen.
 * @param {Text} node
 */
const lineBoxes = (node) => {
  const range = document.createRange();
  /** @type {{ text: string, rect: DOMRect }[]} */
  const lines = [];
  for (let i = 0; i < node.data.length; i++) {
    range.setStart(node, i);
    range.setEnd(node, i + 1);
    const rects = [...range.getClientRects()]; // WebKit gives the first letter of a line an empty box on the line before, too.
    const rect = rects.find((r) => r.width > 0) ?? rects[0];
    const line = lines.at(-1);
    const isCollapsed = node.data[i] === " " && rect?.width === 0;
    if (rect === undefined || isCollapsed || node.data[i] === "\n") {
      continue;
    }
    if (line !== undefined && Math.abs(line.rect.top - rect.top) < rect.height / 2) {
      line.text += node.data[i];
    } else {
      lines.push({ text: node.data[i], rect });
    }
  }
  return lines;
};

/**
 * Draws an HTML element and everything inside it.
 * @param {Element} element
 * @param {Element} parent
 * @param {{ left: number, top: number, zoom: number }} origin of the picture on the screen
 */
export const drawHTML = (element, parent, origin) => {
  const style = getComputedStyle(element);
  if (isHidden(style) || element.localName === "input") {
    return;
  }
  /**
   * @param {DOMRect} rect
   * @returns {Box}
   */
  const toBox = (rect) => ({
    x: (rect.left - origin.left) / origin.zoom, y: (rect.top - origin.top) / origin.zoom, width: rect.width / origin.zoom, height: rect.height / origin.zoom,
  });
  const box = toBox(element.getBoundingClientRect());
  drawBox(parent, style, box);
  const colour = colourAttributes("fill", style.color);
  const { fontBoundingBoxAscent: ascent, fontBoundingBoxDescent: descent } = measureStyle(style).measureText("S");
  const font = fontAttributes(style);
  /**
   * @param {string} text
   * @param {Box} place
   */
  const write = (text, place) => {
    const right = box.x + box.width - parseFloat(style.paddingRight) - parseFloat(style.borderRightWidth);
    const seen = style.overflowX === "hidden" ? truncate(style, text, right - place.x) : text;
    const centred = style.textAlign === "center" && style.display !== "inline";
    addElement(parent, "text", {
      x: centred ? box.x + box.width / 2 : place.x, y: place.y + (place.height - ascent - descent) / 2 + ascent,
      ...font, ...colour, ...(centred && { "text-anchor": "middle" }), "xml:space": "preserve",
    }, seen);
  };
  for (const child of element.childNodes) {
    if (child instanceof SVGSVGElement) {
      drawSVG(child, parent, new DOMMatrix().scale(1 / origin.zoom).translate(-origin.left, -origin.top));
    } else if (child instanceof Element) {
      drawHTML(child, parent, origin);
    } else if (child instanceof Text && colour.fill !== "none") {
      for (const { text, rect } of lineBoxes(child)) {
        const place = toBox(rect);
        const cutOff = style.overflowY === "hidden" && place.y + place.height / 2 > box.y + box.height;
        if (text.trim() !== "" && !cutOff) {
          write(text.trimEnd(), place);
        }
      }
    }
  }
};
