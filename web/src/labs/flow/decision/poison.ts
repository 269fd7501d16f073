// Poison messages: each partition's backlog behind its consumer, and where the failed orders went.
import { html, nothing, type TemplateResult } from 'lit';
import type { PartitionBacklog } from '../../../core/types/flow.ts';
import { poison } from '../decisions.ts';
import { count } from './count.ts';
import { finding, legend, MINUTE, symbols, type Topic, toneOf } from './topic.ts';
import type { DecisionText } from './words.en.ts';

export interface PoisonFacts {
  partitions: PartitionBacklog[];
  poisoned: number;
  blocked: number;
  restarts: number;
  lost: number;
  /** Lost orders that another attempt could have completed. */
  lostValid: number;
  parked: number;
  done: number;
}

function row({ waiting, sample, blocked_attempts }: PartitionBacklog, index: number, words: DecisionText['poison']): TemplateResult {
  const isBlocked = blocked_attempts !== null;
  return html`<div class="lane">
    <div class="track">
      ${isBlocked ? html`<i class="poison"></i>` : nothing}${symbols(sample.length, 'order')}
      <span class=${isBlocked ? 'tag bad' : 'tag good'}>${isBlocked ? words.blocked(waiting) : words.flowing}</span>
    </div>
    <span class="consumer ${toneOf(isBlocked)}">${index + 1}</span>
    ${isBlocked ? html`<small class="attempts bad">${words.attempts(blocked_attempts)}</small>` : nothing}
  </div>`;
}

function outcome(facts: PoisonFacts, words: DecisionText['poison']): TemplateResult {
  const { lost, lostValid, parked, poisoned, restarts } = facts;
  if (poisoned > 0) return finding(true, restarts > 0 ? words.stuckAgain(facts) : words.stuck(facts));
  const heap = [symbols(lostValid, 'order'), symbols(lost - lostValid + parked, 'poison')];
  return html`<div class="tray ${toneOf(lost > 0)}">
    ${finding(lost > 0, lost > 0 ? words.discarded(facts) : words.parked(facts))}
    <div class="heap">${heap}</div>
  </div>`;
}

export const poisonTopic: Topic<PoisonFacts> = {
  scene: 'poison',
  decision: poison,
  times: [10 * MINUTE],
  read({ snapshots: [end], figures: { census, totals } }) {
    const partitions = end?.partitions ?? [];
    const poisoned = partitions.filter(({ blocked_attempts }) => blocked_attempts !== null);
    return {
      partitions,
      poisoned: poisoned.length,
      blocked: poisoned.reduce((sum, { waiting }) => sum + waiting, 0),
      restarts: totals.crashes,
      lost: census.lost,
      lostValid: census.lost - (end?.lost.poison ?? 0),
      parked: census.dead,
      done: census.done,
    };
  },
  words: (text) => text.poison,
  headline: ({ blocked, lost }, text) => ({ label: text.poison.headline, value: count(blocked + lost), tone: toneOf(blocked + lost > 0) }),
  picture: (facts, text) =>
    html`<p class="columns"><span>${text.partitions(facts.partitions.length)}</span><span>${text.consumers}</span></p>
      <div class="lanes ${facts.poisoned > 0 ? '' : 'low'}">${facts.partitions.map((it, index) => row(it, index, text.poison))}</div>
      ${outcome(facts, text.poison)}
      ${legend([
        ['order', text.poison.order],
        ['poison', text.poison.poison],
      ])}`,
};
