// Follows the changes of a key or a prefix.

import { get, query } from './api.js';
import { badge, card, empty, keyText, note, table } from './widgets.js';

const MAX_ROWS = 10;
/** With more text than this between two readings, the stream pauses. Otherwise a busy prefix would freeze the page. */
const MAX_CHARACTERS = 200_000;
const DELAY_MILLIS = 250;

/** Returns a function that keeps the stream open and returns the latest changes. */
export function follow(topic, { refresh, signal }) {
  let stream;
  let timer;
  let characters = 0;
  let hasGaps = false;
  let rows = [];
  const onChange = ({ data }) => {
    const { revision, changes } = JSON.parse(data);
    const added = changes.map(({ key, version, reason }) => ({ revision, key, version, reason }));
    rows = [...added, ...rows].slice(0, MAX_ROWS);
    characters += data.length;
    clearTimeout(timer);
    if (characters > MAX_CHARACTERS) stream.close();
    else timer = setTimeout(refresh, DELAY_MILLIS);
  };
  // A browser has only six connections to a node, so hidden tabs must not keep theirs.
  document.addEventListener('visibilitychange', () => document.hidden && stream?.close(), { signal });
  signal.addEventListener('abort', () => stream?.close());
  return async () => {
    characters = 0;
    // A stream does not report why it was refused, but this request does.
    if (stream?.readyState === EventSource.CLOSED) await get(`watch?${query({ ...topic, wait: '0s' })}`);
    if (!signal.aborted && !document.hidden && (!stream || stream.readyState === EventSource.CLOSED)) {
      hasGaps = stream !== undefined;
      stream = new EventSource(`/v1/watch?${query(topic)}`);
      stream.addEventListener('change', onChange);
    }
    return card({ title: 'Live changes' },
      table(['Revision', 'Key', 'Change'], rows.map(changeRow),
        empty('No changes yet', 'They appear here as they happen.')),
      hasGaps && note('The stream was interrupted or too fast, so changes may be missing.'));
  };
}

const changeRow = ({ revision, key, version, reason }) =>
  [revision, keyText(key), version ? badge('accent', `version ${version}`) : badge('warning', `deleted (${reason})`)];
