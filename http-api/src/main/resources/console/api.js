// Requests to the REST API, and links within the console.

/** Longer than the node's own time limits, so it ends only requests to a silent node. */
const READ_LIMIT_MILLIS = 12_000;

export const query = parameters => new URLSearchParams(Object.entries(parameters).filter(([, value]) => value != null)).toString()
  .replaceAll('+', '%20');

/** Screen and parameters are in the fragment, which the browser does not send. */
export const link = (screen, parameters) => `#${screen}?${query(parameters).replaceAll('%3A', ':').replaceAll('%2C', ',')}`;

/** Returns a successful response. Otherwise throws an error with the `status`, which is 0 if the node did not answer. */
export async function request(path, options = { signal: AbortSignal.timeout(READ_LIMIT_MILLIS) }) {
  const response = await fetch(`/v1/${path}`, { cache: 'no-store', ...options }).catch(() => throwNoAnswer(options.method));
  if (response.ok) return response;
  const problem = await response.json().catch(() => ({ detail: `status ${response.status}` }));
  throw Object.assign(new Error(problem.detail), { status: response.status });
}

function throwNoAnswer(isChange) {
  throw Object.assign(new Error(`${location.host} does not answer.${isChange ? ' The outcome is unknown.' : ''}`), { status: 0 });
}

export const get = async path => (await request(path)).json().catch(() => throwNoAnswer(false));

export const send = (method, path, body) =>
  request(path, { method, ...body && { body: JSON.stringify(body), headers: { 'Content-Type': 'application/json' } } });

/** For `catch`: turns a 404 into null. */
export function unlessMissing(error) {
  if (error.status === 404) return null;
  throw error;
}

/** The first prefix that the user may read. */
export const homePrefix = session => session.admin ? '' : [...session.read, ...session.write].sort()[0] ?? '';
