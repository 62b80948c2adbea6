// Browses the file store: the bucket list, or a folder next to the details of one object.

import { get, link, query, unlessMissing } from './api.js';
import { bucketBadges, bucketNotes, bucketPath, hasVersions, readSettings, settingsReader } from './bucket-settings.js';
import { button, field, form } from './controls.js';
import { html } from './dom.js';
import { listFilter } from './filter.js';
import { bytes, count, dateAndTime } from './format.js';
import { icon } from './icons.js';
import { objectPanel } from './object.js';
import { paced } from './paced.js';
import { filePrefixes, mayWriteFile } from './rights.js';
import { upload } from './upload.js';
import { card, empty, keyText, note, numeric, orProblem, table } from './widgets.js';

const MAX_ANCESTORS = 20;
const MAX_BUCKETS = 50;
/** A search for deleted objects also scans all other versions, so it asks for the largest page. */
const SCANNED_VERSIONS = 1000;
const MAX_SCANS = 20;
const PAGE_ITEMS = 100;

const folderOf = key => key.slice(0, key.lastIndexOf('/') + 1);
const entry = (kind, target, name, isChosen) =>
  html.a({ class: 'labelled', href: link('files', target), 'aria-current': isChosen && 'true' }, icon(kind), keyText(name));

export const objectHref = (bucket, key) => link('files', { bucket, prefix: folderOf(key), key });

/** Returns a function that returns the content, or null if the file store is disabled. */
export function buckets({ parameters, session, refresh, signal }) {
  const place = { prefix: '', ...Object.fromEntries(parameters) };
  const folder = folderOf(place.prefix);
  const panel = objectPanel(place, session, refresh);
  const listDeleted = paced(() => readDeleted(place), signal);
  const listBuckets = bucketList(refresh);
  return async () => {
    if (!place.bucket) return get('files/buckets').then(listBuckets, unlessMissing);
    const settings = await readSettings(place.bucket);
    const [list, details] = await Promise.all([orProblem(folderList(place, session, listDeleted)), place.key && orProblem(panel(settings))]);
    const uploadButton = mayWriteFile(session, place.bucket, folder)
      && button('Upload', () => upload(place.bucket, folder), { class: 'primary' });
    return html.div({ class: details ? 'columns' : 'stack' },
      html.section({ class: 'card stack' }, html.div({ class: 'heading' }, ancestors(place), uploadButton),
        bucketBadges(settings), bucketNotes(settings), prefixSearch(place), hasVersions(settings) && viewChoice(place), list),
      details && html.div({ class: 'stack chosen' }, details));
  };
}

function bucketList(refresh) {
  const filter = listFilter(({ name }) => [name], refresh);
  const settingsOf = settingsReader();
  return async response => {
    const { field: filterField, matches, noMatch } = filter(response.buckets);
    const shown = matches.slice(0, MAX_BUCKETS);
    const settings = await settingsOf(shown.map(({ name }) => name));
    const row = ({ name, createdMillis }, i) =>
      [html.div({ class: 'row' }, entry('folder', { bucket: name }, name), bucketBadges(settings[i])), dateAndTime(createdMillis)];
    return card({ title: 'Buckets' }, filterField, table(['Bucket', 'Created'], shown.map(row),
      noMatch ?? empty('No buckets', ['Create one with ', html.code('./flotilla files mb s3://photos')])),
    matches.length > MAX_BUCKETS && note(`Showing the first ${MAX_BUCKETS} of ${count(matches.length)}. Use the filter to find the others.`));
  };
}

function viewChoice({ bucket, prefix, view }) {
  const choose = (text, wanted) => button(text, () => location.hash = link('files', { bucket, prefix, view: wanted }),
    { class: 'minor', 'aria-pressed': `${view === wanted}` });
  return html.div({ class: 'row' }, choose('Current objects'), choose('Deleted objects', 'deleted'));
}

const prefixSearch = ({ bucket, prefix, view }) => form('row search',
  values => location.hash = link('files', { bucket, view, ...values }),
  field('Prefix', 'prefix', { value: prefix, spellcheck: 'false' }), html.button('Show'));

function ancestors({ bucket, prefix }) {
  const names = prefix.split('/').slice(0, -1);
  const step = (target, text) => html.li(html.a({ href: link('files', target) }, text));
  const folders = names.map((name, i) => step({ bucket, prefix: `${names.slice(0, i + 1).join('/')}/` }, keyText(name || '/')));
  return html.ol({ class: 'path', 'aria-label': 'Ancestors' }, step({}, 'Buckets'), step({ bucket }, keyText(bucket)),
    names.length > MAX_ANCESTORS && html.li('…'), folders.slice(-MAX_ANCESTORS));
}

async function folderList({ bucket, prefix, view, after, key }, session, listDeleted) {
  if (!filePrefixes(session).some(url => `s3://${bucket}/${prefix}`.startsWith(url))) return readableParts(bucket, session);
  const isDeleted = view === 'deleted';
  const page = await (isDeleted ? listDeleted() : get(`${bucketPath(bucket)}?${query({ prefix, after })}`));
  const nameOf = whole => whole.slice(folderOf(prefix).length) || '(empty name)';
  const folderRow = folder => [entry('folder', { bucket, prefix: folder, view }, nameOf(folder)), '', ''];
  const objectRow = object => [
    entry('file', { bucket, prefix, view, after, key: object.key }, nameOf(object.key), object.key === key),
    isDeleted ? '' : bytes(object.sizeBytes), dateAndTime(object.modifiedMillis)];
  return [
    table(['Name', numeric('Size'), isDeleted ? 'Deleted' : 'Modified'],
      [...page.folders.map(folderRow), ...page.objects.map(objectRow)],
      empty(`No ${isDeleted ? 'deleted ' : ''}objects${page.next ? ' on this page' : ''}`)),
    page.next && html.p(html.a({ href: link('files', { bucket, prefix, view, after: page.next }) }, 'Next page'))];
}

/** A page of the API may be empty and still have a next one. */
async function readDeleted({ bucket, prefix, after }) {
  const [folders, objects] = [[], []];
  let scans = 0;
  do {
    const page = await get(`${bucketPath(bucket)}/deleted?${query({ prefix, after, limit: SCANNED_VERSIONS })}`);
    folders.push(...page.folders);
    objects.push(...page.objects);
    after = page.next;
  } while (++scans < MAX_SCANS && after && folders.length + objects.length < PAGE_ITEMS);
  return { folders, objects, next: after, requests: scans };
}

function readableParts(bucket, session) {
  const root = `s3://${bucket}/`;
  const prefixes = filePrefixes(session).filter(url => url.startsWith(root)).map(url => url.slice(root.length));
  return [note('You may not read all of this folder.'),
    table(['You may read'], prefixes.map(prefix => [entry('folder', { bucket, prefix }, prefix)]))];
}
