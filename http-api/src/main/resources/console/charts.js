// The charts of the nodes' load.

import { choice } from './controls.js';
import { html } from './dom.js';
import { bytes, duration, rounded } from './format.js';
import { timeChart } from './time-chart.js';
import { heading } from './widgets.js';

const SAMPLE_MILLIS = 5000;
const MIN_SLOTS = 12;
const MAX_SLOTS = 180;
const ALL_NODES = 'All nodes';
const LOW_DISK_SHARE = 0.1;

const FIGURES = [
  { title: 'HTTP key requests per second', valueOf: sample => sample.requestsPerSecond, format: rounded },
  {
    title: 'Request latency, p99',
    valueOf: sample => sample.p99Millis,
    format: duration,
    ifZero: 'no requests',
  },
  {
    title: 'Heap in use',
    valueOf: sample => sample.heap.usedBytes,
    format: bytes,
    thresholdOf: samples => ({ name: 'Limit', value: Math.min(...samples.map(({ heap }) => heap.maxBytes)) }),
  },
  {
    title: 'Free disk',
    valueOf: sample => sample.disk.freeBytes,
    format: bytes,
    thresholdOf: samples =>
      ({ name: 'Low', value: LOW_DISK_SHARE * Math.min(...samples.map(({ disk }) => disk.totalBytes)), isFloor: true }),
  },
];

/** @type {(refresh: () => void) => (nodes: import('./nodes.js').ClusterNode[]) => import('./dom.js').Content} */
export function charts(refresh) {
  let chosen = ALL_NODES;
  const onchange = event => {
    chosen = event.target.value;
    refresh();
  };
  return nodes => {
    const one = nodes.find(node => node.id === chosen);
    const slots = slotsOf(nodes);
    const tools = choice('Show', 'node', [ALL_NODES, ...nodes.map(node => node.id)], chosen, { onchange });
    return slots.length > 0 && [heading('h2', { title: 'Load', tools }),
      html.div({ class: 'columns level' }, FIGURES.map(figure => chart(figure, one ? [one] : nodes, slots)))];
  };
}

/** Nodes take their samples at different moments. The charts put each into the nearest slot of a common time axis. */
const slotOf = sample => Math.round(sample.timeMillis / SAMPLE_MILLIS);

function slotsOf(nodes) {
  const ends = nodes.flatMap(({ load: { samples } }) => [samples[0], samples.at(-1)]).filter(Boolean).map(slotOf);
  if (ends.length === 0) return [];
  const last = Math.max(...ends);
  const span = Math.min(MAX_SLOTS, Math.max(MIN_SLOTS, last - Math.min(...ends)));
  return Array.from({ length: span + 1 }, (_, i) => last - span + i);
}

function chart({ title, valueOf, format, ifZero, thresholdOf }, nodes, slots) {
  const latest = nodes.map(node => node.load.samples.at(-1)).filter(Boolean);
  const threshold = latest.length > 0 ? thresholdOf?.(latest) : undefined;
  const lines = nodes.map(({ id, colour, load: { samples, current } }) =>
    ({ name: id, colour, values: valuesOf(samples, valueOf, slots), current: current && valueOf(current) }));
  const tools = threshold && html.small({ class: 'threshold warning' }, `${threshold.name}: ${bytes(threshold.value)}`);
  const times = slots.map(slot => slot * SAMPLE_MILLIS);
  return html.section({ class: 'card stack' }, heading('h3', { title, tools }),
    timeChart(title, { times, lines, format, ifZero, threshold, isBinary: format === bytes }));
}

/** The samples drift, so they sometimes skip one slot. Only a longer silence interrupts the line. */
function valuesOf(samples, valueOf, slots) {
  const values = new Map(samples.map(sample => [slotOf(sample), valueOf(sample)]));
  const isSkipped = slot => values.has(slot - 1) && values.has(slot + 1);
  return slots.map(slot => values.get(isSkipped(slot) && !values.has(slot) ? slot - 1 : slot) ?? null);
}
