// ZooKeeper's tree: the children of a znode, and the data, Stat and ACL of that znode or of one child.

import { get, link, query, request, unlessMissing } from './api.js';
import { field, form, orderChoice } from './controls.js';
import { html } from './dom.js';
import { bytes, count, dateAndTime, duration, textOf } from './format.js';
import { icon } from './icons.js';
import { preview, viewChooser, viewsOf } from './value.js';
import { badge, card, empty, facts, keyText, long, marked, note, numeric, orProblem, table } from './widgets.js';

const PAGE_ITEMS = 100;
const MAX_ANCESTORS = 20;
const PERMISSIONS = { c: 'create', d: 'delete', r: 'read', w: 'write', a: 'admin' };

export const znodeLink = (path, text = keyText(path)) => html.a({ href: link('zookeeper', { path }) }, text);
export const sessionHref = session => link('zookeeper', { view: 'sessions', session });

const namesIn = path => path.split('/').filter(Boolean);
const pathOf = (parent, name) => `${parent === '/' ? '' : parent}/${name}`;

/** With the parameter `child`, the list stays at the parent, so that the user can go from one leaf to the next. */
export function znodes({ parameters, refresh }) {
  const path = `/${namesIn(parameters.get('path') ?? '').join('/')}`;
  const [start, order, child] = ['start', 'order', 'child'].map(name => parameters.get(name));
  const panel = znodePanel(child ? pathOf(path, child) : path, refresh);
  return async () => {
    const [list, details] = await Promise.all([orProblem(childList({ path, start, order, child })), orProblem(panel())]);
    return html.div({ class: 'columns' },
      html.section({ class: 'card stack' }, pathSearch(path), ancestors(path, child),
        orderChoice('zookeeper', { path }, order), list),
      html.div({ class: child ? 'stack chosen' : 'stack' }, details));
  };
}

const pathSearch = path => form('row search', values => location.hash = link('zookeeper', values),
  field('Path', 'path', { value: path, spellcheck: 'false' }), html.button('Open'));

function ancestors(path, child) {
  const names = namesIn(path);
  const step = depth => {
    const text = depth === 0 ? 'Root' : keyText(names[depth - 1]);
    return html.li(depth === names.length && !child ? text : znodeLink(`/${names.slice(0, depth).join('/')}`, text));
  };
  const depths = names.map((_, i) => i + 1).slice(-MAX_ANCESTORS);
  return html.ol({ class: 'path', 'aria-label': 'Ancestors' }, step(0), names.length > MAX_ANCESTORS && html.li('…'),
    depths.map(step));
}

async function childList({ path, start, order, child }) {
  const page = await get(`zookeeper/children?${query({ path, start, order, limit: PAGE_ITEMS })}`).catch(unlessMissing);
  if (!page) return null;
  const entry = ({ name, numChildren }) => {
    const target = numChildren > 0 ? { path: pathOf(path, name) } : { path, start, order, child: name };
    return html.a({ class: 'labelled', href: link('zookeeper', target), 'aria-current': name === child && 'true' },
      icon(numChildren > 0 ? 'folder' : 'file'), keyText(name));
  };
  const row = each => [[entry(each), each.kind !== 'persistent' && [' ', kindBadge(each.kind)]],
    bytes(each.dataLength), count(each.numChildren)];
  const jump = form('row search', values => location.hash = link('zookeeper', { path, ...values }),
    field('Start at the name', 'start', { value: start ?? '', spellcheck: 'false' }), html.button('Show'));
  return [Boolean(start || page.next) && jump,
    table(['Child', numeric('Size'), numeric('Children')], page.children.map(row),
      empty(start ? 'No children from this name on' : 'No children')),
    page.next && html.p(html.a({ href: link('zookeeper', { path, start: page.next }) }, 'Next page')),
    order && page.children.length === PAGE_ITEMS && note(`At most the ${PAGE_ITEMS} oldest children are shown.`)];
}

const kindBadge = kind => badge(kind === 'persistent' ? 'quiet' : 'accent', kind === 'ttl' ? 'TTL' : kind);

/** Returns a function that returns the panel. It fetches the data only after a change. */
function znodePanel(path, refresh) {
  const dataPath = `zookeeper/data?${query({ path })}`;
  const chooseView = viewChooser(refresh);
  let data;
  const read = async () => {
    const znode = await get(`zookeeper/znode?${query({ path })}`);
    if (data?.zxid !== znode.stat.mzxid) {
      const value = new Uint8Array(await (await request(dataPath)).arrayBuffer());
      data = { zxid: znode.stat.mzxid, value, text: textOf(value) };
    }
    return znode;
  };
  return async () => {
    const znode = await read().catch(unlessMissing);
    if (!znode) return card({ title: keyText(path) }, empty('This znode does not exist'));
    const { view, tools } = chooseView(data.value.length > 0 ? viewsOf(data) : []);
    return [
      card({ title: [keyText(path), ' ', kindBadge(znode.kind)], tools },
        view ? preview(data, view) : note(znode.hasData ? 'The data is empty.' : 'The data is null.'),
        znode.ttlMillis && note(`It expires when it has no children and has not been modified for ${duration(znode.ttlMillis)}.`),
        html.div({ class: 'facts' }, znodeLink(path, 'Link to this znode'),
          view && html.a({ href: `/v1/${dataPath}`, download: 'data' }, 'Download'))),
      statCard(znode), aclCard(znode)];
  };
}

/** With the names that zkCli prints. */
function statCard({ kind, stat }) {
  const owner = marked('key', stat.ephemeralOwner);
  return card({ title: 'Stat' },
    facts({ ctime: dateAndTime(stat.ctime), mtime: dateAndTime(stat.mtime) }),
    facts({
      cZxid: marked('key', stat.czxid),
      mZxid: marked('key', stat.mzxid),
      pZxid: marked('key', stat.pzxid),
      ephemeralOwner: kind === 'ephemeral' ? html.a({ href: sessionHref(stat.ephemeralOwner) }, owner) : owner,
    }),
    facts({
      dataVersion: count(stat.version),
      cversion: count(stat.cversion),
      aclVersion: count(stat.aversion),
      dataLength: count(stat.dataLength),
      numChildren: count(stat.numChildren),
    }));
}

function aclCard({ acl, aclEntries }) {
  const row = ({ scheme, id, permissions }) =>
    [keyText(`${scheme}:${id}`), Array.from(permissions, letter => PERMISSIONS[letter]).join(', ') || 'nothing'];
  return card({ title: 'ACL' }, table(['Identity', long('May')], acl.map(row)),
    aclEntries > acl.length && note(`Only the first ${count(acl.length)} of ${count(aclEntries)} entries are shown.`));
}
