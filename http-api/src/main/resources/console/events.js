// The records of a replay as sentences. Traces of earlier versions have no `description`, so their `text` stands in.

import { html } from './dom.js';
import { count, some } from './format.js';
import { badge, empty, marked } from './widgets.js';

const SHOWN_EVENTS = 8;
const MESSAGE_TYPES = ['send', 'arrive', 'lose'];
/** The logs show these. */
const SILENT_TYPES = ['timer', 'followers'];
const TONES = { fault: 'warning', lose: 'failure' };

/** To the microsecond, because many steps share a millisecond. @type {(nanos: number) => string} */
export function simulatedTime(nanos) {
  const minutes = Math.floor(nanos / 60e9);
  return `${minutes > 0 ? `${minutes} min ` : ''}${(nanos % 60e9 / 1e9).toFixed(6)} s`;
}

/** @type {(replay: import('./replay.js').Replay, showsMessages: boolean) => HTMLElement} */
export function latestEvents(replay, showsMessages) {
  const latest = [];
  const hidden = showsMessages ? SILENT_TYPES : [...SILENT_TYPES, ...MESSAGE_TYPES];
  for (let i = replay.position - 1; i >= 0 && latest.length < SHOWN_EVENTS; i--) {
    if (!hidden.includes(replay.records[i].type)) latest.push(replay.records[i]);
  }
  const item = record => html.li(html.time(simulatedTime(record.nanos)),
    marked(TONES[record.type], describe(record, replay)));
  return latest.length > 0 ? html.ol({ class: 'feed events' }, latest.map(item)) : empty('Nothing has happened yet');
}

const contentOf = sent => sent.description ?? `the message ${sent.message}`;

/** @type {(sent: { from: string, to: string, message: string, description?: string }) => string} */
export const describeMessage = sent => `${sent.from} sends ${sent.to} ${contentOf(sent)}.`;

function describe(record, replay) {
  const sent = replay.sends.get(record.id);
  const group = record.group ?? sent?.service.match(/^raft-(.+)/)?.[1];
  const sentence = sentenceOf(record, sent);
  return group && replay.groups.length > 1 ? [badge('quiet', group), ' ', sentence] : sentence;
}

function sentenceOf(record, sent) {
  switch (record.type) {
    case 'send': return describeMessage(sent);
    case 'arrive': return `${sent.to} receives from ${sent.from} ${contentOf(sent)}.`;
    case 'lose': return `A message from ${sent.from} to ${sent.to} is lost: ${contentOf(sent)}.`;
    case 'replica': return `${record.node} ${some(changesOf(record))}.`;
    case 'end': return 'The run ends.';
    default: return record.description ?? record.text;
  }
}

/** What distinguishes the state of a replica from its previous one. */
function changesOf(now) {
  const { before, role, term, votedFor, node, log } = now;
  if (!before) return [`starts as ${role} in term ${term}`];
  const grew = field => now[field] > before[field];
  const isNewVote = votedFor && (votedFor !== before.votedFor || grew('term'));
  const changes = [
    role !== before.role ? `becomes ${role} in term ${term}` : grew('term') && `enters term ${term}`,
    isNewVote && `votes for ${votedFor === node ? 'itself' : votedFor}`,
    log.continues && log.from <= before.lastIndex && `drops its entries from ${count(log.from)} on`,
    log.entries.length > 0 && appended(log),
    grew('commitIndex') && `commits up to entry ${count(now.commitIndex)}`,
    grew('lastApplied') && `applies up to entry ${count(now.lastApplied)}`,
    grew('snapshotIndex') && `has a snapshot up to entry ${count(now.snapshotIndex)}`,
  ].filter(Boolean);
  return changes.length > 0 ? changes : [`continues as ${role} in term ${term}`];
}

const appended = ({ from, entries }) => entries.length === 1
  ? `appends entry ${count(from)} (${entries[0].description ?? entries[0].text})`
  : `appends entries ${count(from)} to ${count(from + entries.length - 1)}`;
