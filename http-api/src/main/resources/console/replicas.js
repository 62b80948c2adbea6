// The grid of groups and nodes, with a mark for each replica.

import { get, send } from './api.js';
import { checkMark, checkNote } from './checks.js';
import { button, choice } from './controls.js';
import { ask, inform } from './dialog.js';
import { classes, html } from './dom.js';
import { byNumber, bytes, count, someIds } from './format.js';
import { icon } from './icons.js';
import { byZone, hasZones, isUp, quarantinesReplica, stallsReplica, zoneName } from './nodes.js';
import { mayOperate } from './rights.js';
import { FAILOVER, isWitness } from './survival.js';
import { badge, card, legend, marked, note, notice, numeric, table } from './widgets.js';

/**
 * @typedef {{ node: string, health: keyof MARKS, text: string, isUpToDate: boolean, replica?: object }} Member
 * @typedef {{ id: string, leader: ?string, term: number, committed?: number, members: Member[],
 *   voters: string[], failover?: keyof FAILOVER, check?: import('./checks.js').Check }} Group
 */

const MARKS = {
  leader: { tone: 'accent', picture: 'star', name: 'leader' },
  follower: { tone: 'quiet', picture: 'dot', name: 'follower' },
  learner: { tone: 'quiet', picture: 'ring', name: 'learner' },
  witness: { tone: 'quiet', picture: 'diamond', name: 'witness' },
  planned: { tone: 'quiet', picture: 'plus', name: 'being added' },
  lagging: { tone: 'warning', picture: 'behind', name: 'lagging' },
  unsettled: { tone: 'warning', picture: 'question', name: 'candidate or recovering' },
  stalled: { tone: 'failure', picture: 'alert', name: 'stalled' },
  quarantined: { tone: 'failure', picture: 'stop', name: 'quarantined' },
  dead: { tone: 'failure', picture: 'cross', name: 'unreachable' },
};
const UP_TO_DATE = ['leader', 'follower', 'learner', 'witness'];
/** Replicas answer at slightly different times, so a busy group always shows a smaller lag. */
const MAX_NORMAL_LAG = 1000;
/** With more nodes, the marks have no room for their text. */
const MAX_ROOMY_NODES = 5;
const MAX_SHORT_ID = 4;

/**
 * Judges each replica. One lags if it is far behind, or has not applied what was committed at the previous reading.
 * A witness gets its entries only with the heartbeats, so under load it is always far behind.
 * @type {(groups: object[], previous: Group[], nodes: object[]) => Group[]}
 */
export function withHealth(groups, previous, nodes) {
  const nodesById = new Map(nodes.map(node => [node.id, node]));
  const committedBefore = new Map(previous.map(group => [group.id, group.committed]));
  return groups.map(group => {
    const committed = group.replicas.length ? Math.max(...group.replicas.map(each => each.commitIndex)) : undefined;
    const earlier = Math.min(committedBefore.get(group.id) ?? 0, committed);
    const members = [...group.voters, ...group.learners].sort(byNumber).map(node => {
      const replica = group.replicas.find(each => each.node === node);
      const due = isWitness(node) ? earlier : Math.max(earlier, committed - MAX_NORMAL_LAG);
      const sickness = nodesById.has(node) && sicknessOf(nodesById.get(node), group.id);
      const [health, text = MARKS[health].name] = sickness ? [sickness] : healthOf(replica, group, committed, due);
      return { node, replica, health, text, isUpToDate: UP_TO_DATE.includes(health) };
    });
    return { ...group, committed, members };
  });
}

const sicknessOf = (node, groupId) =>
  quarantinesReplica(node, groupId) ? 'quarantined' : stallsReplica(node, groupId) && 'stalled';

function healthOf(replica, group, committed, due) {
  if (!replica) return ['dead'];
  if (replica.role === 'stopped') return ['dead', 'stopped'];
  if (replica.node === group.leader) return ['leader'];
  if (replica.role !== 'follower') return ['unsettled', replica.role === 'leader' ? 'former leader' : replica.role];
  if (replica.lastApplied < due) return ['lagging', `${count(committed - replica.lastApplied)} behind`];
  if (isWitness(replica.node)) return ['witness'];
  return [group.learners.includes(replica.node) ? 'learner' : 'follower'];
}

/** @type {(nodes: import('./nodes.js').ClusterNode[], groups: Group[], session: object) => HTMLElement} */
export function replicaGrid(nodes, groups, session) {
  const zones = byZone(nodes);
  const columns = zones.flatMap(([, members]) => members.map((node, i) => ({ node, edge: i === 0 && 'first-of-zone' })));
  const isRoomy = nodes.length <= MAX_ROOMY_NODES;
  const hasLongIds = nodes.some(node => node.id.length > MAX_SHORT_ID);
  const leaderlessFirst = groups.toSorted((a, b) => !b.leader - !a.leader);
  const about = `Select a group to see its indexes and sizes${mayOperate(session) ? ' or to change its leader' : ''}.`;
  const grid = html.table({ class: classes('replicas', isRoomy && 'roomy', hasLongIds && 'long-ids') },
    html.thead(hasZones(nodes) && zoneRow(zones), nodeRow(columns)),
    html.tbody(leaderlessFirst.map(group => groupRow(group, columns, () => showGroup(group, groups, session)))));
  const marks = Object.entries(MARKS).filter(([health]) => health !== 'witness' || nodes.some(({ id }) => isWitness(id)));
  return card({ title: 'Replicas', about },
    html.div({ class: 'scroller', role: 'region', 'aria-label': 'Groups and nodes', tabindex: 0 }, grid),
    legend(marks.map(([health, { name }]) => [mark(health), name])));
}

const zoneRow = zones => html.tr(html.td(), zones.map(([zone, members]) =>
  html.th({ class: 'zone first-of-zone', colspan: members.length }, zoneName(zone))));

const nodeRow = columns => html.tr(html.th({ class: 'group' }, 'Group'),
  columns.map(({ node, edge }) =>
    html.th({ class: classes('node-id', edge, !isUp(node) && 'failure'), scope: 'col' }, html.span(node.id))),
  html.th({ class: 'number first-of-zone' }, 'Term'), html.th({ class: 'number' }, 'Committed'),
  html.th({ class: 'number' }, 'Check'));

function groupRow(group, columns, onOpen) {
  const cell = ({ node, edge }) => {
    // A node also lists the groups of which it is getting a replica.
    const member = group.members.find(each => each.node === node.id)
      ?? (node.groups.includes(group.id) && { health: 'planned', text: MARKS.planned.name });
    return html.td({ class: edge, title: member && `${group.id} on ${node.id}: ${member.text}` },
      member && mark(member.health, member.text));
  };
  const open = button(group.id, onOpen, { class: 'plain', 'aria-label': `Group ${group.id}` });
  const isKnown = group.committed !== undefined;
  return html.tr(
    html.th({ class: 'group', scope: 'row' }, open, !group.leader && html.small({ class: 'failure' }, 'no leader'),
      group.failover && html.small({ class: FAILOVER[group.failover].tone }, `failover ${group.failover}`)),
    columns.map(cell), html.td({ class: 'number first-of-zone' }, isKnown ? count(group.term) : '–'),
    html.td({ class: 'number' }, isKnown ? count(group.committed) : '–'),
    html.td({ class: 'number' }, checkMark(group.check)));
}

const mark = (health, text) =>
  marked(`mark ${MARKS[health].tone}`, icon(MARKS[health].picture), text && marked('spoken', text));

function sizeOn(node, size) {
  if (isWitness(node)) return 'no data';
  return Number.isFinite(size) ? bytes(size) : '–';
}

const failoverNote = state => html.p(badge(FAILOVER[state].tone, `failover ${state}`), ` ${FAILOVER[state].meaning}.`);

function showGroup(group, groups, session) {
  const row = ({ node, health, text, replica }) => [node, badge(MARKS[health].tone, text),
    ...['term', 'commitIndex', 'lastApplied', 'snapshotIndex'].map(name => replica ? count(replica[name]) : '–'),
    ...[replica?.memoryBytes, replica?.diskBytes].map(size => sizeOn(node, size))];
  const figures = ['Term', 'Committed', 'Applied', 'Snapshot', 'Memory', 'Disk'];
  const details = [table(['Node', 'State', ...figures.map(numeric)], group.members.map(row)),
    group.failover && failoverNote(group.failover), group.check && checkNote(group.check)];
  const successors = group.members.filter(({ health }) => !['leader', 'dead', 'stalled', 'quarantined'].includes(health))
    .map(member => member.node).filter(node => group.voters.includes(node) && !isWitness(node));
  const mayTransfer = mayOperate(session) && group.leader && successors.length > 0;
  if (!mayTransfer) return inform(`Group ${group.id}`, details);
  ask(`Group ${group.id}`, 'Transfer', node => send('POST', `groups/${group.id}/leader`, node), details,
    choice('Transfer leadership to', 'node', successors), note('Writes pause briefly.'), balanceWarning(group, groups, successors));
}

/** Balancing spreads the leaders of all groups except meta. The warning goes once the cluster has said that balancing is off. */
function balanceWarning(group, groups, successors) {
  const ledBy = node => groups.filter(each => each.leader === node && each.id !== 'meta').map(each => each.id);
  const leaders = successors.filter(node => ledBy(node).length > 0);
  if (group.id === 'meta' || leaders.length === 0) return false;
  const warning = notice('warning', html.strong('Balancing may undo this within seconds'),
    html.p('It spreads the leaders evenly. ', leaders.map(node => `${node} already leads ${someIds(ledBy(node))}. `),
      'To keep the new leader, first run ', html.code('flotilla balance off')));
  get('balance').then(({ enabled }) => enabled || warning.remove(), () => {});
  return warning;
}
