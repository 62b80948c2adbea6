// The charts of the nodes' samples.

import { html, svg } from './dom.js';
import { bytes, count, some } from './format.js';

const WIDTH = 280;
const HEIGHT = 80;
const SAMPLE_MILLIS = 5000;
const MAX_LINES = 8;
const STYLES = ['accent', 'accent dashed', 'accent dotted', '', 'dashed', 'dotted', 'quiet', 'quiet dashed'];

const FIGURES = [
  { title: 'HTTP requests for keys, per second', valueOf: sample => sample.requestsPerSecond, format: count },
  { title: 'Their latency, 99th percentile', valueOf: sample => sample.p99Millis, format: millis => millis ? `${millis.toFixed(1)} ms` : 'no requests' },
  { title: 'Heap in use', valueOf: sample => sample.heap.usedBytes, limitOf: sample => sample.heap.maxBytes, format: bytes },
  { title: 'Free disk', valueOf: sample => sample.disk.freeBytes, limitOf: sample => sample.disk.totalBytes, format: bytes, isLowBad: true },
];

export function charts(nodes) {
  const all = nodes.flatMap(node => node.samples);
  const end = Math.max(...all.map(sample => sample.timeMillis));
  const minutes = Math.max(1, Math.ceil((end - Math.min(...all.map(sample => sample.timeMillis))) / 60_000));
  const x = time => WIDTH * (1 - (end - time) / (minutes * 60_000));
  const silent = nodes.filter(node => !node.answered).map(node => node.id);
  return [html.h2(minutes === 1 ? 'The last minute' : `The last ${minutes} minutes`),
    nodes.length > MAX_LINES && silent.length > 0 && html.p({ class: 'failure' }, `The charts leave out ${some(silent)}: no answer.`),
    html.div({ class: 'charts' }, FIGURES.map(figure => chart(figure, linesOf(figure, nodes), all, x)))];
}

function linesOf(figure, nodes) {
  if (nodes.length <= MAX_LINES) {
    return nodes.map(node => ({ name: node.id, points: node.samples.map(sample => [sample.timeMillis, figure.valueOf(sample)]) }));
  }
  const moments = [...Map.groupBy(nodes.flatMap(node => node.samples), sample => sample.timeMillis - sample.timeMillis % SAMPLE_MILLIS)]
    .map(([time, samples]) => [time, samples.map(figure.valueOf).sort((a, b) => a - b)]).sort(([a], [b]) => a - b);
  const line = (name, pick) => ({ name, points: moments.slice(0, -1).map(([time, values]) => [time, pick(values)]) });
  return [line('median', values => values[values.length >> 1]), line('worst', values => values.at(figure.isLowBad ? 0 : -1))];
}

function chart({ title, valueOf, limitOf, format }, lines, all, x) {
  const top = Math.max(1, ...all.map(limitOf ?? valueOf));
  const limits = limitOf ? [...new Set(all.map(limitOf))] : [];
  const y = value => HEIGHT - 2 - (HEIGHT - 20) * value / top;
  return html.figure(html.figcaption(title),
    svg.svg({ class: 'plot', width: WIDTH, height: HEIGHT, role: 'img', 'aria-label': title },
      svg.text({ class: 'quiet', x: 4, y: 13 }, limitOf ? `limit ${limits.map(format).join(', ')}` : `0 to ${format(top)}`),
      limits.map(limit => svg.path({ class: 'stroke warning', d: `M0 ${y(limit)}H${WIDTH}` })),
      lines.map(({ points }, i) => svg.polyline({ class: `stroke ${STYLES[i]}`, points: points.map(([time, value]) => `${x(time)},${y(value)}`).join(' ') }))),
    svg.svg({ width: WIDTH, height: 8 + 16 * Math.ceil(lines.length / 2) }, lines.map(({ name, points }, i) =>
      svg.g({ transform: `translate(${i % 2 * WIDTH / 2} ${16 + 16 * (i >> 1)})` }, svg.path({ class: `stroke ${STYLES[i]}`, d: 'M0 -4H20' }),
        svg.text({ x: 24 }, `${name}: ${points.length ? format(points.at(-1)[1]) : 'no answer'}`)))));
}
