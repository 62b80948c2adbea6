// Runs in the page for ConsoleTest. Until the next reload, `pretend` answers the overview's requests for a cluster whose
// nodes are in the zones a, b and c in turn. Each node that is not lost votes in both groups.

window.pretend = ({ ids, dead = [], lost = [], stalled = [], quarantined = [], checks = [], failover }) => {
  const isUp = id => !dead.includes(id) && !lost.includes(id);
  const voters = ids.filter(id => !lost.includes(id));
  const alive = voters.filter(isUp);
  const working = alive.filter(id => !stalled.includes(id) && !quarantined.includes(id));
  const leader = 2 * alive.length > voters.length ? alive[0] : null;
  const replicas = alive.map(node => ({
    node,
    role: node === leader ? 'leader' : 'follower',
    term: 1,
    commitIndex: 90,
    lastApplied: 90,
    snapshotIndex: 0,
    memoryBytes: 1024,
    diskBytes: 0,
  }));
  const quarantine = id => 'the replica of g1 is quarantined: it differs from a majority; '
    + `to replace it and keep a copy, run: flotilla nodes repair ${id}`;
  const groupIds = ['g1', 'meta'];
  const nodes = ids.map((id, i) => ({
    id,
    zone: 'abc'[i % 3],
    state: isUp(id) ? 'up' : 'unreachable',
    groups: voters.includes(id) ? groupIds : [],
    neededBy: working.includes(id) && 2 * (working.length - 1) <= voters.length ? groupIds : [],
    conditions: [
      stalled.includes(id) && { kind: 'stalled_disk', text: 'the disk is stalled' },
      quarantined.includes(id) && { kind: 'quarantined_replica', text: quarantine(id), group: 'g1' },
    ].filter(Boolean),
  }));
  const answers = {
    cluster: { nodes, groups: groupIds.map(id => ({ id, leader, term: 1, voters, learners: [], replicas, failover })) },
    nodes: { nodes: ids.map(id => ({ id, state: lost.includes(id) ? 'lost' : 'active', waiting: [] })) },
    'cluster/history': { nodes: [], events: [], complete: true },
    checks: { checks },
    'nodes/samples': { nodes: [] },
  };
  window.fetch = async url => Response.json(answers[url.match(/^\/v1\/([^?]*)/)[1]]);
  dispatchEvent(new Event('changed'));
};
