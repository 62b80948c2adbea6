// The file store: its buckets, and for operators the state of its nodes.

import { get, request, unlessMissing } from './api.js';
import { buckets, objectHref } from './buckets.js';
import { button } from './controls.js';
import { html } from './dom.js';
import { bytes, count, duration, plural, sortedById } from './format.js';
import { mayOperate, mayReadFiles } from './rights.js';
import { badge, card, empty, figures, heading, keyText, note, notice, numeric, orProblem, table } from './widgets.js';

const NODE_COLUMNS = ['Node', 'State', ...['Chunks', 'Stored', 'Free', 'Pending copies', 'Damaged blocks'].map(numeric),
  'Scrubbing'];

export function files(screen) {
  const { session, refresh } = screen;
  const losses = lossNotice(refresh);
  const browse = buckets(screen);
  let warning;
  const readStatus = async () => {
    const status = await get('files').catch(unlessMissing);
    warning = status && losses(status);
    return status && [figuresOf(status), nodesCard(status)];
  };
  return async () => {
    const parts = await Promise.all([mayReadFiles(session) && orProblem(browse()),
      mayOperate(session) && orProblem(readStatus())]);
    return [heading('h1', { title: 'Files', about: 'What S3 clients store in this cluster.' }), warning,
      parts.includes(null) ? howToTurnOn() : parts.map(part => part && html.div({ class: 'stack' }, part))];
  };
}

const figuresOf = status => figures({
  Objects: count(status.objects),
  'Total size': bytes(status.objectBytes),
  'Incomplete uploads': count(status.uploads),
  'Under-replicated chunks': `${count(status.shortChains)} of ${count(status.chunks)}`,
});

const nodesCard = ({ nodes, chainSize }) =>
  card({ title: 'Nodes', about: `Each chunk should have ${plural(chainSize, 'copy', 'copies')}.` },
    table(NODE_COLUMNS, sortedById(nodes).map(nodeRow)));

function nodeRow({ id, state, full, chunks, report }) {
  if (!report) return [id, badge('failure', `${state}, unreachable`), count(chunks), '–', '–', '–', '–', '–'];
  return [id, badge(state === 'active' && !full ? 'good' : 'warning', full ? `${state}, full` : state), count(chunks),
    bytes(report.storedBytes), bytes(report.freeBytes), count(report.pendingCopies), count(report.damagedBlocks),
    scrubbingOf(report)];
}

function scrubbingOf({ checking, chunksToScrub, sinceScrubMillis }) {
  if (chunksToScrub > 0) return `${plural(chunksToScrub, 'chunk')} left`;
  return checking ? 'checking' : `${duration(sinceScrubMillis)} ago`;
}

/** Returns a function of the status. It finds the objects only on request, because the search scans all object metadata. */
function lossNotice(refresh) {
  let found;
  const find = async () => {
    found = note('Scanning object metadata…');
    refresh();
    found = await request('files/damaged', {}).then(answer => answer.json()).then(damagedList, error => note(error.message));
    refresh();
  };
  return ({ nodes }) => nodes.some(node => node.report?.unreadablePieces > 0) && notice('failure',
    html.strong('Some file data has no intact copy on any reachable node'), found?.cloneNode(true),
    html.p(button('Find affected objects', find)));
}

const damagedList = ({ objects, more }) => html.div(
  objects.map(({ bucket, key }) => html.p(html.a({ href: objectHref(bucket, key) }, keyText(`s3://${bucket}/${key}`)))),
  objects.length === 0 && note('The data belongs to incomplete uploads or to recently deleted objects.'),
  more && note('More objects may be affected.'));

const howToTurnOn = () => html.section({ class: 'card' }, empty('The file store is disabled on this node',
  ['Set ', html.code('flotilla.files.enabled = on'), ' on the nodes, and restart them one at a time.'],
  ['For a local cluster, run ', html.code('./flotilla down'), ' and ', html.code('./flotilla up --files')]));
