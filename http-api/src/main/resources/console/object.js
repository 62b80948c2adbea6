// One object of the file store: its preview, metadata, tags and lock, and its deletion.

import { get, query, request, send, unlessMissing } from './api.js';
import { bucketPath, hasVersions } from './bucket-settings.js';
import { deleting, unlessChanged } from './conflict.js';
import { button } from './controls.js';
import { ask } from './dialog.js';
import { html } from './dom.js';
import { bytes, count, dateAndTime, escaped, textOf, visible } from './format.js';
import { mayWriteFile } from './rights.js';
import { SHOWN_LENGTH, preview, viewChooser, viewsOf } from './value.js';
import { objectSubject, versionsCard } from './versions.js';
import { badge, card, empty, facts, keyText, long, marked, note, orProblem, table } from './widgets.js';

const MAX_PICTURE_BYTES = 16 * 2 ** 20;
/** The first bytes of PNG, JPEG, GIF and WebP. SVG and HTML can contain scripts, so they are shown as text. */
const PICTURE = /^(\x89PNG|\xff\xd8\xff|GIF8[79]a|RIFF.{4}WEBP)/s;

const contentPath = (bucket, { key, version, etag }, limit) =>
  `${bucketPath(bucket)}/content?${query({ key, version, etag, limit })}`;

/** Returns null if there is no such object. The default is the current version. */
export const findObject = (bucket, key, version) =>
  get(`${bucketPath(bucket)}/object?${query({ key, version })}`).catch(unlessMissing);

/** Returns a function of the bucket's settings that returns the panel. It fetches the first bytes only after a change. */
export function objectPanel(place, session, refresh) {
  const { bucket, key, version } = place;
  const chooseView = viewChooser(refresh);
  let start;
  const content = async object => {
    if (object.sizeBytes === 0) return note('The object is empty.');
    start = start?.etag === object.etag ? start : await readStart(bucket, object);
    const { view, tools } = chooseView(isPicture(start, object) ? ['Picture', 'Hex'] : viewsOf(start));
    return [html.div({ class: 'row' }, tools), view === 'Picture'
      ? html.img({ class: 'picture', alt: 'The picture', src: `/v1/${contentPath(bucket, object)}` })
      : preview(start, view, object.sizeBytes > start.value.length)];
  };
  const details = async (object, isCurrent, settings) => {
    const title = keyText(`s3://${bucket}/${key}`);
    if (!object) return card({ title }, empty(`This ${version ? 'version' : 'object'} does not exist`));
    const { sizeBytes, modifiedMillis, pieces, etag, checksums, headers, tags } = object;
    const mayDelete = isCurrent && mayWriteFile(session, bucket, key);
    return card({ title, tools: !isCurrent && badge('warning', 'old version') },
      facts({ Bytes: count(sizeBytes), Modified: dateAndTime(modifiedMillis), Pieces: count(pieces) }),
      settings?.objectLock && lockFacts(object),
      html.div({ class: 'stack' }, await orProblem(content(object))),
      html.div({ class: 'row' }, mayDelete && button('Delete', () => remove(bucket, object, settings)),
        html.a({ href: `/v1/${contentPath(bucket, object)}`, download: key.split('/').at(-1) || 'object' }, 'Download')),
      pairs('Property', { ETag: etag, ...checksums, ...headers }), pairs('Tag', tags));
  };
  const find = id => findObject(bucket, key, id);
  return async settings => {
    const current = await find();
    const shown = version ? await find(version) : current;
    return Promise.all([details(shown, shown?.version === current?.version, settings),
      hasVersions(settings) && orProblem(versionsCard(place, { settings, current, find }, session))]);
  };
}

const pairs = (title, values) => table([{ title, kind: 'name' }, long('Value')],
  Object.entries(values).map(cells => cells.map(text => marked('key', escaped(text)))));

const lockFacts = ({ retention, legalHold }) => facts({
  Retention: retention ? retentionOf(retention) : 'none',
  'Legal hold': legalHold ? badge('accent', 'on') : 'off',
});

function retentionOf({ mode, untilMillis }) {
  const isActive = untilMillis > Date.now();
  return [badge(isActive ? 'accent' : 'quiet', mode.toLowerCase()), ` ${isActive ? 'until' : 'expired'} ${dateAndTime(untilMillis)}`];
}

async function readStart(bucket, object) {
  const value = new Uint8Array(await (await request(contentPath(bucket, object, SHOWN_LENGTH))).arrayBuffer());
  return { etag: object.etag, value, text: textOf(value.length < object.sizeBytes ? withoutCutEnd(value) : value) };
}

/** Drops the last character, and a CR before it. Half a character or half a CRLF would not count as text. */
function withoutCutEnd(value) {
  const isInner = byte => byte >> 6 === 0b10;
  const lastStart = value.findLastIndex(byte => !isInner(byte));
  return value.subarray(0, value[lastStart - 1] === 0x0d ? lastStart - 1 : lastStart);
}

const isPicture = ({ value }, { sizeBytes }) =>
  sizeBytes <= MAX_PICTURE_BYTES && PICTURE.test(String.fromCharCode(...value.subarray(0, 12)));

function remove(bucket, seen, settings) {
  const { key, sizeBytes } = seen;
  const change = deleting(({ etag }) => send('DELETE', `${bucketPath(bucket)}/object?${query({ key, etag })}`));
  ask(`Delete ${visible(key)}`, 'Delete the object', unlessChanged(objectSubject(key, () => findObject(bucket, key)), seen, change),
    note(settings?.versioning === 'enabled' ? 'This adds a delete marker. You can restore the object from its versions.'
      : `Versioning is not enabled, so you may not be able to restore its ${bytes(sizeBytes)}.`));
}
