// Small pictures that take the colour of their text. Each has a shape of its own, so none depends on colour.

import { classes, svg } from './dom.js';

const circle = r => `M${8 - r} 8a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`;

const OUTLINES = {
  check: `${circle(6.5)}M5.2 8.2l2 2 3.6-4`,
  info: `${circle(6.5)}M8 7.5V11M8 5v.1`,
  alert: 'M8 2l6.5 11.5h-13zM8 6.5v3M8 11.5v.1',
  stop: `${circle(6.5)}M5.8 5.8l4.4 4.4M10.2 5.8l-4.4 4.4`,
  cross: 'M4 4l8 8M12 4l-8 8',
  ring: circle(4),
  diamond: 'M8 3l5 5-5 5-5-5z',
  behind: 'M7.5 4l-4 4 4 4M12.5 4l-4 4 4 4',
  question: 'M5.5 5.5a2.5 2.5 0 1 1 3.7 2.2C8.4 8.2 8 8.6 8 9.8M8 12.5v.1',
  plus: 'M8 4v8M4 8h8',
  folder: 'M2 3.5h4l1.5 2H14v7H2z',
  file: 'M4 2h5l3 3v9H4zM9 2v3h3',
};
const SOLIDS = {
  star: 'M8 2.5l1.7 3.6 3.8.5-2.8 2.7.7 3.8L8 11.3l-3.4 1.8.7-3.8-2.8-2.7 3.8-.5z',
  dot: circle(2.5),
};

/** @type {(name: keyof OUTLINES | keyof SOLIDS) => SVGElement} */
export const icon = name =>
  svg.svg({ class: classes('icon', name in SOLIDS && 'solid'), viewBox: '0 0 16 16', 'aria-hidden': 'true' },
    svg.path({ d: SOLIDS[name] ?? OUTLINES[name] }));
