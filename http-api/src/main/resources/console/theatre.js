// A simulated run, step by step. The URL describes the run, so a link shows the same run to somebody else.

import { link, query, request } from './api.js';
import { ask, button, choice, field, form, html, marked, note } from './dom.js';
import { Replay } from './replay.js';
import { logs, stage, timeline } from './stage.js';

const SPEEDS = ['0.001', '0.01', '0.05', '0.2', '1'];
const SHOWN_RECORDS = 8;

export function theatre(screen) {
  const player = new Player(screen);
  return () => player.content();
}

class Player {
  constructor({ parameters, session, refresh, signal }) {
    Object.assign(this, { refresh, signal, scenarios: session.scenarios, group: parameters.get('group'), speed: '0.05', isPlaying: false });
    if (this.scenarios) {
      this.run = { scenario: parameters.get('scenario') ?? 'PLAY', seed: parameters.get('seed') ?? '1', faults: parameters.get('faults') || null };
      this.loading = this.load(request(`run?${query(this.run)}`, { signal }), Number(parameters.get('step')) || 0);
    }
    document.addEventListener('keydown', event => this.onKey(event), { signal });
  }

  /** The source is a response or a file. */
  async load(source, step) {
    try {
      this.replay = new Replay(await (await source).text());
      this.replay.seek('step', step);
      this.group = this.replay.groups.includes(this.group) ? this.group : this.replay.groups[0];
      this.problem = null;
    } catch (error) {
      Object.assign(this, { replay: null, isPlaying: false, problem: `The run cannot be shown: ${error.message}` });
    }
  }

  onKey(event) {
    const action = { ' ': () => this.toggle(), ArrowRight: () => this.stopAt(replay => replay.forward()), ArrowLeft: () => this.stopAt(replay => replay.back()) };
    const isTaken = event.altKey || event.metaKey || event.target.closest(`input, select, dialog${event.key === ' ' ? ', button' : ''}`);
    if (this.replay && action[event.key] && !isTaken) {
      event.preventDefault();
      action[event.key]();
    }
  }

  stopAt(move = () => {}) {
    this.isPlaying = false;
    cancelAnimationFrame(this.frame);
    move(this.replay);
    this.refresh();
    if (this.run) history.replaceState(null, '', this.link());
  }

  toggle() {
    if (this.isPlaying) return this.stopAt();
    this.isPlaying = true;
    const advance = before => this.frame = requestAnimationFrame(now => {
      if (!this.isPlaying || this.signal.aborted) return;
      this.replay.seek('nanos', this.replay.nanos + 1e6 * Math.min(100, now - (before ?? now)) * this.speed);
      this.refresh();
      if (this.replay.nanos < this.replay.end.nanos) advance(now);
      else this.stopAt();
    });
    advance();
  }

  link(changes) {
    return link('theatre', { ...this.run, group: this.replay.groups.length > 1 ? this.group : null, step: this.replay.step, ...changes });
  }

  /** Later faults are dropped, because their steps belong to another run from here on. */
  pickFault(node, clickedPeer) {
    this.stopAt();
    const { step, states, cut, run } = this.replay;
    const ofLink = peer => cut.has(`${node} ${peer}`) || cut.has(`${peer} ${node}`)
      ? [`Repair the link to ${peer}`, `repair:${node}:${peer}`] : [`Cut the link to ${peer}`, `cut:${node}:${peer}`];
    const options = new Map(clickedPeer ? [ofLink(clickedPeer)] : [
      (states.get(node) ?? 'down') === 'down' ? ['Start', `start:${node}`] : ['Crash', `crash:${node}`],
      cut.has(node) ? ['Connect again', `repair:${node}`] : ['Cut off from all', `cut:${node}`], ...run.nodes.filter(peer => peer !== node).map(ofLink)]);
    const earlier = this.run.faults?.split(',').filter(fault => parseInt(fault) < step) ?? [];
    ask(`${node} after step ${step}`, 'Inject',
      ({ fault }) => location.hash = this.link({ faults: [...earlier, `${step}:${options.get(fault)}`].join(','), step: step + 1 }),
      choice('Fault', 'fault', [...options.keys()]));
  }

  async content() {
    await this.loading;
    return [html.h1('Theatre'), this.chooser(), html.p({ class: 'failure' }, this.problem), this.replay && this.picture(this.replay)];
  }

  chooser() {
    const file = field('Trace file', 'file', {
      type: 'file',
      onchange: event => {
        this.run = null;
        this.load(event.target.files[0], 0).then(this.refresh);
      },
    });
    if (!this.scenarios) {
      return html.div(note('A node contains no simulation. Run ./flotilla simulate --watch, or open the output of simulate --trace --json here.'), file);
    }
    const names = this.scenarios.map(({ id, title }) => `${id} ${title}`);
    const { scenario, seed } = this.replay?.run ?? { scenario: 'PLAY', seed: 1 };
    return form(chosen => location.hash = link('theatre', { scenario: chosen.scenario.split(' ')[0], seed: chosen.seed }), html.div({ class: 'row' },
      choice('Scenario', 'scenario', names, names.find(name => name.startsWith(`${scenario} `))), field('Seed', 'seed', { value: seed, size: 8 }),
      html.button('Run'), file));
  }

  picture(replay) {
    const setting = name => ({
      onchange: event => {
        this[name] = event.target.value;
        this.refresh();
      },
    });
    return [html.div({ class: 'row' }, button('Back', () => this.stopAt(() => replay.back())), button(this.isPlaying ? 'Pause' : 'Play', () => this.toggle()),
      button('Forward', () => this.stopAt(() => replay.forward())), choice('Speed', 'speed', SPEEDS, this.speed, setting('speed')),
      replay.groups.length > 1 && choice('Group', 'group', replay.groups, this.group, setting('group')),
      this.run && html.a({ href: this.link() }, 'Link to this step'), `Step ${replay.step} of ${replay.end.step}, ${millis(replay)}`),
    timeline(replay, this.group),
    html.input({ type: 'range', 'aria-label': 'Time', max: replay.end.nanos, step: 'any', value: replay.nanos,
      oninput: event => this.stopAt(() => replay.seek('nanos', Number(event.target.value))) }),
    note('▲ election, ✕ fault, ■ broken law. Space plays, and the arrow keys step. ', this.run && 'Click a node or a line to add a fault.'),
    html.div({ class: 'columns' }, stage(replay, this.group, this.run && this.pickFault.bind(this)), logs(replay, this.group)),
    html.p(outcomeOf(replay.end), marked('quiet', ` Hash of the run: ${replay.end.hash}`)), html.h2('Latest events'),
    html.ul(replay.records.slice(Math.max(0, replay.position - SHOWN_RECORDS), replay.position).reverse()
      .map(record => html.li(marked('quiet', millis(record)), ' ', describe(record, replay.sends.get(record.id)))))];
  }
}

const millis = ({ nanos }) => `${(nanos / 1e6).toFixed(3)} ms`;

const outcomeOf = ({ outcome, law, detail }) => ({
  held: 'All laws hold until the end.',
  law: marked('failure', `The law ${law} breaks at the end: ${detail}`),
  limit: marked('warning', `The run is cut short: ${detail}.`),
  script: marked('warning', `The scenario's own expectation fails. This is a bug unless an injected fault explains it: ${detail}`),
})[outcome];

function describe(record, sent) {
  switch (record.type) {
    case 'send': return `${sent.from} sends to ${sent.to}: ${sent.text}`;
    case 'arrive': return `${sent.to} receives ${sent.message} from ${sent.from}`;
    case 'lose': return `${sent.message} from ${sent.from} to ${sent.to} is lost`;
    case 'replica': return `${record.node} is ${record.role} of ${record.group} in term ${record.term}, and has committed ${record.commitIndex}`
      + record.log.entries.slice(0, 3).map(entry => `; appends ${entry.text}`).join('');
    default: return record.text ?? 'the run ends';
  }
}
