// Modal dialogs.

import { button, form, valuesOf } from './controls.js';
import { html, show } from './dom.js';
import { note, notice } from './widgets.js';

/**
 * @typedef {import('./dom.js').Content} Content
 * @typedef {(values: Record<string, string>, report: (...progress: Content[]) => void) => unknown} Work gets the values of the
 *     dialog's fields
 */

/** How the API begins a message about a part of the request: "query parameter ttl:", "body at /ops/0/column:" or "prefix 'a':". */
const PLACE = /^(?:body at (.*?)(?=: )|(?:query parameter )?(\w+)(?=: | '))/;

/**
 * An error with which work stops. The dialog shows the content, and offers the override as another button.
 * @type {(message: string, content?: Content, override?: { verb: string, work: Work }) => Error}
 */
export const objection = (message, content, override) => Object.assign(new Error(message), { content, override });

/**
 * Asks before an action. If the action fails, the dialog stays open and shows why.
 * @param {string} title
 * @param {string} verb the text of the button that confirms
 * @param {Work} work
 * @param {...Content} content
 */
export function ask(title, verb, work, ...content) {
  const status = html.div({ class: 'stack', role: 'status' });
  const confirm = html.button({ class: 'primary' }, verb);
  const report = (...progress) => show(status, note('Working… Closing this dialog does not cancel the action.'), progress);
  let isWorking = false;
  const run = async (action, values) => {
    if (isWorking) return;
    isWorking = true;
    report();
    try {
      await action(values, report);
      dialog.close();
      dispatchEvent(new Event('changed'));
    } catch (error) {
      const isSameInput = JSON.stringify(valuesOf(confirm.form)) === JSON.stringify(values);
      show(status, notice('failure', html.p(withLabel(error.message, confirm.form))), error.content,
        error.override && isSameInput && overrideButton(error.override));
      if (!dialog.open) open(dialog);
    }
    isWorking = false;
  };
  const overrideButton = override => html.div(button(override.verb, event => {
    const isRepeatedClick = event.detail > 1; // The button may have appeared under the pointer.
    if (isRepeatedClick || !confirm.form.reportValidity()) return;
    confirm.focus();
    run(override.work, valuesOf(confirm.form));
  }));
  const dialog = create(title, values => run(work, values), [content, status], confirm);
  // An override answers an objection to the earlier input. Other input must pass the checks again.
  dialog.addEventListener('input', () => status.querySelector('button')?.remove());
  open(dialog);
}

/** Replaces the API's name of a field by the first words of its label. */
function withLabel(message, fields) {
  return message.replace(PLACE, (place, pointer, name) => {
    const field = (pointer ?? name).split('/').map(part => fields.elements.namedItem(part)).findLast(Boolean);
    return field?.labels[0].firstChild.textContent.split(/,| \(/)[0] ?? place;
  });
}

/** @type {(title: string, ...content: Content[]) => void} */
export const inform = (title, ...content) => open(create(title, () => {}, content));

/** A dialog is about its screen. If its action fails later, it opens again. */
export const closeDialogs = () => document.querySelectorAll('dialog').forEach(dialog => dialog.close());

function create(title, submit, content, confirm) {
  const close = button('Close', () => dialog.close());
  const dialog = html.dialog({ 'aria-label': title, onclose: () => dialog.remove() },
    form('stack', submit, html.h2(title), content, html.footer({ class: 'row' }, confirm, close)));
  close.autofocus = !dialog.querySelector('label, [autofocus]'); // Otherwise a doubled Enter would confirm the action.
  ignoreRepeatedEnter(dialog);
  return dialog;
}

/** A form may be valid as it opens. The Enter that has opened it must not submit it too, whether it is doubled or held down. */
function ignoreRepeatedEnter(dialog) {
  let hasInput = false;
  dialog.addEventListener('input', () => hasInput = true);
  dialog.addEventListener('keydown', event => {
    const isUnwanted = event.target.matches('select, input:not([type=file])') ? !hasInput : event.repeat && event.target.matches('button');
    if (event.key === 'Enter' && isUnwanted) event.preventDefault();
  });
}

const open = dialog => document.body.appendChild(dialog).showModal();
