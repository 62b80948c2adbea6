// One object of the file store: its beginning, its details, and its deletion.

import { get, query, request, send, unlessMissing } from './api.js';
import { button } from './controls.js';
import { ask } from './dialog.js';
import { html } from './dom.js';
import { bytes, count, dateAndTime, textOf, visible } from './format.js';
import { mayWriteFile } from './rights.js';
import { SHOWN_LENGTH, preview, viewsOf } from './value.js';
import { card, empty, facts, keyText, long, note, orProblem, table } from './widgets.js';

const MAX_PICTURE_BYTES = 16 * 2 ** 20;
/** The first bytes of PNG, JPEG, GIF and WebP. SVG and HTML can contain scripts, so they are shown as text. */
const PICTURE = /^(\x89PNG|\xff\xd8\xff|GIF8[79]a|RIFF.{4}WEBP)/s;

export const bucketPath = bucket => `files/buckets/${encodeURIComponent(bucket)}`;
const contentPath = (bucket, { key, etag }, limit) => `${bucketPath(bucket)}/content?${query({ key, etag, limit })}`;

/** Returns null if there is no such object. */
export const findObject = (bucket, key) => get(`${bucketPath(bucket)}/object?${query({ key })}`).catch(unlessMissing);

/** Returns a function that returns the panel. It fetches the first bytes only after a change. */
export function objectPanel({ bucket, key }, session, refresh) {
  let start;
  let chosenView;
  const viewButton = (view, isShown) => button(view, () => {
    chosenView = view;
    refresh();
  }, { class: 'minor', 'aria-pressed': `${isShown}` });
  const content = async object => {
    if (object.sizeBytes === 0) return note('The object is empty.');
    start = start?.etag === object.etag ? start : await readStart(bucket, object);
    const views = isPicture(start, object) ? ['Picture', 'Hex'] : viewsOf(start);
    const view = views.includes(chosenView) ? chosenView : views[0];
    return [html.div({ class: 'row' }, views.map(each => viewButton(each, each === view))), view === 'Picture'
      ? html.img({ class: 'picture', alt: 'The picture', src: `/v1/${contentPath(bucket, object)}` })
      : preview(start, view, object.sizeBytes > start.value.length)];
  };
  return async () => {
    const title = keyText(`s3://${bucket}/${key}`);
    const object = await findObject(bucket, key);
    if (!object) return card({ title }, empty('This object does not exist'));
    const { sizeBytes, modifiedMillis, pieces, etag, checksums, headers } = object;
    const rows = Object.entries({ ETag: etag, ...checksums, ...headers }).map(cells => cells.map(keyText));
    return card({ title }, facts({ Bytes: count(sizeBytes), Modified: dateAndTime(modifiedMillis), Pieces: count(pieces) }),
      html.div({ class: 'stack' }, await orProblem(content(object))),
      html.div({ class: 'row' }, mayWriteFile(session, bucket, key) && button('Delete', () => remove(bucket, object)),
        html.a({ href: `/v1/${contentPath(bucket, object)}`, download: key.split('/').at(-1) || 'object' }, 'Download')),
      table(['Property', long('Value')], rows));
  };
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

/** Names the ETag that the user has seen, so that other content stays. */
function remove(bucket, { key, etag, sizeBytes }) {
  ask(`Delete ${visible(key)}`, 'Delete the object',
    () => send('DELETE', `${bucketPath(bucket)}/object?${query({ key, etag })}`),
    note(`Its ${bytes(sizeBytes)} cannot be restored, unless the bucket keeps versions.`));
}
