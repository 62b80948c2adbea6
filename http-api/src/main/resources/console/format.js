// Numbers, times, ids, keys and values as text.

const MAX_KEY_LENGTH = 200;
const MAX_JSON_DEPTH = 20;
const MAX_NAMES = 5;
const BYTE_UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];
const UNIT_MILLIS = { ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };

export const count = number => Math.round(number).toLocaleString('en');

export const plural = (number, one, many = `${one}s`) => `${count(number)} ${number === 1 ? one : many}`;

/** At most one decimal, and none from 100 on. */
export const rounded = number => number.toLocaleString('en', { maximumFractionDigits: number < 100 ? 1 : 0 });

export function bytes(number) {
  if (number == null) return 'unknown';
  const power = Math.min(BYTE_UNITS.length - 1, Math.floor(Math.log2(Math.max(1, number)) / 10));
  return `${rounded(number / 1024 ** power)} ${BYTE_UNITS[power]}`;
}

/** In the two largest units, such as 19 min 36 s. */
export function duration(millis) {
  if (millis < 1000) return `${rounded(millis)} ms`;
  if (millis < 10_000) return `${rounded(millis / 1000)} s`;
  const seconds = Math.round(millis / 1000);
  const parts = [[Math.floor(seconds / 86_400), 'd'], [Math.floor(seconds / 3600) % 24, 'h'],
    [Math.floor(seconds / 60) % 60, 'min'], [seconds % 60, 's']];
  const first = parts.findIndex(([amount]) => amount > 0);
  return parts.slice(first, first + 2).filter(([amount]) => amount > 0).flat().join(' ');
}

/** Reads a time of the API, such as 59500ms or 20m. */
export function millisOf(time) {
  const [, amount, unit] = time.match(/^(\d+)(\w+)$/);
  return amount * UNIT_MILLIS[unit];
}

/** The local time of day, such as 14:05:09. */
export const timeOfDay = millis => new Date(millis).toLocaleTimeString('en-GB');
export const dateAndTime = millis => new Date(millis).toLocaleString('en-GB', { dateStyle: 'medium', timeStyle: 'medium' });

/** Orders ids by their numbers, so that n2 comes before n10. */
export const byNumber = new Intl.Collator('en', { numeric: true }).compare;
export const sortedById = items => items.toSorted((a, b) => byNumber(a.id, b.id));

/** Such as "a, b and c", or "a, b, c and 5 more". */
export function some(names, conjunction = 'and') {
  const shown = names.length > MAX_NAMES
    ? [...names.slice(0, MAX_NAMES - 1), `${names.length - MAX_NAMES + 1} more`] : names;
  return shown.length > 1 ? `${shown.slice(0, -1).join(', ')} ${conjunction} ${shown.at(-1)}` : shown.join('');
}

export const someIds = (ids, conjunction) => some(ids.toSorted(byNumber), conjunction);

const escapeOf = character => `\\u{${character.codePointAt(0).toString(16)}}`;

/** Shows control characters as escapes. Otherwise two keys could look alike, or one could reverse the text around it. */
export const escaped = text => text.replace(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, escapeOf);

/** Escapes a key, and a space at either end of it. Truncates a long key. */
export const visible = key =>
  escaped(key.length > MAX_KEY_LENGTH ? `${key.slice(0, MAX_KEY_LENGTH)}…` : key).replace(/^\p{Zs}|\p{Zs}$/gu, escapeOf);

export const fromBase64 = base64 => Uint8Array.from(atob(base64), character => character.charCodeAt(0));
export const toBase64 = value => btoa(Array.from(value, byte => String.fromCharCode(byte)).join(''));

/** The value as text, or null if a text would hide some of its bytes. */
export function textOf(value) {
  const text = new TextDecoder('utf-8', { ignoreBOM: true }).decode(value);
  return /(?![\t\n]|\r\n)[\p{Cc}\u202a-\u202e\u2066-\u2069\ufffd]/u.test(text) ? null : text;
}

/** @type {(text: string) => 'LF' | 'CRLF' | 'mixed'} */
export const lineEndsOf = text => !text.includes('\r\n') ? 'LF' : /(?<!\r)\n/.test(text) ? 'mixed' : 'CRLF';

export const hexOf = value =>
  Array.from(value, (byte, i) => byte.toString(16).padStart(2, '0') + (i % 16 === 15 ? '\n' : ' ')).join('');

export function fromHex(text) {
  const digits = text.replace(/\s/g, '');
  if (/[^0-9a-f]/i.test(digits) || digits.length % 2) throw new Error('The value must be pairs of hexadecimal digits.');
  return Uint8Array.from(digits.match(/../g) ?? [], pair => parseInt(pair, 16));
}

/** Whether the text is an object or an array of JSON. */
export function isJson(text) {
  try {
    return JSON.parse(text) instanceof Object;
  } catch {
    return false;
  }
}

/** Changes only the white space between tokens. JSON.parse would round large numbers. */
export function indented(json) {
  let depth = 0;
  const newLine = change => '\n' + '  '.repeat(Math.max(0, Math.min(depth += change, MAX_JSON_DEPTH)));
  return json.replace(/"(?:[^"\\]|\\.)*"?|\{\}|\[\]|[{}[\],:]|\s+/g, token => {
    if (token === '{' || token === '[') return token + newLine(1);
    if (token === '}' || token === ']') return newLine(-1) + token;
    return { ',': ',' + newLine(0), ':': ': ' }[token] ?? token.trim();
  });
}
