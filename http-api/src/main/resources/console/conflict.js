// The one rule for a change of something that another client may change while the dialog is open.

import { objection } from './dialog.js';

/** Another change can come between the reading and the request. */
const MAX_ATTEMPTS = 3;
const CONFLICTS = [409, 412];

/**
 * @template T
 * @typedef {object} Subject what a dialog changes, such as one key
 * @property {string} noun
 * @property {() => Promise<?T>} read returns null if the subject does not exist
 * @property {(state: T) => unknown} identify the part of a state that must stay as the user has seen it
 * @property {(state: T) => [string, import('./dom.js').Content]} describe a sentence about a changed state, and that state
 */

/**
 * @template T
 * @typedef {object} Change
 * @property {(current: ?T, values: Record<string, string>) => Promise} apply fails with 409 or 412 unless `current` is stored
 * @property {string} anyway the button that applies the change to a state that another client has written
 * @property {string} [ifGone] the button that applies it after a deletion, if that is possible
 * @property {(current: ?T, values: Record<string, string>) => boolean} [isDone] whether nothing is left to do, as after a lost answer
 */

/**
 * Returns the work of a dialog. It changes only what the user has seen, however often it is repeated. After a conflict, the dialog
 * shows the new state, with another button that changes only that state.
 * @type {<T>(subject: Subject<T>, seen: ?T, change: Change<T>) => import('./dialog.js').Work}
 */
export const unlessChanged = (subject, seen, change) => async values => {
  const identityOf = state => JSON.stringify(state && subject.identify(state));
  for (let attempt = 1; ; attempt++) {
    const current = await subject.read();
    if (identityOf(current) !== identityOf(seen)) {
      if (change.isDone?.(current, values)) return;
      throw conflict(subject, current, change);
    }
    try {
      return await change.apply(current, values);
    } catch (error) {
      if (attempt === MAX_ATTEMPTS || !CONFLICTS.includes(error.status)) throw error;
    }
  }
};

function conflict(subject, current, change) {
  const [message, content] = current ? subject.describe(current) : [`The ${subject.noun} no longer exists.`];
  const verb = current ? change.anyway : change.ifGone;
  return objection(message, content, verb && { verb, work: unlessChanged(subject, current, change) });
}

/** @type {<T>(apply: Change<T>['apply'], ifGone?: string) => Change<T>} */
export const overwriting = (apply, ifGone = 'Create it again') => ({ apply, anyway: 'Overwrite', ifGone });

/** @type {<T>(apply: Change<T>['apply'], anyway?: string) => Change<T>} */
export const deleting = (apply, anyway = 'Delete anyway') => ({ apply, anyway, isDone: current => !current });

/** For `catch`, after a request that creates something only if it is absent. */
export const explainExisting = noun => error => {
  throw error.status === 412 ? new Error(`The ${noun} already exists.`) : error;
};
