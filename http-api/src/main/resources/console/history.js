// The cluster's recent elections, moves and failures.

import { html } from './dom.js';
import { dateAndTime, someIds, timeOfDay } from './format.js';
import { card, empty, marked, note } from './widgets.js';

const TONES = { failure: 'failure', return: 'good' };

const isToday = millis => new Date(millis).toDateString() === new Date().toDateString();
const dayOf = millis => new Date(millis).toLocaleDateString('en-GB', { day: 'numeric', month: 'short' });

/** After a cut link, each side reports the other. So a failure names the nodes that have seen it. */
const item = ({ timeMillis, kind, text, seenBy }) => html.li(
  html.time({ title: dateAndTime(timeMillis) }, isToday(timeMillis) ? timeOfDay(timeMillis) : dayOf(timeMillis)),
  html.span(marked(TONES[kind], text), kind === 'failure' && marked('quiet', `, seen by ${someIds(seenBy)}`)));

/** @type {(history?: { events: object[], complete: boolean }) => HTMLElement} */
export const historyCard = history => card({ title: 'Events', about: 'Recent elections, moves and failures.' },
  history ? html.ol({ class: 'feed history', tabindex: 0, 'aria-label': 'Events' }, history.events.map(item))
    : empty('Events are unavailable'),
  history?.complete === false && note('Below level 7, only this node\'s events are shown.'));
