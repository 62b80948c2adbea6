// The time that a key or a lock has left.

import { get } from './api.js';
import { duration, millisOf } from './format.js';

/** The lease may end before the answer. @type {(lease: string) => Promise<string>} */
export const timeLeft = lease => get(`leases/${lease}`).then(({ left }) => duration(millisOf(left)), () => 'unknown');
