// MapReduce jobs and their progress.

import { get, send } from './api.js';
import { action, ask, html, marked, note, table } from './dom.js';
import { count, some, visible } from './format.js';

export function jobs() {
  return async () => {
    const all = (await get('mapreduce/jobs')).jobs.sort((a, b) => Date.parse(b.submitted) - Date.parse(a.submitted));
    return [html.h1('Jobs'), all.length ? all.map(section) : note("None yet. Try: ./flotilla mr run wordcount --input 'docs/*.md' --output words")];
  };
}

function section(job) {
  const cancel = () => ask(`Cancel ${job.id}: its output so far is deleted`, 'Cancel the job', () => send('DELETE', `mapreduce/jobs/${job.id}`));
  return html.section(html.h2(`${job.id}: ${visible(job.job)}, `, marked(job.state === 'failed' ? 'failure' : 'accent', job.state)),
    note(`From ${some(job.input.map(visible))} to ${visible(job.output)}, submitted ${new Date(job.submitted).toLocaleString()}`),
    table(['Phase', 'Progress', 'Tasks done', 'Running', 'Retries'], ['map', 'reduce'].map(name => phaseRow(name, job[name]))),
    html.details(html.summary('Counters'), table(['Counter', 'Value'], Object.entries(job.counters).map(([name, value]) => [name, count(value)]), 'None.')),
    job.failure && html.pre({ class: 'failure' }, job.failure), !job.ended && action('Cancel', job.id, cancel));
}

const phaseRow = (name, phase) => [name, [html.progress({ value: phase.fraction, 'aria-label': name }), ` ${Math.floor(100 * phase.fraction)} %`],
  `${phase.done} of ${phase.tasks}`, phase.inProgress, phase.retries];
