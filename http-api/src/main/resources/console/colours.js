// Colours that tell nodes, or terms, apart. Each has a contrast of 3:1 or more on the light and on the dark theme.

const PALETTE = ['#2f7ed8', '#dd6f00', '#1a9e5c', '#a45ee5', '#e8509a', '#0e9fb0', '#ad8b00', '#7b8794', '#d63c2f',
  '#6b9a12', '#5f5ff0', '#a0643c'];
/** Steps of this angle never return to an earlier hue. */
const GOLDEN_ANGLE = 137.508;

/** @type {(index: number) => string} */
export const colourAt = index => PALETTE[index] ?? `oklch(0.6 0.11 ${(index * GOLDEN_ANGLE % 360).toFixed(1)})`;
