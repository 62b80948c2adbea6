// Shows and changes one key. Other screens use its views and its editor for their values.

import { get, link, query, request, unlessMissing } from './api.js';
import { button, field } from './controls.js';
import { ask } from './dialog.js';
import { html } from './dom.js';
import { bytes, fromHex, hexOf, indented, lineEndsOf, textOf, visible } from './format.js';
import { timeLeft } from './leases.js';
import { mayWrite } from './rights.js';
import { badge, card, empty, facts, keyText, note } from './widgets.js';

export const SHOWN_LENGTH = 16 * 1024;
const EDITED_BYTES = 256 * 1024;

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
  return { value, text: textOf(value), tag: headers.get('ETag'), version: headers.get('Flotilla-Version') };
}

/** Writes only if the key is still as the user has seen it. Without a TTL, the key keeps its lease. */
const write = (key, seen, body, ttl) => request(`${pathOf(key)}?${query(ttl ? { ttl } : { lease: 'keep' })}`,
  { method: 'PUT', body, headers: seen ? { 'If-Match': seen.tag } : { 'If-None-Match': '*' } });

const KEYS = { read, write, ifGone: 'The key has expired or was deleted. Save again to create it as a permanent key.' };

/** Returns a function that returns the panel. It fetches the value only after a change. */
export function valuePanel(key, { session, refresh }) {
  let stored;
  let chosenView;
  const viewButton = (view, isShown) => button(view, () => {
    chosenView = view;
    refresh();
  }, { class: 'minor', 'aria-pressed': `${isShown}` });
  return async () => {
    const { items } = await get(`kv?${query({ prefix: key, limit: 1, values: 'none' })}`);
    const listed = items.find(item => item.key === key);
    stored = listed && (stored?.tag === `"${listed.revision}"` ? stored : await read(key));
    const seen = stored;
    if (!seen) return card({ title: keyText(key) }, empty('This key does not exist'));
    const left = listed.lease ? await timeLeft(listed.lease) : 'permanent';
    const views = viewsOf(seen);
    const view = views.includes(chosenView) ? chosenView : views[0];
    return card({ title: keyText(key), tools: views.map(each => viewButton(each, each === view)) },
      facts({ Version: seen.version, Size: bytes(seen.value.length), 'Time left': left }), preview(seen, view),
      html.div({ class: 'row' }, mayWrite(session, key) ? writeButtons(key, seen, view) : badge('quiet', 'read only'),
        html.a({ href: `/v1/${pathOf(key)}`, download: 'value' }, 'Download')));
  };
}

const writeButtons = (key, seen, view) => [
  seen.value.length <= EDITED_BYTES
    ? button('Edit', () => edit(KEYS, key, seen, view === 'Hex')) : note('Too large to edit here.'),
  button('Set TTL', () => setTtl(key, seen)), button('Delete', () => remove(key, seen))];

export function viewsOf({ text }) {
  if (text === null) return ['Hex'];
  return /^\s*(\{\s*"|\[\s*["{\d])/.test(text) ? ['JSON', 'Text', 'Hex'] : ['Text', 'Hex'];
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
    await write(key, null, value, ttl);
    location.hash = link('keys', { prefix, key });
  };
  ask('New key', 'Create', save, field('Key', 'key', { value: prefix, required: true }), valueField('Value', ''),
    field('TTL, such as 30s or 2h (optional)', 'ttl'));
}

/**
 * Edits the value that the user has seen. If it has changed meanwhile, the dialog shows both values.
 * @param {{ read: Function, write: Function, ifGone: string }} store `write` fails with 412 after such a change
 */
export function edit(store, name, seen, wantsHex) {
  // A text field turns each line end into LF. So CRLF is restored, and mixed line ends survive only in hex.
  const lineEnds = lineEndsOf(seen.text ?? '');
  const isHex = wantsHex || lineEnds === 'mixed';
  const bytesOf = text => isHex ? fromHex(text) : text.replace(/\r?\n/g, lineEnds === 'CRLF' ? '\r\n' : '\n');
  const save = ({ value }) => store.write(name, seen, bytesOf(value)).catch(async error => {
    if (error.status !== 412) throw error;
    seen = await store.read(name);
    const message = seen ? 'Another client has written the value below. Save again to overwrite it.' : store.ifGone;
    throw Object.assign(new Error(message), { content: seen && preview(seen, viewsOf(seen)[0]) });
  });
  ask(`Edit ${visible(name)}`, 'Save', save,
    isHex ? valueField('Your value, in hexadecimal', hexOf(seen.value)) : valueField('Your value', seen.text));
}

function setTtl(key, seen) {
  ask(`Set a TTL for ${visible(key)}`, 'Set', ({ ttl }) => write(key, seen, seen.value, ttl),
    note('If the key has a lease, it is detached from that lease.'),
    field('Delete the key after this time, such as 30s or 2h', 'ttl', { required: true }));
}

function remove(key, seen) {
  ask(`Delete ${visible(key)}`, 'Delete',
    () => request(pathOf(key), { method: 'DELETE', headers: { 'If-Match': seen.tag } }),
    note(`Its value of ${bytes(seen.value.length)} cannot be restored.`));
}
