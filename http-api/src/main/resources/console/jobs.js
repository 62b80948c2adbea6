// MapReduce jobs and their progress.

import { get, send } from './api.js';
import { action } from './controls.js';
import { ask } from './dialog.js';
import { html } from './dom.js';
import { listFilter } from './filter.js';
import { bytes, count, duration, some, visible } from './format.js';
import { needsLogin } from './rights.js';
import { badge, empty, facts, heading, keyText, long, marked, numeric, progress, table } from './widgets.js';

const TONES = { succeeded: 'good', failed: 'failure', cancelled: 'quiet' };
const EXAMPLE = "flotilla mr run wordcount --input 'docs/*.md' --output words";

export function jobs({ session, refresh }) {
  const filter = listFilter(({ id, job, state, input, output }) => [id, job, state, ...input, output], refresh);
  const about = `MapReduce jobs, newest first.${needsLogin(session) ? ' Log in to see those with code, files or objects.' : ''}`;
  return async () => {
    const all = (await get('mapreduce/jobs')).jobs.sort((a, b) => Date.parse(b.submitted) - Date.parse(a.submitted));
    const { field, matches, noMatch } = filter(all);
    return [heading('h1', { title: 'Jobs', about }), field,
      matches.length > 0 ? matches.map(jobCard)
        : html.div({ class: 'card' }, noMatch ?? empty('No jobs yet', ['Try ', html.code(EXAMPLE)]))];
  };
}

function jobCard(job) {
  const cancel = () => ask(`Cancel ${job.id}: its output so far ${job.output.startsWith('table:') ? 'stays' : 'is deleted'}`,
    'Cancel the job', () => send('DELETE', `mapreduce/jobs/${job.id}`));
  const tone = TONES[job.state] ?? 'accent';
  const title = [`${job.id}: ${visible(job.job)} `, badge(tone, job.state)];
  const elapsed = (job.ended ? Date.parse(job.ended) : Date.now()) - Date.parse(job.submitted);
  return html.section({ class: 'card stack', 'aria-label': job.id },
    heading('h2', { title, tools: !job.ended && action('Cancel', job.id, cancel) }),
    facts({
      Input: marked('key', some(job.input.map(visible))),
      ...localShare(job.counters),
      Output: keyText(job.output),
      Submitted: new Date(job.submitted).toLocaleString('en-GB', { dateStyle: 'medium', timeStyle: 'medium' }),
      [job.ended ? 'Took' : 'Running for']: duration(Math.max(0, elapsed)),
    }),
    html.div({ class: 'phases' },
      table(['Phase', long('Progress'), numeric('Tasks done'), numeric('Running'), numeric('Retries')],
        [phaseRow('Map', job.map, tone), ...job.mapOnly ? [] : [phaseRow('Reduce', job.reduce, tone)]])),
    job.failure && html.pre({ class: 'failure', tabindex: 0 }, job.failure),
    html.details(html.summary('Counters'),
      table(['Counter', numeric('Value')], Object.entries(job.counters).map(counterRow), empty('No counters yet'))));
}

const localShare = ({ 'map.object.bytes': all, 'map.local.bytes': local }) =>
  all ? { 'Read locally': `${Math.floor(100 * local / all)} % of ${bytes(all)}` } : {};

const phaseRow = (name, phase, tone) => [name,
  html.div({ class: tone }, progress(name, phase.fraction, `${Math.floor(100 * phase.fraction)} %`)),
  `${count(phase.done)} of ${count(phase.tasks)}`, count(phase.inProgress), count(phase.retries)];

const counterRow = ([name, value]) => [keyText(name), name.endsWith('.bytes') ? bytes(value) : count(value)];
