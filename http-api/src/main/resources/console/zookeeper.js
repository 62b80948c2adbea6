// ZooKeeper's service: how clients connect to it, and its tree or its sessions.

import { get, link, unlessMissing } from './api.js';
import { button } from './controls.js';
import { html } from './dom.js';
import { bytes, count, someIds } from './format.js';
import { card, empty, figures, heading, marked, note, notice, orProblem } from './widgets.js';
import { znodes } from './znodes.js';
import { sessions } from './zookeeper-sessions.js';

const LOOPBACK = /^(127\.|localhost:|\[::1\]:)/;

export function zookeeper(screen) {
  const showsSessions = screen.parameters.get('view') === 'sessions';
  const view = (showsSessions ? sessions : znodes)(screen);
  const readTree = async () => {
    const summary = await get('zookeeper/summary').catch(unlessMissing);
    return summary && [figuresOf(summary), await view()];
  };
  return async () => {
    const [ports, tree] = await Promise.all([get('zookeeper/ports'), orProblem(readTree())]);
    const tools = tree && [viewButton('Tree', !showsSessions, { path: '/' }),
      viewButton('Sessions', showsSessions, { view: 'sessions' })];
    return [heading('h1', { title: 'ZooKeeper', about: 'What ZooKeeper clients store in this cluster.', tools }),
      connectionCard(ports), tree ?? (ports.connectionString && waitingForTree())];
  };
}

const viewButton = (text, isShown, target) =>
  button(text, () => location.hash = link('zookeeper', target), { 'aria-pressed': `${isShown}` });

const figuresOf = summary => figures({
  Znodes: count(summary.znodes),
  'Ephemeral znodes': count(summary.ephemerals),
  Sessions: count(summary.sessions),
  Memory: bytes(summary.bytes),
});

function connectionCard({ connectionString, nodes }) {
  const idsOf = isMeant => nodes.filter(isMeant).map(node => node.id);
  const silent = idsOf(node => !node.answered);
  const off = idsOf(node => node.answered && !node.address);
  const local = idsOf(node => LOOPBACK.test(node.address));
  const warning = silent.length > 0 && html.p({ class: 'warning' }, `No response from ${someIds(silent)}. `,
    connectionString ? 'The string may be incomplete.' : 'The port may be enabled there.');
  if (!connectionString) return html.section({ class: 'card stack' }, howToTurnOn(), warning);
  return card({ title: 'Connection string' }, html.p(marked('key', connectionString)), warning,
    off.length > 0 && note(`The port is disabled on ${someIds(off)}.`),
    local.length > 0 && note(`The port is bound to loopback on ${someIds(local)}, so other machines cannot reach it.`));
}

const howToTurnOn = () => empty('The ZooKeeper port is disabled',
  ['Set ', html.code('flotilla.zookeeper.port = 2181'), ' on the nodes, and restart them one at a time.'],
  ['For a local cluster, run ', html.code('./flotilla down'), ' and ', html.code('./flotilla up --zookeeper')]);

const waitingForTree = () => notice('warning', html.strong('The tree does not exist yet'),
  html.p('A node with the port enabled creates it. Its ', html.code('/readyz'), ' says what it waits for.'));
