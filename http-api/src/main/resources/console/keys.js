// Keys by prefix, like folders.

import { get, homePrefix, link, query } from './api.js';
import { follow } from './changes.js';
import { button, field, form, html, note, orProblem, table } from './dom.js';
import { bytes, visible } from './format.js';
import { create, valuePanel } from './value.js';

const PAGE_ITEMS = 100;
const MAX_REQUESTS = 20;

export function keys(screen) {
  const { parameters, session } = screen;
  const prefix = parameters.get('prefix') ?? homePrefix(session);
  const [key, cursor] = [parameters.get('key'), parameters.get('cursor')];
  const changes = follow(key ? { key } : { prefix }, screen);
  const panel = valuePanel(key, screen.refresh);
  const row = item => item.prefix
    ? [html.a({ class: 'key', href: link('keys', { prefix: item.prefix }) }, visible(item.prefix)), 'folder', null]
    : [html.a({ class: 'key', href: link('keys', { prefix, cursor, key: item.key }) }, visible(item.key)), bytes(item.length), item.version];
  const listOf = page => [table(['Key', 'Size', 'Version'], page.items.map(row), 'None.'),
    page.cursor && note(html.a({ href: link('keys', { prefix, cursor: page.cursor }) }, 'Next page'))];
  return async () => {
    const [live, list, value] = await Promise.all([orProblem(changes()), orProblem(readPage(prefix, cursor).then(listOf)), key && orProblem(panel())]);
    const parent = prefix.replace(/[^/]*\/?$/, '');
    return [html.h1('Keys'),
      form(values => location.hash = link('keys', values), html.div({ class: 'row' }, field('Prefix', 'prefix', { value: prefix }), html.button('Find'),
        button('New key', () => create(prefix)), prefix !== homePrefix(session) && html.a({ href: link('keys', { prefix: parent }) }, 'One level up'))),
      html.div({ class: 'columns' }, key && html.div(value, live),
        html.section(html.h2('Keys with this prefix'), list), !key && live)];
  };
}

/** A page of the API ends where another group's keys begin, and both groups may list the same folder. */
async function readPage(prefix, cursor) {
  const items = new Map();
  let requests = 0;
  do {
    const page = await get(`kv?${query({ prefix, cursor, delimiter: '/', values: 'none', limit: PAGE_ITEMS - items.size })}`);
    page.items.forEach(item => items.set(item.key ?? item.prefix, item));
    cursor = page.cursor;
  } while (cursor && items.size < PAGE_ITEMS && ++requests < MAX_REQUESTS);
  return { items: [...items.values()], cursor };
}
