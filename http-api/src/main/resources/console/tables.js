// The list of tables. With the parameter `table`, the rows of one.

import { get, link, send, unlessMissing } from './api.js';
import { deleting, explainExisting, unlessChanged } from './conflict.js';
import { action, button, field } from './controls.js';
import { ask } from './dialog.js';
import { html } from './dom.js';
import { listFilter } from './filter.js';
import { mayRead, mayWrite, namedTables } from './rights.js';
import { rows, rulesOf } from './rows.js';
import { ACTIONS, badge, empty, heading, long, marked, note, table } from './widgets.js';

const EXAMPLE = 'flotilla tables create web --family page:versions=3';

export function tables(screen) {
  const { parameters, session, refresh } = screen;
  if (parameters.get('table')) return rows(screen);
  const mayCreate = mayWrite(session, 'tables/') || namedTables(session).some(name => mayWrite(session, `tables/${name}/`));
  const filter = listFilter(({ name, families }) => [name, ...Object.keys(families)], refresh);
  return async () => {
    const list = filter(await readTables(session));
    return [heading('h1', { title: 'Tables', about: 'Rows with column families and versions.',
      tools: mayCreate && button('New table', create, { class: 'primary' }) }),
    html.section({ class: 'card stack' }, list.field,
      table(['Table', long('Families'), ACTIONS], list.matches.map(each => tableRow(each, session)),
        list.noMatch ?? empty('No tables yet', ['Try ', html.code(EXAMPLE)])))];
  };
}

const find = name => get(`tables/${encodeURIComponent(name)}`).catch(unlessMissing);

/** The whole list needs the permission for all tables. */
const readTables = async session => mayRead(session, 'tables/') ? (await get('tables')).tables
  : (await Promise.all(namedTables(session).map(find))).filter(Boolean);

const tableRow = ({ name, state, families, incarnation }, session) => [
  state === 'dropping' ? [marked('key', name), ' ', badge('warning', state)]
    : html.a({ class: 'key', href: link('tables', { table: name }) }, name),
  Object.entries(families).map(([family, rules]) => html.p(marked('key', family), marked('quiet', ` ${rulesOf(rules)}`))),
  mayWrite(session, `tables/${name}/`) && action('Drop', name, () => drop(name, incarnation))];

function create() {
  const save = async ({ name, families, versions, maxAge }) => {
    const rules = { versions: Number(versions), ...maxAge && { maxAge } };
    // The request would change the rules of an existing table, and stricter ones delete versions.
    if (await find(name)) throw new Error(`The table ${name} already exists.`);
    const named = Object.fromEntries(families.split(/[\s,]+/).filter(Boolean).map(family => [family, rules]));
    await send('PUT', `tables/${encodeURIComponent(name)}`, { families: named }, { 'Flotilla-Revision': 0 })
      .catch(explainExisting(`table ${name}`));
    location.hash = link('tables', { table: name });
  };
  ask('New table', 'Create', save,
    field('Name (a-z, 0-9, _ and -)', 'name', { required: true, pattern: '[a-z0-9_\\-]{1,64}' }),
    field('Families, such as page, stats', 'families', { required: true }),
    field('Versions to keep per column', 'versions', { type: 'number', value: 1, min: 1, max: 1000, required: true }),
    field('Maximum age of a version, such as 30d (optional)', 'maxAge'),
    note('The command line can give each family its own rules.'));
}

/** Drops the table that the list has shown, and no later one with its name. */
function drop(name, incarnation) {
  const subject = {
    noun: 'table',
    read: () => find(name),
    identify: each => each.incarnation,
    describe: () => [`Another client has dropped ${name}, and created a new table with this name.`],
  };
  const dropAll = async current => {
    const { status } = await send('DELETE', `tables/${name}`, undefined, { 'Flotilla-Incarnation': current.incarnation });
    if (status === 202) await dropAll(current).catch(unlessMissing);
  };
  ask(`Drop ${name}`, 'Drop the table', unlessChanged(subject, { incarnation }, deleting(dropAll, 'Drop the new table')),
    note('All its rows are deleted, and cannot be restored.'));
}
