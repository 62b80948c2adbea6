// The headline of the overview: what is wrong, and whether another node may fail.

import { differs } from './checks.js';
import { html } from './dom.js';
import { someIds } from './format.js';
import { conditionsOf, isUp } from './nodes.js';
import { FAILOVER, recoverableGroups } from './survival.js';
import { notice } from './widgets.js';

const REGISTERS_AND_WITNESS = 'Registers cannot use the witness, so they need a majority of the data nodes';

const idsOf = items => items.map(item => item.id);

/** @type {(nodes: import('./nodes.js').ClusterNode[], groups: import('./replicas.js').Group[]) => HTMLElement} */
export function verdict(nodes, groups) {
  const [tone, headline, ...details] = judge(nodes, groups);
  return notice(tone, html.h1(headline), [...details, ...failover(groups)].map(detail => html.p(`${detail}.`)),
    howToRecover(nodes, groups));
}

/** Only a group with a witness and a leader has this state. */
function failover(groups) {
  const waiting = idsOf(groups.filter(group => group.failover === 'waiting'));
  if (waiting.length > 0) return [`Failover is waiting in ${someIds(waiting)}. ${FAILOVER.waiting.meaning}`];
  const isReady = groups.some(group => group.failover) && groups.every(group => group.leader);
  return isReady ? [`Failover is ready. ${FAILOVER.ready.meaning}`, REGISTERS_AND_WITNESS] : [];
}

/** This is no button, because the console cannot tell dead nodes from nodes that are only partitioned. */
function howToRecover(nodes, groups) {
  const dead = idsOf(nodes.filter(node => !isUp(node)));
  const halved = idsOf(recoverableGroups(groups, dead));
  return halved.length > 0 && [
    html.p(`Exactly half of the voters of ${someIds(halved)} are unreachable. If they will not return soon, `,
      'this command makes the cluster writable again, and keeps every acknowledged write:'),
    html.p(html.code(`flotilla recover --lost ${dead.join(',')}`)),
    html.p('Never run it on both halves of a partitioned cluster. That would cause a split brain.')];
}

/** Only the worst condition of each node, because a stalled disk can stall many state machines. The node's card has its details. */
function sicknesses(nodes) {
  const sick = Map.groupBy(nodes.filter(node => conditionsOf(node).length > 0), node => node.conditions[0].text.split(':')[0]);
  return [...sick].map(([text, alike]) => `${someIds(idsOf(alike))}: ${text}`);
}

/** Returns a tone and the findings, the most important one first. */
function judge(nodes, groups) {
  if (groups.length === 0) {
    return ['warning', 'This node has not heard from the cluster yet', 'It may have just started, or be partitioned'];
  }
  const dead = idsOf(nodes.filter(node => !isUp(node)));
  const deaths = dead.length > 0 ? [`${someIds(dead)} ${dead.length === 1 ? 'is' : 'are'} unreachable`] : [];
  const differing = idsOf(groups.filter(differs));
  const differences = differing.length > 0 ? [`The replicas of ${someIds(differing)} differ`] : [];
  const faults = [...differences, ...deaths, ...sicknesses(nodes)];
  const tone = differing.length > 0 ? 'failure' : 'warning';
  const leaderless = idsOf(groups.filter(group => !group.leader));
  if (leaderless.length > 0) {
    return ['failure', ...faults, `No leader for ${someIds(leaderless)}`, 'A group without a leader accepts no writes'];
  }
  if (nodes.length === 1) {
    if (faults.length > 0) return ['failure', ...faults];
    return ['good', `${nodes[0].id} is up`, 'It has the only copy of the data. A cluster of three nodes survives the loss of one'];
  }
  const needed = nodes.filter(node => isUp(node) && node.neededBy.length > 0);
  if (needed.length > 0) {
    const endangered = [...new Set(needed.flatMap(node => node.neededBy))];
    const advice = `Do not stop ${someIds(idsOf(needed), 'or')}: ${someIds(endangered)} would refuse writes`;
    return [tone, ...faults, advice];
  }
  if (faults.length > 0) return [tone, ...faults, 'Each group keeps its quorum even if one more node fails'];
  return ['good', 'You can lose any one node', 'All nodes are up, and each group has a leader'];
}
