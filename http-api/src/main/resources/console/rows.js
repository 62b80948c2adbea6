// The rows of one table, and the versions of one row.

import { get, link, query, send, unlessMissing } from './api.js';
import { cellPanel, settingCell, timeOf } from './cell.js';
import { deleting, unlessChanged } from './conflict.js';
import { action, button, field, prefixSearch } from './controls.js';
import { ask } from './dialog.js';
import { html } from './dom.js';
import { bytes, fromBase64, hexOf, plural, textOf, visible } from './format.js';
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

export function rows({ parameters, session, refresh }) {
  const [name, prefix, cursor, row, column, timestamp] =
    ['table', 'prefix', 'cursor', 'row', 'column', 'timestamp'].map(each => parameters.get(each) || null);
  const place = { table: name, prefix, cursor };
  const isWritable = mayWrite(session, `tables/${name}/`);
  const panel = cellPanel({ column, timestamp }, isWritable, refresh);
  const readChosen = async () => {
    const found = await readRow(name, row);
    return [found && column && panel(rowPath(name, row), found.cells), cellsOf(place, row, found, isWritable)];
  };
  return async () => {
    const [{ families }, list, cells] = await Promise.all([get(`tables/${encodeURIComponent(name)}`),
      orProblem(listOf(place, row)), row && orProblem(readChosen())]);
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

const readRow = (name, row) => get(`${rowPath(name, row)}?${query({ versions: MAX_VERSIONS })}`).catch(unlessMissing);
const isCut = ({ cells, cursor }) => Boolean(cursor) || cells.length > SHOWN_CELLS;
const cellLine = ({ column, timestamp, value }) => [keyText(column), timeOf(timestamp), valueOf(value)];

const cellTable = (found, columns, line) => [
  table(['Column', 'Version', long('Value'), ...columns], found.cells.slice(0, SHOWN_CELLS).map(line)),
  isCut(found) && note('Only the first cells are shown.')];

function cellsOf(place, row, found, isWritable) {
  if (!found) return card({ title: keyText(row) }, empty('This row has no cells'));
  const line = (cell, i) => {
    const { column, timestamp } = cell;
    const subject = `${visible(column)} at ${timestamp}`;
    const isNewest = found.cells[i - 1]?.column !== column;
    const open = () => location.hash = link('tables', { ...place, row, column, timestamp: isNewest ? null : timestamp });
    return [...cellLine(cell),
      [action('Open', subject, open), isWritable && action('Delete', subject, () => remove(place.table, row, cell))]];
  };
  const tools = isWritable && action('Delete row', visible(row), () => removeRow(place.table, row, found));
  return card({ title: keyText(row), tools }, cellTable(found, [ACTIONS], line));
}

function valueOf(base64, cut = String) {
  const value = fromBase64(base64);
  const text = textOf(value);
  return text ? keyText(cut(text))
    : [marked('key', hexOf(value.slice(0, SHOWN_BYTES))), marked('quiet', `(${bytes(value.length)})`)];
}

function set(place, chosenRow, firstColumn) {
  const save = values => {
    const { row, column } = values;
    return settingCell(rowPath(place.table, row), column, () => location.hash = link('tables', { ...place, row }))(values);
  };
  ask('Set a cell', 'Set', save, field('Row', 'row', { value: chosenRow ?? '', required: true }),
    field('Column, as FAMILY:QUALIFIER', 'column', { value: firstColumn, required: true }), valueField('Value', ''));
}

/** The operation that deletes one version. Other versions stay, including those that the user has not seen. */
const deletionOf = ({ column, timestamp }) =>
  ({ op: 'delete', column, from: timestamp, to: timestamp < 2 ** 53 ? timestamp + 1 : undefined });

function remove(name, row, cell) {
  ask(`Delete a version of ${visible(cell.column)}`, 'Delete the version',
    () => send('POST', rowPath(name, row), { ops: [deletionOf(cell)] }),
    note('It cannot be restored. The other versions of the column stay.'));
}

/** No condition covers a whole row. So this deletes the versions that it has compared, and a cell that arrives meanwhile stays. */
function removeRow(name, row, seen) {
  const subject = {
    noun: 'row',
    read: () => readRow(name, row),
    identify: ({ cells }) => cells,
    describe: current => ['Another client has changed the row:', cellTable(current, [], cellLine)],
  };
  const withOlder = cell => ({ ...deletionOf(cell), from: 0 });
  const change = deleting(current => isCut(current) ? send('DELETE', rowPath(name, row))
    : send('POST', rowPath(name, row), { ops: current.cells.map(withOlder) }));
  ask(`Delete ${visible(row)}`, 'Delete the row', unlessChanged(subject, seen, change),
    note('All its columns are deleted with all their versions, and cannot be restored.'),
    isCut(seen) && note('That includes the cells that are not shown, even if they have just changed.'));
}
