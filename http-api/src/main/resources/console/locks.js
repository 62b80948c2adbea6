// Who holds which lock, and which transactions keep keys locked.

import { get, homePrefix, link, query } from './api.js';
import { field, form, html, marked, note, orProblem, table } from './dom.js';
import { seconds, some, textOf, visible } from './format.js';

/** The time left of each shown holder costs a request. */
const MAX_LOCKS = 20;
const MAX_HOLDERS = 3;

export function locks({ parameters, session }) {
  const prefix = parameters.get('prefix') ?? homePrefix(session);
  return async () => {
    const [held, undecided] = await Promise.all([lockTable(prefix, parameters.get('cursor')), transactionTable()].map(orProblem));
    return [html.h1('Locks'),
      form(values => location.hash = link('locks', values), html.div({ class: 'row' }, field('Prefix', 'prefix', { value: prefix }), html.button('Find'))),
      html.div(held), html.h2('Undecided transactions'), undecided];
  };
}

async function lockTable(prefix, cursor) {
  const page = await get(`locks?${query({ prefix, cursor, limit: MAX_LOCKS })}`);
  const rows = await Promise.all(page.items.map(async lock => [marked('key', visible(lock.name)), `${lock.holders.length} of ${lock.permits}`,
    await Promise.all(lock.holders.slice(0, MAX_HOLDERS).map(holderLine)), lock.waiting ? `${lock.waiting}: ${some(lock.queue.map(nameOf))}` : 'empty']));
  return [table(['Lock', 'Permits taken', 'First holders', 'Queue'], rows, 'No lock is held.'),
    page.cursor && note(html.a({ href: link('locks', { prefix, cursor: page.cursor }) }, 'Next page'))];
}

const nameOf = ({ value, lease }) => visible(textOf(Uint8Array.from(atob(value), character => character.charCodeAt(0))) || `lease …${lease.slice(-6)}`);

async function holderLine(holder) {
  const left = await get(`leases/${holder.lease}`).then(lease => seconds(lease.left), () => 'unknown');
  return html.p(`${nameOf(holder)}, token ${holder.token}, time left: ${left}`);
}

async function transactionTable() {
  const { transactions, silentGroups } = await get('transactions');
  return [table(['Transaction', 'Age', 'Keys', 'Waits for'], transactions.map(({ id, ageMillis, keys, waitingFor }) =>
    [id, seconds(`${ageMillis}ms`), marked('key', some(keys.map(visible))), some(waitingFor)]), 'None.'),
  silentGroups.length > 0 && html.p({ class: 'failure' }, `No answer from ${some(silentGroups)}.`)];
}
