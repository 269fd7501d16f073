// Queue vs. log: which of the past days' orders the broker still has when a new service starts.
import { html, nothing } from 'lit';
import { queueOrLog } from '../decisions.ts';
import { percent } from '../mechanisms/picture.ts';
import { count } from './count.ts';
import { DAY, finding, legend, range, settingOf, symbols, type Topic, toneOf } from './topic.ts';

const DAYS = 5;
const BOXES = 60;

export interface HistoryFacts {
  isLog: boolean;
  retentionDays: number;
  orders: number;
  read: number;
  missing: number;
}

export const queueOrLogTopic: Topic<HistoryFacts> = {
  scene: 'second-reader',
  decision: queueOrLog,
  times: [],
  read(recording) {
    const { past, past_read } = recording.figures.totals;
    return {
      isLog: settingOf(recording, 'broker') === 1,
      retentionDays: settingOf(recording, 'retention') / DAY,
      orders: past,
      read: past_read,
      missing: past - past_read,
    };
  },
  words: (text) => text.history,
  headline: ({ missing }, { history }) => ({ label: history.headline, value: count(missing), tone: toneOf(missing > 0) }),
  picture(facts, text) {
    const { isLog, retentionDays, orders, missing } = facts;
    const words = text.history;
    const deleted = Math.round((missing / orders) * BOXES);
    // Until a longer retention has failed too, naming the ack would rule that option out.
    const queueCause = retentionDays > DAYS ? words.acknowledged : words.gone;
    const cause = isLog ? words.pastRetention(facts) : queueCause;
    return html`<p class="columns"><span>${words.billing(facts)}</span></p>
      <div class="history">
        ${symbols(deleted, 'deleted')}${symbols(BOXES - deleted, 'kept')}
        ${missing > 0 ? html`<span class="tag bad" .style=${`left: ${percent(deleted / 2, BOXES)}`}>${cause}</span>` : nothing}
      </div>
      <p class="axis">${range(DAYS).map((day) => html`<span .style=${`left: ${percent(day, DAYS)}`}>${text.day(day + 1)}</span>`)}</p>
      ${finding(missing > 0, words.finding(facts))}
      ${legend([
        ['kept', words.kept],
        ['deleted', words.deleted],
      ])}`;
  },
};
