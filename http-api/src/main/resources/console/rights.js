// What the user's name may do. The node enforces the permissions; the console only leaves out what would be refused.

import { link } from './api.js';
import { html } from './dom.js';
import { visible } from './format.js';

/**
 * @typedef {{ name: string, anonymous: boolean, read: string[], write: string[], operate: boolean, jobs: boolean,
 *     admin: boolean }} Session
 */

/** The prefixes that the name may read, without those that lie within another. @type {(session: Session) => string[]} */
export function readablePrefixes(session) {
  const all = session.admin ? [''] : [...new Set([...session.read, ...session.write])].sort();
  return all.filter(prefix => !all.some(other => other !== prefix && prefix.startsWith(other)));
}

/** @type {(session: Session, key: string) => boolean} */
export const mayRead = (session, key) => readablePrefixes(session).some(prefix => key.startsWith(prefix));
/** @type {(session: Session, key: string) => boolean} */
export const mayWrite = (session, key) => session.admin || session.write.some(prefix => key.startsWith(prefix));
export const mayReadKeys = session => readablePrefixes(session).length > 0;
/** The tables that the name's permissions name one by one. @type {(session: Session) => string[]} */
export const namedTables = session =>
  readablePrefixes(session).flatMap(prefix => prefix.match(/^tables\/([a-z0-9_-]{1,64})\/?$/)?.[1] ?? []);
export const mayReadTables = session => mayRead(session, 'tables/') || namedTables(session).length > 0;
/** Only prefixes that begin with s3:// count for files. @type {(session: Session) => string[]} */
export const filePrefixes = session => session.admin ? ['s3://']
  : [...new Set([...session.read, ...session.write])].filter(prefix => prefix.startsWith('s3://')).sort();
export const mayReadFiles = session => filePrefixes(session).length > 0;
/** @type {(session: Session, bucket: string, key: string) => boolean} */
export const mayWriteFile = (session, bucket, key) => session.admin
  || session.write.some(prefix => prefix.startsWith('s3://') && `s3://${bucket}/${key}`.startsWith(prefix));
export const mayOperate = session => session.admin || session.operate;
export const mayRunJobs = session => session.admin || session.jobs;
export const isAdmin = session => session.admin;
/** Whether the visitor has not logged in, and lacks permissions for that reason. */
export const needsLogin = session => session.anonymous && !session.admin;
export const maySeeFiles = session => mayReadFiles(session) || (mayOperate(session) && !needsLogin(session));

/**
 * Links to the prefixes of a name that may not read everything.
 * @type {(session: Session, screen: string) => Node | false}
 */
export function prefixLinks(session, screen) {
  const linkTo = prefix => html.a({ class: 'badge accent key', href: link(screen, { prefix }) }, visible(prefix));
  return !mayRead(session, '')
    && html.div({ class: 'row' }, html.span({ class: 'quiet' }, 'You may read'), readablePrefixes(session).map(linkTo));
}
