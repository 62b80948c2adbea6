// Slows the polling of a list that takes several requests.

const MILLIS_PER_REQUEST = 2000;

/**
 * Returns a function that reads the list, or returns the last one. Otherwise an open page would scan a large store without a pause.
 * A change by the user ends the pause.
 * @type {<T extends { requests: number }>(read: () => Promise<T>, signal: AbortSignal) => () => Promise<T>}
 */
export function paced(read, signal) {
  let changes = 0;
  let last;
  addEventListener('changed', () => changes++, { signal });
  return async () => {
    if (last?.changes !== changes || last.expires <= Date.now()) {
      const changesBefore = changes;
      const list = await read();
      last = { list, changes: changesBefore, expires: Date.now() + (list.requests - 1) * MILLIS_PER_REQUEST };
    }
    return last.list;
  };
}
