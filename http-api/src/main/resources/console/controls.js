// Buttons, fields and forms.

import { link } from './api.js';
import { html } from './dom.js';

/** @type {(text: string, onclick: () => void, attributes?: object) => HTMLElement} */
export const button = (text, onclick, more) => html.button({ type: 'button', onclick, ...more }, text);

/**
 * A button in a list. If another subject takes its row, the button is replaced and loses the focus.
 * @type {(text: string, subject: string, onclick: () => void) => HTMLElement}
 */
export const action = (text, subject, onclick) =>
  button(text, onclick, { class: 'minor', 'aria-label': `${text} ${subject}` });

/** @type {(text: string, name: string, attributes?: object) => HTMLElement} */
export const field = (text, name, more) => html.label(text, html.input({ name, autocomplete: 'off', ...more }));

/** Its value is missing in a form unless it is checked. @type {(text: string, name: string, checked?: boolean) => HTMLElement} */
export const checkbox = (text, name, checked) => html.label(html.input({ type: 'checkbox', name, checked }), text);

/** @type {(text: string, name: string, values: string[], chosen?: string, attributes?: object) => HTMLElement} */
export const choice = (text, name, values, chosen, more) => html.label(text,
  html.select({ name, ...more }, values.map(value => html.option({ selected: value === chosen }, value))));

/**
 * A form that passes its values to `submit`, and never navigates.
 * @param {string} layout its classes
 * @param {(values: Record<string, string>) => void} submit
 */
export function form(layout, submit, ...content) {
  const onsubmit = event => {
    event.preventDefault();
    submit(Object.fromEntries(new FormData(event.target)));
  };
  return html.form({ class: layout, onsubmit }, content);
}

/** @type {(screen: string, prefix: string, parameters?: object) => HTMLElement} */
export const prefixSearch = (screen, prefix, parameters) => form('row search',
  values => location.hash = link(screen, { ...parameters, ...values }),
  field('Prefix', 'prefix', { value: prefix, spellcheck: 'false' }), html.button('Find'));
