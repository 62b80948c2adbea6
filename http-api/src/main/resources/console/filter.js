// Filters a list that the console has loaded completely. Paged lists search by prefix on the node instead.

import { html } from './dom.js';
import { count } from './format.js';
import { empty } from './widgets.js';

const MAX_UNFILTERED_ITEMS = 10;

/**
 * Returns a function that returns the filter field and the matching items. A short list has no field.
 * @template T
 * @param {(item: T) => string[]} textsOf an item matches if one of these texts contains the filter, ignoring case
 * @param {() => void} refresh
 * @returns {(items: T[]) => { field: import('./dom.js').Content, matches: T[], noMatch?: HTMLElement }}
 */
export function listFilter(textsOf, refresh) {
  let wanted = '';
  const oninput = event => {
    wanted = event.target.value;
    refresh();
  };
  const isMatch = item => textsOf(item).some(text => text.toLowerCase().includes(wanted.trim().toLowerCase()));
  return items => {
    const matches = items.filter(isMatch);
    const input = html.input({ type: 'search', name: 'filter', autocomplete: 'off', spellcheck: 'false', oninput });
    input.value = wanted; // As an attribute, it would overwrite what the user has typed during the refresh.
    const field = (items.length > MAX_UNFILTERED_ITEMS || wanted !== '') && html.div({ class: 'row search' },
      html.label('Filter', input),
      html.span({ class: 'quiet', role: 'status' }, `${count(matches.length)} of ${count(items.length)}`));
    return { field, matches, noMatch: matches.length === 0 && wanted ? empty('Nothing matches the filter') : undefined };
  };
}
