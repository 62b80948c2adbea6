// Which nodes may fail now, who leads, and how busy the nodes are. None of its requests needs a majority.

import { get, send } from './api.js';
import { charts } from './charts.js';
import { action, ask, choice, html, marked, note, table } from './dom.js';
import { count, some } from './format.js';

const MAX_CHANGES = 8;

export function overview({ session }) {
  let before;
  let changes = [];
  return async () => {
    const [cluster, samples] = await Promise.all([get('cluster'), get('nodes/samples')]);
    const facts = factsOf(cluster);
    const news = before ? facts.filter(fact => !before.includes(fact)) : [];
    changes = [...news.map(fact => `${new Date().toLocaleTimeString()}: ${fact}`), ...changes].slice(0, MAX_CHANGES);
    before = facts;
    return [html.div({ role: 'status' }, verdict(cluster)),
      table(['Node', 'State', 'Replicas', 'Leads', 'May it fail now?'], cluster.nodes.map(node => nodeRow(node, cluster.groups)), ''),
      cluster.id && note(`Cluster ${cluster.id}`),
      charts(samples.nodes),
      html.h2('Changes since you opened this page'), changes.length ? html.ul(changes.map(change => html.li(change))) : note('None.'),
      html.h2('Groups'),
      table(['Group', 'Leader', 'Term', 'Committed', 'Replicas', ''], cluster.groups.toSorted(byUrgency).map(group => groupRow(group, session)), '')];
  };
}

const isUp = node => node.state === 'up';
const stateOf = node => isUp(node) ? 'is up' : 'does not answer';
const byUrgency = (a, b) => !b.leader - !a.leader || a.id.localeCompare(b.id, 'en', { numeric: true });

const factsOf = ({ nodes, groups }) => [...nodes.map(node => `${node.id} ${stateOf(node)}`),
  ...groups.map(group => group.leader ? `${group.leader} leads ${group.id} in term ${group.term}` : `${group.id} has no leader`)];

function verdict({ nodes, groups }) {
  const leaderless = groups.filter(group => !group.leader).map(group => group.id);
  const needed = nodes.filter(node => isUp(node) && node.neededBy.length);
  if (!groups.length) return html.h1({ class: 'warning' }, 'This node has not heard from the cluster yet');
  if (leaderless.length) return html.h1({ class: 'failure' }, `No leader for ${some(leaderless)}`);
  if (!needed.length) return html.h1('You can lose any one node');
  const endangered = [...new Set(needed.flatMap(node => node.neededBy))];
  return html.h1({ class: 'warning' }, `Do not stop ${needed.map(node => node.id).join(' or ')}: ${some(endangered)} would lose the majority`);
}

function nodeRow(node, groups) {
  return [node.http ? html.a({ href: node.http }, node.id) : node.id, isUp(node) ? 'up' : marked('failure', stateOf(node)), node.groups.length,
    some(groups.filter(group => group.leader === node.id).map(group => group.id)) || '–',
    node.neededBy.length ? marked('warning', `no, needed by ${some(node.neededBy)}`) : isUp(node) ? 'yes' : '–'];
}

function groupRow(group, session) {
  const committed = Math.max(...group.replicas.map(replica => replica.commitIndex));
  const others = group.voters.filter(node => node !== group.leader);
  const transfer = () => ask(`Transfer the leadership of ${group.id}`, 'Transfer', node => send('POST', `groups/${group.id}/leader`, node),
    note('Writes pause for a moment.'), choice('To', 'node', others));
  return [group.id, group.leader ?? marked('failure', 'none'), ...group.replicas.length ? [group.term, count(committed)] : ['unknown', 'unknown'],
    [...group.voters, ...group.learners].map((node, i) => [i > 0 && ', ', replicaText(node, group, committed)]),
    (session.operate || session.admin) && group.leader && others.length > 0 && action('Transfer', group.id, transfer)];
}

function replicaText(node, group, committed) {
  const replica = group.replicas.find(each => each.node === node);
  if (!replica) return marked('failure', `${node} does not answer`);
  const lag = committed - replica.lastApplied;
  return `${node} ${group.learners.includes(node) ? 'learner' : replica.role}${lag > 0 ? ` (${count(lag)} behind)` : ''}`;
}
