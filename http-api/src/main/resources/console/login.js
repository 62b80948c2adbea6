// Exchanges a token for the cookie of a session.

import { request } from './api.js';
import { field, form } from './controls.js';
import { html, show } from './dom.js';
import { heading, note, notice } from './widgets.js';

/** @type {(onLoggedIn: () => void) => HTMLElement} */
export function login(onLoggedIn) {
  const alert = html.div({ role: 'alert' });
  const onRefused = error =>
    show(alert, notice('failure', html.p(error.status === 401 ? 'This token is not valid.' : error.message)));
  const logIn = ({ token }) => {
    const headers = { Authorization: `Bearer ${encodeURIComponent(token.trim())}` };
    request('session', { method: 'POST', headers }).then(onLoggedIn, onRefused);
  };
  return html.div({ class: 'login stack' },
    form('card stack', logIn, heading('h1', { title: 'Log in', about: `to the cluster at ${location.host}` }),
      field('Token', 'token', { type: 'password', required: true }), html.button({ class: 'primary' }, 'Log in'),
      note('An administrator creates a token with ', html.code('flotilla access token NAME'))),
    alert);
}
