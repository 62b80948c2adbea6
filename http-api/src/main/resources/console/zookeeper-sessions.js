// The sessions of ZooKeeper's clients, and the ephemeral znodes of one of them.

import { get, link, query, unlessMissing } from './api.js';
import { field, form } from './controls.js';
import { html } from './dom.js';
import { count, duration } from './format.js';
import { card, empty, facts, keyText, marked, numeric, orProblem, table } from './widgets.js';
import { sessionHref, znodeLink } from './znodes.js';

const PAGE_ITEMS = 100;

/** The list begins at the id `from`, and the znodes of the chosen `session` begin at the path `start`. */
export function sessions({ parameters }) {
  const [from, session, start] = ['from', 'session', 'start'].map(name => parameters.get(name) || null);
  const linkWith = changes => link('zookeeper', { view: 'sessions', from, ...changes });
  return async () => {
    const [list, details] = await Promise.all([orProblem(sessionList(from, session, linkWith)),
      session && orProblem(sessionCard(session, start, linkWith))]);
    const search = form('row search', values => location.hash = sessionHref(values.session.trim()),
      field('Session', 'session', { placeholder: '0x1a', spellcheck: 'false' }), html.button('Open'));
    return html.div({ class: session ? 'columns' : 'stack' }, html.section({ class: 'card stack' }, search, list),
      session && html.div({ class: 'stack chosen' }, details));
  };
}

async function sessionList(from, chosen, linkWith) {
  const page = await get(`zookeeper/sessions?${query({ start: from, limit: PAGE_ITEMS })}`);
  const row = ({ id, timeoutMillis, ephemerals, firstEphemeral, address }) => [
    [html.a({ href: linkWith({ session: id }), 'aria-current': id === chosen && 'true' },
      html.span({ class: 'key', style: 'white-space: nowrap' }, id)), html.div(addressText(address))],
    ephemerals === 0 ? marked('quiet', 'none')
      : [znodeLink(firstEphemeral), ephemerals > 1 && ` and ${count(ephemerals - 1)} more`],
    duration(timeoutMillis)];
  return [table(['Session and address', 'Ephemeral znodes', numeric('Timeout')], page.sessions.map(row),
    empty(from ? 'No more sessions' : 'No sessions')),
  page.next && html.p(html.a({ href: linkWith({ from: page.next }) }, 'Next page'))];
}

function addressText(address) {
  return address ? html.span({ style: 'white-space: nowrap' }, address) : marked('quiet', 'unknown');
}

async function sessionCard(session, start, linkWith) {
  const title = ['Session ', keyText(session)];
  const found = await get(`zookeeper/sessions/${encodeURIComponent(session)}?${query({ start, limit: PAGE_ITEMS })}`)
    .catch(unlessMissing);
  if (!found) return card({ title }, empty('This session has ended, or has never existed'));
  return card({ title }, facts({ Timeout: duration(found.timeoutMillis), 'Ephemeral znodes': count(found.ephemerals),
    Address: addressText(found.address), ...(found.node && { Node: found.node }) }),
    table(['Path'], found.paths.map(path => [znodeLink(path)])),
    found.next && html.p(html.a({ href: linkWith({ session, start: found.next }) }, 'Next znodes')));
}
