// The rows of one table, and the versions of one row.

import { get, link, query, send, unlessMissing } from './api.js';
import { action, button, field, prefixSearch } from './controls.js';
import { ask } from './dialog.js';
import { html } from './dom.js';
import { bytes, hexOf, plural, textOf, visible } from './format.js';
import { mayWrite } from './rights.js';
import { valueField } from './value.js';
import { ACTIONS, card, empty, facts, heading, keyText, long, marked, note, orProblem, table } from './widgets.js';

const PAGE_ROWS = 50;
const MAX_REQUESTS = 20;
const MAX_VERSIONS = 1000;
const SHOWN_CELLS = 200;
const SHOWN_BYTES = 16;
const LISTED_COLUMNS = 5;
const LISTED_CHARACTERS = 60;

export const rulesOf = ({ versions, maxAge }) => `${plural(versions, 'version')}${maxAge ? `, for ${maxAge}` : ''}`;

export function rows({ parameters, session }) {
  const [name, prefix, cursor, row] = ['table', 'prefix', 'cursor', 'row'].map(each => parameters.get(each) || null);
  const place = { table: name, prefix, cursor };
  const isWritable = mayWrite(session, `tables/${name}/`);
  return async () => {
    const [{ families }, list, cells] = await Promise.all([get(`tables/${encodeURIComponent(name)}`),
      orProblem(listOf(place, row)), row && orProblem(cellsOf(name, row, isWritable))]);
    const names = Object.keys(families);
    const tools = [html.a({ href: '#tables' }, 'All tables'),
      isWritable && button('Set a cell', () => set(place, row, `${names[0]}:`), { class: 'primary' })];
    return [heading('h1', { title: `Table ${name}`, tools }),
      html.section({ class: 'card' }, facts(Object.fromEntries(names.map(each => [`Family ${each}`, rulesOf(families[each])])))),
      cells, // Above the list, because the list needs the full width for its columns.
      html.section({ class: 'card stack' }, prefixSearch('tables', prefix ?? '', { table: name }), list)];
  };
}

const rowsPath = name => `tables/${encodeURIComponent(name)}/rows`;

function rowPath(name, row) {
  if (row === '.' || row === '..') {
    throw Object.assign(new Error('A browser cannot address the rows . and .., so use the command line.'), { status: 400 });
  }
  return `${rowsPath(name)}/${encodeURIComponent(row)}`;
}

/** A page of the API may be empty, or have only a part of a row. */
async function readPage({ table: name, prefix, cursor }) {
  const found = new Map();
  let requests = 0;
  do {
    const page = await get(`${rowsPath(name)}?${query({ prefix, cursor, limit: PAGE_ROWS })}`);
    page.rows.forEach(({ row, cells }) => found.set(row, new Map(cells.map(cell => [cell.column, cell.value]))));
    cursor = page.cursor;
  } while (cursor && found.size === 0 && ++requests < MAX_REQUESTS);
  return { found, cursor };
}

/** The columns that most rows have, in the order of their names. */
function commonColumns(found, limit) {
  const uses = Map.groupBy([...found.values()].flatMap(values => [...values.keys()]), column => column);
  return [...uses].sort(([, a], [, b]) => b.length - a.length).slice(0, limit).map(([column]) => column).sort();
}

const shortened = text => text.length > LISTED_CHARACTERS ? `${text.slice(0, LISTED_CHARACTERS)}…` : text;

async function listOf(place, chosen) {
  const { found, cursor } = await readPage(place);
  const columns = commonColumns(found, LISTED_COLUMNS);
  const othersOf = values => values.size - columns.filter(column => values.has(column)).length;
  const hasOthers = [...found.values()].some(othersOf);
  const line = ([row, values]) => [
    html.a({ href: link('tables', { ...place, row }), 'aria-current': row === chosen && 'true' }, keyText(row)),
    ...columns.map(column => values.has(column) && valueOf(values.get(column), shortened)),
    ...hasOthers ? [othersOf(values) > 0 && marked('quiet', plural(othersOf(values), 'column'))] : []];
  const titles = ['Row', ...columns.map(column => ({ title: visible(shortened(column)), kind: 'value' })),
    ...hasOthers ? ['More'] : []];
  return [table(titles, [...found].map(line), empty(place.prefix ? 'No rows with this prefix' : 'No rows')),
    cursor && html.p(html.a({ href: link('tables', { ...place, cursor }) }, 'Next page'))];
}

async function cellsOf(name, row, isWritable) {
  const found = await get(`${rowPath(name, row)}?${query({ versions: MAX_VERSIONS })}`).catch(unlessMissing);
  if (!found) return card({ title: keyText(row) }, empty('This row has no cells'));
  const line = ({ column, timestamp, value }) => [keyText(column), timeOf(timestamp), valueOf(value),
    isWritable && action('Delete', `${visible(column)} at ${timestamp}`, () => remove(name, row, column, timestamp))];
  const removeRow = () => ask(`Delete ${visible(row)}`, 'Delete the row', () => send('DELETE', rowPath(name, row)),
    note('All its columns are deleted with all their versions, and cannot be restored.'));
  return card({ title: keyText(row), tools: isWritable && action('Delete row', visible(row), removeRow) },
    table(['Column', 'Version', long('Value'), ACTIONS], found.cells.slice(0, SHOWN_CELLS).map(line)),
    (found.cursor || found.cells.length > SHOWN_CELLS) && note('Only the first cells are shown.'));
}

const timeOf = micros => html.span({ title: `Timestamp ${micros}` },
  new Date(micros / 1000).toLocaleString('en-GB', { dateStyle: 'medium', timeStyle: 'medium' }));

function valueOf(base64, cut = String) {
  const value = Uint8Array.from(atob(base64), character => character.charCodeAt(0));
  const text = textOf(value);
  return text ? keyText(cut(text))
    : [marked('key', hexOf(value.slice(0, SHOWN_BYTES))), marked('quiet', `(${bytes(value.length)})`)];
}

const base64Of = text => btoa(Array.from(new TextEncoder().encode(text), byte => String.fromCharCode(byte)).join(''));

function set(place, chosenRow, firstColumn) {
  const save = async ({ row, column, value }) => {
    await send('POST', rowPath(place.table, row), { ops: [{ op: 'set', column, value: base64Of(value) }] });
    location.hash = link('tables', { ...place, row });
  };
  ask('Set a cell', 'Set', save, field('Row', 'row', { value: chosenRow ?? '', required: true }),
    field('Column, as FAMILY:QUALIFIER', 'column', { value: firstColumn, required: true }), valueField('Value', ''));
}

/** Names the version that the user has seen, so that a newer one stays. */
function remove(name, row, column, timestamp) {
  const to = timestamp < 2 ** 53 ? timestamp + 1 : undefined;
  ask(`Delete a version of ${visible(column)}`, 'Delete the version',
    () => send('POST', rowPath(name, row), { ops: [{ op: 'delete', column, from: timestamp, to }] }),
    note('It cannot be restored. The other versions of the column stay.'));
}
