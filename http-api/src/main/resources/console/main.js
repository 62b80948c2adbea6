// The frame of the console: login, navigation and polling.
//
// A screen is a function of { parameters, session, refresh, signal }. It returns a function that reads the data and returns the content.
// The signal ends when the user leaves the screen.

import { get, request, send } from './api.js';
import { button, field, form, html, note, show } from './dom.js';
import { jobs } from './jobs.js';
import { keys } from './keys.js';
import { locks } from './locks.js';
import { overview } from './overview.js';
import { shards } from './shards.js';
import { theatre } from './theatre.js';

const POLL_MILLIS = 2000;
const LATE_MILLIS = 4000;
const [header, problem, main] = ['header', '#problem', 'main'].map(selector => document.querySelector(selector));
const titleOf = name => name[0].toUpperCase() + name.slice(1);

let session;
let nodes = [];
let current = new AbortController();

async function start() {
  try {
    session = await get('session');
    if (!session.scenarios) get('cluster').then(cluster => nodes = cluster.nodes, onFailure);
    navigate();
  } catch (error) {
    onFailure(error);
    if (error.status !== 401) setTimeout(start, POLL_MILLIS);
  }
}

function navigate() {
  if (!session) return;
  const [, wanted, parameters] = location.hash.match(/^#?(\w*)\??(.*)/);
  const screens = session.scenarios ? { theatre } : { overview, keys, shards, jobs, locks, theatre };
  const name = Object.hasOwn(screens, wanted) ? wanted : Object.keys(screens)[0];
  document.title = `${titleOf(name)} · Flotilla`;
  show(header, html.strong('Flotilla'),
    html.nav(Object.keys(screens).map(each => html.a({ href: `#${each}`, 'aria-current': each === name && 'page' }, titleOf(each)))),
    session.accessControl && button(`Log out ${session.name}`, () => send('DELETE', 'session').then(showLogin, onFailure)));
  show(main, note('Loading…'));
  main.focus({ preventScroll: true });
  current.abort();
  current = new AbortController();
  run(screens[name], new URLSearchParams(parameters), current.signal);
}

/** Reads one answer at a time. Otherwise a slow answer could replace a newer one. */
function run(screen, parameters, signal) {
  let isReading = false;
  let isWanted = false;
  const refresh = async () => {
    isWanted = true;
    while (isWanted && !isReading && !signal.aborted && !document.hidden) {
      [isWanted, isReading] = [false, true];
      const warning = setTimeout(() => signal.aborted || onLate(), LATE_MILLIS);
      const display = await read().then(content => () => onContent(content), error => () => onFailure(error));
      clearTimeout(warning);
      if (!signal.aborted) display();
      isReading = false;
    }
  };
  const read = screen({ parameters, session, refresh, signal });
  const timer = setInterval(refresh, POLL_MILLIS);
  signal.addEventListener('abort', () => clearInterval(timer));
  ['changed', 'visibilitychange'].forEach(event => addEventListener(event, refresh, { signal }));
  refresh();
}

function onContent(content) {
  show(problem);
  show(main, content);
}

function onLate() {
  if (!session.scenarios) show(problem, html.p(`Waiting for ${location.host}. This page may be outdated.`, linksToOthers()));
}

const linksToOthers = () => nodes.filter(node => node.http && node.http !== location.origin)
  .map(node => [' ', html.a({ href: `${node.http}/${location.hash}` }, `Open ${node.id}`)]);

/** Removes the old figures, because they may no longer be true. */
function onFailure(error) {
  if (error.status === 401) return showLogin();
  if (error.status === undefined) console.error(error);
  show(problem, html.p(error.message, error.status === 0 && linksToOthers()));
  show(main);
}

function showLogin() {
  current.abort();
  session = undefined;
  const logIn = ({ token }) => request('session', { method: 'POST', headers: { Authorization: `Bearer ${encodeURIComponent(token.trim())}` } })
    .then(start, error => show(problem, html.p(error.status === 401 ? 'This token is not valid.' : error.message)));
  show(header, html.strong('Flotilla'));
  onContent([html.h1('Log in'), form(logIn, html.div({ class: 'row' }, field('Token', 'token', { type: 'password', required: true }), html.button('Log in'))),
    note('An administrator creates one with: flotilla access token NAME')]);
  main.querySelector('input').focus();
}

addEventListener('hashchange', navigate);
start();
