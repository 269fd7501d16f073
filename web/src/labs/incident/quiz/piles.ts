// A quiz's piles: each group in the DLQ, the consumer, and what has succeeded or was archived.
import { html, nothing, type TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import type { Group, GroupKey } from '../../../core/types/incident.ts';
import { cast } from '../../../ui/picture/cast.ts';
import { envelope, type Stamp } from '../../../ui/picture/envelope.ts';
import { onPile, PILE_SIZE } from '../../../ui/picture/pile.ts';
import { typeText } from '../group-text.ts';
import { flyers } from '../scene/motion.ts';
import { introducedReport, type QuizContext, reportedHarm, shownQuestion } from './context.ts';
import { quizTexts } from './words.en.ts';

const AREA = { x: 0, y: 0, width: 280, height: 190 };
/** A phone draws fewer envelopes, so that each is large enough to see. */
const SCALES = {
  narrow: { messagesEach: 6, most: 5, viewBox: '76 128 128 66' },
  wide: { messagesEach: 1, most: PILE_SIZE, viewBox: '-12 16 304 178' },
};

/** The `harmed` messages lie on top, in red. */
function heap(messages: number, harmed: number, tone: Stamp['tone'], { isNarrow }: QuizContext): TemplateResult {
  const { messagesEach, most, viewBox } = SCALES[isNarrow ? 'narrow' : 'wide'];
  const length = Math.min(most, Math.ceil(messages / messagesEach));
  const unharmed = length - Math.ceil((length * harmed) / messages);
  const draw = (_: unknown, index: number) =>
    envelope({ ...(index < unharmed ? { kind: 'other', tone } : { kind: 'poison' }), ...onPile(AREA, index) });
  return html`<svg class="envelopes" viewBox=${viewBox} preserveAspectRatio="xMidYMax" aria-hidden="true">${Array.from({ length }, draw)}</svg>`;
}

/** A pile's type where there is room, and what the provider has said of it. */
function caption(group: Group | undefined, context: QuizContext): string {
  const parts = [];
  if (group && !context.isNarrow) parts.push(typeText(context.screen.types[group.kind] ?? '', context));
  if (group?.provider) parts.push(quizTexts[context.language].piles[group.provider]);
  return parts.join(': ');
}

/** A group that the latest answer emptied keeps its place while the verdict is shown. */
function groupPile(key: GroupKey, context: QuizContext): TemplateResult {
  const question = shownQuestion(context);
  const group = context.screen.groups.find((it) => it.key === key);
  const isOpen = question?.subject !== 'start' && !introducedReport(context) && Boolean(question?.groups.includes(key));
  return html`<li class="pile" data-key=${key} aria-current=${isOpen}>
    ${heap(group?.messages ?? 0, 0, undefined, context)}<p><b>${group?.messages ?? 0}</b> <small>${caption(group, context)}</small></p>
  </li>`;
}

function tray(spot: 'succeeded' | 'archived', harmed: number, context: QuizContext): TemplateResult {
  const messages = context.screen.counts[spot];
  return html`<div class="end ${spot} ${harmed > 0 ? 'harmed' : ''}" data-spot=${spot}>
    ${heap(messages, harmed, spot === 'succeeded' ? 'good' : undefined, context)}<p><span>${context.words.counts[spot]}</span> <b>${messages}</b></p>
  </div>`;
}

export function piles(context: QuizContext): TemplateResult {
  const { screen, words } = context;
  const harm = reportedHarm(context);
  const isFailing = screen.new_failures_per_minute > 0;
  return html`<div class="piles">
    <div class="in-dlq" data-spot="dlq">
      <p>${words.counts.dlq} <b>${screen.counts.quarantined}</b></p>
      <ul aria-label=${words.table.title}>${repeat(shownQuestion(context)?.piles ?? [], String, (key) => groupPile(key, context))}</ul>
    </div>
    <div class="way ${isFailing ? 'is-failing' : ''}" aria-hidden="true">
      <span data-spot="consumer">${cast('worker', 40, (isFailing || harm !== undefined) && 'worried')}</span>${isFailing ? cast('message', 20) : nothing}
    </div>
    ${tray('succeeded', harm?.duplicated ?? 0, context)}${tray('archived', harm?.lost ?? 0, context)}${flyers}
  </div>`;
}
