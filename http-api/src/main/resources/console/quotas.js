// Storage quotas with their limits and use.

import { get, request } from './api.js';
import { action, button, choice, field } from './controls.js';
import { ask } from './dialog.js';
import { html } from './dom.js';
import { bytes, count, visible } from './format.js';
import { isAdmin } from './rights.js';
import { ACTIONS, badge, empty, heading, keyText, long, note, progress, table } from './widgets.js';

const UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];
const EXAMPLE = 'flotilla quota set orders/ --size 10GiB';
const NEW = { prefix: '', limit: { bytes: null, keys: null } };
const NEARLY_FULL = 0.9;

export function quotas({ session }) {
  const mayChange = isAdmin(session);
  return async () => {
    const list = await get('quotas');
    const tools = mayChange && button('New quota', () => edit(list, NEW), { class: 'primary' });
    const actions = quota => html.div({ class: 'row' },
      action('Edit', visible(quota.prefix), () => edit(list, quota)), action('Remove', visible(quota.prefix), () => remove(list, quota)));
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

/** Changes only the quotas that the user has seen. After any other change, the node refuses. */
const change = ({ number }, method, prefix, body) => request(`quotas/${encodeURIComponent(prefix)}`, {
  method,
  body: body && JSON.stringify(body),
  headers: { 'Flotilla-As-Of': number, ...body && { 'Content-Type': 'application/json' } },
});

function edit(list, { prefix, limit }) {
  const power = limit.bytes ? UNITS.findLastIndex((_, i) => limit.bytes % 1024 ** i === 0) : UNITS.indexOf('GiB');
  const save = values => {
    if (!prefix && list.quotas.some(each => each.prefix === values.prefix)) throw new Error('This prefix already has a quota.');
    if (!values.size && !values.keys) throw new Error('Give a size, a number of keys, or both.');
    return change(list, 'PUT', prefix || values.prefix, {
      bytes: values.size ? Math.floor(values.size * 1024 ** UNITS.indexOf(values.unit)) : null,
      keys: values.keys ? Number(values.keys) : null,
    });
  };
  const number = (value, step) => ({ type: 'number', min: '0', step, value: value === null ? '' : String(value) });
  ask(prefix ? `Edit the quota of ${visible(prefix)}` : 'New quota', 'Save', save,
    !prefix && [field('Prefix', 'prefix', { required: true, spellcheck: 'false' }),
      note('Such as orders/, tables/web/, etcd://shop/ or s3://logs.')],
    html.div({ class: 'row' }, field('Maximum size', 'size', number(limit.bytes && limit.bytes / 1024 ** power, 'any')),
      choice('Unit', 'unit', UNITS, UNITS[power])),
    field('Maximum number of keys', 'keys', number(limit.keys, '1')), note('An empty field means no limit.'));
}

function remove(list, { prefix }) {
  ask(`Remove the quota of ${visible(prefix)}`, 'Remove the quota', () => change(list, 'DELETE', prefix),
    note('Its data stays, and can then grow without a limit.'));
}
