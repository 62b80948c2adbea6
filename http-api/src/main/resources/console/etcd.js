// The service for etcd's clients: how they connect to it, and their keys.

import { get, link, query, request, unlessMissing } from './api.js';
import { field, form, orderChoice } from './controls.js';
import { html } from './dom.js';
import { bytes, count, textOf } from './format.js';
import { paced } from './paced.js';
import { preview, viewChooser, viewsOf } from './value.js';
import { card, empty, facts, figures, heading, keyText, marked, note, notice, numeric, orProblem, table } from './widgets.js';

const PAGE_ITEMS = 100;
/** The API lists keys by name, so the console sorts them. */
const SORTED_ITEMS = 1000;
const MAX_SORTED_PAGES = 50;

export function etcd({ parameters, refresh, signal }) {
  const place = Object.fromEntries(['prefix', 'start', 'order', 'id'].map(name => [name, parameters.get(name)]));
  const panel = place.id ? keyPanel(place.id, refresh) : async () => empty('Choose a key');
  const listToSort = paced(() => readToSort(place.prefix, place.start), signal);
  const browse = async () => {
    const [list, details] = await Promise.all([orProblem(keyList(place, listToSort)), orProblem(panel())]);
    return html.div({ class: 'columns' }, html.section({ class: 'card stack' }, prefixSearch(place),
      orderChoice('etcd', { prefix: place.prefix }, place.order), list),
      html.div({ class: place.id ? 'stack chosen' : 'stack' }, details));
  };
  const read = async () => {
    const summary = await get('etcd').catch(unlessMissing);
    if (!summary) return html.section({ class: 'card stack' }, howToTurnOn());
    return [endpointsCard(summary.members), figuresOf(summary), summary.closed ? closedNotice() : await browse()];
  };
  return async () => [heading('h1', { title: 'etcd', about: 'What etcd clients, such as Kubernetes, store in this cluster.' }),
    await orProblem(read())];
}

const figuresOf = summary => figures({
  Keys: count(summary.keys),
  Leases: count(summary.leases),
  Revision: `${summary.revision}`,
  'Compacted below': summary.compactedRevision > 0 ? `${summary.compactedRevision}` : 'never',
  'Current data': bytes(summary.liveBytes),
  'With history': bytes(summary.storedBytes),
});

function endpointsCard(members) {
  const urls = Object.values(members);
  return urls.length > 0 ? card({ title: 'Endpoints' }, html.p(marked('key', urls.join(','))))
    : html.section({ class: 'card stack' }, howToTurnOn());
}

const howToTurnOn = () => empty('The etcd port is disabled',
  ['Set ', html.code('flotilla.etcd.port = 2379'), ' on the nodes, and restart them one at a time.'],
  ['For a local cluster, run ', html.code('./flotilla down'), ' and ', html.code('./flotilla up --etcd')]);

const closedNotice = () => notice('warning', html.strong('An import or a restore is in progress'),
  html.p('No client is served until it finishes. If the command was interrupted, run it again, or run ', html.code('./flotilla etcd give-up')));

const prefixSearch = ({ prefix, order }) => form('row search', values => location.hash = link('etcd', { ...values, order }),
  field('Prefix', 'prefix', { value: prefix ?? '', spellcheck: 'false' }), html.button('Show'));

/** A page also ends after some thousand deleted keys, which a busy lock leaves until the next compaction. */
async function readToSort(prefix, next) {
  const keys = [];
  let requests = 0;
  do {
    const page = await get(`etcd/keys?${query({ prefix, start: next, limit: SORTED_ITEMS })}`);
    keys.push(...page.keys);
    next = page.next;
  } while (++requests < MAX_SORTED_PAGES && next && keys.length < SORTED_ITEMS);
  return { keys, next, requests };
}

async function keyList({ prefix, start, order, id }, listToSort) {
  const isByCreation = order === 'created';
  const page = await (isByCreation ? listToSort() : get(`etcd/keys?${query({ prefix, start, limit: PAGE_ITEMS })}`));
  if (isByCreation && page.next) {
    return empty('Too many keys to sort', `Choose a prefix with at most ${count(SORTED_ITEMS)} keys, such as the name of a lock, or compact the history.`);
  }
  const keys = isByCreation ? page.keys.toSorted((a, b) => a.createRevision - b.createRevision) : page.keys;
  const row = each => [
    html.a({ href: link('etcd', { prefix, start, order, id: each.id }), 'aria-current': each.id === id && 'true' }, keyText(each.key)),
    bytes(each.size), count(each.version)];
  return [table(['Key', numeric('Size'), numeric('Version')], keys.map(row), empty(page.next ? 'No keys on this page' : 'No keys')),
    page.next && html.p(html.a({ href: link('etcd', { prefix, start: page.next }) }, 'Next page'))];
}

/** Returns a function that returns the panel. It fetches the value only after a change. */
function keyPanel(id, refresh) {
  const valuePath = `etcd/value?${query({ id })}`;
  const chooseView = viewChooser(refresh);
  let data;
  const read = async () => {
    const key = (await get(`etcd/keys?${query({ start: id, limit: 1 })}`)).keys.find(each => each.id === id);
    if (key && data?.revision !== key.modRevision) {
      const value = new Uint8Array(await (await request(valuePath)).arrayBuffer());
      data = { revision: key.modRevision, value, text: textOf(value) };
    }
    return key;
  };
  return async () => {
    const key = await read().catch(unlessMissing);
    if (!key) return card({ title: 'Key' }, empty('This key does not exist'));
    const { view, tools } = chooseView(data.value.length > 0 ? viewsOf(data) : []);
    return card({ title: keyText(key.key), tools }, view ? preview(data, view) : note('The value is empty.'),
      facts({
        Version: count(key.version),
        'Created at revision': `${key.createRevision}`,
        'Modified at revision': `${key.modRevision}`,
        Lease: key.lease ? marked('key', key.lease) : 'none',
      }),
      view && html.p(html.a({ href: `/v1/${valuePath}`, download: 'value' }, 'Download')));
  };
}
