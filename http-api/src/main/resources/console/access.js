// Users with their permissions, tokens and S3 keys.

import { get, request, send } from './api.js';
import { action, button, checkbox, field } from './controls.js';
import { ask, inform } from './dialog.js';
import { html } from './dom.js';
import { listFilter } from './filter.js';
import { dateAndTime, plural } from './format.js';
import { ACTIONS, badge, empty, heading, keyText, long, marked, note, notice, table } from './widgets.js';

const FLAGS = { operate: 'Operate the cluster', jobs: 'Run jobs', admin: 'Administer everything' };
const NO_PERMISSIONS = { name: '', read: [], write: [] };

export function access({ session, refresh }) {
  const filter = listFilter(({ name, read, write, tokens }) => [name, ...read, ...write, ...tokens.map(({ id }) => id)], refresh);
  return async () => {
    const list = await get('access');
    const users = filter(list.names);
    const tools = button('New user', () => edit(list, NO_PERMISSIONS), { class: 'primary' });
    return [heading('h1', { title: 'Access', about: 'Users with their permissions and credentials.', tools }),
      !list.accessControl && notice('accent', html.strong('Access control is disabled on this node'),
        html.p('Callers without a token may use all keys. To require tokens, set ', html.code('flotilla.access = on'))),
      html.section({ class: 'card stack' }, users.field,
        table(['User', long('Permissions'), long('Tokens and S3 keys'), ACTIONS],
          users.matches.map(each => userRow(list, each, session)), users.noMatch ?? empty('No users yet')))];
  };
}

/** Changes only the list that the user has seen. After any other change, the node refuses. */
const change = ({ number }, method, path, body) => request(`access/${path}`, {
  method,
  body: body && JSON.stringify(body),
  headers: { 'Flotilla-As-Of': number, ...body && { 'Content-Type': 'application/json' } },
});

function userRow(list, entry, session) {
  const { name, tokens } = entry;
  return [keyText(name), permissionsOf(entry),
    tokens.length > 0 ? tokens.map(token => tokenLine(list, name, token)) : note('none'),
    html.div({ class: 'row' }, action('Edit', name, () => edit(list, entry)),
      action('New token', `for ${name}`, () => createSecret(entry, 'tokens', 'token')),
      action('New S3 key', `for ${name}`, () => createSecret(entry, 's3-keys', 'S3 key')),
      action('Remove', name, () => remove(list, entry, session)))];
}

function permissionsOf(entry) {
  const flags = Object.keys(FLAGS).filter(flag => entry[flag]);
  const prefixes = ['read', 'write'].flatMap(verb =>
    entry[verb].map(prefix => html.p(marked('quiet', `${verb} `), prefix ? keyText(prefix) : 'all keys')));
  return flags.length + prefixes.length === 0 ? note('none')
    : [html.div({ class: 'row' }, flags.map(flag => badge('accent', flag))), prefixes];
}

function tokenLine(list, name, { id, expires, s3 }) {
  const end = Date.parse(expires);
  const revoke = () => ask(`Revoke ${id}`, 'Revoke', () => change(list, 'DELETE', `${name}/tokens/${id}`),
    note(`Clients can no longer use it to authenticate as ${name}.`));
  return html.div({ class: 'row credential' }, badge('quiet', s3 ? 'S3' : 'token'), keyText(id),
    expires && marked(end < Date.now() ? 'warning' : 'quiet', `${end < Date.now() ? 'expired' : 'until'} ${dateAndTime(end)}`),
    action('Revoke', id, revoke));
}

function edit(list, entry) {
  if ([...entry.read, ...entry.write].some(prefix => /[\r\n]/.test(prefix))) {
    return inform(`Edit ${entry.name}`, note('A prefix contains a line break, so use the command line.'));
  }
  const save = values => {
    const name = entry.name || values.name;
    if (!entry.name && list.names.some(each => each.name === name)) throw new Error(`The user ${name} already exists.`);
    const prefixes = verb => [...values[`${verb}All`] ? [''] : [], ...values[verb].split(/\r?\n/).filter(Boolean)];
    const flags = Object.fromEntries(Object.keys(FLAGS).map(flag => [flag, flag in values]));
    return change(list, 'PUT', encodeURIComponent(name), { read: prefixes('read'), write: prefixes('write'), ...flags });
  };
  const prefixFields = verb => [
    html.label(`Prefixes that the user may ${verb}, one per line`,
      html.textarea({ name: verb, rows: 3, spellcheck: 'false' }, entry[verb].filter(Boolean).join('\n'))),
    html.div({ class: 'row' }, checkbox(`May ${verb} all keys`, `${verb}All`, entry[verb].includes('')))];
  ask(entry.name ? `Edit ${entry.name}` : 'New user', 'Save', save,
    !entry.name && field('User name', 'name', { required: true, pattern: '[A-Za-z0-9][A-Za-z0-9._@\\-]{0,63}' }),
    prefixFields('read'), prefixFields('write'),
    note('For files, a prefix begins with s3://, such as s3://photos/2027/.'),
    html.div({ class: 'row' }, Object.entries(FLAGS).map(([flag, text]) => checkbox(text, flag, entry[flag]))));
}

/** The route takes no condition, so this compares the permissions first. */
function createSecret(entry, collection, kind) {
  const { name } = entry;
  const rightsOf = each => JSON.stringify({ ...each, tokens: null });
  const create = async ({ expires }) => {
    const current = (await get('access')).names.find(each => each.name === name);
    if (rightsOf(current) !== rightsOf(entry)) throw new Error(`The permissions of ${name} have changed. Check them first.`);
    const { id, token, secret } = await (await send('POST', `access/${name}/${collection}`, expires && { expires })).json();
    inform(`The ${kind} of ${name}`, note('Copy it now. It is not shown again.'),
      html.pre({ tabindex: 0 }, token ?? `[default]\naws_access_key_id = ${id}\naws_secret_access_key = ${secret}`));
  };
  ask(`New ${kind} for ${name}`, 'Create', create, field('Lifetime, such as 90d (optional)', 'expires'));
}

function remove(list, { name, tokens }, session) {
  ask(`Remove ${name}`, 'Remove the user', () => change(list, 'DELETE', name),
    note(`This also revokes ${plural(tokens.length, 'token or S3 key', 'tokens and S3 keys')}.`),
    name === session.name && notice('warning', html.p('You are logged in as this user. You will be logged out.')));
}
