// Requests to the REST API, and links within the console.

import { escaped } from './format.js';

/** Longer than the node's own time limits, so it ends only requests to a silent node. */
const READ_LIMIT_MILLIS = 12_000;

const TITLES = {
  403: 'Not permitted',
  503: 'The cluster is unavailable',
  504: 'The request timed out',
};

export const query = parameters =>
  new URLSearchParams(Object.entries(parameters).filter(([, value]) => value != null)).toString().replaceAll('+', '%20');

/** Screen and parameters are in the fragment, which the browser does not send. */
export const link = (screen, parameters) =>
  `#${screen}?${query(parameters).replaceAll('%3A', ':').replaceAll('%2C', ',')}`;

/** Returns a successful response. Otherwise throws an error with a `title` and the `status`: 0 if no answer came. */
export async function request(path, options = { signal: AbortSignal.timeout(READ_LIMIT_MILLIS) }) {
  const response = await fetch(`/v1/${path}`, { cache: 'no-store', ...options })
    .catch(() => throwNoAnswer(options.method));
  if (response.ok) return response;
  const { status } = response;
  const { detail = `The node returned status ${status}.`, missing } = await response.json().catch(() => ({}));
  const message = missing === 'permission' ? 'You have no permission for this. An administrator can grant it.'
    : escaped(detail); // It can quote a key.
  throw Object.assign(new Error(message), { status, title: TITLES[status] });
}

function throwNoAnswer(isChange) {
  const message = `${location.host} is unreachable.${isChange ? ' The outcome is unknown.' : ''}`;
  throw Object.assign(new Error(message), { status: 0, title: 'No connection' });
}

export const get = async path => (await request(path)).json().catch(() => throwNoAnswer(false));

export const send = (method, path, body) => request(path,
  { method, ...body && { body: JSON.stringify(body), headers: { 'Content-Type': 'application/json' } } });

/** For `catch`: turns a 404 into null. */
export function unlessMissing(error) {
  if (error.status === 404) return null;
  throw error;
}
