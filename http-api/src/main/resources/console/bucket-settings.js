// A bucket's public access, object lock and versioning.

import { get, unlessMissing } from './api.js';
import { html } from './dom.js';
import { plural } from './format.js';
import { badge, note } from './widgets.js';

const CACHE_MILLIS = 30_000;
/** Well below the 16 listing requests that a node serves at once. */
const PARALLEL_REQUESTS = 4;

export const bucketPath = bucket => `files/buckets/${encodeURIComponent(bucket)}`;

/** Returns null if there is no such bucket. */
export const readSettings = bucket => get(`${bucketPath(bucket)}/settings`).catch(unlessMissing);

/** Returns a function that returns the settings of these buckets, in order. Each costs a request, so they are cached. */
export function settingsReader() {
  const cache = new Map();
  const read = async bucket => {
    if ((cache.get(bucket)?.expires ?? 0) <= Date.now()) {
      cache.set(bucket, { settings: await readSettings(bucket), expires: Date.now() + CACHE_MILLIS });
    }
    return cache.get(bucket).settings;
  };
  return async buckets => {
    const all = [];
    while (all.length < buckets.length) {
      all.push(...await Promise.all(buckets.slice(all.length, all.length + PARALLEL_REQUESTS).map(read)));
    }
    return all;
  };
}

export const hasVersions = settings => settings != null && settings.versioning !== 'off';

export const bucketBadges = settings => (settings?.publicRead || hasVersions(settings)) && html.div({ class: 'row' },
  settings.publicRead && badge('warning', 'public'), settings.objectLock && badge('accent', 'object lock'),
  hasVersions(settings) && badge('quiet', settings.versioning === 'enabled' ? 'versioned' : 'versioning suspended'));

/** Explains the badges. */
export const bucketNotes = settings => [
  settings?.publicRead && note('The bucket policy allows anonymous reads of some or all objects or listings.'),
  settings?.defaultRetention && note(`Default retention: ${periodOf(settings.defaultRetention)}.`)];

const periodOf = ({ mode, days, years }) =>
  `${years > 0 ? plural(years, 'year') : plural(days, 'day')} in ${mode.toLowerCase()} mode`;
