// A simulated run, step by step. The URL describes the run, so a link shows the same run to somebody else.

import { link, query, request } from './api.js';
import { button, choice, field, form } from './controls.js';
import { ask } from './dialog.js';
import { html } from './dom.js';
import { latestEvents, simulatedTime } from './events.js';
import { count } from './format.js';
import { logs } from './logs.js';
import { Replay } from './replay.js';
import { stage } from './stage.js';
import { timeline } from './timeline.js';
import { card, empty, heading, marked, notice, problem } from './widgets.js';

const SPEEDS = ['0.001', '0.01', '0.05', '0.2', '1'];

export function theatre(screen) {
  const player = new Player(screen);
  return () => player.content();
}

class Player {
  constructor({ parameters, session, refresh, signal }) {
    Object.assign(this, { refresh, signal, scenarios: session.scenarios, group: parameters.get('group') },
      { speed: '0.05', isPlaying: false, showsMessages: true });
    if (this.scenarios) {
      this.run = {
        scenario: parameters.get('scenario') ?? 'PLAY',
        seed: parameters.get('seed') ?? '1',
        faults: parameters.get('faults') || null,
      };
      const step = parameters.has('step') ? Number(parameters.get('step')) || 0 : undefined;
      this.loading = this.load(request(`run?${query(this.run)}`, { signal }), step);
    }
    document.addEventListener('keydown', event => this.onKey(event), { signal });
  }

  /** The source is a response or a file. */
  async load(source, step) {
    try {
      this.replay = new Replay(await (await source).text());
      this.replay.seek('step', step ?? this.replay.openingStep);
      this.group = this.replay.groups.includes(this.group) ? this.group : this.replay.groups[0];
      this.problem = null;
    } catch (error) {
      Object.assign(this, { replay: null, isPlaying: false, problem: error.message });
    }
  }

  onKey(event) {
    const action = {
      ' ': () => this.toggle(),
      ArrowRight: () => this.stopAt(replay => replay.forward()),
      ArrowLeft: () => this.stopAt(replay => replay.back()),
    };
    const isTaken = event.altKey || event.metaKey
      || event.target.closest(`input, select, dialog${event.key === ' ' ? ', button' : ''}`);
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
    const group = this.replay.groups.length > 1 ? this.group : null;
    return link('theatre', { ...this.run, group, step: this.replay.step, ...changes });
  }

  /** Later faults are dropped, because their steps belong to another run from here on. */
  pickFault(node, clickedPeer) {
    this.stopAt();
    const { step, states, cut, run } = this.replay;
    const ofLink = peer => cut.has(`${node} ${peer}`) || cut.has(`${peer} ${node}`)
      ? [`Repair the link to ${peer}`, `repair:${node}:${peer}`] : [`Cut the link to ${peer}`, `cut:${node}:${peer}`];
    const options = new Map(clickedPeer ? [ofLink(clickedPeer)] : [
      (states.get(node) ?? 'down') === 'down' ? ['Start', `start:${node}`] : ['Crash', `crash:${node}`],
      cut.has(node) ? ['Connect again', `repair:${node}`] : ['Cut off from all', `cut:${node}`],
      ...run.nodes.filter(peer => peer !== node).map(ofLink)]);
    const earlier = this.run.faults?.split(',').filter(fault => parseInt(fault) < step) ?? [];
    const inject = ({ fault }) =>
      location.hash = this.link({ faults: [...earlier, `${step}:${options.get(fault)}`].join(','), step: step + 1 });
    ask(`${node} after step ${count(step)}`, 'Inject', inject, choice('Fault', 'fault', [...options.keys()]));
  }

  async content() {
    await this.loading;
    const about = this.shownScenario()?.sentence ?? 'A simulated run of the real actors, step by step.';
    return [heading('h1', { title: 'Theatre', about }), this.chooser(),
      this.problem && problem({ title: 'The run cannot be shown', message: this.problem }),
      this.replay && this.picture(this.replay)];
  }

  fileField() {
    return field('Trace file', 'file', {
      type: 'file',
      onchange: ({ target: { files: [chosen] } }) => {
        if (!chosen) return;
        this.run = null;
        this.load(chosen).then(this.refresh);
      },
    });
  }

  chooser() {
    if (!this.scenarios) {
      return html.div({ class: 'card stack' }, html.div(this.fileField()), !this.replay && empty('A node contains no simulation',
        ['Run ', html.code('flotilla simulate --watch')],
        ['Or open the output of ', html.code('flotilla simulate --trace --json')]));
    }
    const bySubject = Map.groupBy(this.scenarios, each => each.subject);
    const shown = this.shownScenario();
    const subject = this.subject ?? (shown ?? this.scenarios[0]).subject;
    const nameOf = ({ id, sentence }) => `${id} · ${sentence}`;
    const open = chosen => location.hash = link('theatre', { scenario: chosen.scenario.split(' ')[0], seed: chosen.seed });
    return form('row chooser', open, choice('Subject', 'subject', [...bySubject.keys()], subject, this.setting('subject')),
      choice('Scenario', 'scenario', bySubject.get(subject).map(nameOf), shown && nameOf(shown),
        { 'aria-label': `Scenario of ${subject}` }),
      field('Seed', 'seed', { value: this.replay?.run.seed ?? 1 }), html.button('Run'), this.fileField());
  }

  shownScenario() {
    return this.scenarios?.find(each => each.id === this.replay?.run.scenario);
  }

  /** The attributes of a control that sets a field of the player. */
  setting(name, property = 'value') {
    return {
      onchange: event => {
        this[name] = event.target[property];
        this.refresh();
      },
    };
  }

  picture(replay) {
    const onPick = this.run && this.pickFault.bind(this);
    const onScrub = nanos => this.stopAt(() => replay.seek('nanos', nanos));
    const tools = field('Messages', 'messages',
      { type: 'checkbox', checked: this.showsMessages, ...this.setting('showsMessages', 'checked') });
    const isBroken = replay.end.outcome === 'law';
    return [isBroken && outcomeOf(replay.end), replay.cue && cueOf(replay.cue),
      html.section({ class: 'card stack' }, this.controls(replay), timeline(replay, this.group, onScrub)),
      html.div({ class: 'columns' },
        html.div({ class: 'stack' }, stage(replay, this.group, onPick), !isBroken && outcomeOf(replay.end)),
        html.div({ class: 'stack' }, logs(replay, this.group),
          card({ title: 'Latest events', tools }, latestEvents(replay, this.showsMessages))))];
  }

  controls(replay) {
    return html.div({ class: 'row' }, button('Back', () => this.stopAt(() => replay.back())),
      button(this.isPlaying ? 'Pause' : 'Play', () => this.toggle(), { class: 'primary play' }),
      button('Forward', () => this.stopAt(() => replay.forward())),
      choice('Speed', 'speed', SPEEDS, this.speed, this.setting('speed')),
      replay.groups.length > 1 && choice('Group', 'group', replay.groups, this.group, this.setting('group')),
      this.run && html.a({ href: this.link() }, 'Link to this step'),
      marked('position', html.strong(simulatedTime(replay.nanos)),
        marked('quiet', ` · step ${count(replay.step)} of ${count(replay.end.step)}`)));
  }
}

const cueOf = ({ step, description }) =>
  notice('quiet', html.strong(`What to watch from step ${count(step)}`), html.p(description));

function outcomeOf({ outcome, law, detail, hash }) {
  const [tone, title] = {
    held: ['good', 'All laws hold until the end'],
    law: ['failure', `The law ${law} breaks at the end`],
    limit: ['warning', 'The run is cut short'],
    script: ['warning', "The scenario's own expectation fails. This is a bug unless an injected fault explains it."],
  }[outcome];
  return notice(tone, html.strong(title), detail && html.p(detail), html.p('Hash of the run: ', marked('key', hash)));
}
