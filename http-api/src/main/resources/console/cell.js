// Shows and edits one cell of a table, with the views and the editor of keys.

import { get, query, send, unlessMissing } from './api.js';
import { overwriting, unlessChanged } from './conflict.js';
import { html } from './dom.js';
import { bytes, dateAndTime, fromBase64, textOf, toBase64 } from './format.js';
import { editButton, preview, valueIn, viewChooser, viewsOf } from './value.js';
import { card, empty, facts, keyText, note } from './widgets.js';

export const timeOf = micros => html.span({ title: `Timestamp ${micros}` }, dateAndTime(micros / 1000));

function storedIn(cell) {
  const value = fromBase64(cell.value);
  return { value, text: textOf(value), tag: [cell.timestamp, cell.value] };
}

/** It asks for the whole family, because the parameter `columns` cannot name a column with a comma. */
async function readNewest(rowPath, column, cursor) {
  const page = await get(`${rowPath}?${query({ columns: `${column.split(':')[0]}:*`, cursor })}`).catch(unlessMissing);
  const cell = page?.cells.find(each => each.column === column);
  if (cell) return storedIn(cell);
  return page?.cursor ? readNewest(rowPath, column, page.cursor) : null;
}

const columnsOf = rowPath => ({
  noun: 'cell',
  read: column => readNewest(rowPath, column),
  write: (column, current, value) => send('POST', rowPath, {
    if: [{ column, ...current ? { value: toBase64(current.value) } : { absent: true } }],
    ops: [{ op: 'set', column, value: toBase64(value) }],
  }),
});

/** Asks before it replaces a cell. @type {(rowPath: string, column: string, onSet: () => void) => import('./dialog.js').Work} */
export function settingCell(rowPath, column, onSet) {
  const columns = columnsOf(rowPath);
  const subject = { ...valueIn(columns, column), describe: stored => ['The cell already has a value:', preview(stored, viewsOf(stored)[0])] };
  return unlessChanged(subject, null,
    overwriting((current, { value }) => columns.write(column, current, new TextEncoder().encode(value)).then(onSet)));
}

/** Returns a function of the row's cells that returns the panel. Without a timestamp, it follows the column's newest version. */
export function cellPanel({ column, timestamp }, isWritable, refresh) {
  const chooseView = viewChooser(refresh);
  return (rowPath, cells) => {
    const versions = cells.filter(cell => cell.column === column);
    const cell = timestamp ? versions.find(each => `${each.timestamp}` === timestamp) : versions[0];
    if (!cell) return card({ title: keyText(column) }, empty('This cell does not exist'));
    const seen = storedIn(cell);
    const { view, tools } = chooseView(viewsOf(seen));
    return card({ title: keyText(column), tools },
      facts({ Version: timeOf(cell.timestamp), Size: bytes(seen.value.length) }), preview(seen, view),
      isWritable && html.div({ class: 'row' },
        cell === versions[0] ? editButton(columnsOf(rowPath), column, seen, view) : note('Only the newest version can be edited.')));
  };
}
