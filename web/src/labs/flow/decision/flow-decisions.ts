// Runs the flow lab's decisions: records the chosen option and its failure, and renders the picture and the dock.
import { html, type TemplateResult } from 'lit';
import { headline } from '../../../ui/decision/headline.ts';
import { captionOf, DecisionStep, type DecisionView } from '../../../ui/decision/step.ts';
import { type Choice, type Decision, linkOf } from '../../../ui/decision/table.ts';
import type { LabShell } from '../../../ui/lab-shell.ts';
import { keepInView } from '../../../ui/stop-layout.ts';
import { decisions } from '../decisions.ts';
import type { Recording } from '../flow-answers.ts';
import { consumerLagTopic } from './consumer-lag.ts';
import { hotPartitionTopic } from './hot-partition.ts';
import { monitoringTopic } from './monitoring.ts';
import './picture.ts';
import type { LiveTopic, TopicFrame, TopicRecording } from './live-topic.ts';
import { poisonTopic } from './poison.ts';
import { queueOrLogTopic } from './queue-or-log.ts';
import { retryStormTopic } from './retry-storm.ts';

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

export const decisionOf = (scene: string): Decision | undefined => topics.find((topic) => topic.scene === scene)?.decision;

export class FlowDecisions {
  readonly step: DecisionStep;
  readonly #host: LabShell;
  /** By link. */
  readonly #recordings = new Map<string, TopicRecording>();

  constructor(host: LabShell, open: (link: string) => void) {
    this.#host = host;
    this.step = new DecisionStep(host, decisions, open);
  }

  /** Call it before rendering a choice. `record` returns undefined once the worker is closed. */
  async load(choice: Choice, record: (link: string, times: number[]) => Promise<Recording | undefined>): Promise<void> {
    const topic = topicOf(choice);
    for (const link of [linkOf(choice), choice.decision.failure]) {
      const recording = this.#recordings.has(link) ? undefined : await record(link, topic.times);
      if (recording) this.#recordings.set(link, recording as TopicRecording);
    }
  }

  #end(choice: Choice): TopicFrame<unknown> {
    const recording = this.#recordings.get(linkOf(choice)) as TopicRecording;
    const facts = topicOf(choice).read(recording);
    return { recording, facts, position: recording.snapshots.length - 1, language: this.#host.language, option: choice.option };
  }

  picture(choice: Choice): TemplateResult {
    const { language, text } = this.#host;
    const topic = topicOf(choice);
    const frame = this.#end(choice);
    const was = choice.option && topic.headline(this.#end({ decision: choice.decision, option: undefined })).value;
    const content = html`${headline({ ...topic.headline(frame), caption: captionOf(choice, topic.words(language)), was }, text)}
      <div class="outcome" ${keepInView()}>${topic.picture(frame)}</div>`;
    return html`<dlq-lab-flow-outcome class="card" .content=${content}></dlq-lab-flow-outcome>`;
  }

  dock(view: Pick<DecisionView<unknown>, 'choice' | 'onward' | 'share'>): unknown {
    const words = topicOf(view.choice).words(this.#host.language);
    const recording = this.#recordings.get(linkOf(view.choice));
    return this.step.dock({ ...view, words, facts: recording && topicOf(view.choice).read(recording) });
  }
}
