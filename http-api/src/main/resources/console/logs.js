// The ends of a group's logs in a replay, one below the other.

import { colourAt } from './colours.js';
import { classes, html } from './dom.js';
import { count } from './format.js';
import { toneOfRole } from './stage.js';
import { badge, card, empty } from './widgets.js';

const SHOWN_ENTRIES = 12;

/** @type {(replay: import('./replay.js').Replay, group: string) => HTMLElement} */
export function logs(replay, group) {
  const replicas = replay.servers.map(node => replay.replicas.get(`${group} ${node}`)).filter(Boolean);
  if (replicas.length === 0) return card({ title: 'Logs' }, empty('No replica has started'));
  const first = Math.max(1, ...replicas.map(replica => replica.lastIndex - SHOWN_ENTRIES + 1));
  const indexes = Array.from({ length: SHOWN_ENTRIES }, (_, i) => first + i);
  const about = 'Each entry shows its term. Committed entries are filled.';
  return card({ title: `Logs of ${group} from index ${count(first)}`, about },
    replicas.map(replica => log(replica, replay.roleOf(replica.node, group), indexes)));
}

function log(replica, role, indexes) {
  const { node, commitIndex, snapshotIndex, votedFor } = replica;
  const facts = [`commit ${count(commitIndex)}`, snapshotIndex > 0 && `snapshot ${count(snapshotIndex)}`,
    votedFor && `voted for ${votedFor}`].filter(Boolean).join(' · ');
  return html.div({ class: 'log' },
    html.div({ class: 'row' }, html.strong(node), badge(toneOfRole(role), role), html.small({ class: 'quiet' }, facts)),
    html.ol({ class: 'entries', style: `--entries: ${SHOWN_ENTRIES}` }, indexes.map(index => cell(replica, index))));
}

function cell({ entries, commitIndex }, index) {
  const entry = entries[index];
  return !entry ? html.li() : html.li({
    class: classes('entry', index <= commitIndex && 'committed'),
    style: `--colour: ${colourAt(entry.term - 1)}`,
    title: `Entry ${index}: ${entry.description ?? entry.text}`,
  }, entry.term);
}
