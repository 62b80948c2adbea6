// The frame of the console: navigation and polling.
//
// A screen is a function of { parameters, session, refresh, signal }. It returns a function that reads the data and
// returns the content. The signal ends when the user leaves the screen.
//
// The modules need no build step. Charts use uPlot (MIT licence), from its WebJar. ConsoleTest, ConsoleSafetyTest,
// ServicesConsoleTest and TableToolsTest drive the screens in Chromium, also at a width of 375 pixels. docs/screenshots makes
// the manual's images.

import { access } from './access.js';
import { get, send } from './api.js';
import { button } from './controls.js';
import { closeDialogs } from './dialog.js';
import { html, show } from './dom.js';
import { etcd } from './etcd.js';
import { files } from './files.js';
import { sortedById } from './format.js';
import { jobs } from './jobs.js';
import { keys } from './keys.js';
import { locks } from './locks.js';
import { logInWith, login } from './login.js';
import { overview } from './overview.js';
import { quotas } from './quotas.js';
import { registers } from './registers.js';
import { isAdmin, mayOperate, mayReadKeys, mayReadTables, mayRunJobs, maySeeFiles, needsLogin } from './rights.js';
import { shards } from './shards.js';
import { tables } from './tables.js';
import { theatre } from './theatre.js';
import { busiest } from './top.js';
import { empty, notice, problem } from './widgets.js';
import { zookeeper } from './zookeeper.js';

const POLL_MILLIS = 2000;
const LATE_MILLIS = 4000;
const SCREENS = [
  { name: 'overview', title: 'Overview', open: overview, isFor: () => true },
  { name: 'top', title: 'Top', open: busiest, isFor: isAdmin },
  { name: 'keys', title: 'Keys', open: keys, isFor: mayReadKeys },
  { name: 'registers', title: 'Registers', open: registers, isFor: mayReadKeys },
  { name: 'tables', title: 'Tables', open: tables, isFor: mayReadTables },
  { name: 'files', title: 'Files', open: files, isFor: maySeeFiles },
  { name: 'shards', title: 'Shards', open: shards, isFor: mayOperate },
  { name: 'jobs', title: 'Jobs', open: jobs, isFor: mayRunJobs },
  { name: 'locks', title: 'Locks', open: locks, isFor: session => mayReadKeys(session) || mayOperate(session) },
  { name: 'zookeeper', title: 'ZooKeeper', open: zookeeper, isFor: isAdmin },
  { name: 'etcd', title: 'etcd', open: etcd, isFor: isAdmin },
  { name: 'quotas', title: 'Quotas', open: quotas, isFor: () => true },
  { name: 'access', title: 'Access', open: access, isFor: isAdmin },
  { name: 'theatre', title: 'Theatre', open: theatre, isFor: () => true },
];
const [header, alert, main] = ['#top', '#problem', 'main'].map(selector => document.querySelector(selector));

let session;
let nodes = [];
let current = new AbortController();
let hasLoggedOut = false;

/** The link of `flotilla console` has a one-time token. It is removed from the address bar and the history. */
function onAddress() {
  hasLoggedOut = false;
  const token = location.hash.match(/^#login\?token=(\w+)$/)?.[1];
  if (!token) return session ? navigate() : start();
  history.replaceState(null, '', location.pathname);
  logInWith(token).then(start, error => showLogin(error.status === 401 ? 'This link has been used, or has expired.' : error.message));
}

async function start() {
  try {
    session = await get('session');
    if (!session.scenarios) get('cluster').then(cluster => nodes = sortedById(cluster.nodes), onFailure);
    navigate();
  } catch (error) {
    onFailure(error);
    if (error.status !== 401) setTimeout(start, POLL_MILLIS);
  }
}

/** An administrator can change the permissions, and another tab can replace the login. An open dialog keeps its input. */
async function followSession() {
  const shown = session;
  if (shown && !shown.scenarios && !document.hidden) {
    // The screen reports other failures.
    const latest = await get('session').catch(error => error.status === 401 ? null : shown);
    if (session === shown && JSON.stringify(latest) !== JSON.stringify(shown)) onSession(latest);
  }
  setTimeout(followSession, POLL_MILLIS);
}

/** The login form does not poll, because the node would count each request as a refusal. */
function onFocus() {
  if (!session) get('session').then(latest => session || latest.anonymous || start(), () => {});
}

function onSession(latest) {
  if (!latest) return showLogin();
  session = latest;
  showScreen();
}

function navigate() {
  closeDialogs();
  showScreen();
}

function showScreen() {
  const [, wanted, parameters] = location.hash.match(/^#?(\w*)\??(.*)/);
  const existing = SCREENS.filter(screen => !session.scenarios || screen.open === theatre);
  const screen = existing.find(each => each.name === wanted) ?? existing[0];
  const tab = ({ name, title }) => html.a({ href: `#${name}`, 'aria-current': name === screen.name && 'page' }, title);
  const isListed = each => each.isFor(session) || needsLogin(session);
  showFrame(screen.title, html.nav({ 'aria-label': 'Screens' }, existing.filter(isListed).map(tab)), loginButton());
  show(main, empty('Loading…'));
  main.focus({ preventScroll: true });
  current.abort();
  current = new AbortController();
  if (screen.isFor(session)) run(screen.open, new URLSearchParams(parameters), current.signal);
  else if (needsLogin(session)) showLoginForm();
  else onContent(notPermitted(screen));
}

function loginButton() {
  if (session.scenarios) return false;
  if (session.anonymous) return needsLogin(session) && button('Log in', () => showLoginForm());
  return button(`Log out ${session.name}`.trim(), () => send('DELETE', 'session').then(onLoggedOut, onFailure));
}

function onLoggedOut() {
  hasLoggedOut = true;
  onLoginEnded();
}

/** Each node keeps its own logins. */
const logoutNotice = () => hasLoggedOut && (!session || session.anonymous) && nodes.length > 1
  && notice('accent', html.strong(`You are logged out of ${location.host}`),
    html.p('A login at another node stays until you log out there.'), linksToOthers());

/** Without access control, the console continues without a login. */
const onLoginEnded = () => session?.accessControl === false ? start() : showLogin();

const notPermitted = ({ title }) => notice('quiet', html.h1(title),
  html.p(`The user ${session.name} has no permission for this screen. An administrator can grant it.`));

function showFrame(title, ...tools) {
  document.title = `${title} · Flotilla`;
  const logo = html.img({ src: '/console/icon.svg', alt: '', width: 22, height: 22 });
  show(header, html.strong({ class: 'brand' }, logo, 'Flotilla'), tools);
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
  show(alert, logoutNotice());
  show(main, content);
}

function onLate() {
  if (session.scenarios) return;
  show(alert, notice('warning', html.strong(`Waiting for ${location.host}`), html.p('This page may be outdated.'),
    linksToOthers()));
}

const linksToOthers = () => html.p({ class: 'row' }, nodes.filter(node => node.http && node.http !== location.origin)
  .map(node => html.a({ href: `${node.http}/${location.hash}` }, `Open ${node.id}`)));

/** Removes the old figures, because they may no longer be true. */
function onFailure(error) {
  if (error.status === 401) return session?.anonymous ? showLoginForm() : onLoginEnded();
  if (error.status === undefined) console.error(error);
  show(alert, problem(error, error.status === 0 && linksToOthers()));
  show(main);
}

function showLogin(failure) {
  session = undefined;
  showFrame('Log in');
  showLoginForm(failure);
}

function showLoginForm(failure) {
  current.abort();
  closeDialogs();
  show(alert, logoutNotice());
  main.replaceChildren(login(start, failure));
  main.querySelector('input').focus();
}

addEventListener('hashchange', onAddress);
addEventListener('focus', onFocus);
showFrame('Console');
onAddress();
followSession();
