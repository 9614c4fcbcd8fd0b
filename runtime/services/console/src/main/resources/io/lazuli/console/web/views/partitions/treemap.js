/**
 * Divides a rectangle among positive weights, given in descending order, into pieces that are nearly square.
 * Gives `{ x, y, width, height }` for each weight.
 */
export function treemap(weights, width, height) {
  const scale = width * height / sum(weights);
  const areas = weights.map(weight => weight * scale);
  const pieces = [];
  const free = { x: 0, y: 0, width, height };
  while (areas.length > 0) {
    const [along, across, alongSize, acrossSize] = free.width >= free.height
      ? ['y', 'x', 'height', 'width'] : ['x', 'y', 'width', 'height'];
    const side = free[alongSize];
    const strip = [areas.shift()];
    while (areas.length > 0 && worstRatio([...strip, areas[0]], side) <= worstRatio(strip, side)) strip.push(areas.shift());
    const thickness = sum(strip) / side;
    let position = free[along];
    for (const area of strip) {
      pieces.push({ [along]: position, [across]: free[across], [alongSize]: area / thickness, [acrossSize]: thickness });
      position += area / thickness;
    }
    free[across] += thickness;
    free[acrossSize] -= thickness;
  }
  return pieces;
}

export const sum = values => values.reduce((total, value) => total + value, 0);

function worstRatio(strip, side) {
  const thicknessSquared = (sum(strip) / side) ** 2;
  return Math.max(strip[0] / thicknessSquared, thicknessSquared / strip.at(-1));
}
