// Shows and changes one key.

import { get, link, query, request, unlessMissing } from './api.js';
import { ask, button, field, html, note } from './dom.js';
import { bytes, fromHex, hexOf, indented, seconds, textOf, visible } from './format.js';

const SHOWN_LENGTH = 16 * 1024;
const EDITED_BYTES = 256 * 1024;

function pathOf(key) {
  if (/^\.\.?$/.test(key)) throw Object.assign(new Error('A browser cannot address the keys . and .., so use the command line.'), { status: 400 });
  return `kv/${encodeURIComponent(key)}`;
}

async function read(key) {
  const response = await request(pathOf(key)).catch(unlessMissing);
  const value = response && new Uint8Array(await response.arrayBuffer());
  return response && { value, text: textOf(value), tag: response.headers.get('ETag'), version: response.headers.get('Flotilla-Version') };
}

/** Writes only if the key is still as the user has seen it. Without a TTL, the key keeps its lease. */
const write = (key, seen, body, ttl) => request(`${pathOf(key)}?${query(ttl ? { ttl } : { lease: 'keep' })}`,
  { method: 'PUT', body, headers: seen ? { 'If-Match': seen.tag } : { 'If-None-Match': '*' } });

/** Returns a function that returns the panel. It fetches the value only after a change. */
export function valuePanel(key, refresh) {
  let stored;
  let chosenView;
  return async () => {
    const listed = (await get(`kv?${query({ prefix: key, limit: 1, values: 'none' })}`)).items.find(item => item.key === key);
    stored = listed && (stored?.tag === `"${listed.revision}"` ? stored : await read(key));
    const title = html.h2({ class: 'key' }, visible(key));
    if (!stored) return html.section(title, note('This key does not exist.'));
    const seen = stored;
    const lease = listed.lease && await get(`leases/${listed.lease}`).catch(() => ({ left: 'unknown' }));
    const views = viewsOf(seen);
    const view = views.includes(chosenView) ? chosenView : views[0];
    const choose = next => {
      chosenView = next;
      refresh();
    };
    return html.section(title, note(`Version ${seen.version}, ${bytes(seen.value.length)}, ${lease ? `time left: ${seconds(lease.left)}` : 'permanent'}`),
      html.div({ class: 'row' }, views.map(each => button(each, () => choose(each), { 'aria-pressed': `${each === view}` }))), preview(seen, view),
      html.div({ class: 'row' }, seen.value.length <= EDITED_BYTES ? button('Edit', () => edit(key, seen, view === 'Hex')) : 'Too large to edit here.',
        button('Set TTL', () => setTtl(key, seen)), button('Delete', () => remove(key, seen)),
        html.a({ href: `/v1/${pathOf(key)}`, download: 'value' }, 'Download')));
  };
}

const viewsOf = ({ text }) => text === null ? ['Hex'] : /^\s*(\{\s*"|\[\s*["{\d])/.test(text) ? ['JSON', 'Text', 'Hex'] : ['Text', 'Hex'];

function preview({ value, text }, view) {
  const whole = view === 'Hex' ? value : text;
  const format = { Hex: hexOf, JSON: indented, Text: String }[view];
  return html.div(html.pre({ tabindex: 0 }, format(whole.slice(0, SHOWN_LENGTH))), whole.length > SHOWN_LENGTH && note('Only the beginning is shown.'));
}

const valueField = (label, text) => html.label(label, html.textarea({ name: 'value', rows: 8, spellcheck: 'false' }, text));

export function create(prefix) {
  ask('New key', 'Create', async ({ key, value, ttl }) => {
    await write(key, null, value, ttl);
    location.hash = link('keys', { prefix, key });
  }, field('Key', 'key', { value: prefix, required: true }), valueField('Value', ''), field('TTL, such as 30s or 2h (optional)', 'ttl'));
}

function edit(key, seen, isHex) {
  ask(`Edit ${visible(key)}`, 'Save', ({ value }) => write(key, seen, isHex ? fromHex(value) : value).catch(async error => {
    if (error.status !== 412) throw error;
    seen = await read(key);
    throw Object.assign(new Error(seen ? 'Somebody else has stored the value below. Save again to replace it.'
      : 'The key has expired or was deleted. Save again to create it as a permanent key.'),
      { content: seen && preview(seen, viewsOf(seen)[0]) });
  }), isHex ? valueField('Your value, in hexadecimal', hexOf(seen.value)) : valueField('Your value', seen.text));
}

function setTtl(key, seen) {
  ask(`Set a TTL for ${visible(key)}`, 'Set', ({ ttl }) => write(key, seen, seen.value, ttl),
    note('If the key has a lease, it leaves that lease.'), field('Delete the key after this time, such as 30s or 2h', 'ttl', { required: true }));
}

function remove(key, seen) {
  ask(`Delete ${visible(key)}`, 'Delete', () => request(pathOf(key), { method: 'DELETE', headers: { 'If-Match': seen.tag } }),
    note(`Its value of ${bytes(seen.value.length)} cannot be restored.`));
}
