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

/** @type {(form: HTMLFormElement) => Record<string, string>} */
export const valuesOf = fields => Object.fromEntries(new FormData(fields));

/**
 * A form that passes its values to `submit`, and never navigates.
 * @param {string} layout its classes
 * @param {(values: Record<string, string>) => void} submit
 */
export function form(layout, submit, ...content) {
  const onsubmit = event => {
    event.preventDefault();
    submit(valuesOf(event.target));
  };
  return html.form({ class: layout, onsubmit }, content);
}

/** @type {(screen: string, prefix: string, parameters?: object) => HTMLElement} */
export const prefixSearch = (screen, prefix, parameters) => form('row search',
  values => location.hash = link(screen, { ...parameters, ...values }),
  field('Prefix', 'prefix', { value: prefix, spellcheck: 'false' }), html.button('Find'));

/** Chooses the order of a list. @type {(screen: string, parameters: object, order: ?string) => HTMLElement} */
export function orderChoice(screen, parameters, order) {
  const choose = (text, wanted) => button(text, () => location.hash = link(screen, { ...parameters, order: wanted }),
    { class: 'minor', 'aria-pressed': `${order === wanted}` });
  return html.div({ class: 'row' }, choose('By name', null), choose('By creation', 'created'));
}
