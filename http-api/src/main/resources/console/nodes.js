// A card for each node, by zone.

import { send } from './api.js';
import { action } from './controls.js';
import { ask } from './dialog.js';
import { classes, html } from './dom.js';
import { byNumber, bytes, count, duration, plural, someIds, visible } from './format.js';
import { mayOperate } from './rights.js';
import { isWitness, zoneTolerance } from './survival.js';
import { badge, card, facts, note, swatch } from './widgets.js';

/**
 * A node of /v1/cluster, with what else the overview knows about it.
 * @typedef {object} ClusterNode
 * @property {string} id
 * @property {string} zone empty if it has none
 * @property {string} state
 * @property {?string} http
 * @property {string[]} groups
 * @property {string[]} neededBy
 * @property {{ kind: string, text: string, group?: string }[]} [conditions] the worst one first
 * @property {string} colour
 * @property {import('./samples.js').Load} load
 * @property {{ version?: string, uptimeMillis?: number }} [program]
 * @property {{ state: string, waiting: string[] }} [placement] from /v1/nodes, which needs a leader of meta
 */

const RESUMABLE = ['draining', 'drained', 'paused'];

/** @type {(node: ClusterNode) => boolean} */
export const isUp = node => node.state === 'up';

export const conditionsOf = node => node.conditions ?? [];

/** @type {(node: ClusterNode, groupId: string) => boolean} */
export const stallsReplica = (node, groupId) => conditionsOf(node).some(({ kind, group }) =>
  kind === 'stalled_disk' || (kind === 'stalled_state_machine' && group === groupId));

/** @type {(node: ClusterNode, groupId: string) => boolean} */
export const quarantinesReplica = (node, groupId) =>
  conditionsOf(node).some(({ kind, group }) => kind === 'quarantined_replica' && group === groupId);

/** @type {(nodes: ClusterNode[]) => [string, ClusterNode[]][]} */
export const byZone = nodes => [...Map.groupBy(nodes, node => node.zone)].sort(([a], [b]) => byNumber(a, b));

export const hasZones = nodes => nodes.some(node => node.zone);
export const zoneName = zone => zone ? visible(zone) : 'No zone';

/** @type {(nodes: ClusterNode[], groups: object[], session: import('./rights.js').Session) => HTMLElement} */
export function nodeCards(nodes, groups, session) {
  const zone = ([name, members]) => {
    const up = members.filter(isUp).length;
    const tally = html.small({ class: up < members.length ? 'failure' : 'quiet' }, `${up} of ${members.length} up`);
    return html.section({ class: 'stack' }, hasZones(nodes) && html.h3(zoneName(name), ' ', tally),
      html.div({ class: 'nodes' }, members.map(node => nodeCard(node, groups, session, nodes.length === 1))));
  };
  return card(hasZones(nodes) ? { title: 'Nodes by zone', about: zoneTolerance(nodes, groups) } : { title: 'Nodes' },
    html.div({ class: 'zones' }, byZone(nodes).map(zone)));
}

/** A single node cannot be drained, and each group needs it. */
function nodeCard(node, groups, session, isAlone) {
  const { id, placement, program, load: { current } } = node;
  const isSpecial = placement && !['active', 'silent'].includes(placement.state);
  const name = html.span({ class: 'name' }, isUp(node) && node.http ? html.a({ href: node.http }, id) : id);
  const isNeeded = isUp(node) && node.neededBy.length > 0 && !isAlone;
  const mayResume = RESUMABLE.includes(placement?.state);
  return html.article({ class: classes('node', !isUp(node) && 'dead'), 'aria-label': `Node ${id}` },
    html.div({ class: 'row' }, swatch(node.colour), name,
      stateBadge(node),
      isSpecial && badge('warning', placement.state),
      mayOperate(session) && placement && (mayResume ? resumeButton(node) : !isAlone && drainButton(node))),
    facts({
      [isWitness(id) ? 'Groups' : 'Replicas']: count(node.groups.length),
      Leads: isWitness(id) ? 'never' : count(groups.filter(group => group.leader === id).length),
      Heap: current ? bytes(current.heap.usedBytes) : '–',
      'Free disk': current ? bytes(current.disk.freeBytes) : '–',
    }),
    program?.version && note(`Version ${visible(program.version)}`,
      program.uptimeMillis >= 0 && `, up for ${duration(program.uptimeMillis)}`),
    isWitness(id) && note(badge('accent', 'witness'), ' It votes, but stores no keys or values.'),
    placement?.state === 'lost' && note('The cluster no longer waits for this node. It receives replicas again if it returns.'),
    conditionsOf(node).slice(0, 1).map(({ text }) => html.p({ class: 'failure' }, text.replace(/^the/, 'The'))),
    isNeeded && html.p({ class: 'warning' }, `Do not stop: needed by ${someIds(node.neededBy)}`),
    (isSpecial || !isUp(node)) && placement?.waiting.length > 0 && waitingSteps(id, placement.waiting));
}

/** A condition's kind begins with "stalled", "quarantined" or "full". */
function stateBadge(node) {
  if (!isUp(node)) return badge('failure', 'unreachable');
  const [worst] = conditionsOf(node);
  return worst ? badge('failure', worst.kind.split('_')[0]) : badge('good', 'up');
}

/** The planner begins a step with its subject. */
function waitingSteps(id, [first, ...others]) {
  const step = first.replace(`${id}: `, '');
  return note(`Next: ${step}`, others.length > 0 && `, and ${plural(others.length, 'more step')}`);
}

const drainButton = ({ id, groups }) => action('Drain', id, () =>
  ask(`Drain ${id}`, 'Drain', () => send('POST', `nodes/${id}/drain?wait=0s`),
    html.p(`The cluster moves ${plural(groups.length, 'replica')} away from ${id}, and places no new ones there.`)));

const resumeButton = ({ id }) => action('Resume', id, () =>
  ask(`Resume ${id}`, 'Resume', () => send('POST', `nodes/${id}/resume`), html.p(`${id} can receive replicas again.`)));
