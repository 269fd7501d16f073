// Plays the flow lab's decisions: records each run once, and renders its picture at the player's position.
import { html, nothing, type TemplateResult } from 'lit';
import type { Scene } from '../../../core/types/flow.ts';
import { headline } from '../../../ui/decision/headline.ts';
import { captionOf, DecisionStep, type DecisionView } from '../../../ui/decision/step.ts';
import { type Choice, type Decision, linkOf } from '../../../ui/decision/table.ts';
import { decisionPace } from '../../../ui/player.ts';
import { playerFrames } from '../../../ui/player-frames.ts';
import { keepInView } from '../../../ui/stop-layout.ts';
import { decisions } from '../decisions.ts';
import { faultControls, type Inject } from '../fault-controls.ts';
import { faultTime } from '../faults.ts';
import { Frames } from '../frames.ts';
import type { Session } from '../session.ts';
import { flowTexts } from '../words.en.ts';
import { consumerLagTopic } from './consumer-lag.ts';
import { hotPartitionTopic } from './hot-partition.ts';
import type { LiveTopic, TopicFrame, TopicRecording } from './live-topic.ts';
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
const runLink = ({ decision, option }: Choice): string => linkOf({ decision, option });

const failureOf = ({ decision }: Choice): Choice => ({ decision, option: undefined });

/** Opening Experiment scrolls past the picture, so its controls can be in view without it. */
const revealPicture = ({ currentTarget }: Event): void =>
  (currentTarget as Element).previousElementSibling?.scrollIntoView({ block: 'nearest' });

type RecordedRun = Pick<TopicFrame<unknown>, 'recording' | 'facts'>;

export class FlowDecisions {
  readonly step: DecisionStep;
  readonly #session: Session;
  /** By link. */
  readonly #runs = new Map<string, RecordedRun>();
  #requested: Choice | undefined;
  /** It stays until the requested run is recorded. */
  #shown: Choice | undefined;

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
    if (missing.length > 0) await Promise.all(missing.map((link) => this.#record(topic, link)));
    if (choice !== this.#requested || !missing.every((link) => this.#runs.has(link))) return;
    this.#shown = choice;
    const durations = decisionPace(topic.times.slice(1 + (topic.pausedAt ?? 0)).fill(FRAME_MILLISECONDS));
    if (choice.phase === 'start') player.show([]);
    else if (isPressed) player.play(durations);
    else player.show(durations);
  }

  async #record(topic: LiveTopic<unknown>, link: string): Promise<void> {
    const recording = (await this.#session.ask((worker) => worker.record(link, topic.times))) as TopicRecording | undefined;
    if (recording) this.#runs.set(link, { recording, facts: topic.read(recording) });
  }

  #position(choice: Choice): number {
    return (topicOf(choice).pausedAt ?? 0) + this.step.player.position;
  }

  #time(choice: Choice): number {
    return Math.floor(topicOf(choice).times[this.#position(choice)] ?? 0);
  }

  #frame(choice: Choice, position: number): TopicFrame<unknown> {
    return { ...(this.#runs.get(runLink(choice)) as RecordedRun), position, language: this.#session.host.language, option: choice.option };
  }

  render(actions: Pick<DecisionView<unknown>, 'onward' | 'share'>): unknown {
    const shown = this.#shown;
    if (!shown) return nothing;
    const { step } = this;
    const { language, text } = this.#session.host;
    const topic = topicOf(shown);
    const words = topic.words(language);
    const was = shown.option && topic.headline(this.#frame(failureOf(shown), topic.times.length - 1)).value;
    const choice = this.#requested?.decision === shown.decision ? this.#requested : shown;
    const picture = (
      frame = this.#frame(shown, this.#position(shown)),
    ) => html`${headline({ ...topic.headline(frame), caption: captionOf(shown, words), was }, text, step.player)}
        <div class="outcome" ${keepInView()}>${topic.picture(frame)}</div>
        ${shown.phase === 'start' ? this.#cause(shown, words.button) : this.#experimentControls(shown)}`;
    return html`<div class="card decision" @click=${step.player.onTap}>${playerFrames(step.player, picture)}</div>
      ${step.dock({ ...actions, choice, words, facts: choice === shown ? this.#frame(shown, 0).facts : undefined })}`;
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
