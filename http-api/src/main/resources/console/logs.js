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
  // The last cell stays empty, for the nextIndex of a follower that has everything.
  const first = Math.max(1, ...replicas.map(replica => replica.lastIndex - SHOWN_ENTRIES + 2));
  const indexes = Array.from({ length: SHOWN_ENTRIES }, (_, i) => first + i);
  const about = 'Each entry shows its term. Committed entries are filled. '
    + "A bar marks the leader's nextIndex for a follower.";
  return card({ title: `Logs of ${group}`, about },
    strip({ class: 'entries indexes', 'aria-label': 'Indexes' }, indexes.map(indexLabel)),
    replicas.map(replica => log(replay, replica, indexes)));
}

const strip = (attributes, cells) => html.ol({ ...attributes, style: `--entries: ${SHOWN_ENTRIES}` }, cells);

/** A cell has room for three digits. Larger indexes are written in full in each fourth one. */
const indexLabel = (index, i, all) => html.li((all.at(-1) < 1000 || i % 4 === 1) && index);

function log(replay, replica, indexes) {
  const { node, group, commitIndex, snapshotIndex, votedFor } = replica;
  const [role, progress] = [replay.roleOf(node, group), replay.progressOf(node, group)];
  const timer = replay.timerOf(node, group, replay.stepNanos); // So a link to the step shows the same figure.
  const millis = nanos => count(nanos / 1e6);
  const own = [`commit ${count(commitIndex)}`, snapshotIndex > 0 && `snapshot ${count(snapshotIndex)}`,
    votedFor && `voted for ${votedFor}`];
  const watched = [progress && `nextIndex ${count(progress.nextIndex)} · matchIndex ${count(progress.matchIndex)}`,
    timer && `timer ${millis(timer.elapsedNanos)} ms, ends at ${millis(timer.minNanos)}–${millis(timer.maxNanos)}`];
  const line = facts => html.small({ class: 'quiet' }, facts.filter(Boolean).join(' · '));
  return html.div({ class: 'log' },
    html.div({ class: 'row' }, html.strong(node), badge(toneOfRole(role), role), line(own)),
    strip({ class: 'entries' }, indexes.map(index => cell(replica, index, index === progress?.nextIndex))), line(watched));
}

function cell({ entries, commitIndex }, index, isNext) {
  const entry = entries[index];
  return !entry ? html.li({ class: isNext && 'next' }) : html.li({
    class: classes('entry', index <= commitIndex && 'committed', isNext && 'next'),
    style: `--colour: ${colourAt(entry.term - 1)}`,
    title: `Entry ${index}: ${entry.description ?? entry.text}`,
  }, entry.term);
}
