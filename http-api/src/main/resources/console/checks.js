// The last consistency check of each group.

import { html } from './dom.js';
import { dateAndTime, escaped } from './format.js';
import { badge, marked, note } from './widgets.js';

/** @typedef {{ outcome: keyof TONES, text?: string, time?: string }} Check */

const TONES = { equal: 'good', different: 'failure', failed: 'warning', none: 'quiet' };

/** Without a leader of meta, the checks are unknown, and no group gets one. */
export const withChecks = (groups, checks) => groups.map(group =>
  ({ ...group, check: checks && (checks.find(check => check.group === group.id) ?? { outcome: 'none' }) }));

export const differs = group => group.check?.outcome === 'different';

/** @type {(check?: Check) => HTMLElement | string} */
export const checkMark = check => check ? marked(TONES[check.outcome], check.outcome) : '–';

/** @type {(check: Check) => HTMLElement} */
export const checkNote = ({ outcome, text, time }) => outcome === 'none'
  ? note('The replicas have not been compared yet. ', html.code('flotilla check'), ' does it now.')
  : html.p(badge(TONES[outcome], outcome), ` Last check, ${dateAndTime(time)}: ${escaped(text)}.`);
