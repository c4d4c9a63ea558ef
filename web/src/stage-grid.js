// stage-grid.js makes the patch that draws a first screen's stage at any size, from the patches that the build has made for a grid
// of sizes. Those differ mostly in their coordinates, which it interpolates.

/**
 * See Stage in tools/site/internal/first/screen.go.
 * @typedef {object} StageGrid
 * @property {number[]} widths
 * @property {number[]} heights
 * @property {string[][]} templates
 * @property {{template: number, numbers: number[]}[]} fillings
 */

/**
 * Returns the two neighbours of a value in an ascending list, with their weights. Beyond the list, its end has all the weight.
 * @param {number[]} list
 * @param {number} value
 */
const neighbours = (list, value) => {
  const low = list.slice(1, -1).filter((other) => other <= value).length;
  const fraction = Math.min(Math.max((value - list[low]) / (list[low + 1] - list[low]), 0), 1);
  return [{ index: low, weight: 1 - fraction }, { index: low + 1, weight: fraction }];
};

/**
 * Returns the patch for a size. It leaves out corners of the grid whose pictures have other elements than the nearest one. The
 * result is then for a slightly different size, and the stage's viewBox scales it.
 * @param {StageGrid} grid
 * @param {{width: number, height: number}} size
 */
export const interpolateStage = ({ widths, heights, templates, fillings }, { width, height }) => {
  const corners = neighbours(widths, width).flatMap((column) => neighbours(heights, height).map((row) => ({
    ...fillings[column.index * heights.length + row.index],
    weight: column.weight * row.weight,
  })));
  const [nearest] = corners.sort((a, b) => b.weight - a.weight);
  const alike = corners.filter(({ template }) => template === nearest.template);
  const totalWeight = alike.reduce((sum, { weight }) => sum + weight, 0);
  /** @param {number} place */
  const numberAt = (place) => alike.reduce((sum, { numbers, weight }) => sum + numbers[place] * weight, 0) / totalWeight;
  return templates[nearest.template].reduce((text, part, i) => text + Number(numberAt(i - 1).toFixed(3)) + part);
};
