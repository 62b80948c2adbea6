// Registers: their names and acceptors. With the parameter `name`, also the value of one.

import { get, link, request } from './api.js';
import { deleting, explainExisting, unlessChanged } from './conflict.js';
import { button, field, prefixSearch } from './controls.js';
import { ask } from './dialog.js';
import { html } from './dom.js';
import { byNumber, bytes, count, visible } from './format.js';
import { mayRead, mayWrite } from './rights.js';
import { editButton, pathIn, preview, readValue, valueField, valueIn, viewsOf } from './value.js';
import { badge, card, empty, facts, heading, keyText, note, orProblem, table } from './widgets.js';

const MAX_NAMES = 100;
const ABSENT = { version: 0 };
const EXAMPLE = 'flotilla register put active-site east';

const read = name => readValue(pathIn('registers', name));
/** Changes a register only if it has the version that the user has seen. */
const change = (name, { version }, options) => request(`${pathIn('registers', name)}?version=${version}`, options);
const write = (name, seen, body) => change(name, seen ?? ABSENT, { method: 'PUT', body });

const REGISTERS = { noun: 'register', read, write };

export function registers({ parameters, session }) {
  const [prefix, name] = [parameters.get('prefix') ?? '', parameters.get('name')];
  const writable = mayWrite(session, prefix) ? prefix : session.write[0];
  return async () => {
    const [list, value] = await Promise.all([
      orProblem(get('registers').then(all => [acceptorsOf(all), namesOf(all, prefix, name)])),
      name && (mayRead(session, name) ? orProblem(panel(name, session)) : empty('You may not read this register'))]);
    const tools = writable !== undefined && button('New register', () => create(writable), { class: 'primary' });
    return [heading('h1', { title: 'Registers', about: 'Small values with leaderless replication, separate from the key-value store.', tools }),
      html.div({ class: 'columns' }, html.section({ class: 'card stack' }, list),
        value && html.div({ class: 'stack chosen' }, value))];
  };
}

const acceptorsOf = ({ acceptors, epoch }) => [
  facts({ Acceptors: acceptors.toSorted(byNumber).join(', ') || 'none yet', Epoch: count(epoch) }),
  acceptors.length > 1 && note(`A request needs ${Math.floor(acceptors.length / 2) + 1} of these nodes.`)];

function namesOf({ names }, prefix, chosen) {
  const found = names.filter(name => name.startsWith(prefix));
  const row = name =>
    [html.a({ href: link('registers', { prefix, name }), 'aria-current': name === chosen && 'true' }, keyText(name))];
  const ifEmpty = prefix ? empty('No registers with this prefix') : empty('No registers yet', ['Try ', html.code(EXAMPLE)]);
  return [prefixSearch('registers', prefix), table(['Name'], found.slice(0, MAX_NAMES).map(row), ifEmpty),
    found.length > MAX_NAMES && note(`Showing the first ${MAX_NAMES} of ${count(found.length)}. Search by prefix for the others.`)];
}

async function panel(name, session) {
  const seen = await read(name);
  if (!seen) return card({ title: keyText(name) }, empty('This register does not exist'));
  const [view] = viewsOf(seen);
  const buttons = [editButton(REGISTERS, name, seen, view), button('Delete', () => remove(name, seen))];
  return card({ title: keyText(name) }, facts({ Version: seen.version, Size: bytes(seen.value.length) }),
    preview(seen, view), html.div({ class: 'row' }, mayWrite(session, name) ? buttons : badge('quiet', 'read only')));
}

function create(prefix) {
  const save = async ({ name, value }) => {
    await write(name, ABSENT, value).catch(explainExisting('register'));
    location.hash = link('registers', { prefix, name });
  };
  ask('New register', 'Create', save, field('Name', 'name', { value: prefix, required: true }),
    valueField('Value, at most 1 KiB', ''));
}

function remove(name, seen) {
  const deletion = deleting(current => change(name, current, { method: 'DELETE' }));
  ask(`Delete ${visible(name)}`, 'Delete', unlessChanged(valueIn(REGISTERS, name), seen, deletion),
    note('Its value cannot be restored.'));
}
