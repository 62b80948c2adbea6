// The parts that all screens are made of.

import { classes, html } from './dom.js';
import { visible } from './format.js';
import { icon } from './icons.js';

/**
 * @typedef {import('./dom.js').Content} Content
 * @typedef {'quiet' | 'accent' | 'good' | 'warning' | 'failure'} Tone
 * @typedef {{ title: Content, about?: Content, tools?: Content }} Heading
 * @typedef {string | { title: string, kind: string }} Column
 */

const ICONS = { quiet: 'info', accent: 'info', good: 'check', warning: 'alert', failure: 'stop' };
const MAX_NARROW_COLUMNS = 3;

export const note = (...text) => html.p({ class: 'quiet' }, text);
export const marked = (kind, ...text) => html.span({ class: kind }, text);
/** A key, or any other text that a user has chosen. */
export const keyText = key => marked('key', visible(key));
/** @type {(tone: Tone, text: string) => HTMLElement} */
export const badge = (tone, text) => marked(`badge ${tone}`, text);
export const swatch = colour => html.span({ class: 'swatch', style: `background: ${colour}` });
/** @type {(items: Content[]) => HTMLElement} */
export const legend = items => html.ul({ class: 'legend' }, items.map(item => html.li(item)));
/** Takes the place of a list that has no items. */
export const empty = (title, ...hint) => html.div({ class: 'empty' }, html.strong(title), hint.map(line => html.p(line)));

/** @type {(level: 'h1' | 'h2' | 'h3', heading: Heading) => HTMLElement} */
export const heading = (level, { title, about, tools }) => html.div({ class: 'heading' },
  html.div(html[level](title), about && note(about)), tools && html.div({ class: 'row' }, tools));

/** @type {(heading: Heading, ...content: Content[]) => HTMLElement} */
export const card = (head, ...content) => html.section({ class: 'card stack' }, heading('h2', head), content);

/** @type {(tone: Tone, ...content: Content[]) => HTMLElement} */
export const notice = (tone, ...content) => html.div({ class: `notice ${tone}` }, icon(ICONS[tone]), html.div(content));

/** Explains why something cannot be shown. */
export const problem = (error, ...more) => notice(error.status === 403 ? 'quiet' : 'failure',
  html.strong(error.title ?? 'This cannot be shown'), html.p(error.message), more);

/** Shows a refusal in the place of one part of a screen, so that the other parts stay usable. */
export const orProblem = part =>
  part.catch(error => error.status && error.status !== 401 ? problem(error) : Promise.reject(error));

const definitions = (values, attributes) =>
  Object.entries(values).map(([name, value]) => html.div(attributes, html.dt(name), html.dd(value)));

/** @type {(values: Record<string, Content>) => HTMLElement} */
export const facts = values => html.dl({ class: 'facts' }, definitions(values, {}));

/** The main numbers of a screen. @type {(values: Record<string, Content>) => HTMLElement} */
export const figures = values => html.dl({ class: 'figures' }, definitions(values, { class: 'card' }));

/** @type {(label: string, fraction: number, text: string) => HTMLElement} */
export const progress = (label, fraction, text) =>
  html.div({ class: 'progress' }, html.progress({ value: fraction, 'aria-label': label }), html.span(text));

/** A column that is aligned to the right. */
export const numeric = title => ({ title, kind: 'number' });
/** A column that gets a line of its own on a phone. */
export const long = title => ({ title, kind: 'long' });
export const ACTIONS = { title: 'Actions', kind: 'actions' };

/** @type {(columns: Column[], rows: Content[][], ifEmpty?: Content) => Content} */
export function table(columns, rows, ifEmpty) {
  if (rows.length === 0) return ifEmpty;
  const all = columns.map(column => column.title ? column : { title: column });
  const head = column =>
    html.th({ class: column.kind }, column === ACTIONS ? marked('spoken', column.title) : column.title);
  const cell = (content, i) => html.td({ class: all[i].kind, 'data-label': all[i].title }, content);
  return html.table({ class: classes('list', all.length > MAX_NARROW_COLUMNS && 'wide') },
    html.thead(html.tr(all.map(head))), html.tbody(rows.map(cells => html.tr(cells.map(cell)))));
}
