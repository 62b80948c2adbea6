// Where the keys are, and what is moving.

import { get, send } from './api.js';
import { action, ask, button, choice, field, html, marked, note, svg, table } from './dom.js';
import { bytes, count, some, visible } from './format.js';

const LANE = 32;
/** Percent of the width for the groups' names, and for giving even an empty shard some room. */
const NAMES = 10;
const MINIMUM = 10;
const ENDED_MOVES = 5;
/** With more groups, those without shards get no lane. */
const MAX_LANES = 16;

export function shards() {
  return async () => {
    const [{ shards }, { moves }, { groups }, { nodes }] = await Promise.all(['shards', 'moves', 'groups', 'nodes'].map(get));
    const ids = groups.map(group => group.id).filter(id => id !== 'meta').sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
    const running = moves.filter(isRunning);
    const inUse = new Set([...shards.map(shard => shard.group), ...running.flatMap(move => [move.from, move.to])]);
    const idle = ids.filter(id => ids.length > MAX_LANES && !inUse.has(id));
    return [html.h1('Shards'), note('Keys go from left to right. A shard is as wide as its share of the bytes, and hatched while it moves.'),
      keySpace(shards, ids.filter(id => !idle.includes(id)), running), idle.length > 0 && note(`Without shards: ${some(idle)}.`),
      html.div({ class: 'row' }, button('Add a group', () => addGroup(ids))),
      html.h2('Moves'), table(['Shard', 'From', 'To', 'Phase', 'Copied', ''], moves.slice(0, running.length + ENDED_MOVES).map(moveRow), 'None yet.'),
      html.h2('All shards'), table(['Shard', 'First key', 'Group', 'Keys', 'Size', ''], shards.map(shard => shardRow(shard, ids))),
      html.h2('Nodes'), table(['Node', 'State', 'Replicas', ''], nodes.map(nodeRow))];
  };
}

const isRunning = move => move.phase !== 'done' && move.phase !== 'cancelled';

function keySpace(shards, groups, moves) {
  const total = shards.reduce((sum, shard) => sum + (shard.bytes ?? 0) + 1, 0);
  let left = NAMES;
  const boxes = shards.map(shard => {
    const width = MINIMUM / shards.length + (99.5 - NAMES - MINIMUM) * ((shard.bytes ?? 0) + 1) / total;
    const move = moves.find(each => each.shard === shard.id);
    const label = `${shard.id}: ${move ? `${bytes(move.copiedBytes)} copied` : bytes(shard.bytes)}`;
    const x = left;
    left += width;
    return (move ? [move.from, move.to] : [shard.group]).map(group =>
      svg.svg({ class: 'accent', x: `${x}%`, y: LANE * groups.indexOf(group) + 2, width: `${width}%`, height: LANE - 4 }, svg.title(label),
        svg.rect({ width: '100%', height: '100%', ...move ? { class: 'hatched', fill: 'url(#hatch)' } : { class: 'box' } }),
        width > 3 && svg.text({ class: 'outlined', x: 4, y: 18 }, width > 12 ? label : shard.id)));
  });
  return svg.svg({ width: '100%', height: LANE * groups.length, role: 'img', 'aria-label': 'The shards of each group' },
    svg.pattern({ id: 'hatch', width: 8, height: 8, patternUnits: 'userSpaceOnUse' }, svg.path({ class: 'stroke link', d: 'M0 8L8 0' })),
    groups.map((group, i) => [svg.text({ y: LANE * i + 20 }, group), svg.rect({ class: 'filled link', y: LANE * (i + 1) - 1, width: '100%', height: 1 })]),
    boxes);
}

function addGroup(ids) {
  ask('Add a group', 'Add', group => send('POST', 'groups', group), note('With several groups, the cluster divides the keys among them.'),
    field('Name', 'id', { value: `g${ids.length + 1}`, required: true }));
}

function moveRow(move) {
  const reason = move.waitingFor ?? move.problem;
  const cancel = () => ask(`Cancel the move: ${move.shard} stays in ${move.from}`, 'Cancel the move', () => send('DELETE', `moves/${move.number}`));
  return [move.shard, move.from, move.to, [move.phase, reason && marked('warning', `: ${reason}`)],
    [move.totalBytes > 0 && html.progress({ max: move.totalBytes, value: move.copiedBytes }), ' ', bytes(move.copiedBytes)],
    ['copying', 'waiting', 'frozen'].includes(move.phase) && action('Cancel', move.shard, cancel)];
}

function shardRow(shard, groups) {
  const move = () => ask(`Move ${shard.id}: ${bytes(shard.bytes)} to copy`, 'Move', group => startMove(shard, group),
    note('Its keys pause for a moment. Afterwards it is pinned to the group.'), choice('To', 'group', groups.filter(id => id !== shard.group)));
  const split = () => ask(`Split ${shard.id}: no data moves`, 'Split', ({ at }) => send('POST', `shards/${shard.id}/split`, at ? { at } : {}),
    field('First key of the new shard (empty: in the middle)', 'at'));
  return [shard.id, shard.start ? marked('key', visible(shard.start)) : '–', shard.group + (shard.pinned ? ', pinned' : ''),
    shard.keys == null ? marked('failure', 'no answer') : count(shard.keys), bytes(shard.bytes),
    shard.move == null ? [groups.length > 1 && action('Move', shard.id, move), action('Split', shard.id, split)] : 'moving'];
}

/** The node answers when the move has ended. The dialog closes as soon as it has begun, so that the user can watch it. */
function startMove(shard, group) {
  const ended = send('POST', `shards/${shard.id}/move`, group);
  const begun = new Promise(resolve => setTimeout(resolve, 500)).then(() => get('moves'))
    .then(({ moves }) => moves.some(move => move.shard === shard.id && isRunning(move)) || ended, () => ended);
  return Promise.race([ended, begun]);
}

function nodeRow(node) {
  const drain = () => ask(`Drain ${node.id}: ${node.replicas} replicas move`, 'Drain', () => send('POST', `nodes/${node.id}/drain?wait=0s`));
  const resume = () => ask(`Resume ${node.id}: it takes replicas again`, 'Resume', () => send('POST', `nodes/${node.id}/resume`));
  const isSilent = !node.reachable && /drain|paused/.test(node.state);
  return [node.id, [node.state, isSilent && marked('failure', ', does not answer'), node.waiting.length > 0 && note(`Waiting: ${some(node.waiting)}`)],
    node.replicas, /drain|paused/.test(node.state) ? action('Resume', node.id, resume) : action('Drain', node.id, drain)];
}
