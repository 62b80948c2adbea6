// The state of a recorded run at any of its steps. Recording.java writes the records.

import { byNumber } from './format.js';

const STEPS_BEFORE_BROKEN_LAW = 30;

export class Replay {
  constructor(text) {
    [this.run, ...this.records] = text.trim().split('\n').map(parse);
    this.end = this.records.at(-1);
    if (this.run.type !== 'run' || this.end?.type !== 'end') {
      throw new Error('A trace must begin with a record "run" and end with a record "end".');
    }
    const ofType = (...types) => this.records.filter(record => types.includes(record.type));
    this.sends = new Map(ofType('send').map(send => [send.id, send]));
    this.endNanos = new Map(ofType('arrive', 'lose').reverse().map(({ id, nanos }) => [id, nanos]));
    this.groups = [...new Set(ofType('replica').map(replica => replica.group))].sort(byNumber);
    const leaders = ofType('replica').filter(({ role }) => role === 'leader');
    this.elections = [...Map.groupBy(leaders, ({ group, term }) => `${group} ${term}`).values()].map(([first]) => first);
    for (const states of Map.groupBy(ofType('replica'), ({ group, node }) => `${group} ${node}`).values()) {
      states.forEach((state, i) => state.before = states[i - 1]);
    }
    this.faults = ofType('fault').filter(({ text }) => /^(crash|cut|disconnect|pause) /.test(text));
    [this.cue] = ofType('cue');
    const active = new Set(this.records.flatMap(({ from, to, node }) => [from, to, node]));
    this.run.nodes = this.run.nodes.filter(node => active.has(node)).sort(byNumber);
    // A client has no replica, and gets only replies. These name no service.
    const serving = new Set(this.records.map(({ node, service, to }) => service ? to : node));
    this.servers = this.run.nodes.filter(node => serving.has(node));
    this.clients = this.run.nodes.filter(node => !serving.has(node));
    this.#rewind();
  }

  /** A run that breaks a law opens shortly before that: at its cue, if the scenario gives one. */
  get openingStep() {
    if (this.end.outcome !== 'law') return 0;
    return this.cue?.step ?? Math.max(0, this.end.step - STEPS_BEFORE_BROKEN_LAW);
  }

  #rewind() {
    Object.assign(this, { position: 0, nanos: 0, step: 0 },
      { inFlight: new Map(), replicas: new Map(), states: new Map(), cut: new Set() },
      { timers: new Map(), followers: new Map() });
  }

  /** Applies all records whose `step` or `nanos` is at most the value. To go back, it starts from the beginning. */
  seek(field, value) {
    if (value < this[field]) this.#rewind();
    while (this.position < this.records.length && this.records[this.position][field] <= value) {
      this.#apply(this.records[this.position++]);
    }
    if (field === 'nanos') this.nanos = Math.min(value, this.end.nanos);
  }

  forward() {
    this.seek('step', (this.records[this.position] ?? this.end).step);
  }

  back() {
    this.seek('step', Math.max(0, this.step - 1));
  }

  /** The node's role in the group, which is empty without a replica. If the node is not up: `down` or `paused`. */
  roleOf(node, group) {
    const state = this.states.get(node) ?? 'down';
    return state === 'up' ? this.replicas.get(`${group} ${node}`)?.role ?? '' : state;
  }

  /** The time of the current step. While the run plays, `nanos` moves on between two steps. */
  get stepNanos() {
    return this.records[this.position - 1]?.nanos ?? 0;
  }

  /** The running election timer of a replica, with its bounds and `elapsedNanos`. */
  timerOf(node, group, nanos = this.nanos) {
    const timer = this.timers.get(`${group} ${node}`);
    const elapsedNanos = nanos - timer?.nanos;
    const isWaiting = /follower|candidate/.test(this.roleOf(node, group)) && elapsedNanos <= timer?.maxNanos;
    return isWaiting ? { ...timer, elapsedNanos } : undefined;
  }

  /** The `nextIndex` and `matchIndex` that the leader of the latest term has for a replica. */
  progressOf(node, group) {
    const termOf = leader => this.replicas.get(`${group} ${leader}`).term;
    const leaders = this.servers.filter(server => this.roleOf(server, group) === 'leader');
    const [leader] = leaders.sort((a, b) => termOf(b) - termOf(a));
    return this.followers.get(`${group} ${leader}`)?.[node];
  }

  isCut(from, to) {
    return [from, to, `${from} ${to}`, `${to} ${from}`].some(name => this.cut.has(name));
  }

  #apply(record) {
    ({ step: this.step, nanos: this.nanos } = record);
    if (record.type === 'send') this.inFlight.set(record.id, record);
    if (record.type === 'arrive' || record.type === 'lose') this.inFlight.delete(record.id);
    if (record.type === 'replica') this.#onReplica(record);
    if (record.type === 'timer') this.timers.set(`${record.group} ${record.node}`, record);
    if (record.type === 'followers') this.followers.set(`${record.group} ${record.node}`, record.followers);
    if (record.type === 'fault') this.#onFault(...record.text.replace('-> ', '').split(' '));
  }

  #onReplica(record) {
    const name = `${record.group} ${record.node}`;
    const entries = record.log.continues ? this.replicas.get(name).entries : [];
    entries.length = record.log.from;
    record.log.entries.forEach(entry => entries.push(entry));
    this.replicas.set(name, { ...record, entries });
  }

  #onFault(verb, ...nodes) {
    const state = { start: 'up', crash: 'down', pause: 'paused', resume: 'up' }[verb];
    if (state && (verb === 'start' || this.states.get(nodes[0]) !== 'down')) this.states.set(nodes[0], state);
    if (verb === 'crash') {
      [...this.replicas.values()].filter(({ node }) => node === nodes[0]).forEach(replica => replica.role = 'stopped');
    }
    if (verb === 'cut' || verb === 'disconnect') this.cut.add(nodes.join(' '));
    if (verb === 'repair' || verb === 'reconnect') this.cut.delete(nodes.join(' '));
    if (verb === 'heal') this.cut.clear();
  }
}

function parse(line, index) {
  try {
    return JSON.parse(line) ?? {};
  } catch (cause) {
    throw new Error(`Line ${index + 1} is not JSON. A trace is the output of simulate --trace --json.`, { cause });
  }
}
