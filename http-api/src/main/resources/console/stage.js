// The nodes of a replay and the messages between them. Servers are circles in a ring, and clients are boxes below it.

import { classes, svg } from './dom.js';
import { describeMessage } from './events.js';
import { card, legend } from './widgets.js';

const WIDTH = 400;
const RING = 130;
/** Room above and below the ring, for a server and its caption. */
const MARGIN = 62;
const CLIENT = { width: 52, height: 26, perRow: 6, rowHeight: 36, gap: 14 };
const MAX_MESSAGES = 60;
const MAX_LINKED_SERVERS = 12;
/** With more servers, their captions would overlap. The logs still show each role. */
const MAX_CAPTIONS = 9;
/** The width of a wide letter, as a share of the font's size. */
const LETTER_WIDTH = 0.68;
const ROLE_TONES =
  { leader: 'accent', candidate: 'warning', 'pre-candidate': 'warning', paused: 'warning', down: 'failure' };
const TOKENS = {
  replication: { tone: 'accent', path: 'M-4 0a4 4 0 1 0 8 0a4 4 0 1 0-8 0' },
  election: { tone: 'warning', path: 'M0-5l5 5-5 5-5-5z' },
  other: { tone: 'good', path: 'M-3.5-3.5h7v7h-7z' },
};

/** @type {(role: string) => import('./widgets.js').Tone} */
export const toneOfRole = role => ROLE_TONES[role] ?? 'quiet';

/**
 * @param {import('./replay.js').Replay} replay
 * @param {string} group
 * @param {(node: string, peer?: string) => void} [onPick] gets the node, or the ends of the link, that the user has clicked
 */
export function stage(replay, group, onPick) {
  const { servers, clients } = replay;
  const places = placesOf(servers, clients);
  const pickable = (picked, ...content) => !onPick ? svg.g(content) : svg.a({
    href: '#theatre', 'aria-label': `Fault at ${picked.join(' and ')}`, tabindex: picked.length > 1 && -1,
    onclick: event => {
      event.preventDefault();
      onPick(...picked);
    },
  }, content);
  const messages = [...replay.inFlight.values()]
    .filter(({ service }) => !service.startsWith('raft-') || service === `raft-${group}`).slice(-MAX_MESSAGES);
  const line = (style, ends) => svg.path({ class: style, d: `M${ends.map(node => places.get(node)).join('L')}` });
  const link = (ends, style) => line(classes('link', style, replay.isCut(...ends) && 'failure'), ends);
  const height = ringHeight(servers) + CLIENT.rowHeight * Math.ceil(clients.length / CLIENT.perRow);
  return card({ title: 'Network', about: onPick && 'Select a node or a line to add a fault.' },
    svg.svg({ class: 'stage', viewBox: `0 0 ${WIDTH} ${height}` },
      pairsOf(servers.slice(0, MAX_LINKED_SERVERS)).map(ends => pickable(ends, line('target', ends), link(ends))),
      svg.g(clientLinks(replay, messages).map(ends => link(ends, 'to-client'))),
      servers.map(node => pickable([node], server(replay, node, group, places.get(node)))),
      clients.map(node => pickable([node], client(replay, node, places.get(node)))),
      svg.g(messages.map(message => inFlight(replay, message, places)))),
    legend([[sample(svg.circle({ class: 'outline', r: 6 })), 'server'],
      [sample(svg.rect({ class: 'outline', x: -7, y: -4, width: 14, height: 8, rx: 2 })), 'client'],
      [sample(timerArc({ elapsedNanos: 2, maxNanos: 3 }, 6)), 'election timer'],
      ...Object.keys(TOKENS).map(kind => [sample(token(kind, false)), kind]),
      [sample(token('replication', true)), 'reply']]));
}

const sample = shape => svg.svg({ width: 16, height: 16, viewBox: '-8 -8 16 16', 'aria-hidden': 'true' }, shape);
const pairsOf = nodes => nodes.flatMap((from, i) => nodes.slice(i + 1).map(to => [from, to]));

/** A client has a line only while it carries a message or is cut. Otherwise the lines would hide the servers. */
function clientLinks(replay, messages) {
  const busy = new Set(messages.flatMap(({ from, to }) => [`${from} ${to}`, `${to} ${from}`]));
  const isCut = (from, to) => replay.cut.has(`${from} ${to}`) || replay.cut.has(`${to} ${from}`);
  return replay.clients.flatMap(from => replay.servers.map(to => [from, to]))
    .filter(([from, to]) => busy.has(`${from} ${to}`) || isCut(from, to));
}

/** With an odd number of servers, none is at the bottom of the ring. */
const ringHeight = ({ length }) =>
  2 * MARGIN + CLIENT.gap + RING * (1 + (length % 2 === 0 ? 1 : Math.cos(Math.PI / length)));

function placesOf(servers, clients) {
  const onRing = i => {
    const angle = 2 * Math.PI * i / servers.length;
    return [WIDTH / 2 + RING * Math.sin(angle), MARGIN + RING - RING * Math.cos(angle)];
  };
  const inRows = i => {
    const row = Math.floor(i / CLIENT.perRow);
    const inRow = Math.min(CLIENT.perRow, clients.length - row * CLIENT.perRow);
    return [WIDTH * (i % CLIENT.perRow + 0.5) / inRow, ringHeight(servers) + CLIENT.rowHeight * (row + 0.5)];
  };
  return new Map([...servers.map((node, i) => [node, onRing(i)]), ...clients.map((node, i) => [node, inRows(i)])]);
}

/** A long id gets a smaller font, so that it fits. */
const idText = (node, width) =>
  svg.text({ class: 'id', 'font-size': Math.min(14, width / (LETTER_WIDTH * node.length)) }, node);

function server(replay, node, group, [x, y]) {
  const role = replay.roleOf(node, group);
  const replica = replay.replicas.get(`${group} ${node}`);
  const radius = Math.min(25, 2.4 * RING / replay.servers.length);
  const lines = replay.servers.length > MAX_CAPTIONS ? [] : [role, replica && `term ${replica.term}`].filter(Boolean);
  const top = y < MARGIN + RING ? -radius - 14 * lines.length + 7 : radius + 15;
  const style = classes('server', toneOfRole(role), role === 'leader' && 'leader');
  return svg.g({ class: style, transform: `translate(${x} ${y})` },
    svg.circle({ class: 'body', r: radius }), timerArc(replay.timerOf(node, group), radius - 3), idText(node, 1.8 * radius),
    lines.map((line, i) => svg.text({ class: 'caption', y: top + 14 * i }, line)));
}

/** A full circle is the longest timeout. */
const timerArc = (timer, r) => timer && svg.path({
  class: 'timer', d: `M0 ${-r}A${r} ${r} 0 0 1 0 ${r}A${r} ${r} 0 0 1 0 ${-r}`,
  pathLength: 1, 'stroke-dasharray': `${timer.elapsedNanos / timer.maxNanos} 1`,
});

function client(replay, node, place) {
  const { width, height } = CLIENT;
  const isOut = replay.states.get(node) === 'down' || replay.cut.has(node);
  return svg.g({ class: `client ${isOut ? 'failure' : 'quiet'}`, transform: `translate(${place})` },
    svg.rect({ class: 'body', x: -width / 2, y: -height / 2, width, height, rx: 4 }), idText(node, width - 6));
}

function inFlight(replay, message, places) {
  const endNanos = replay.endNanos.get(message.id) ?? replay.end.nanos;
  const done = (replay.nanos - message.nanos) / Math.max(1, endNanos - message.nanos);
  const [from, to] = [places.get(message.from), places.get(message.to)];
  // The ends of the line are under the nodes.
  const hidden = Math.min(0.5, 32 / Math.hypot(to[0] - from[0], to[1] - from[1]));
  const share = hidden + (1 - 2 * hidden) * done;
  const isReply = !message.service || /(Granted|Accepted|Refused)$/.test(message.message);
  const place = from.map((start, axis) => start + share * (to[axis] - start));
  return svg.g({ class: 'message', transform: `translate(${place})` },
    svg.title(describeMessage(message)), token(kindOf(message.message), isReply));
}

function kindOf(name) {
  if (/^(PreVote|RequestVote|Vote|TimeoutNow)/.test(name)) return 'election';
  return /^(Append|InstallSnapshot|SnapshotChunk|Pulse)/.test(name) ? 'replication' : 'other';
}

const token = (kind, isReply) =>
  svg.path({ class: classes('token', TOKENS[kind].tone, isReply && 'reply'), d: TOKENS[kind].path });
