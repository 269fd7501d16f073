// The picture of a decision: which replica sends each invoice, and what the customer receives.
import { html, type TemplateResult } from 'lit';
import { type Actor, eventTable } from '../../ui/decision/event-table.ts';
import { type Headline, headline } from '../../ui/decision/headline.ts';
import type { Choice } from '../../ui/decision/table.ts';
import { decisionPace, type Player } from '../../ui/picture/player.ts';
import type { Text } from '../../ui/text/en.ts';
import { type BillingEvents, invoicesIn } from './billing-events.ts';
import { frozenLeader } from './decisions.ts';
import type { PeriodicText } from './words.en.ts';

const ROW_MILLISECONDS = 900;

/** The rows that step 1 shows: those before the freeze, if the learner is to cause one. */
const rowsBeforeCause = ({ rows }: BillingEvents): number =>
  Math.max(
    0,
    rows.findIndex(({ isFreeze }) => isFreeze),
  );

export const billingFrames = (events: BillingEvents): number[] =>
  decisionPace(events.rows.slice(rowsBeforeCause(events) + 1).map(() => ROW_MILLISECONDS));

interface Billing {
  choice: Choice;
  events: BillingEvents;
  caption: string;
  player: Player;
  /** The cause of step 1, or the replays of an option. */
  controls: unknown;
}

export function billingPicture({ choice, events, caption, player, controls }: Billing, words: PeriodicText, text: Text): TemplateResult {
  const isStart = choice.phase === 'start';
  const before = rowsBeforeCause(events);
  const shown = isStart ? before : before + 1 + player.position;
  const played = events.rows.slice(0, shown);
  const { duplicated, missing } = invoicesIn(played);
  const wrong = duplicated + missing;
  const top: Headline = {
    label: words.billing.headline,
    value: String(wrong),
    tone: wrong > 0 ? 'bad' : player.isAtEnd && !isStart ? 'good' : undefined,
    caption,
  };
  const actors: Actor[] = Array.from({ length: events.replicas }, (_, replica) => {
    const state = played.at(-1)?.states?.[replica];
    return { name: words.replica(replica + 1), cast: 'worker', mood: state === 'frozen' ? 'worried' : state === 'crashed' };
  });
  // Only the billing service can check a fencing token.
  actors.push(
    choice.decision === frozenLeader ? { name: words.billing.service, cast: 'bank' } : { name: words.billing.customer, cast: 'customer' },
  );
  const rows = isStart ? [...played, ...events.rows.slice(before).map(({ time }) => ({ time, cells: [] }))] : events.rows;
  return html`<div class="card events" ?data-playing=${player.isPlaying} @click=${player.onTap}>
    ${headline(top, text, player)} ${eventTable(words.billing.table, actors, rows, isStart ? rows.length : shown)} ${controls}
  </div>`;
}
