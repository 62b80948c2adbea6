// Numbers, keys and values as text.

const MAX_KEY_LENGTH = 200;
const MAX_JSON_DEPTH = 20;

export const count = number => Math.round(number).toLocaleString('en');

export function bytes(number) {
  if (number == null) return 'unknown';
  const power = Math.min(4, Math.floor(Math.log2(Math.max(1, number)) / 10));
  return power === 0 ? `${number} B` : `${(number / 1024 ** power).toFixed(1)} ${'KMGT'[power - 1]}iB`;
}

export const some = names => names.length > 4 ? `${names.slice(0, 3).join(', ')} and ${names.length - 3} more` : names.join(', ');

/** A time of the API, such as 59500ms, in whole seconds. */
export const seconds = time => time.endsWith('ms') ? `${Math.ceil(parseInt(time) / 1000)}s` : time;

/** Shows control characters as escapes. Otherwise two keys could look alike, or one could reverse the text around it. */
export const visible = key => (key.length > MAX_KEY_LENGTH ? `${key.slice(0, MAX_KEY_LENGTH)}…` : key)
  .replace(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, character => `\\u{${character.codePointAt(0).toString(16)}}`);

/** The value as text, or null if a text field would change or hide some of its bytes. */
export function textOf(value) {
  const text = new TextDecoder('utf-8', { ignoreBOM: true }).decode(value);
  return /[\0-\x08\x0b-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069\ufffd]/.test(text) ? null : text;
}

export const hexOf = value => Array.from(value, (byte, i) => byte.toString(16).padStart(2, '0') + (i % 16 === 15 ? '\n' : ' ')).join('');

export function fromHex(text) {
  const digits = text.replace(/\s/g, '');
  if (/[^0-9a-f]/i.test(digits) || digits.length % 2) throw new Error('The value must be pairs of hexadecimal digits.');
  return Uint8Array.from(digits.match(/../g) ?? [], pair => parseInt(pair, 16));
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
