// Uploads files into a folder of the file store, part by part.

import { query, request, send } from './api.js';
import { checkbox, field } from './controls.js';
import { ask } from './dialog.js';
import { html } from './dom.js';
import { bytes, visible } from './format.js';
import { bucketPath, findObject } from './object.js';
import { progress } from './widgets.js';

/** @type {(bucket: string, folder: string) => void} */
export function upload(bucket, folder) {
  const chooser = field('Files', 'files', { type: 'file', multiple: true, required: true });
  /** After a failure, another click skips the files that have arrived. */
  const stored = new Set();
  const storeAll = async (values, report) => {
    for (const file of [...chooser.lastChild.files].filter(each => !stored.has(each))) {
      const key = values.folder.replace(/[^/]$/, '$&/') + file.name;
      const former = await findObject(bucket, key);
      if (former && !values.replaces) throw new Error(`${visible(key)} exists already. It was not replaced.`);
      await store(file, `${bucketPath(bucket)}/uploads`, { key, etag: former?.etag }, sentBytes => report(
        progress('Upload', sentBytes / Math.max(1, file.size), `${bytes(sentBytes)} of ${bytes(file.size)}`),
        html.p(visible(file.name))));
      stored.add(file);
    }
  };
  ask(`Upload to ${visible(bucket)}`, 'Upload', storeAll, chooser, field('Folder', 'folder', { value: folder }),
    html.div({ class: 'row' }, checkbox('Replace objects that exist', 'replaces')));
}

/** Replaces only the object with this ETag. Without one, it replaces none. */
async function store(file, uploads, { key, etag }, onProgress) {
  const begun = await send('POST', `${uploads}?${query({ key, type: file.type || null })}`);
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
      const answer = await request(path({ part: parts.length + 1 }), { method: 'PUT', body });
      parts.push((await answer.json()).etag);
    } while (parts.length * partBytes < file.size);
    await send('POST', path({ etag }), { parts });
  } catch (error) {
    await Promise.allSettled([send('DELETE', path())]); // An upload that stays behind expires.
    throw error;
  }
}
