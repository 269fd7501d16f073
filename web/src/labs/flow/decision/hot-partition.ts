// Hot partitions: each partition's share of the payments, or the order that a shared queue breaks.
import { html, nothing, type TemplateResult } from 'lit';
import type { PartitionBacklog, Snapshot } from '../../../core/types/flow.ts';
import { hotPartition } from '../decisions.ts';
import { percent } from '../mechanisms/picture.ts';
import { count } from './count.ts';
import { finding, legend, MINUTE, range, type Topic, toneOf } from './topic.ts';
import type { DecisionText } from './words.en.ts';

/** A longer wait is harm. */
const MAX_WAIT_SECONDS = 10;

/** A partition with a longer backlog is hot. */
const MAX_BACKLOG = 100;

export interface HotFacts {
  /** Empty for a shared queue. */
  partitions: PartitionBacklog[];
  consumers: number;
  payments: number;
  /** The hot partition's backlog, or 0. */
  backlog: number;
  waitSeconds: number;
  reordered: number;
  example: Snapshot['first_reordering'];
}

function partitionsPicture(facts: HotFacts, text: DecisionText): TemplateResult {
  const { partitions, payments, backlog } = facts;
  const words = text.hot;
  const width = (messages: number) => `width: ${percent(messages, payments / 2)}`;
  const row = ({ produced, waiting }: PartitionBacklog) => {
    const isHot = waiting > MAX_BACKLOG;
    return html`<div class="lane">
      <div class="track">
        <b class="accepted" .style=${width(produced - waiting)}></b><b class="refused" .style=${width(waiting)}></b>
        ${isHot ? html`<span class="tag bad">${words.hot(waiting)}</span>` : nothing}
      </div>
      <span class="consumer ${toneOf(isHot)}"></span>
    </div>`;
  };
  return html`<p class="columns"><span>${text.partitions(partitions.length)}</span><span>${text.consumers}</span></p>
    <div class="lanes thin">${partitions.map(row)}</div>
    ${finding(backlog > 0, backlog > 0 ? words.overloaded(facts) : words.even)}
    ${legend([
      ['accepted', words.processed],
      ['refused', words.waiting],
    ])}`;
}

function queuePicture(facts: HotFacts, { hot: words }: DecisionText): TemplateResult {
  const [account = 0, earlier = 0, later = 0] = facts.example ?? [];
  const chips = (numbers: number[], tone: string) =>
    html`<span>${numbers.map((number, index) => html`${index > 0 ? ' → ' : nothing}<b class="chip ${tone}">${words.payment(number + 1)}</b>`)}</span>`;
  return html`<div class="lane shared">
      <div class="track"><span class="tag good">${words.sharedQueue}</span></div>
      <div class="group">${range(facts.consumers).map((index) => html`<span class="consumer good">${index + 1}</span>`)}</div>
    </div>
    <div class="tray bad">
      ${finding(true, words.reordered(facts))}
      <p class="sequence">${words.sent(account + 1)} ${chips([earlier, later], '')}</p>
      <p class="sequence">${words.finished} ${chips([later, earlier], 'bad')}</p>
    </div>`;
}

export const hotPartitionTopic: Topic<HotFacts> = {
  scene: 'hot-key',
  decision: hotPartition,
  times: [10 * MINUTE],
  read({ snapshots: [end], figures }) {
    const partitions = end?.partitions ?? [];
    return {
      partitions,
      consumers: end?.consumers ?? 0,
      payments: figures.census.produced,
      backlog: partitions.find(({ waiting }) => waiting > MAX_BACKLOG)?.waiting ?? 0,
      waitSeconds: Math.round(figures.ages.max / 1e6),
      reordered: figures.totals.overtaken,
      example: end?.first_reordering ?? null,
    };
  },
  words: (text) => text.hot,
  headline: ({ waitSeconds, reordered }, text) => ({
    label: text.hot.headline,
    value: text.seconds(waitSeconds),
    tone: reordered > 0 ? undefined : toneOf(waitSeconds > MAX_WAIT_SECONDS),
    also: { label: text.hot.outOfOrder, value: count(reordered), tone: reordered > 0 ? 'bad' : undefined },
  }),
  picture: (facts, text) => (facts.partitions.length > 0 ? partitionsPicture(facts, text) : queuePicture(facts, text)),
};
