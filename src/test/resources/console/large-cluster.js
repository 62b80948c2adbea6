// Runs in the page for ConsoleTest. Until the next reload, it answers the console's requests for a cluster of
// 12 nodes, 12 groups and 128 shards. n7 and n10 are dead, and the replica of g5 on n6 lags.

const numbers = length => Array.from({ length }, (_, i) => i + 1);
/** The API orders ids as texts. */
const asListed = items => items.sort((a, b) => a.id < b.id ? -1 : 1);
const isUp = node => node !== 'n7' && node !== 'n10';

const groups = asListed(numbers(12).map(number => {
  const voters = [0, 1, 2].map(offset => `n${(number + offset - 1) % 12 + 1}`);
  const [leader] = voters.filter(isUp);
  const replicas = voters.filter(isUp).map(node => ({
    node,
    role: node === leader ? 'leader' : 'follower',
    commitIndex: 9000,
    lastApplied: number === 5 && node === 'n6' ? 4000 : 9000,
  }));
  return { id: `g${number}`, leader, term: 1, voters, learners: [], replicas };
}));

const nodes = asListed(numbers(12).map(number => `n${number}`).map((id, i) => ({
  id,
  zone: 'abc'[i % 3],
  state: isUp(id) ? 'up' : 'unreachable',
  groups: groups.filter(group => group.voters.includes(id)).map(group => group.id),
  neededBy: [],
})));

const samplesOf = ({ id }, i) => ({
  id,
  answered: isUp(id),
  samples: numbers(isUp(id) ? 20 : 0).map(slot => ({
    timeMillis: Date.now() - 5000 * (20 - slot),
    requestsPerSecond: 100 * i + slot,
    p99Millis: i,
    heap: { usedBytes: i * 2 ** 24, maxBytes: 2 ** 29 },
    disk: { freeBytes: i * 2 ** 33, totalBytes: 2 ** 37 },
  })),
});

/** The largest shards are about as wide as their labels on a phone. */
const shards = numbers(128).map(number => ({
  id: `s${number}`,
  start: `key-${number}`,
  group: `g${number % 12 + 1}`,
  keys: number,
  bytes: Math.max(1, number - 118) * 2 ** (number > 118 ? 20 : 10),
}));

const answers = {
  cluster: { nodes, groups },
  groups: { groups },
  nodes: { nodes: nodes.map(({ id }) => ({ id, state: 'active', waiting: [] })) },
  'cluster/history': { nodes: [], events: [], complete: true },
  'nodes/samples': { nodes: nodes.map(samplesOf) },
  shards: { shards },
  moves: { moves: [] },
};

window.fetch = async url => Response.json(answers[url.match(/^\/v1\/([^?]*)/)[1]]);
// Otherwise these samples would survive the reload, and appear in the charts of the real nodes.
Storage.prototype.setItem = () => {};
