// Keys by prefix, like folders.

import { get, link, query } from './api.js';
import { follow } from './changes.js';
import { button, prefixSearch } from './controls.js';
import { html } from './dom.js';
import { bytes, count } from './format.js';
import { icon } from './icons.js';
import { mayRead, mayWrite, prefixLinks, readablePrefixes } from './rights.js';
import { create, valuePanel } from './value.js';
import { empty, heading, keyText, numeric, orProblem, table } from './widgets.js';

const PAGE_ITEMS = 100;
const MAX_REQUESTS = 20;

export function keys(screen) {
  const { parameters, session } = screen;
  const prefix = parameters.get('prefix') ?? readablePrefixes(session)[0];
  const [key, cursor] = [parameters.get('key'), parameters.get('cursor')];
  const changes = follow(key ? { key } : { prefix }, screen);
  const panel = valuePanel(key, screen);
  const readList = async () => listOf(await readPage(prefix, cursor), { prefix, cursor, key });
  return async () => {
    const [list, value, live] = await Promise.all([
      mayRead(session, prefix) ? orProblem(readList()) : empty('You may not read all keys with this prefix'),
      key && (mayRead(session, key) ? orProblem(panel()) : empty('You may not read this key')),
      mayRead(session, key || prefix) && orProblem(changes())]);
    const writable = mayWrite(session, prefix) ? prefix : session.write[0];
    const tools = writable !== undefined && button('New key', () => create(writable), { class: 'primary' });
    return [heading('h1', { title: 'Keys', about: 'A slash in a key works like a folder.', tools }),
      html.div({ class: 'columns' },
        html.section({ class: 'card stack' }, prefixSearch('keys', prefix), prefixLinks(session, 'keys'),
          pathTo(prefix, session), list),
        html.div({ class: key ? 'stack chosen' : 'stack' }, value, live))];
  };
}

/** Each folder above the prefix, as a link if the user may read it. */
function pathTo(prefix, session) {
  const names = prefix.match(/[^/]*\/|[^/]+/g) ?? [];
  const step = (text, start) =>
    html.li(start !== prefix && mayRead(session, start) ? html.a({ href: link('keys', { prefix: start }) }, text) : text);
  return html.ol({ class: 'path', 'aria-label': 'Folders' }, step('All keys', ''),
    names.map((name, i) => step(keyText(name), names.slice(0, i + 1).join(''))));
}

function listOf(page, { prefix, cursor, key }) {
  const entry = (picture, text, target) => html.a(
    { class: 'labelled', href: link('keys', target), 'aria-current': text === key && 'true' },
    icon(picture), keyText(text));
  const row = item => item.prefix
    ? [entry('folder', item.prefix, { prefix: item.prefix }), null, null]
    : [entry('file', item.key, { prefix, cursor, key: item.key }), bytes(item.length), count(item.version)];
  return [table(['Key', numeric('Size'), numeric('Version')], page.items.map(row), empty('No keys with this prefix')),
    page.cursor && html.p(html.a({ href: link('keys', { prefix, cursor: page.cursor }) }, 'Next page'))];
}

/** A page of the API ends where another group's keys begin, and both groups may list the same folder. */
async function readPage(prefix, cursor) {
  const items = new Map();
  let requests = 0;
  do {
    const limit = PAGE_ITEMS - items.size;
    const page = await get(`kv?${query({ prefix, cursor, delimiter: '/', values: 'none', limit })}`);
    page.items.forEach(item => items.set(item.key ?? item.prefix, item));
    cursor = page.cursor;
  } while (cursor && items.size < PAGE_ITEMS && ++requests < MAX_REQUESTS);
  return { items: [...items.values()], cursor };
}
