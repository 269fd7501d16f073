// Plays the flow lab's decisions: records each run once, and renders its picture at the player's position.
import { html, nothing, type TemplateResult } from 'lit';
import type { Parameter, Scene } from '../../../core/types/flow.ts';
import { type Figure, headline } from '../../../ui/decision/headline.ts';
import { captionOf, DecisionStep, type DecisionView } from '../../../ui/decision/step.ts';
import { type Choice, type Decision, experimentOf, linkOf } from '../../../ui/decision/table.ts';
import { decisionPace } from '../../../ui/picture/player.ts';
import { playerFrames } from '../../../ui/picture/player-frames.ts';
import { keepInView } from '../../../ui/shell/stop-layout.ts';
import { decisions } from '../decisions.ts';
import { faultControls, type Inject } from '../fault-controls.ts';
import { faultTime } from '../faults.ts';
import { Frames } from '../frames.ts';
import { dialedLink } from '../link-view.ts';
import type { Session } from '../session.ts';
import { flowTexts } from '../words.en.ts';
import { consumerLagTopic } from './consumer-lag.ts';
import { dialsPanel } from './dials.ts';
import { hotPartitionTopic } from './hot-partition.ts';
import type { LiveTopic, TopicFrame } from './live-topic.ts';
import { monitoringTopic } from './monitoring.ts';
import { poisonTopic } from './poison.ts';
import { queueOrLogTopic } from './queue-or-log.ts';
import { retryStormTopic } from './retry-storm.ts';

const FRAME_MILLISECONDS = 25;

/** Each topic is only ever given the facts that it read itself. */
const topics = [
  poisonTopic,
  retryStormTopic,
  monitoringTopic,
  queueOrLogTopic,
  hotPartitionTopic,
  consumerLagTopic,
] as unknown[] as LiveTopic<unknown>[];

const topicOf = ({ decision }: Choice) => topics.find((topic) => topic.decision === decision) as LiveTopic<unknown>;

/** Step 1 is the failure's run, paused. */
const runLink = (choice: Choice): string => (choice.phase === 'start' ? choice.decision.failure : linkOf(choice));

const failureOf = ({ decision }: Choice): Choice => ({ decision, option: undefined });

/** Opening Experiment scrolls past the picture, so its controls can be in view without it. */
const revealPicture = ({ currentTarget }: Event): void =>
  (currentTarget as Element).previousElementSibling?.scrollIntoView({ block: 'nearest' });

const durationsOf = ({ times, pausedAt = 0 }: LiveTopic<unknown>): number[] =>
  decisionPace(times.slice(1 + pausedAt).fill(FRAME_MILLISECONDS));

type RecordedRun = Pick<TopicFrame<unknown>, 'recording' | 'facts'>;

export class FlowDecisions {
  readonly step: DecisionStep;
  readonly #session: Session;
  /** By link. */
  readonly #runs = new Map<string, RecordedRun>();
  #requested: Choice | undefined;
  /** It stays until the requested run is recorded. */
  #shown: Choice | undefined;
  /** Each move of a dial starts from the run of the move before it. */
  #lastMove = Promise.resolve();

  constructor(session: Session) {
    this.#session = session;
    this.step = new DecisionStep(session.host, decisions, (_, choice) => {
      void this.show(choice, true);
      void session.apply({ open: runLink(choice) }, { choice });
    });
    session.host.addController({
      hostUpdate: () => {
        if (this.#shown && session.choice && !this.step.player.isPlaying) session.analysis.select(this.#time(this.#shown));
      },
    });
  }

  /** Of the decision on screen, if there is one. */
  get scene(): Scene | undefined {
    return this.#shown && topicOf(this.#shown).scene;
  }

  get isAnswered(): boolean {
    return this.#shown !== undefined && !this.#shown.phase && this.step.isAnswered(this.#shown);
  }

  of(scene: string): Decision | undefined {
    return topics.find((topic) => topic.scene === scene)?.decision;
  }

  /**
   * The experiment that a run is, if it differs from one of its decision's only in the settings that have dials.
   * The picture cannot draw just any run.
   */
  async experimentAt(scene: Scene, link: string): Promise<Choice | undefined> {
    const topic = topics.find((it) => it.scene === scene);
    if (!topic) return undefined;
    const { decision, dials } = topic;
    const firstValues = Object.fromEntries(Object.entries(dials).map(([code, [first = 0]]) => [code, first]));
    const withFirstValues = (it: string) => this.#session.ask((worker) => worker.withSettings(it, firstValues));
    const [own, ...known] = await Promise.all([link, decision.failure, ...Object.values(decision.options)].map(withFirstValues));
    return known.includes(own) ? experimentOf(decision, dialedLink(link)) : undefined;
  }

  readonly restart = (): void => this.#shown && this.step.restart(this.#shown.decision);

  /** Only a press plays the run; a link opens its end. Undefined leaves the screen to the stage. */
  async show(choice: Choice | undefined, isPressed = false): Promise<void> {
    const { player } = this.step;
    if (!isPressed && choice === this.#shown && choice === this.#requested) return;
    this.#requested = choice;
    player.pause();
    if (!choice) {
      this.#shown = undefined;
      return;
    }
    const topic = topicOf(choice);
    const missing = [...new Set([runLink(choice), choice.decision.failure])].filter((link) => !this.#runs.has(link));
    const keep = async (link: string) => {
      const run = await this.#record(topic, link);
      if (run) this.#runs.set(link, run);
    };
    if (missing.length > 0) await Promise.all(missing.map(keep));
    if (choice !== this.#requested || !missing.every((link) => this.#runs.has(link))) return;
    this.#shown = choice;
    const durations = durationsOf(topic);
    if (choice.phase === 'start') player.show([]);
    else if (isPressed) player.play(durations);
    else player.show(durations);
  }

  async #record(topic: LiveTopic<unknown>, link: string): Promise<RecordedRun | undefined> {
    const recording = await this.#session.ask((worker) => worker.record(link, topic.times));
    return recording && { recording, facts: topic.read(recording) };
  }

  /** Before the answer, a dial would give it away. */
  dials(): unknown {
    const shown = this.#shown;
    if (!shown || !this.isAnswered) return nothing;
    const { forms, host } = this.#session;
    const { dials, implied } = topicOf(shown);
    const { recording } = this.#frame(shown, 0);
    const set = (code: Parameter, value: number): void => {
      this.#lastMove = this.#lastMove.then(() => this.#dial(shown.decision, { ...implied?.[code], [code]: value }));
    };
    return dialsPanel({ dials, parameters: forms.parameters, recording, language: host.language, set });
  }

  async #dial(decision: Decision, settings: Partial<Record<Parameter, number>>): Promise<void> {
    const from = this.#requested;
    if (from?.decision !== decision) return;
    const link = await this.#session.ask((worker) => worker.withSettings(runLink(from), settings));
    if (!link || from !== this.#requested) return;
    this.step.experiment(decision, dialedLink(link));
    this.#session.host.renderRoot.querySelector('.card.decision')?.scrollIntoView({ block: 'nearest' });
  }

  #position(choice: Choice): number {
    return (topicOf(choice).pausedAt ?? 0) + this.step.player.position;
  }

  #time(choice: Choice): number {
    return Math.floor(topicOf(choice).times[this.#position(choice)] ?? 0);
  }

  #frame(choice: Choice, position: number): TopicFrame<unknown> {
    return { ...(this.#runs.get(runLink(choice)) as RecordedRun), position, language: this.#session.host.language };
  }

  render(actions: Pick<DecisionView<unknown>, 'onward' | 'share' | 'takeaway' | 'experiment'>): unknown {
    const shown = this.#shown;
    if (!shown) return nothing;
    const { step } = this;
    const { language, text, selfStudy } = this.#session.host;
    const topic = topicOf(shown);
    const words = topic.words(language);
    const unfixed = shown.option ? topic.headline(this.#frame(failureOf(shown), topic.times.length - 1)) : undefined;
    const { dialed, notScored } = flowTexts[language];
    const note = shown.isExperiment && (selfStudy ? dialed : `${dialed} ${notScored}`);
    const top = (figure: Figure) => {
      const was = unfixed?.label === figure.label ? unfixed.value : undefined;
      return headline({ ...figure, caption: note ? text.experiment : captionOf(shown, words), was }, text, step.player);
    };
    const choice = this.#requested?.decision === shown.decision ? this.#requested : shown;
    const picture = (frame = this.#frame(shown, this.#position(shown))) => html`${top(topic.headline(frame))}
        <div class="outcome" aria-hidden=${step.player.isPlaying || nothing} ${keepInView()}>${topic.picture(frame)}</div>
        ${shown.phase === 'start' ? this.#cause(shown, words.button) : this.#experimentControls(shown)}`;
    return html`<div class="card decision" @click=${step.player.onTap}>${playerFrames(step.player, picture)}</div>
      ${step.dock({ ...actions, choice, words, note, facts: choice === shown ? this.#frame(shown, 0).facts : undefined })}`;
  }

  #cause(start: Choice, label: string): TemplateResult {
    return html`<div class="release" ${keepInView()}>${this.step.causeControl({ id: 'start', label, isCrash: false }, failureOf(start))}</div>`;
  }

  #experimentControls(shown: Choice): unknown {
    const { analysis, timeline, host, view, length } = this.#session;
    const track = timeline.shown?.tracks[0];
    if (!analysis.isOpen || !track || !view) return nothing;
    const at = this.#time(shown);
    const inject: Inject = (fault, numbers) => timeline.inject(fault, faultTime(at, timeline.span, length, view), numbers);
    return html`<div class="playback" @click=${revealPicture}>${this.step.player.transport(host.text)}${faultControls(new Frames(track), at, inject, flowTexts[host.language])}</div>`;
  }
}
