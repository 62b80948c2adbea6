// Which nodes may fail now, who leads, and how busy the nodes are. It works without a majority.

import { get } from './api.js';
import { charts } from './charts.js';
import { withChecks } from './checks.js';
import { colourAt } from './colours.js';
import { html } from './dom.js';
import { count, rounded, sortedById } from './format.js';
import { historyCard } from './history.js';
import { icon } from './icons.js';
import { isUp, nodeCards } from './nodes.js';
import { replicaGrid, withHealth } from './replicas.js';
import { readSamples } from './samples.js';
import { verdict } from './verdict.js';
import { figures, marked, note } from './widgets.js';

const META_WAIT_MILLIS = 1000;
const HOUR_MILLIS = 3_600_000;
const MAX_BACKUP_HOURS = 26;

export function overview({ session, refresh }) {
  const readPlacement = optionalReader('nodes');
  const readBackup = optionalReader('backup/state');
  const readHistory = optionalReader('cluster/history');
  const readUpgrade = optionalReader('cluster/upgrade');
  const readChecks = optionalReader('checks');
  const chartsOf = charts(refresh);
  let groups = [];
  return async () => {
    const [cluster, samples, placement, backup, history, last] =
      await Promise.all([get('cluster'), readSamples(), readPlacement(), readBackup(), readHistory(), readChecks()]);
    const programs = [...history?.nodes ?? [], ...history?.complete === false && (await readUpgrade())?.nodes || []];
    const nodes = sortedById(cluster.nodes).map((node, i) => ({
      ...node,
      colour: colourAt(i),
      load: { samples: [], ...samples.get(node.id), ...!isUp(node) && { current: undefined } },
      program: programs.find(each => each.id === node.id),
      placement: placement?.nodes.find(each => each.id === node.id),
    }));
    groups = withChecks(withHealth(sortedById(cluster.groups), groups, nodes), last?.checks);
    return [html.div({ role: 'status' }, verdict(nodes, groups)), groups.length > 0 && [
      summary(nodes, groups, backup), nodeCards(nodes, groups, session),
      html.div({ class: 'columns level replicas-and-changes' },
        replicaGrid(nodes, groups, session), historyCard(history)),
      chartsOf(nodes), cluster.id && note('Cluster ', marked('key', cluster.id))]];
  };
}

/** Only the leader of meta knows drains, backups and checks. The overview does not wait long for it, and works without it. */
function optionalReader(path) {
  let latest;
  let reading;
  return async () => {
    reading ??= get(path).then(answer => latest = answer, () => latest = undefined).finally(() => reading = undefined);
    await Promise.race([reading, new Promise(resolve => setTimeout(resolve, META_WAIT_MILLIS))]);
    return latest;
  };
}

const hoursSince = time => (Date.now() - Date.parse(time)) / HOUR_MILLIS;
const age = time => hoursSince(time) < 1 ? '< 1 h ago' : `${count(Math.floor(hoursSince(time)))} h ago`;

/** As with the alert, only a complete backup ends the warning. */
function lastBackup({ closed, lastBackup: complete, partialBackup: partial }) {
  const time = partial?.time ?? complete;
  if (closed) return alarm('Restore pending');
  if (!time) return alarm('None');
  const isLate = !complete || hoursSince(complete) > MAX_BACKUP_HOURS;
  const remark = partial ? `lacks ${partial.lacks.join(', ')}` : isLate && 'overdue';
  return [isLate ? alarm(age(time)) : age(time), remark && html.small(` ${remark}`)];
}

const alarm = text => marked('alarm warning', icon('alert'), text);

function summary(nodes, groups, backup) {
  const share = (all, isGood, tone) => {
    const good = all.filter(isGood).length;
    return [marked(good < all.length && tone, count(good)), html.small(` of ${count(all.length)}`)];
  };
  const rate = nodes.reduce((sum, { load }) => sum + (load.current?.requestsPerSecond ?? 0), 0);
  return figures({
    'Nodes up': share(nodes, isUp, 'failure'),
    'Groups with a leader': share(groups, group => group.leader, 'failure'),
    'Replicas up to date': share(groups.flatMap(group => group.members), member => member.isUpToDate, 'warning'),
    'Requests per second': rounded(rate),
    ...backup && { 'Last backup': lastBackup(backup) },
  });
}
