// Who holds which lock, and which transactions keep keys locked.

import { get, link, query } from './api.js';
import { prefixSearch } from './controls.js';
import { html } from './dom.js';
import { count, duration, fromBase64, some, someIds, textOf, visible } from './format.js';
import { timeLeft } from './leases.js';
import { mayOperate, mayRead, mayReadKeys, prefixLinks, readablePrefixes } from './rights.js';
import { card, empty, heading, keyText, long, marked, note, notice, orProblem, table } from './widgets.js';

/** The time left of each shown holder costs a request. */
const MAX_LOCKS = 20;
const MAX_HOLDERS = 3;

export function locks({ parameters, session }) {
  return async () => [heading('h1', { title: 'Locks', about: 'Who holds each lock, and who waits for it.' }),
    await Promise.all([mayReadKeys(session) && lockCard(parameters, session), mayOperate(session) && transactionCard()])];
}

async function lockCard(parameters, session) {
  const prefix = parameters.get('prefix') ?? readablePrefixes(session)[0];
  const list = mayRead(session, prefix) ? await orProblem(lockTable(prefix, parameters.get('cursor')))
    : empty('You may not read all locks with this prefix');
  return html.section({ class: 'card stack' }, prefixSearch('locks', prefix), prefixLinks(session, 'locks'), list);
}

async function lockTable(prefix, cursor) {
  const page = await get(`locks?${query({ prefix, cursor, limit: MAX_LOCKS })}`);
  const rows = await Promise.all(page.items.map(lockRow));
  return [table(['Lock', long('Permits taken'), long('First holders'), long('Queue')], rows, empty('No lock is held')),
    page.cursor && html.p(html.a({ href: link('locks', { prefix, cursor: page.cursor }) }, 'Next page'))];
}

const lockRow = async ({ name, holders, permits, waiting, queue }) => [keyText(name), `${holders.length} of ${permits}`,
  await Promise.all(holders.slice(0, MAX_HOLDERS).map(holderLine)),
  waiting ? html.p(`${count(waiting)} waiting: ${some(queue.map(nameOf))}`) : note('empty')];

function nameOf({ value, lease }) {
  const text = textOf(fromBase64(value));
  return visible(text || `lease …${lease.slice(-6)}`);
}

const holderLine = async holder =>
  html.p(nameOf(holder), marked('quiet', `, token ${holder.token}, time left: ${await timeLeft(holder.lease)}`));

const transactionCard = async () => card(
  { title: 'Undecided transactions', about: 'Their keys stay locked until they commit or abort.' },
  await orProblem(transactionTable()));

async function transactionTable() {
  const { transactions, silentGroups } = await get('transactions');
  const row = ({ id, ageMillis, keys, waitingFor }) =>
    [keyText(id), duration(ageMillis), someIds(waitingFor), marked('key', some(keys.map(visible)))];
  return [table(['Transaction', 'Age', 'Waits for', long('Keys')], transactions.map(row),
    empty('No undecided transactions')),
    silentGroups.length > 0 && notice('failure', html.p(`No response from ${someIds(silentGroups)}.`))];
}
