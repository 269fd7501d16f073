// Retry storms: each second's calls, stacked against the API's rate limit.
import { html, nothing } from 'lit';
import { retryStorm } from '../decisions.ts';
import { percent } from '../mechanisms/picture.ts';
import { count } from './count.ts';
import { finding, legend, range, SECOND, settingOf, type Topic, toneOf } from './topic.ts';

const SECONDS = 76;

export interface StormFacts {
  /** Orders in the second of the sale. */
  burst: number;
  limit: number;
  maxAttempts: number;
  /** The second in which the sale starts, and the one by which its orders are due. */
  sale: number;
  deadline: number;
  calls: { accepted: number; refused: number }[];
  peak: number;
  /** Orders that used up their attempts. */
  failed: number;
  late: number;
  unconfirmed: number;
  slowestSeconds: number;
}

export const retryStormTopic: Topic<StormFacts> = {
  scene: 'retry-storm',
  decision: retryStorm,
  times: range(SECONDS + 1).map((second) => second * SECOND),
  read(recording) {
    const { snapshots, figures } = recording;
    const seconds = snapshots.slice(1).map(({ census, throttled }, index) => {
      const before = snapshots[index] ?? { census, throttled };
      return {
        orders: census.produced - before.census.produced,
        accepted: census.done - before.census.done,
        refused: throttled - before.throttled,
      };
    });
    const sale = settingOf(recording, 'burst_from') / SECOND;
    return {
      burst: seconds[sale]?.orders ?? 0,
      limit: settingOf(recording, 'limit'),
      maxAttempts: settingOf(recording, 'budget'),
      sale,
      deadline: sale + settingOf(recording, 'promise') / SECOND,
      calls: seconds,
      peak: Math.max(...seconds.map(({ accepted, refused }) => accepted + refused)),
      failed: figures.census.dead,
      late: figures.totals.late,
      unconfirmed: figures.census.dead + figures.totals.late,
      slowestSeconds: Math.round(figures.ages.max / 1e6),
    };
  },
  words: (text) => text.storm,
  headline: ({ unconfirmed }, { storm }) => ({ label: storm.headline, value: count(unconfirmed), tone: toneOf(unconfirmed > 0) }),
  picture(facts, { storm }) {
    const { calls, peak, limit, sale, deadline, unconfirmed } = facts;
    // On a linear scale the limit, and the capacity left unused below it, would be a few pixels high.
    const height = (value: number) => percent(Math.sqrt(value) * 100, Math.sqrt(peak) * 100);
    const bar = ({ accepted, refused }: StormFacts['calls'][number]) =>
      html`<span>
        ${refused > 0 ? html`<b class="refused" .style=${`height: ${height(accepted + refused)}`}></b>` : nothing}
        <b class="accepted" .style=${`height: ${height(accepted)}`}></b>
      </span>`;
    return html`${finding(unconfirmed > 0, unconfirmed > 0 ? storm.harm(facts) : storm.healthy(facts))}
      <div class="chart">
        <div class="scale" aria-hidden="true">
          ${[peak - (peak % 1000), limit].map((value) => html`<span .style=${`bottom: ${height(value)}`}>${count(value)}</span>`)}
        </div>
        <div class="plot bars" role="img" aria-label=${storm.description(facts)}>
          ${calls.map(bar)}<hr .style=${`bottom: ${height(limit)}`} />
        </div>
        <p class="axis">
          <span .style=${`left: ${percent(sale, SECONDS)}`}>${storm.sale}</span>
          <span class="end" .style=${`right: ${percent(SECONDS - deadline - 1, SECONDS)}`}>${storm.deadline}</span>
        </p>
      </div>
      ${legend([
        ['accepted', storm.accepted],
        ['refused', storm.refused],
        ['limit', `${storm.limit(facts)} (${storm.scale})`],
      ])}`;
  },
};
