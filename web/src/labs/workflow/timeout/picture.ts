// The one picture of a payout timeout, for the decision, Experiment and the exercises.
import { css, html, type TemplateResult } from 'lit';
import type { TimeoutEvent, TimeoutView } from '../../../core/types/workflow.ts';
import { headline } from '../../../ui/decision/headline.ts';
import type { Player } from '../../../ui/picture/player.ts';
import { sequenceDiagram } from '../../../ui/picture/sequence.ts';
import type { Text } from '../../../ui/text/en.ts';
import { tones } from '../wording.ts';
import type { WorkflowText } from '../words.en.ts';
import { payoutsIn, sequenceOf } from './sequence.ts';

export const timeoutStyles = css`
  .card.timeout {
    --sequence-gap: clamp(0.5rem, 1.6cqi, 1.25rem);
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    padding: clamp(var(--space-2), 1.5cqi, var(--space-4));
  }
  .seq-record[data-wrong] {
    font-weight: 700;
    color: var(--held-ink);
    background: var(--held-soft);
    border-color: var(--held);
  }
  .timeout-choices {
    display: grid;
    gap: var(--space-1);
    justify-items: start;
    font-size: var(--text-sm);
  }
`;

export interface TimeoutPicture {
  view: TimeoutView;
  caption: string;
  player: Player;
  isFollowed: boolean;
  controls?: Partial<Record<TimeoutEvent, unknown>>;
  footer?: unknown;
}

export function timeoutPicture(picture: TimeoutPicture, words: WorkflowText['timeout'], text: Text): TemplateResult {
  const { view, caption, player, isFollowed, controls, footer } = picture;
  const payouts = player.isAtEnd ? view.payouts : payoutsIn(view.events.slice(0, player.position));
  const verdict = player.isAtEnd ? tones[view.verdict] : '';
  const tone = verdict === 'held' || payouts > 1 ? 'bad' : verdict || undefined;
  const recorded = player.isAtEnd && (view.place === 'done' || view.place === 'undone') ? view.place : 'unknown';
  const figure = {
    label: words.headline[recorded],
    value: String(payouts),
    tone,
    caption,
    isKeptInView: isFollowed,
  } as const;
  return html`<section class="card timeout" aria-label=${words.picture}>
    ${headline(figure, text, player)} ${sequenceDiagram(sequenceOf(view, words, controls), text, isFollowed, player)} ${footer}
  </section>`;
}
