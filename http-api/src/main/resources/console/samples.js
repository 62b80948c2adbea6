// The recent load of the nodes. The page keeps the samples that it has, and fetches only newer ones.

import { get } from './api.js';

/**
 * @typedef {object} Sample
 * @property {number} timeMillis by the node's clock
 * @property {number} requestsPerSecond
 * @property {number} p99Millis
 * @property {{ usedBytes: number, maxBytes: number }} heap
 * @property {{ freeBytes: number, totalBytes: number }} disk
 *
 * @typedef {{ samples: Sample[], current?: Sample }} Load `current` is missing if the node has been silent for a while
 */

const KEPT_MILLIS = 15 * 60_000;
/** A busy node may answer too late once. Its latest sample still counts as current for this long. */
const CURRENT_MILLIS = 15_000;

/** @type {Map<string, Sample[]>} */
let kept = new Map();

const lastTimeOf = samples => samples.at(-1)?.timeMillis ?? 0;

/** Fetches the new samples, and returns all of them by node. @returns {Promise<Map<string, Load>>} */
export async function readSamples() {
  const after = kept.size > 0 ? Math.min(...[...kept.values()].map(lastTimeOf)) : 0;
  const { nodes } = await get(`nodes/samples?after=${after}`);
  const merged = nodes.map(({ id, samples }) => {
    const old = kept.get(id) ?? [];
    return [id, [...old, ...samples.filter(sample => sample.timeMillis > lastTimeOf(old))]];
  });
  const now = Math.max(...merged.map(([, samples]) => lastTimeOf(samples)));
  const answered = new Set(nodes.filter(node => node.answered).map(node => node.id));
  kept = new Map(merged.map(([id, samples]) => {
    // Samples age by their own node's clock while it answers. Otherwise one wrong clock would erase all others.
    const end = answered.has(id) ? lastTimeOf(samples) : now;
    return [id, samples.filter(sample => sample.timeMillis > end - KEPT_MILLIS)];
  }));
  return new Map([...kept].map(([id, samples]) => {
    const isCurrent = answered.has(id) || lastTimeOf(samples) > now - CURRENT_MILLIS;
    return [id, { samples, current: isCurrent ? samples.at(-1) : undefined }];
  }));
}
