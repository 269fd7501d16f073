// Consumer lag: three kinds of message greying with age in their partitions, and what was discarded.
import { html, nothing, type TemplateResult } from 'lit';
import type { KindCounts, PartitionBacklog } from '../../../core/types/flow.ts';
import { consumerLag, RESTART, USEFUL_FOR } from '../decisions.ts';
import { count } from './count.ts';
import { finding, HOUR, legend, MINUTE, symbols, type Topic, toneOf } from './topic.ts';
import type { DecisionText } from './words.en.ts';

const KINDS = ['code', 'notification', 'ledger'] as const;

export interface LagFacts {
  partitions: PartitionBacklog[];
  waiting: number;
  lagMinutes: number;
  /** From the restart; undefined if the run ends first. */
  catchUpMinutes: number | undefined;
  idle: number;
  lost: number;
  expired: number;
  /** The lost and the expired together. */
  discarded: Omit<KindCounts, 'poison'>;
}

const row = ({ sample }: PartitionBacklog, index: number): TemplateResult =>
  html`<div class="lane">
    <div class="track sampled">${sample.map((message) => html`<i class="${message.kind} ${message.is_stale ? 'stale' : ''}"></i>`)}</div>
    <span class="consumer">${index + 1}</span>
  </div>`;

function outcome(facts: LagFacts, words: DecisionText['lag']): TemplateResult {
  const { lost, expired, idle, discarded } = facts;
  if (lost + expired === 0) return finding(true, idle > 0 ? words.idleFinding(facts) : words.behind(facts));
  const kind = (name: (typeof KINDS)[number]) =>
    html`<span><i class="${name} ${name === 'ledger' ? '' : 'stale'}"></i>${words.kinds[name]}: <b>${count(discarded[name])}</b></span> `;
  return html`<div class="tray ${toneOf(lost > 0)}">
    ${finding(lost > 0, lost > 0 ? words.deleted(facts) : words.skipped(facts))}
    <p class="legend">${KINDS.map(kind)}</p>
  </div>`;
}

export const consumerLagTopic: Topic<LagFacts> = {
  scene: 'useful-age',
  decision: consumerLag,
  times: [RESTART + HOUR],
  read({ snapshots: [now], figures: { totals } }) {
    const discarded = (kind: (typeof KINDS)[number]) => (now ? now.lost[kind] + now.expired[kind] : 0);
    return {
      partitions: now?.partitions ?? [],
      waiting: now?.census.waiting ?? 0,
      lagMinutes: Math.round((now?.lag ?? 0) / MINUTE),
      catchUpMinutes: totals.drained === null ? undefined : Math.round((totals.drained - RESTART) / MINUTE),
      idle: totals.idle_workers,
      lost: now?.census.lost ?? 0,
      expired: now?.census.expired ?? 0,
      discarded: { code: discarded('code'), notification: discarded('notification'), ledger: discarded('ledger') },
    };
  },
  words: (text) => text.lag,
  headline: ({ lagMinutes, lost }, text) => ({
    label: text.lag.headline,
    value: text.minutes(lagMinutes),
    tone: lost > 0 ? undefined : toneOf(lagMinutes > 0),
    also: { label: text.lag.lost, value: count(lost), tone: lost > 0 ? 'bad' : undefined },
  }),
  picture(facts, text) {
    const { partitions, lagMinutes, idle } = facts;
    const words = text.lag;
    const isBehind = lagMinutes > 0;
    const hasFreshCode = partitions.some(({ sample }) => sample.some(({ kind, is_stale }) => kind === 'code' && !is_stale));
    const ages = html`<span>${words.newest}</span><b class="bad">${words.oldest(facts)}</b>`;
    return html`<div class="backlog">
        <p class="columns">${isBehind ? ages : html`<span>${words.caughtUp}</span><span>${text.consumers}</span>`}</p>
        <div class="lanes ${isBehind ? '' : 'low'}" aria-hidden="true">${partitions.map(row)}</div>
        ${idle > 0 ? html`<b class="idle-count bad">${words.idle(facts)}</b><div class="idle">${symbols(idle, 'consumer')}</div>` : nothing}
      </div>
      ${outcome(facts, words)}
      ${
        isBehind
          ? legend([
              [hasFreshCode ? 'code' : 'code stale', words.usefulFor(words.kinds.code, text.minutes(USEFUL_FOR.code / MINUTE))],
              ['notification', words.usefulFor(words.kinds.notification, text.hours(USEFUL_FOR.notification / HOUR))],
              ['ledger', words.alwaysNeeded],
              ['notification stale', words.stale],
            ])
          : nothing
      }`;
  },
};
