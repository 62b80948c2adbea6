// Users with their permissions, tokens and S3 keys.

import { asOf, get, send, unlessMissing } from './api.js';
import { deleting, overwriting, unlessChanged } from './conflict.js';
import { action, button, checkbox, field } from './controls.js';
import { ask, inform, objection } from './dialog.js';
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
    const tools = button('New user', () => edit(NO_PERMISSIONS, session), { class: 'primary' });
    return [heading('h1', { title: 'Access', about: 'Users with their permissions and credentials.', tools }),
      !list.accessControl && notice('accent', html.strong('Access control is disabled on this node'),
        html.p('Callers without a token may use all keys. To require tokens, set ', html.code('flotilla.access = on'))),
      html.section({ class: 'card stack' }, users.field,
        table(['User', long('Permissions'), long('Tokens and S3 keys'), ACTIONS],
          users.matches.map(each => userRow(each, session)), users.noMatch ?? empty('No users yet')))];
  };
}

/** A change of another user, or of this user's tokens, is no conflict. The state has the number of the list. */
const user = name => ({
  noun: 'user',
  read: async () => {
    const { names, number } = await get('access');
    const entry = names.find(each => each.name === name);
    return entry ? { ...entry, number } : null;
  },
  identify: entry => ['read', 'write', ...Object.keys(FLAGS)].map(permission => entry[permission]),
  describe: entry => [`Another administrator has changed the permissions of ${name}:`, html.div(permissionsOf(entry))],
});

async function put(name, current, permissions) {
  const list = current ?? await get('access');
  if (!current && list.names.some(each => each.name === name)) throw new Error(`The user ${name} already exists.`);
  await send('PUT', `access/${encodeURIComponent(name)}`, permissions, asOf(list.number));
}

function userRow(entry, session) {
  const { name, tokens } = entry;
  return [keyText(name), permissionsOf(entry),
    tokens.length > 0 ? tokens.map(token => tokenLine(name, token, session)) : note('none'),
    html.div({ class: 'row' }, action('Edit', name, () => edit(entry, session)),
      action('New token', `for ${name}`, () => createSecret(entry, 'tokens', 'token')),
      action('New S3 key', `for ${name}`, () => createSecret(entry, 's3-keys', 'S3 key')),
      action('Remove', name, () => remove(entry, session)))];
}

function permissionsOf(entry) {
  const flags = Object.keys(FLAGS).filter(flag => entry[flag]);
  const prefixes = ['read', 'write'].flatMap(verb =>
    entry[verb].map(prefix => html.p(marked('quiet', `${verb} `), prefix ? keyText(prefix) : 'all keys')));
  return flags.length + prefixes.length === 0 ? note('none')
    : [html.div({ class: 'row' }, flags.map(flag => badge('accent', flag))), prefixes];
}

function tokenLine(name, { id, expires, s3 }, session) {
  const end = Date.parse(expires);
  return html.div({ class: 'row credential' }, badge('quiet', s3 ? 'S3' : 'token'), keyText(id),
    expires && marked(end < Date.now() ? 'warning' : 'quiet', `${end < Date.now() ? 'expired' : 'until'} ${dateAndTime(end)}`),
    action('Revoke', id, () => revoke(name, id, session)));
}

/** It needs no condition, because the id names one token. */
function revoke(name, id, session) {
  ask(`Revoke ${id}`, 'Revoke', () => send('DELETE', `access/${name}/tokens/${id}`).catch(unlessMissing),
    note(`Clients can no longer use it to authenticate as ${name}.`),
    id === session.tokenId && notice('warning', html.p('You are logged in with this token. You will be logged out.')));
}

function edit(entry, session) {
  if ([...entry.read, ...entry.write].some(prefix => /[\r\n]/.test(prefix))) {
    return inform(`Edit ${entry.name}`, note('A prefix contains a line break, so use the command line.'));
  }
  const apply = (current, values) => {
    const prefixes = verb => [...values[`${verb}All`] ? [''] : [], ...values[verb].split(/\r?\n/).filter(Boolean)];
    const flags = Object.fromEntries(Object.keys(FLAGS).map(flag => [flag, flag in values]));
    return put(entry.name || values.name, current, { read: prefixes('read'), write: prefixes('write'), ...flags });
  };
  const work = entry.name ? unlessChanged(user(entry.name), entry, overwriting(apply)) : values => apply(null, values);
  const save = values => {
    if (entry.admin && entry.name === session.name && !values.admin) {
      throw objection('You are removing your own admin permission. Only another administrator can give it back.', null,
        { verb: 'Remove my permission', work });
    }
    return work(values);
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

/** The route takes no condition, so only the comparison before it protects. */
function createSecret(entry, collection, kind) {
  const { name } = entry;
  const apply = async (_, { expires }) => {
    const { id, token, secret } = await (await send('POST', `access/${name}/${collection}`, expires ? { expires } : {})).json();
    // With the focus on Close, a doubled Enter would discard the secret.
    inform(`The ${kind} of ${name}`, note('Copy it now. It is not shown again.'),
      html.pre({ tabindex: 0, autofocus: true }, token ?? `[default]\naws_access_key_id = ${id}\naws_secret_access_key = ${secret}`));
  };
  ask(`New ${kind} for ${name}`, 'Create', unlessChanged(user(name), entry, { apply, anyway: 'Create anyway' }),
    field('Lifetime, such as 90d (optional)', 'expires'));
}

function remove(entry, session) {
  const { name, tokens } = entry;
  const subject = {
    ...user(name),
    identify: each => [user(name).identify(each), each.tokens],
    describe: each => [`Another administrator has changed ${name}, who now has ${credentialCount(each.tokens)}:`,
      html.div(permissionsOf(each))],
  };
  const change = deleting(({ number }) => send('DELETE', `access/${name}`, undefined, asOf(number)), 'Remove anyway');
  ask(`Remove ${name}`, 'Remove the user', unlessChanged(subject, entry, change),
    note(`This also revokes ${credentialCount(tokens)}.`),
    name === session.name && notice('warning', html.p('You are logged in as this user. You will be logged out.')));
}

const credentialCount = tokens => plural(tokens.length, 'token or S3 key', 'tokens and S3 keys');
