// first-stage.js chooses among the few sizes at which the build has drawn a first screen's stage.

/**
 * See Window in tools/site/internal/first/screen.go.
 * @typedef {{Width: number, Height: number}} Size
 * @typedef {{size: Size, place: string, patch: string}} Stage
 * @typedef {{patch: string, stages: Stage[], rooms?: {Beside: Size, Below: Size}[], strip?: number}} Patches
 */

const scaleMin = 0.8;
const scaleMax = 1.6;

/**
 * Returns where the program will put the table. This is the rule of arrange in wasm/picture/stage and measure in wasm/picture/table.
 * @param {Patches["rooms"]} rooms
 * @param {number} width
 * @param {number} height
 */
const tablePlace = (rooms, width, height) => {
  if (rooms === undefined) {
    return "none";
  }
  const margin = Math.min(Math.max((Math.min(width, height) - 380) / 10, 2), 16);
  /** @param {Size} size */
  const fit = ({ Width, Height }) => Math.min(scaleMax, (width - 2 * margin) / Width, (height - 2 * margin) / Height);
  const [natural, tight] = rooms.map(({ Beside, Below }) => {
    if (Math.max(fit(Beside), fit(Below)) < scaleMin) {
      return "rows";
    }
    return fit(Beside) >= fit(Below) ? "beside" : "below";
  });
  return natural === "rows" && tight === "beside" ? tight : natural;
};

/**
 * Returns the stage with the nearest size among those that are arranged as the program's will be.
 * @param {Patches} patches
 * @param {{width: number, height: number}} size
 */
export const chooseStage = ({ stages, rooms, strip = 0 }, { width, height }) => {
  const place = tablePlace(rooms, Math.floor(width), Math.floor(height) - strip);
  /** @param {Stage} stage */
  const distance = ({ size }) => Math.hypot(Math.log(size.Width / width), Math.log(size.Height / height));
  const nearest = [...stages].sort((a, b) => distance(a) - distance(b));
  return nearest.find((stage) => stage.place === place) ?? nearest[0];
};
