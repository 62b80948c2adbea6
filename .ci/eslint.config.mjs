// ESLint's recommended rules, for the console's modules. They come from the running ESLint (9 or later), so the project needs no packages.
import { realpathSync } from 'node:fs';
import { createRequire } from 'node:module';
import process from 'node:process';

const { builtinRules } = createRequire(realpathSync(process.argv[1]))('../lib/unsupported-api.js');
const recommended = [...builtinRules].filter(([, rule]) => rule.meta.docs?.recommended).map(([name]) => [name, 'error']);

// The names that a browser defines. Add one when a module first uses it.
const browser = `AbortController AbortSignal Element Event EventSource FormData HTMLElement Node Path2D ResizeObserver Response Storage
  Text TextDecoder TextEncoder URLSearchParams addEventListener atob btoa cancelAnimationFrame clearInterval clearTimeout console
  customElements devicePixelRatio dispatchEvent document fetch getComputedStyle history location matchMedia
  requestAnimationFrame setInterval setTimeout window`.split(/\s+/);

export default [{
  languageOptions: { globals: Object.fromEntries(browser.map(name => [name, 'readonly'])) },
  rules: Object.fromEntries(recommended),
}];
