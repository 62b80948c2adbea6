// What the groups survive: with a witness, when a zone fails, and with half of their voters.

import { someIds, visible } from './format.js';

/**
 * @typedef {import('./nodes.js').ClusterNode} ClusterNode
 * @typedef {import('./replicas.js').Group} Group
 */

/** The states of a group with a witness. */
export const FAILOVER = {
  ready: { tone: 'good', meaning: 'Each acknowledged write is also on another data node' },
  waiting: {
    tone: 'warning',
    meaning: 'The latest writes may have only one copy. If the leader fails now, its group may stop until it returns',
  },
};

export const isWitness = id => id.endsWith('.witness');

/**
 * Says which zones may fail now. Says nothing unless there are several zones, and each node is in one.
 * @type {(nodes: ClusterNode[], groups: Group[]) => string | false}
 */
export function zoneTolerance(nodes, groups) {
  const zones = Map.groupBy(nodes, node => node.zone);
  if (zones.size < 2 || zones.has('') || groups.some(group => !group.leader)) return false;
  const needed = [...zones].filter(([, zone]) => !mayFail(zone, groups)).map(([name]) => visible(name));
  if (needed.length > 0) return `Writes would stop if the zone ${someIds(needed, 'or')} failed now.`;
  const keepsHalf = [...zones.values()].every(zone => groups.every(group => spareVoters(group, zone) >= 1));
  return keepsHalf && !nodes.some(node => isWitness(node.id))
    ? 'You can lose any one zone. If one more node fails then, writes may stop, but no acknowledged one is lost.'
    : 'You can lose any one zone.';
}

/** `neededBy` also covers changes of members, and a leader whose failover is waiting. */
const mayFail = (zone, groups) => groups.every(group => spareVoters(group, zone) > 0)
  && zone.every(node => node.neededBy.length === 0);

/** By how many the up-to-date voters outside a zone exceed half of all voters. */
function spareVoters({ members, voters }, zone) {
  const outside = members.filter(({ node }) => voters.includes(node) && !zone.some(({ id }) => id === node));
  return outside.filter(member => member.isUpToDate).length - voters.length / 2;
}

/**
 * The groups that have lost exactly half of their voters. If meta has lost more, no group can be recovered.
 * @type {(groups: Group[], dead: string[]) => Group[]}
 */
export function recoverableGroups(groups, dead) {
  const deadShare = ({ voters }) => voters.filter(voter => dead.includes(voter)).length / voters.length;
  if (groups.some(group => group.id === 'meta' && deadShare(group) > 0.5)) return [];
  return groups.filter(group => !group.leader && deadShare(group) === 0.5);
}
