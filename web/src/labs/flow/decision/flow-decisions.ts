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
import { poisonTopic } from './poison.ts';
import { queueOrLogTopic } from './queue-or-log.ts';
import { retryStormTopic } from './retry-storm.ts';
import type { Topic } from './topic.ts';
import { decisionTexts } from './words.en.ts';

/** Each topic is only ever given the facts that it read itself. */
const topics = [
  poisonTopic,
  retryStormTopic,
  monitoringTopic,
  queueOrLogTopic,
  hotPartitionTopic,
  consumerLagTopic,
] as unknown[] as Topic<unknown>[];

const topicOf = ({ decision }: Choice) => topics.find((topic) => topic.decision === decision) as Topic<unknown>;

export const decisionOf = (scene: string): Decision | undefined => topics.find((topic) => topic.scene === scene)?.decision;

export class FlowDecisions {
  readonly step: DecisionStep;
  readonly #host: LabShell;
  /** By link. */
  readonly #facts = new Map<string, unknown>();

  constructor(host: LabShell, open: (link: string) => void) {
    this.#host = host;
    this.step = new DecisionStep(host, decisions, open);
  }

  /** Call it before rendering a choice. `record` returns undefined once the worker is closed. */
  async load(choice: Choice, record: (link: string, times: number[]) => Promise<Recording | undefined>): Promise<void> {
    const topic = topicOf(choice);
    for (const link of [linkOf(choice), choice.decision.failure]) {
      const recording = this.#facts.has(link) ? undefined : await record(link, topic.times);
      if (recording) this.#facts.set(link, topic.read(recording));
    }
  }

  picture(choice: Choice): TemplateResult {
    const { language, text } = this.#host;
    const [topic, words] = [topicOf(choice), decisionTexts[language]];
    const facts = this.#facts.get(linkOf(choice));
    const was = choice.option && topic.headline(this.#facts.get(choice.decision.failure), words).value;
    const content = html`${headline({ ...topic.headline(facts, words), caption: captionOf(choice, topic.words(words)), was }, text)}
      <div class="outcome" ${keepInView()}>${topic.picture(facts, words)}</div>`;
    return html`<dlq-lab-flow-outcome class="card" .content=${content}></dlq-lab-flow-outcome>`;
  }

  dock(view: Pick<DecisionView<unknown>, 'choice' | 'onward' | 'share'>): unknown {
    const words = topicOf(view.choice).words(decisionTexts[this.#host.language]);
    return this.step.dock({ ...view, words, facts: this.#facts.get(linkOf(view.choice)) });
  }
}
