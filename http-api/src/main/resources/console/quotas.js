// Storage quotas with their limits and use.

import { asOf, get, send } from './api.js';
import { deleting, overwriting, unlessChanged } from './conflict.js';
import { action, button, choice, field } from './controls.js';
import { ask } from './dialog.js';
import { html } from './dom.js';
import { bytes, count, visible } from './format.js';
import { isAdmin } from './rights.js';
import { ACTIONS, badge, empty, facts, heading, keyText, long, note, progress, table } from './widgets.js';

const UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];
const EXAMPLE = 'flotilla quota set orders/ --size 10GiB';
const NEW = { prefix: '', limit: { bytes: null, keys: null } };
const NEARLY_FULL = 0.9;

export function quotas({ session }) {
  const mayChange = isAdmin(session);
  return async () => {
    const list = await get('quotas');
    const tools = mayChange && button('New quota', () => edit(NEW), { class: 'primary' });
    const actions = quota => html.div({ class: 'row' },
      action('Edit', visible(quota.prefix), () => edit(quota)), action('Remove', visible(quota.prefix), () => remove(quota)));
    const row = quota => [keyText(quota.prefix), stateOf(quota), useOf(quota, 'bytes', bytes), useOf(quota, 'keys', count),
      ...mayChange ? [actions(quota)] : []];
    return [heading('h1', { title: 'Quotas', about: 'A full quota refuses writes that add data. Reads and deletions still work.', tools }),
      html.section({ class: 'card stack' },
        table(['Prefix', 'State', long('Size'), long('Keys'), ...mayChange ? [ACTIONS] : []], list.quotas.map(row),
          empty('No quotas yet', ['Try ', html.code(EXAMPLE)])))];
  };
}

const fractionOf = ({ used, limit }, resource) => limit[resource] === null ? 0 : Math.min(1, used[resource] / limit[resource] || 0);

function stateOf(quota) {
  if (quota.full) return badge('failure', 'full');
  if (!quota.counted) return badge('quiet', 'counting');
  const isNearlyFull = ['bytes', 'keys'].some(resource => fractionOf(quota, resource) >= NEARLY_FULL);
  return isNearlyFull ? badge('warning', 'nearly full') : badge('good', 'ok');
}

function useOf(quota, resource, format) {
  const [used, limit] = [quota.used[resource], quota.limit[resource]];
  return limit === null ? note(`${format(used)}, no limit`)
    : progress(`The ${resource} of ${visible(quota.prefix)}`, fractionOf(quota, resource), `${format(used)} of ${format(limit)}`);
}

const pathOf = prefix => `quotas/${encodeURIComponent(prefix)}`;

/** A change of another quota is no conflict. The state has the number of the list. */
const quotaOf = prefix => ({
  noun: 'quota',
  read: async () => {
    const list = await get('quotas');
    const quota = list.quotas.find(each => each.prefix === prefix);
    return quota ? { ...quota, number: list.number } : null;
  },
  identify: ({ limit }) => limit,
  describe: ({ limit }) => ['Another administrator has changed the limits:', facts({
    'Maximum size': limit.bytes === null ? 'none' : bytes(limit.bytes),
    'Maximum number of keys': limit.keys === null ? 'none' : count(limit.keys),
  })],
});

async function put(prefix, current, values) {
  if (!values.bytes && !values.keys) throw new Error('Give a size, a number of keys, or both.');
  const list = current ?? await get('quotas');
  if (!current && list.quotas.some(each => each.prefix === prefix)) throw new Error('This prefix already has a quota.');
  await send('PUT', pathOf(prefix), {
    bytes: values.bytes ? Math.floor(values.bytes * 1024 ** UNITS.indexOf(values.unit)) : null,
    keys: values.keys ? Number(values.keys) : null,
  }, asOf(list.number));
}

function edit(quota) {
  const { prefix, limit } = quota;
  const power = limit.bytes ? UNITS.findLastIndex((_, i) => limit.bytes % 1024 ** i === 0) : UNITS.indexOf('GiB');
  const save = prefix ? unlessChanged(quotaOf(prefix), quota, overwriting((current, values) => put(prefix, current, values)))
    : values => put(values.prefix, null, values);
  const number = (value, step) => ({ type: 'number', min: '0', step, value: value === null ? '' : String(value) });
  ask(prefix ? `Edit the quota of ${visible(prefix)}` : 'New quota', 'Save', save,
    !prefix && [field('Prefix', 'prefix', { required: true, spellcheck: 'false' }),
      note('Such as orders/, tables/web/, etcd://shop/ or s3://logs.')],
    html.div({ class: 'row' }, field('Maximum size', 'bytes', number(limit.bytes && limit.bytes / 1024 ** power, 'any')),
      choice('Unit', 'unit', UNITS, UNITS[power])),
    field('Maximum number of keys', 'keys', number(limit.keys, '1')), note('An empty field means no limit.'));
}

function remove(quota) {
  const { prefix } = quota;
  const change = deleting(({ number }) => send('DELETE', pathOf(prefix), undefined, asOf(number)), 'Remove anyway');
  ask(`Remove the quota of ${visible(prefix)}`, 'Remove the quota', unlessChanged(quotaOf(prefix), quota, change),
    note('Its data stays, and can then grow without a limit.'));
}
