// A quiz's piles: each group in the DLQ, the consumer, and what has succeeded or was archived.
import { html, nothing, type TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import type { Group } from '../../../core/types/incident.ts';
import { cast } from '../../../ui/picture/cast.ts';
import { envelope, type Stamp } from '../../../ui/picture/envelope.ts';
import { onPile, PILE_SIZE } from '../../../ui/picture/pile.ts';
import { typeText } from '../group-text.ts';
import { flyers } from '../scene/motion.ts';
import { type QuizContext, reportedLoss } from './context.ts';
import { quizTexts } from './words.en.ts';

const AREA = { x: 0, y: 0, width: 280, height: 190 };
/** A phone draws fewer envelopes, so that each is large enough to see. */
const SCALES = {
  narrow: { messagesEach: 6, most: 5, viewBox: '76 128 128 66' },
  wide: { messagesEach: 1, most: PILE_SIZE, viewBox: '-12 4 304 190' },
};

const MAX_PILES = { narrow: 3, wide: 4 };

/** The `harmed` messages lie on top, in red. */
function heap(messages: number, harmed: number, tone: Stamp['tone'], { isNarrow }: QuizContext): TemplateResult {
  const { messagesEach, most, viewBox } = SCALES[isNarrow ? 'narrow' : 'wide'];
  const length = Math.min(most, Math.ceil(messages / messagesEach));
  const unharmed = length - Math.ceil((length * harmed) / messages);
  const draw = (_: unknown, index: number) =>
    envelope({ ...(index < unharmed ? { kind: 'other', tone } : { kind: 'poison' }), ...onPile(AREA, index) });
  return html`<svg class="envelopes" viewBox=${viewBox} preserveAspectRatio="xMidYMax" aria-hidden="true">${Array.from({ length }, draw)}</svg>`;
}

/** A pile's type where there is room, and what our database or the provider has said of it. */
function caption(group: Group | undefined, context: QuizContext): string {
  if (!group) return '';
  const words = quizTexts[context.language].piles;
  const { kind, database, provider } = group;
  const parts = [];
  const hasRoom = !context.isNarrow || context.stage.type === 'evidence';
  if (hasRoom) parts.push(typeText(context.screen.types[kind] ?? '', context));
  if (database === 'cancelled' || database === 'done_by_support') parts.push(words[database]);
  else if (provider === 'no_row' && hasRoom) parts.push(words.unlisted);
  else if (provider) parts.push(words[provider]);
  return parts.join(': ');
}

interface Pile {
  /** A row's key, or a name for several rows. */
  key: string;
  messages: number;
  caption: string;
  isOpen: boolean;
}

/** A group that the latest answer emptied keeps its place while the verdict is shown. */
function undecidedPiles(context: QuizContext): Pile[] {
  const { stage, screen, player } = context;
  if (stage.type === 'ending') return [];
  const beforeReport = stage.type === 'evidence' && !player.isAtEnd ? stage.verdict?.rows_before_report : undefined;
  const groups = beforeReport ?? screen.groups;
  const waiting = groups.filter(({ undecided }) => undecided > 0).map(({ key }) => key);
  const keys = beforeReport ? waiting : [...new Set([...stage.question.piles, ...waiting])];
  const open = stage.type === 'question' || stage.type === 'verdict' ? stage.question.groups : [];
  return keys.map((key) => {
    const group = groups.find((it) => it.key === key);
    return { key, messages: group?.undecided ?? 0, caption: caption(group, context), isOpen: open.some((it) => it.key === key) };
  });
}

/** Where there is no room for every pile, those that come later are drawn as one. */
function fitted(all: Pile[], context: QuizContext): Pile[] {
  const { isNarrow, stage, language } = context;
  const later = all.filter(({ isOpen }) => !isOpen);
  const hasRoom = all.length + heldPiles(context).length <= MAX_PILES[isNarrow ? 'narrow' : 'wide'] || stage.type === 'evidence';
  if (hasRoom || later.length === all.length || later.length < 2) return all;
  const messages = later.reduce((sum, pile) => sum + pile.messages, 0);
  const rest = { key: 'later', messages, caption: quizTexts[language].piles.later, isOpen: false };
  return [...all.filter(({ isOpen }) => isOpen), rest];
}

/** What failed again or is on hold. */
function heldPiles({ quiz, language }: QuizContext): Pile[] {
  const messages = quiz.totals.handover.reduce((sum, it) => sum + it.messages, 0);
  return messages > 0 ? [{ key: 'held', messages, caption: quizTexts[language].piles.held, isOpen: false }] : [];
}

const pileItem = ({ key, messages, caption, isOpen }: Pile, context: QuizContext): TemplateResult =>
  html`<li class="pile" data-key=${key} aria-current=${isOpen}>
    ${heap(messages, 0, undefined, context)}<p><b>${messages}</b> <small>${caption}</small></p>
  </li>`;

function tray(spot: 'succeeded' | 'archived', harmed: number, context: QuizContext): TemplateResult {
  const messages = context.quiz.totals[spot];
  const name = spot === 'succeeded' ? quizTexts[context.language].piles.redriven : context.words.counts.archived;
  return html`<div class="end ${spot} ${harmed > 0 ? 'harmed' : ''}" data-spot=${spot}>
    ${heap(messages, harmed, spot === 'succeeded' ? 'good' : undefined, context)}<p><span>${name}</span> <b>${messages}</b></p>
  </div>`;
}

export function piles(context: QuizContext): TemplateResult {
  const { screen, quiz, words } = context;
  const { duplicated = 0, unwanted = 0, lost = 0, loss } = reportedLoss(context) ?? {};
  const inDlq = [...fitted(undecidedPiles(context), context), ...heldPiles(context)];
  const keyOf = ({ key }: Pile): string => key;
  const isFailing = screen.new_failures_per_minute > 0;
  return html`<div class="piles">
    <div class="in-dlq" data-spot="dlq">
      <p>${words.counts.dlq} <b>${quiz.totals.in_dlq}</b></p>
      <ul aria-label=${words.table.title}>${repeat(inDlq, keyOf, (pile) => pileItem(pile, context))}</ul>
    </div>
    <div class="way ${isFailing ? 'is-failing' : ''}" aria-hidden="true">
      <span data-spot="consumer">${cast('worker', 40, (isFailing || Boolean(loss)) && 'worried')}</span>${isFailing ? cast('message', 20) : nothing}
    </div>
    ${tray('succeeded', duplicated + unwanted, context)}${tray('archived', lost, context)}${flyers}
  </div>`;
}
