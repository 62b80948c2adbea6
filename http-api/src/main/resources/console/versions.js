// The versions of one object, and the restore of an old one.

import { get, link, query, send } from './api.js';
import { bucketPath } from './bucket-settings.js';
import { unlessChanged } from './conflict.js';
import { action } from './controls.js';
import { ask } from './dialog.js';
import { html } from './dom.js';
import { bytes, dateAndTime, visible } from './format.js';
import { mayWriteFile } from './rights.js';
import { ACTIONS, badge, card, empty, facts, marked, note, numeric, table } from './widgets.js';

const PAGE_VERSIONS = 20;

/** The current version of an object. @type {(key: string, read: () => Promise<?object>) => import('./conflict.js').Subject<object>} */
export const objectSubject = (key, read) => ({
  noun: 'object',
  read,
  identify: ({ etag }) => etag,
  describe: ({ sizeBytes, modifiedMillis }) => [`Another client has written ${visible(key)}, and its content has changed:`,
    facts({ Size: bytes(sizeBytes), Modified: dateAndTime(modifiedMillis) })],
});

const readPage = ({ bucket, key }, after, limit) => get(`${bucketPath(bucket)}/versions?${query({ key, after, limit })}`);

/**
 * @param {object} place the parameters of the screen. `version` is the selected version, and `older` is the page
 * @param {{ settings: object, current: ?object, find: (version: string) => Promise<?object> }} state of the bucket, and of the
 *   object unless it is deleted. `find` reads one of its versions
 */
export async function versionsCard(place, { settings, current, find }, session) {
  const { bucket, key, older } = place;
  const page = await readPage(place, older, PAGE_VERSIONS);
  const seen = await shownAsCurrent(page, current, find);
  const isEnabled = settings.versioning === 'enabled';
  const mayRestore = isEnabled && mayWriteFile(session, bucket, key);
  const row = listed => [labelOf(listed, place), listed.deleteMarker ? '' : bytes(listed.sizeBytes),
    mayRestore && !listed.current && !listed.deleteMarker
      && action('Restore', `version ${listed.version}`, () => restore(place, listed, seen, find))];
  const pageLink = (text, from) => html.a({ href: link('files', { ...place, older: from }) }, text);
  return card({ title: 'Versions', about: !isEnabled && 'Versioning is suspended. Enable it to restore a version.' },
    table(['Version', numeric('Size'), ACTIONS], page.versions.map(row), empty('No versions')),
    (older || page.next) && html.div({ class: 'facts' },
      older && pageLink('Newest versions', null), page.next && pageLink('Older versions', page.next)));
}

/** The list is read after the object, so it may have a newer version. Only its first page has the current one. */
function shownAsCurrent(page, current, find) {
  const listed = page.versions.find(each => each.current);
  if (!listed || listed.version === current?.version) return current;
  return listed.deleteMarker ? null : find(listed.version);
}

function labelOf({ version, modifiedMillis, current, deleteMarker }, place) {
  const isShown = place.version ? place.version === version : current;
  const href = link('files', { ...place, version: current ? null : version });
  const id = marked('key', version);
  return [
    html.div({ class: 'row' }, deleteMarker ? id : html.a({ href, 'aria-current': isShown && 'true' }, id),
      deleteMarker && badge('quiet', 'delete marker'), current && badge('good', 'current')),
    note(dateAndTime(modifiedMillis))];
}

function restore(place, { version, modifiedMillis }, seen, find) {
  const { bucket, key } = place;
  const subject = objectSubject(key, async () => shownAsCurrent(await readPage(place, null, 1), null, find));
  const apply = async current => {
    await send('POST', `${bucketPath(bucket)}/versions?${query({ key, version, etag: current?.etag })}`);
    location.hash = link('files', { ...place, version: null, older: null });
  };
  ask(`Restore ${visible(key)}`, 'Restore the version',
    unlessChanged(subject, seen, { apply, anyway: 'Restore anyway', ifGone: 'Restore anyway' }),
    note(`A copy of the version from ${dateAndTime(modifiedMillis)} becomes the current version. All existing versions are kept.`));
}
