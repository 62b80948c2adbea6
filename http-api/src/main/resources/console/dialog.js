// Modal dialogs.

import { button, form } from './controls.js';
import { html, show } from './dom.js';
import { note, notice } from './widgets.js';

/** @typedef {import('./dom.js').Content} Content */

/**
 * Asks before an action. If the action fails, the dialog stays open and shows the error's message and `content`.
 * @param {string} title
 * @param {string} verb the text of the button that confirms
 * @param {(values: Record<string, string>, report: (...progress: Content[]) => void) => unknown} work gets the values
 *     of the fields in `content`
 * @param {...Content} content
 */
export function ask(title, verb, work, ...content) {
  const status = html.div({ class: 'stack', role: 'status' });
  let isWorking = false;
  const submit = async values => {
    if (isWorking) return;
    isWorking = true;
    const report = (...progress) => show(status, note('Working… Closing this dialog does not cancel the action.'), progress);
    report();
    try {
      await work(values, report);
      dialog.close();
      dispatchEvent(new Event('changed'));
    } catch (error) {
      show(status, notice('failure', html.p(error.message)), error.content);
      if (!dialog.open) open(dialog);
    }
    isWorking = false;
  };
  const dialog = create(title, submit, [content, status], html.button({ class: 'primary' }, verb));
  open(dialog);
}

/** @type {(title: string, ...content: Content[]) => void} */
export const inform = (title, ...content) => open(create(title, () => {}, content));

/** A dialog is about its screen. If its action fails later, it opens again. */
export const closeDialogs = () => document.querySelectorAll('dialog').forEach(dialog => dialog.close());

function create(title, submit, content, confirm) {
  const close = button('Close', () => dialog.close());
  const dialog = html.dialog({ 'aria-label': title, onclose: () => dialog.remove() },
    form('stack', submit, html.h2(title), content, html.footer({ class: 'row' }, confirm, close)));
  close.autofocus = !dialog.querySelector('label'); // Otherwise a doubled Enter would confirm the action.
  return dialog;
}

const open = dialog => document.body.appendChild(dialog).showModal();
