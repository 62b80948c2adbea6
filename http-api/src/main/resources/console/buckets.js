// The names in the file store: the buckets, or a folder next to the details of one object.

import { get, link, query, unlessMissing } from './api.js';
import { button, field, form } from './controls.js';
import { html } from './dom.js';
import { bytes, dateAndTime } from './format.js';
import { icon } from './icons.js';
import { bucketPath, objectPanel } from './object.js';
import { filePrefixes, mayWriteFile } from './rights.js';
import { upload } from './upload.js';
import { card, empty, keyText, note, numeric, orProblem, table } from './widgets.js';

const MAX_ANCESTORS = 20;

const folderOf = key => key.slice(0, key.lastIndexOf('/') + 1);
const entry = (kind, target, name, isChosen) =>
  html.a({ class: 'labelled', href: link('files', target), 'aria-current': isChosen && 'true' }, icon(kind), keyText(name));

export const objectHref = (bucket, key) => link('files', { bucket, prefix: folderOf(key), key });

/** Returns a function that returns the content, or null if the file store is off. */
export function buckets({ parameters, session, refresh }) {
  const place = { prefix: '', ...Object.fromEntries(parameters) };
  const folder = folderOf(place.prefix);
  const panel = objectPanel(place, session, refresh);
  return async () => {
    if (!place.bucket) return get('files/buckets').then(bucketList, unlessMissing);
    const [list, details] = await Promise.all([orProblem(folderList(place, session)), place.key && orProblem(panel())]);
    const uploadButton = mayWriteFile(session, place.bucket, folder)
      && button('Upload', () => upload(place.bucket, folder), { class: 'primary' });
    return html.div({ class: details ? 'columns' : 'stack' },
      html.section({ class: 'card stack' }, html.div({ class: 'heading' }, ancestors(place), uploadButton),
        prefixSearch(place), list),
      details && html.div({ class: 'stack chosen' }, details));
  };
}

const bucketList = answer => card({ title: 'Buckets' }, table(['Bucket', 'Created'],
  answer.buckets.map(({ name, createdMillis }) => [entry('folder', { bucket: name }, name), dateAndTime(createdMillis)]),
  empty('No buckets', ['Create one with ', html.code('./flotilla files mb s3://photos')])));

const prefixSearch = ({ bucket, prefix }) => form('row search', values => location.hash = link('files', { bucket, ...values }),
  field('Prefix', 'prefix', { value: prefix, spellcheck: 'false' }), html.button('Show'));

function ancestors({ bucket, prefix }) {
  const names = prefix.split('/').slice(0, -1);
  const step = (target, text) => html.li(html.a({ href: link('files', target) }, text));
  const folders = names.map((name, i) => step({ bucket, prefix: `${names.slice(0, i + 1).join('/')}/` }, keyText(name || '/')));
  return html.ol({ class: 'path', 'aria-label': 'Ancestors' }, step({}, 'Buckets'), step({ bucket }, keyText(bucket)),
    names.length > MAX_ANCESTORS && html.li('…'), folders.slice(-MAX_ANCESTORS));
}

async function folderList({ bucket, prefix, after, key }, session) {
  if (!filePrefixes(session).some(url => `s3://${bucket}/${prefix}`.startsWith(url))) return readableParts(bucket, session);
  const page = await get(`${bucketPath(bucket)}?${query({ prefix, after })}`);
  const nameOf = whole => whole.slice(folderOf(prefix).length) || '(empty name)';
  const folderRow = folder => [entry('folder', { bucket, prefix: folder }, nameOf(folder)), '', ''];
  const objectRow = object => [entry('file', { bucket, prefix, after, key: object.key }, nameOf(object.key), object.key === key),
    bytes(object.sizeBytes), dateAndTime(object.modifiedMillis)];
  return [
    table(['Name', numeric('Size'), 'Modified'], [...page.folders.map(folderRow), ...page.objects.map(objectRow)],
      empty('No objects')),
    page.next && html.p(html.a({ href: link('files', { bucket, prefix, after: page.next }) }, 'Next page'))];
}

function readableParts(bucket, session) {
  const root = `s3://${bucket}/`;
  const prefixes = filePrefixes(session).filter(url => url.startsWith(root)).map(url => url.slice(root.length));
  return [note('You may not read all of this folder.'),
    table(['You may read'], prefixes.map(prefix => [entry('folder', { bucket, prefix }, prefix)]))];
}
