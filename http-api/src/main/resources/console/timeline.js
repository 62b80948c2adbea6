// The elections and faults of a whole replay, above a slider for the time.

import { html, svg } from './dom.js';
import { legend, marked } from './widgets.js';

const ELECTION = { sign: '▲', tone: 'accent', y: 12, name: 'election' };
const FAULT = { sign: '✕', tone: 'warning', y: 28, name: 'fault' };
const BROKEN_LAW = { sign: '■', tone: 'failure', y: 20, name: 'broken law' };

/** @type {(replay: import('./replay.js').Replay, group: string, onScrub: (nanos: number) => void) => Node[]} */
export function timeline(replay, group, onScrub) {
  const x = ({ nanos }) => `${100 * nanos / Math.max(1, replay.end.nanos)}%`;
  const mark = ({ sign, tone, y }) => record => svg.text({ class: tone, x: x(record), y }, sign);
  const marks = svg.svg({ class: 'timeline', role: 'img', 'aria-label': 'Elections and faults over time' },
    svg.line({ x1: x(replay), x2: x(replay), y2: '100%' }),
    replay.elections.filter(election => election.group === group).map(mark(ELECTION)), replay.faults.map(mark(FAULT)),
    replay.end.outcome === 'law' && mark(BROKEN_LAW)(replay.end));
  const slider = html.input({
    type: 'range', 'aria-label': 'Time', max: replay.end.nanos, step: 'any', value: replay.nanos,
    oninput: event => onScrub(Number(event.target.value)),
  });
  return [html.div(marks, slider), legend([
    ...[ELECTION, FAULT, BROKEN_LAW].map(({ sign, tone, name }) => [marked(tone, sign), name]),
    'Space plays, and the arrow keys step.'])];
}
