// Where the keys are, and what is moving.

import { get, send } from './api.js';
import { action, button, choice, field } from './controls.js';
import { ask } from './dialog.js';
import { html } from './dom.js';
import { listFilter } from './filter.js';
import { byNumber, bytes, count, someIds, sortedById } from './format.js';
import { isUnmeasured, keySpace, totalOf } from './key-space.js';
import {
  ACTIONS, badge, card, empty, figures, heading, keyText, long, marked, notice, numeric, progress, table,
} from './widgets.js';

const ENDED_MOVES = 5;
const FIRST_SHARDS = 25;
const ORDERS = {
  Id: sortedById,
  'First key': shards => shards,
  Size: shards => shards.toSorted((a, b) => b.bytes - a.bytes),
};

export function shards({ refresh }) {
  const view = { order: 'Id', limit: FIRST_SHARDS };
  const filter = listFilter(({ id, group, start }) => [id, group, start ?? ''], refresh);
  const change = changes => {
    Object.assign(view, changes);
    refresh();
  };
  return async () => {
    const [{ shards }, { moves }, { groups }] = await Promise.all(['shards', 'moves', 'groups'].map(get));
    const ids = groups.filter(group => group.kind === 'kv').map(group => group.id).sort(byNumber);
    const running = moves.filter(isRunning);
    const silent = [...new Set(shards.filter(isUnmeasured).map(shard => shard.group))];
    const tools = button('Add a group', () => addGroup(ids), { class: 'primary' });
    return [heading('h1', { title: 'Shards', about: 'Each shard is a range of keys in one group.', tools }),
      silent.length > 0 && notice('warning', html.p(`No response from ${someIds(silent)}, so the totals are incomplete.`)),
      figures({
        Shards: count(shards.length),
        Groups: count(ids.length),
        Keys: totalOf(shards, 'keys', count),
        Size: totalOf(shards, 'bytes', bytes),
      }),
      keySpace(shards, ids, running), moveList(moves.slice(0, running.length + ENDED_MOVES)),
      shardList(filter(shards), ids, view, change)];
  };
}

const isRunning = move => move.phase !== 'done' && move.phase !== 'cancelled';

function addGroup(ids) {
  ask('Add a group', 'Add', group => send('POST', 'groups', group),
    html.p('With several groups, the cluster divides the keys among them.'),
    field('Name', 'id', { value: `g${ids.length + 1}`, required: true }));
}

const moveList = moves => card({ title: 'Moves' },
  table(['Shard', 'From', 'To', 'Phase', long('Copied'), ACTIONS], moves.map(moveRow), empty('No shard has moved yet')));

function moveRow(move) {
  const reason = move.waitingFor ?? move.problem;
  const cancel = () => ask(`Cancel the move: ${move.shard} stays in ${move.from}`, 'Cancel the move',
    () => send('DELETE', `moves/${move.number}`));
  const copied = bytes(move.copiedBytes);
  return [move.shard, move.from, move.to,
    [badge({ done: 'good', cancelled: 'quiet' }[move.phase] ?? 'accent', move.phase),
      reason && html.p({ class: 'warning' }, reason)],
    isRunning(move) && move.totalBytes > 0
      ? progress(move.shard, move.copiedBytes / move.totalBytes, `${copied} of ${bytes(move.totalBytes)}`) : copied,
    ['copying', 'waiting', 'frozen'].includes(move.phase) && action('Cancel', move.shard, cancel)];
}

function shardList({ field: filterField, matches: shards, noMatch }, groups, { order, limit }, change) {
  const onchange = event => change({ order: event.target.value });
  const tools = choice('Order', 'order', Object.keys(ORDERS), order, { onchange });
  return card({ title: 'All shards', tools }, filterField,
    table(['Shard', long('First key'), 'Group', numeric('Keys'), numeric('Size'), ACTIONS],
      ORDERS[order](shards).slice(0, limit).map(shard => shardRow(shard, groups)), noMatch ?? empty('No shards yet')),
    shards.length > limit
      && html.div(button(`Show all ${count(shards.length)} shards`, () => change({ limit: Infinity }))));
}

function shardRow(shard, groups) {
  const move = () => ask(`Move ${shard.id}: ${bytes(shard.bytes)} to copy`, 'Move', group => startMove(shard, group),
    html.p('Requests for its keys pause briefly. Afterwards the shard is pinned to the group.'),
    choice('To', 'group', groups.filter(id => id !== shard.group)));
  const split = () => ask(`Split ${shard.id}: no data moves`, 'Split',
    ({ at }) => send('POST', `shards/${shard.id}/split`, at ? { at } : {}),
    field('First key of the new shard (empty: in the middle)', 'at'));
  const isMoving = shard.move != null;
  return [shard.id, shard.start ? keyText(shard.start) : marked('quiet', 'from the beginning'),
    [shard.group, ' ', isMoving ? badge('warning', 'moving') : shard.pinned && badge('quiet', 'pinned')],
    shard.keys == null ? marked('failure', 'unreachable') : count(shard.keys), bytes(shard.bytes),
    !isMoving && [groups.length > 1 && action('Move', shard.id, move), action('Split', shard.id, split)]];
}

/** The node answers when the move has ended. The dialog closes as soon as it has begun, so that the user can watch it. */
function startMove(shard, group) {
  const ended = send('POST', `shards/${shard.id}/move`, group);
  const begun = new Promise(resolve => setTimeout(resolve, 500)).then(() => get('moves'))
    .then(({ moves }) => moves.some(move => move.shard === shard.id && isRunning(move)) || ended, () => ended);
  return Promise.race([ended, begun]);
}
