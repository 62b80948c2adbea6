// Requests to the REST API, and links within the console.

import { escaped } from './format.js';

/** Longer than the node's own time limits, so it ends only requests to a silent node. */
const READ_LIMIT_MILLIS = 12_000;
const CRC_POLYNOMIAL = 0xEDB88320;
/** A proxy refuses the size of a body, a target or the headers. */
const TOO_LARGE = [413, 414, 431];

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

/** The CRC-32 of the decoded path. With it, a node notices if a proxy has turned the key a//b into a/b. */
function pathChecksum(target) {
  let crc = ~0;
  for (const byte of new TextEncoder().encode(decodeURIComponent(target.split('?')[0]))) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? CRC_POLYNOMIAL : 0);
  }
  return ~crc >>> 0;
}

/** Returns a successful response. Otherwise throws an error with a `title` and the `status`: 0 if no node has answered. */
export async function request(path, options = { signal: AbortSignal.timeout(READ_LIMIT_MILLIS) }) {
  const target = `/v1/${path}`;
  const headers = { ...options.headers, 'Flotilla-Path-Checksum': pathChecksum(target) };
  const response = await fetch(target, { cache: 'no-store', ...options, headers })
    .catch(() => throwNoAnswer(options.method));
  if (response.ok) return response;
  const { status } = response;
  const { detail, missing } = await response.json().catch(() => ({}));
  if (detail === undefined) throwForProxy(status, options.method);
  const message = missing === 'permission' ? 'You have no permission for this. An administrator can grant it.'
    : escaped(detail); // It can quote a key.
  throw Object.assign(new Error(message), { status, title: TITLES[status] });
}

/** A proxy's 404 says nothing about a key, and its 503 nothing about a change. */
function throwForProxy(status, isChange) {
  if (TOO_LARGE.includes(status)) {
    throw Object.assign(new Error('The request is too large for a proxy in front of the node.'), { status });
  }
  throwNoAnswer(isChange, `returned status ${status}, probably from a proxy`);
}

function throwNoAnswer(isChange, fault = 'is unreachable') {
  const message = `${location.host} ${fault}.${isChange ? ' The outcome is unknown.' : ''}`;
  throw Object.assign(new Error(message), { status: 0, title: 'No connection' });
}

export const get = async path => (await request(path)).json().catch(() => throwNoAnswer(false));

export const send = (method, path, body, headers) => request(path,
  { method, body: body && JSON.stringify(body), headers: { ...headers, ...body && { 'Content-Type': 'application/json' } } });

/** The header of a change of users or quotas. The node refuses the change unless their list still has this number. */
export const asOf = number => ({ 'Flotilla-As-Of': number });

/** For `catch`: turns a 404 into null. */
export function unlessMissing(error) {
  if (error.status === 404) return null;
  throw error;
}
