// The pictures of a replay: nodes and messages, logs, and the timeline.

import { html, note, svg } from './dom.js';

const SIZE = 480;
const RING = 190;
const MAX_MESSAGES = 60;
const MAX_LINKED_NODES = 12;
const SHOWN_ENTRIES = 14;
const ENTRY_WIDTH = 24;

/** `onPick` gets the node, or the two ends of the link, that the user has clicked. */
export function stage(replay, group, onPick) {
  const { nodes } = replay.run;
  const place = node => {
    const angle = 2 * Math.PI * nodes.indexOf(node) / nodes.length;
    return [SIZE / 2 + RING * Math.sin(angle), SIZE / 2 - RING * Math.cos(angle)];
  };
  const pickable = (picked, ...content) => !onPick ? svg.g(content) : svg.a({
    href: '#theatre', 'aria-label': `Fault at ${picked.join(' and ')}`, tabindex: picked.length > 1 && -1,
    onclick: event => {
      event.preventDefault();
      onPick(...picked);
    },
  }, content);
  const linked = nodes.slice(0, MAX_LINKED_NODES);
  const links = linked.flatMap((from, i) => linked.slice(i + 1).map(to => pickable([from, to],
    ['target', replay.isCut(from, to) ? 'stroke dashed failure' : 'stroke link'].map(style => svg.path({ class: style, d: `M${place(from)}L${place(to)}` })))));
  const messages = [...replay.inFlight.values()].filter(({ service }) => !service.startsWith('raft-') || service === `raft-${group}`);
  return svg.svg({ class: 'stage', viewBox: `0 0 ${SIZE} ${SIZE}` }, links,
    svg.g(messages.slice(-MAX_MESSAGES).map(message => dot(replay, message, place))),
    nodes.map(node => pickable([node], circle(replay, node, replay.replicas.get(`${group} ${node}`), place(node)))));
}

function circle(replay, node, replica, at) {
  const state = replay.states.get(node) ?? 'down';
  const role = state === 'up' ? replica?.role ?? '' : state;
  const radius = Math.min(42, 3 * RING / replay.run.nodes.length);
  const lines = [node, role, replica && `term ${replica.term}`].filter(Boolean);
  return svg.g({ class: state !== 'up' ? 'failure' : role === 'leader' ? 'accent' : role.includes('candidate') ? 'warning' : 'quiet', transform: `translate(${at})` },
    svg.circle({ class: state === 'up' ? 'box' : 'box dashed', r: radius }), role === 'leader' && svg.circle({ class: 'stroke', r: radius + 4 }),
    lines.map((line, i) => svg.text({ y: 12 + 15 * (i - lines.length / 2) }, line)));
}

function dot(replay, message, place) {
  const done = (replay.nanos - message.nanos) / Math.max(1, (replay.endNanos.get(message.id) ?? replay.end.nanos) - message.nanos);
  const share = 0.3 + 0.4 * done; // The ends of the line are under the nodes.
  const [from, to] = [place(message.from), place(message.to)];
  return svg.g({ class: 'message accent', transform: `translate(${from.map((start, axis) => start + share * (to[axis] - start))})` },
    svg.circle({ class: 'filled', r: 5 }), svg.text({ class: 'outlined', y: -8 }, message.message));
}

export function logs(replay, group) {
  const replicas = replay.run.nodes.map(node => replay.replicas.get(`${group} ${node}`)).filter(Boolean);
  const first = Math.max(1, ...replicas.map(replica => replica.lastIndex - SHOWN_ENTRIES + 1));
  const x = index => 2 + ENTRY_WIDTH * (index - first);
  return html.section(html.h2(`Logs from index ${first}`), note('Each entry shows its term. Entries left of the line are committed.'),
    svg.svg({ width: '100%', height: 56 * replicas.length }, replicas.map((replica, row) => svg.g({ transform: `translate(0 ${56 * row})` },
      svg.text({ y: 14 }, `${replica.node}: commit ${replica.commitIndex}, snapshot ${replica.snapshotIndex}, voted for ${replica.votedFor || 'none'}`),
      replica.entries.slice(first).map((entry, i) => svg.g({ class: first + i <= replica.commitIndex ? 'accent' : 'quiet' },
        svg.title(`${first + i}: ${entry.text}`), svg.rect({ class: 'box', x: x(first + i), y: 22, width: ENTRY_WIDTH - 4, height: 22 }),
        svg.text({ x: x(first + i) + 10, y: 37, 'text-anchor': 'middle' }, entry.term))),
      svg.path({ class: 'stroke', d: `M${x(replica.commitIndex + 1) - 2} 17v32` })))));
}

export function timeline(replay, group) {
  const mark = (style, y, sign) => ({ nanos }) => svg.text({ class: style, x: `${99 * nanos / Math.max(1, replay.end.nanos)}%`, y }, sign);
  return svg.svg({ class: 'plot', width: '100%', height: 32, role: 'img', 'aria-label': 'Elections and faults over time' },
    replay.elections.filter(election => election.group === group).map(mark('accent', 13, '▲')), replay.faults.map(mark('warning', 28, '✕')),
    replay.end.outcome === 'law' && mark('failure', 20, '■')(replay.end));
}
