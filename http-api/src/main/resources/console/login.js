// Exchanges a token for the cookie of a session.

import { request } from './api.js';
import { field, form } from './controls.js';
import { html, show } from './dom.js';
import { heading, note, notice } from './widgets.js';

/** @type {(token: string) => Promise<Response>} */
export const logInWith = token =>
  request('session', { method: 'POST', headers: { Authorization: `Bearer ${encodeURIComponent(token.trim())}` } });

/** @type {(onLoggedIn: () => void, failure?: string) => HTMLElement} */
export function login(onLoggedIn, failure) {
  const alert = html.div({ role: 'alert' }, failure && notice('failure', html.p(failure)));
  const onRefused = error =>
    show(alert, notice('failure', html.p(error.status === 401 ? 'This token is not valid.' : error.message)));
  const logIn = ({ token }) => logInWith(token).then(onLoggedIn, onRefused);
  return html.div({ class: 'login stack' },
    form('card stack', logIn, heading('h1', { title: 'Log in', about: `to the cluster at ${location.host}` }),
      field('Token', 'token', { type: 'password', required: true }), html.button({ class: 'primary' }, 'Log in'),
      note('On the machine of the cluster, ', html.code('flotilla console'), ' logs you in. An administrator creates a token with ',
        html.code('flotilla access token NAME'))),
    alert);
}
