// Shows and changes one key. Other screens use its views and its editor for their values.

import { get, link, query, request, unlessMissing } from './api.js';
import { deleting, explainExisting, overwriting, unlessChanged } from './conflict.js';
import { button, field } from './controls.js';
import { ask } from './dialog.js';
import { html } from './dom.js';
import { bytes, fromHex, hexOf, indented, isJson, lineEndsOf, textOf, visible } from './format.js';
import { timeLeft } from './leases.js';
import { mayWrite } from './rights.js';
import { badge, card, empty, facts, keyText, note } from './widgets.js';

export const SHOWN_LENGTH = 16 * 1024;
const EDITED_BYTES = 256 * 1024;

/**
 * @typedef {{ value: Uint8Array, text: ?string, tag: unknown, version?: string }} Stored the tag changes with each write
 * @typedef {{ noun: string, read: (name: string) => Promise<?Stored>,
 *     write: (name: string, current: ?Stored, value: Uint8Array) => Promise, ifGone?: string }} Store
 *     `write` fails with 412 unless `current` is stored
 */

/** @type {(collection: 'kv' | 'registers', name: string) => string} */
export function pathIn(collection, name) {
  if (name === '.' || name === '..') {
    throw Object.assign(new Error('A browser cannot address the names . and .., so use the command line.'), { status: 400 });
  }
  return `${collection}/${encodeURIComponent(name)}`;
}

const pathOf = key => pathIn('kv', key);
const read = key => readValue(pathOf(key));

/** Returns null if there is no value. */
export async function readValue(path) {
  const response = await request(path).catch(unlessMissing);
  if (!response) return null;
  const value = new Uint8Array(await response.arrayBuffer());
  const { headers } = response;
  const version = headers.get('Flotilla-Version');
  return { value, text: textOf(value), tag: headers.get('ETag') ?? version, version };
}

/** Writes only if the key is still as the user has seen it. Without a TTL, the key keeps its lease. */
const write = (key, seen, body, ttl) => request(`${pathOf(key)}?${query(ttl ? { ttl } : { lease: 'keep' })}`,
  { method: 'PUT', body, headers: seen ? { 'If-Match': seen.tag } : { 'If-None-Match': '*' } });

const KEYS = { noun: 'key', read, write, ifGone: 'Create it without a TTL' };

/** @type {(store: Store, name: string) => import('./conflict.js').Subject<Stored>} */
export const valueIn = (store, name) => ({
  noun: store.noun,
  read: () => store.read(name),
  identify: ({ tag }) => tag,
  describe: stored => [`Another client has written ${stored.version ? `version ${stored.version}` : 'a new version'}:`,
    preview(stored, viewsOf(stored)[0])],
});

/** Returns a function of the possible views. It returns the chosen view, and the buttons that choose another. */
export function viewChooser(refresh) {
  let chosen;
  const choose = view => {
    chosen = view;
    refresh();
  };
  return views => {
    const view = views.includes(chosen) ? chosen : views[0];
    return { view, tools: views.map(each => button(each, () => choose(each), { class: 'minor', 'aria-pressed': `${each === view}` })) };
  };
}

/** Returns a function that returns the panel. It fetches the value only after a change. */
export function valuePanel(key, { session, refresh }) {
  const chooseView = viewChooser(refresh);
  let stored;
  return async () => {
    const { items } = await get(`kv?${query({ prefix: key, limit: 1, values: 'none' })}`);
    const listed = items.find(item => item.key === key);
    stored = listed && (stored?.tag === `"${listed.revision}"` ? stored : await read(key));
    const seen = stored;
    if (!seen) return card({ title: keyText(key) }, empty('This key does not exist'));
    const left = listed.lease ? await timeLeft(listed.lease) : 'permanent';
    const { view, tools } = chooseView(viewsOf(seen));
    return card({ title: keyText(key), tools },
      facts({ Version: seen.version, Size: bytes(seen.value.length), 'Time left': left }), preview(seen, view),
      html.div({ class: 'row' }, mayWrite(session, key) ? writeButtons(key, seen, view) : badge('quiet', 'read only'),
        html.a({ href: `/v1/${pathOf(key)}`, download: 'value' }, 'Download')));
  };
}

const writeButtons = (key, seen, view) =>
  [editButton(KEYS, key, seen, view), button('Set TTL', () => setTtl(key, seen)), button('Delete', () => remove(key, seen))];

/** @type {(store: Store, name: string, seen: Stored, view: string) => HTMLElement} */
export const editButton = (store, name, seen, view) => seen.value.length <= EDITED_BYTES
  ? button('Edit', () => edit(store, name, seen, view === 'Hex')) : note('Too large to edit here.');

export function viewsOf({ text }) {
  if (text === null) return ['Hex'];
  return isJson(text) ? ['JSON', 'Text', 'Hex'] : ['Text', 'Hex'];
}

/** `isCut` says that the value is only the beginning of a larger one. */
export function preview({ value, text }, view, isCut = false) {
  const whole = view === 'Hex' ? value : text;
  const format = { Hex: hexOf, JSON: indented, Text: String }[view];
  return [html.pre({ class: view === 'Hex' && 'hex', tabindex: 0 }, format(whole.slice(0, SHOWN_LENGTH))),
    view === 'Text' && text.includes('\r') && note(`Line ends: ${lineEndsOf(text)}`),
    (isCut || whole.length > SHOWN_LENGTH) && note('Only the beginning is shown.')];
}

export const valueField = (label, text) =>
  html.label(label, html.textarea({ name: 'value', rows: 8, spellcheck: 'false' }, text));

export function create(prefix) {
  const save = async ({ key, value, ttl }) => {
    await write(key, null, value, ttl).catch(explainExisting('key'));
    location.hash = link('keys', { prefix, key });
  };
  ask('New key', 'Create', save, field('Key', 'key', { value: prefix, required: true }), valueField('Value', ''),
    field('TTL, such as 30s or 2h (optional)', 'ttl'));
}

function edit(store, name, seen, wantsHex) {
  // A text field turns each line end into LF. So CRLF is restored, and mixed line ends survive only in hex.
  const lineEnds = lineEndsOf(seen.text ?? '');
  const isHex = wantsHex || lineEnds === 'mixed';
  const bytesOf = text =>
    isHex ? fromHex(text) : new TextEncoder().encode(text.replace(/\r?\n/g, lineEnds === 'CRLF' ? '\r\n' : '\n'));
  const save = unlessChanged(valueIn(store, name), seen, {
    ...overwriting((current, { value }) => store.write(name, current, bytesOf(value)), store.ifGone),
    isDone: (current, { value }) => current !== null && hexOf(current.value) === hexOf(bytesOf(value)),
  });
  ask(`Edit ${visible(name)}`, 'Save', save,
    isHex ? valueField('Your value, in hexadecimal', hexOf(seen.value)) : valueField('Your value', seen.text));
}

function setTtl(key, seen) {
  const change = { apply: (current, { ttl }) => write(key, current, current.value, ttl), anyway: 'Set it anyway' };
  ask(`Set a TTL for ${visible(key)}`, 'Set', unlessChanged(valueIn(KEYS, key), seen, change),
    note('The key is deleted after this time. If it has a lease, it is detached from that lease.'),
    field('TTL, such as 30s or 2h', 'ttl', { required: true }));
}

function remove(key, seen) {
  const change = deleting(({ tag }) => request(pathOf(key), { method: 'DELETE', headers: { 'If-Match': tag } }));
  ask(`Delete ${visible(key)}`, 'Delete', unlessChanged(valueIn(KEYS, key), seen, change),
    note(`Its value of ${bytes(seen.value.length)} cannot be restored.`));
}
