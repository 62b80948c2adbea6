// Uploads files into a folder of the file store, part by part.

import { query, request, send } from './api.js';
import { bucketPath } from './bucket-settings.js';
import { checkbox, field } from './controls.js';
import { ask, objection } from './dialog.js';
import { html } from './dom.js';
import { bytes, visible } from './format.js';
import { findObject } from './object.js';
import { keyText, progress } from './widgets.js';

const MAX_ATTEMPTS = 5;
const BACKOFF_MILLIS = 1000;
const PASSING_STATUSES = [0, 503, 504];

/** @type {(bucket: string, folder: string) => void} */
export function upload(bucket, folder) {
  const chooser = field('Files', 'files', { type: 'file', multiple: true, required: true });
  /** After a failure, another click skips the files that have arrived. */
  const stored = new Set();
  /** The ETag that each key had at the first attempt. Another attempt must not replace what has been written since. */
  const seen = new Map();
  const accept = targets => targets.forEach(({ key, etag }) => seen.set(key, etag));
  const findTargets = async values => {
    const targets = [];
    for (const file of [...chooser.lastChild.files].filter(each => !stored.has(each))) {
      const key = values.folder.replace(/[^/]$/, '$&/') + file.name;
      targets.push({ file, key, etag: (await retried(() => findObject(bucket, key)))?.etag });
    }
    if (!values.replaces) refuseExisting(targets.filter(target => target.etag));
    refuseChanged(targets.filter(({ key, etag }) => etag && seen.has(key) && seen.get(key) !== etag));
    accept(targets);
    return targets;
  };
  const refuseChanged = changed => {
    if (changed.length === 0) return;
    const work = (values, report) => {
      accept(changed);
      return storeAll(values, report);
    };
    throw objection('Another client has written these objects:', keysOf(changed), { verb: 'Overwrite', work });
  };
  const storeAll = async (values, report) => {
    for (const { file, ...target } of await findTargets(values)) {
      try {
        await store(file, `${bucketPath(bucket)}/uploads`, target, sentBytes => report(
          progress('Upload', sentBytes / Math.max(1, file.size), `${bytes(sentBytes)} of ${bytes(file.size)}`),
          html.p(visible(file.name))));
      } catch (error) {
        if (error.status === 412) await findTargets(values); // It explains the conflict.
        throw error;
      }
      stored.add(file);
    }
  };
  ask(`Upload to ${visible(bucket)}`, 'Upload', storeAll, chooser, field('Folder', 'folder', { value: folder }),
    html.div({ class: 'row' }, checkbox('Overwrite existing objects', 'replaces')));
}

/** Names all of them, because the user may answer by replacing them. */
function refuseExisting(existing) {
  if (existing.length === 0) return;
  throw objection('The upload has stopped, because these objects already exist:', keysOf(existing));
}

const keysOf = targets => html.div(targets.map(({ key }) => html.p(keyText(key))));

/** Each request of an upload may be sent twice, so an election or an overloaded node does not end the upload. */
async function retried(step, attempt = 1) {
  try {
    return await step();
  } catch (error) {
    if (attempt === MAX_ATTEMPTS || !PASSING_STATUSES.includes(error.status)) throw error;
    await new Promise(resolve => setTimeout(resolve, attempt * BACKOFF_MILLIS));
    return retried(step, attempt + 1);
  }
}

/** Replaces only the object with this ETag. Without one, it replaces none. */
async function store(file, uploads, { key, etag }, onProgress) {
  const begun = await retried(() => send('POST', `${uploads}?${query({ key, type: file.type || null })}`));
  const { id, partBytes, maxParts } = await begun.json();
  const path = parameters => `${uploads}/${id}?${query({ key, ...parameters })}`;
  try {
    if (file.size > partBytes * maxParts) {
      throw new Error(`The console uploads at most ${bytes(partBytes * maxParts)}. Use flotilla files cp.`);
    }
    const parts = [];
    do {
      const from = parts.length * partBytes;
      onProgress(from);
      const body = await file.slice(from, from + partBytes).arrayBuffer();
      const part = await retried(() => request(path({ part: parts.length + 1 }), { method: 'PUT', body }));
      parts.push((await part.json()).etag);
    } while (parts.length * partBytes < file.size);
    await retried(() => send('POST', path({ etag }), { parts }));
  } catch (error) {
    await Promise.allSettled([send('DELETE', path())]); // An upload that stays behind expires.
    throw error;
  }
}
