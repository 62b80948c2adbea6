// The busiest users, addresses, connections and key prefixes of the last minute.

import { get, link, query } from './api.js';
import { button } from './controls.js';
import { html } from './dom.js';
import { byNumber, bytes, count, someIds } from './format.js';
import { card, empty, figures, heading, keyText, marked, note, notice, numeric, progress, table } from './widgets.js';

const PORTS = { rest: 'REST', etcd: 'etcd', zookeeper: 'ZooKeeper', s3: 'S3' };
const LISTS = [
  { field: 'users', title: 'Users', column: 'User', about: 'Clients without a credential are anonymous.' },
  { field: 'addresses', title: 'Addresses', column: 'Address', about: 'All connections from one host.' },
  { field: 'connections', title: 'Connections', column: 'Connection', about: 'These tell apart the clients on one host.' },
  { field: 'prefixes', title: 'Key prefixes', column: 'Prefix', about: 'A key counts for its first segment, and for its first two.' },
];

export function busiest({ parameters }) {
  const by = parameters.get('by') === 'bytes' ? 'bytes' : 'requests';
  const port = Object.keys(PORTS).find(name => name === parameters.get('port'));
  return async () => {
    const survey = await get(`top?${query({ by, port })}`);
    const nodes = someIds(survey.nodes.map(node => node.id));
    const about = `The busiest clients and keys of the last minute${nodes && `, on ${nodes}`}.`;
    return [heading('h1', { title: 'Top', about }), switches({ by, port }),
      missing(survey.silentNodes, 'No response within two seconds.'),
      missing(survey.unaskedNodes, 'Below level 7, each node shows only its own requests.'),
      survey.ports.length > 0 ? traffic(survey, by) : nodes && noTraffic(port)];
  };
}

function switches(shown) {
  const option = (text, name, value) => button(text, () => location.hash = link('top', { ...shown, [name]: value }),
    { 'aria-pressed': `${shown[name] === value}` });
  return html.div({ class: 'row switches' },
    html.div({ class: 'row' }, option('All', 'port'), Object.entries(PORTS).map(([name, text]) => option(text, 'port', name))),
    html.div({ class: 'row' }, option('By requests', 'by', 'requests'), option('By bytes', 'by', 'bytes')));
}

const missing = (ids, reason) =>
  ids.length > 0 && notice('warning', html.strong(`Not counted: ${ids.toSorted(byNumber).join(', ')}`), html.p(reason));

const noTraffic = port =>
  html.section({ class: 'card' }, empty(`No ${port ? `${PORTS[port]} ` : ''}requests in the last minute`));

const traffic = (survey, by) => [
  figures(Object.fromEntries(survey.ports.map(total =>
    [`${PORTS[total.port]} requests`, [count(total.requests), ' ', html.small(bytes(total.bytes))]]))),
  html.div({ class: 'busiest' }, LISTS.map(list => listCard(list, survey, by))),
  note('A share is of its port’s total. Bytes include requests and responses. ',
    'With over 100 clients or prefixes, counts can be too low.')];

function listCard({ field, title, column, about }, survey, by) {
  const cells = row => {
    const share = row[by] / Math.max(1, survey.ports.find(total => total.port === row.port)[by]);
    return [row.name ? keyText(row.name) : marked('quiet', 'anonymous'), PORTS[row.port], count(row.requests),
      bytes(row.bytes), progress(`Share of the port's ${by}`, share, `${Math.round(100 * share)}%`)];
  };
  return card({ title, about }, table([column, 'Port', numeric('Requests'), numeric('Bytes'), numeric('Share')],
    survey[field].map(cells), empty(`No ${title.toLowerCase()}`)));
}
