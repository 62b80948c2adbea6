// A chart of lines over time, drawn by uPlot. Its legend shows the current values, or those under the pointer.

import { html, show } from './dom.js';
import { timeOfDay } from './format.js';
import UPlot from './uplot.js';
import { legend, marked, swatch } from './widgets.js';

/**
 * @typedef {object} Model
 * @property {number[]} times in milliseconds
 * @property {{ name: string, colour: string, values: ?number[], current?: number }[]} lines a value for each time
 * @property {(value: number) => string} format
 * @property {string} [ifZero] what the legend says instead of zero
 * @property {boolean} isBinary whether the ticks are powers of two
 * @property {{ value: number, isFloor?: boolean }} [threshold] values above it are bad, or those below a floor
 */

const POWERS_OF_TWO = Array.from({ length: 51 }, (_, power) => 2 ** power);
const DECIMAL_STEPS = Array.from({ length: 10 }, (_, power) => [1, 2, 5].map(digit => digit * 10 ** power / 10)).flat();
const TIME_STEPS = [15, 30, 60, 120, 300, 600].map(seconds => 1000 * seconds);
const HEADROOM = 1.12;
const DARK_THEME = matchMedia('(prefers-color-scheme: dark)');

/** @type {(title: string, model: Model) => HTMLElement} */
export const timeChart = (title, model) => html['time-chart']({ role: 'group', 'aria-label': title, model });

customElements.define('time-chart', class extends HTMLElement {
  #model;
  #plot;
  #area = html.div({ class: 'plot' });
  #legend = html.div();
  #resizes = new ResizeObserver(() => this.#plot?.setSize(this.#size()));
  #redraw = () => this.#plot.redraw();

  get model() {
    return this.#model;
  }

  set model(next) {
    const seriesOf = model => model?.lines.map(line => `${line.name} ${line.colour}`).join();
    const hasSameSeries = seriesOf(next) === seriesOf(this.#model);
    this.#model = next;
    if (!this.isConnected) return;
    if (hasSameSeries) this.#plot.setData(this.#data());
    else this.#create();
    this.#showLegend();
  }

  connectedCallback() {
    this.replaceChildren(this.#area, this.#legend);
    this.#create();
    this.#showLegend();
    this.#resizes.observe(this.#area);
    DARK_THEME.addEventListener('change', this.#redraw);
  }

  disconnectedCallback() {
    DARK_THEME.removeEventListener('change', this.#redraw);
    this.#resizes.disconnect();
    this.#plot.destroy();
    this.#plot = undefined;
  }

  #size() {
    return { width: this.#area.clientWidth, height: this.#area.clientHeight };
  }

  #data() {
    return [this.#model.times, ...this.#model.lines.map(line => line.values)];
  }

  #create() {
    this.#plot?.destroy();
    const range = (_, min, max) => [0, HEADROOM * Math.max(1, max, this.#model.threshold?.value ?? 0)];
    this.#plot = new UPlot({
      ...this.#size(),
      ms: 1,
      padding: [8, 28, 0, 0],
      legend: { show: false },
      cursor: { y: false, drag: { x: false, y: false }, focus: { prox: 12 } },
      focus: { alpha: 0.25 },
      scales: { y: { range } },
      axes: this.#axes(),
      series: [{}, ...this.#model.lines.map(({ colour }) => ({ stroke: colour, width: 1.75, points: { show: false } }))],
      hooks: { drawAxes: [plot => this.#drawThreshold(plot)], setCursor: [() => this.#showLegend()] },
    }, this.#data(), this.#area);
  }

  /** A canvas knows no style sheet, so each drawing looks up the colours of the current theme. */
  #axes() {
    const style = getComputedStyle(this.#area);
    const grid = { stroke: () => style.borderTopColor, width: 1 };
    const common = { stroke: () => style.color, font: `11px ${style.fontFamily}`, grid, ticks: { show: false } };
    const times = (_, ticks, axis, space, step) => ticks.map(tick => timeOfDay(tick).slice(0, step < 60_000 ? 8 : 5));
    const values = (_, ticks) => ticks.map(tick => this.#model.format(tick));
    return [{ ...common, size: 24, space: 70, incrs: TIME_STEPS, values: times },
      { ...common, size: 62, space: 28, values, incrs: this.#model.isBinary ? POWERS_OF_TWO : DECIMAL_STEPS }];
  }

  /** Draws a dashed line, and shades its bad side. */
  #drawThreshold(plot) {
    const { threshold } = this.#model;
    if (!threshold) return;
    const { ctx, bbox: { left, top, width, height } } = plot;
    const y = plot.valToPos(threshold.value, 'y', true);
    ctx.save();
    ctx.strokeStyle = ctx.fillStyle = getComputedStyle(this.#area).outlineColor;
    ctx.lineWidth = devicePixelRatio;
    ctx.setLineDash([5 * devicePixelRatio, 4 * devicePixelRatio]);
    ctx.stroke(new Path2D(`M${left} ${y}h${width}`));
    ctx.globalAlpha = 0.1;
    ctx.fillRect(left, y, width, (threshold.isFloor ? top + height : top) - y);
    ctx.restore();
  }

  #showLegend() {
    const { lines, format, ifZero } = this.#model;
    const pointed = this.#plot?.cursor.idx;
    show(this.#legend, legend(lines.map(({ name, colour, values, current }) => {
      const value = pointed == null ? current : values[pointed];
      const absent = pointed == null ? marked('failure', 'unreachable') : html.span('–');
      return [swatch(colour), html.strong(name),
        value == null ? absent : html.span((value === 0 && ifZero) || format(value))];
    })));
  }
});
