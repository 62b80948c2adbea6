// A picture of all keys, with a lane for each group and a box for each shard.

import { classes, html } from './dom.js';
import { bytes, plural, someIds } from './format.js';
import { card, note } from './widgets.js';

/** @typedef {{ id: string, group: string, keys: ?number, bytes: ?number }} Shard */

/** Percent of the width that all shards share equally, so that even an empty one has some room. */
const EQUAL_PERCENT = 40;
/** With more groups, those without shards get no lane. */
const MAX_LANES = 16;

const sumOf = (shards, measure) => shards.reduce((sum, shard) => sum + (shard[measure] ?? 0), 0);

/** A shard has no measures while its group is unreachable. @type {(shard: Shard) => boolean} */
export const isUnmeasured = shard => shard.bytes == null;

/** @type {(shards: Shard[], measure: 'keys' | 'bytes', format: (sum: number) => string) => string} */
export function totalOf(shards, measure, format) {
  const sum = format(sumOf(shards, measure));
  if (!shards.some(isUnmeasured)) return sum;
  return shards.every(isUnmeasured) ? 'unknown' : `at least ${sum}`;
}

/**
 * @param {Shard[]} shards in the order of their keys
 * @param {string[]} groups
 * @param {{ shard: string, from: string, to: string }[]} moves those in progress
 */
export function keySpace(shards, groups, moves) {
  const boxes = Map.groupBy(boxesOf(shards, moves), box => box.group);
  const idle = groups.filter(group => groups.length > MAX_LANES && !boxes.has(group));
  const lane = group => {
    const own = shards.filter(shard => shard.group === group);
    const summary = `${plural(own.length, 'shard')}, ${own.some(isUnmeasured) ? 'size unknown' : bytes(sumOf(own, 'bytes'))}`;
    return [html.div(html.strong(group), html.small({ class: 'quiet' }, summary)),
      html.div({ class: 'lane', role: 'img', 'aria-label': summary }, boxes.get(group)?.map(draw))];
  };
  const about = 'Keys ascend from left to right. Larger shards are wider, and moving shards are hatched.';
  return card({ title: 'Key space', about },
    html.div({ class: 'lanes' }, groups.filter(group => !idle.includes(group)).map(lane)),
    idle.length > 0 && note(`Without shards: ${someIds(idle)}.`));
}

/** A moving shard has a box in both of its groups. */
function boxesOf(shards, moves) {
  const total = sumOf(shards, 'bytes') + shards.length;
  let end = 0;
  return shards.flatMap(shard => {
    const width = EQUAL_PERCENT / shards.length + (100 - EQUAL_PERCENT) * ((shard.bytes ?? 0) + 1) / total;
    const move = moves.find(each => each.shard === shard.id);
    const left = end;
    end += width;
    return (move ? [move.from, move.to] : [shard.group]).map(group => ({ shard, move, group, left, width }));
  });
}

function draw({ shard, move, group, left, width }) {
  const size = group === move?.to ? `${bytes(move.copiedBytes)} copied` : bytes(shard.bytes);
  const style = `left: ${left}%; width: ${width}%`;
  return html.div({ class: classes('shard', move && 'moving'), style, title: `${shard.id}: ${size}` },
    html.strong(shard.id), html.span(size));
}
