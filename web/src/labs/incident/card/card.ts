// A group's card: the attempt, the report and the other facts. It says what the sources say, and draws no conclusion.

import { html, nothing, type TemplateResult } from 'lit';
import type { Clue, Findings, GroupCard } from '../../../core/types/incident.ts';
import type { DrillContext } from '../context.ts';
import { timeBar } from '../time-bar.ts';
import { attemptPicture, logExcerpt } from './attempt.ts';
import { type CardText, cardTexts } from './words.en.ts';

/** What a screen adds to the card. */
export interface CardExtras {
  /** After an answer, the fact that decides it. */
  clue?: Clue | undefined;
  /** In place of the log's name, such as a button that opens all of it. */
  logTitle?: unknown;
  /** A line about the calls in the log. */
  callFact?: unknown;
  /** In place of the report's name. */
  reportTitle?: unknown;
  /** In place of the lookup's name. */
  lookupTitle?: unknown;
  /** More lines, after those. */
  facts?: unknown;
}

const REPORT_CLUES: (Clue | undefined)[] = ['listed_done', 'listed_not_done', 'covered'];
const COVERAGE_CLUES: (Clue | undefined)[] = ['after_cutoff', 'other_account', 'covered'];

/** A line of the card: its source, and what that says. */
export const fact = (name: string, source: unknown, content: unknown, isMarked = false): TemplateResult =>
  html`<p class="fact" data-fact=${name}><span class="source">${source}</span> <span>${isMarked ? html`<mark>${content}</mark>` : content}</span></p>`;

function describeFindings({ executed, not_executed }: Findings, words: CardText): string {
  const parts = [];
  if (executed > 0) parts.push(words.executed(executed));
  if (not_executed > 0) parts.push(words.notExecuted(not_executed));
  return parts.join(' · ');
}

function reportPart({ report, attempt }: GroupCard, { clue, reportTitle }: CardExtras, context: DrillContext): unknown {
  if (!report) return nothing;
  const words = cardTexts[context.language];
  const rows = describeFindings(report.rows, words);
  const notes = [];
  if (!rows && !report.lists_failures) notes.push(words.listsOnlyDone);
  if (context.screen.brief.can_resume) notes.push(words.lastWrite);
  // Only the log says whether there was a call, and to which account.
  if (!attempt) notes.push(words.coverage(report.cutoff, context.screen.brief.account));
  const content = html`<b>${rows || words.noRow}</b>${notes.map((note) => html` <small>${note}</small>`)}`;
  const bar = { cutoff: report.cutoff, calls: attempt?.calls ?? undefined, hasEveryAccount: true, isMarked: COVERAGE_CLUES.includes(clue) };
  return html`<div class="report">
    ${fact('report', reportTitle ?? words.report, content, REPORT_CLUES.includes(clue))}${attempt ? timeBar(bar, context) : nothing}
  </div>`;
}

export function groupCard(card: GroupCard, context: DrillContext, extras: CardExtras = {}): TemplateResult {
  const { attempt, lookup, message_type } = card;
  const { clue, logTitle, callFact, lookupTitle, facts } = extras;
  const words = cardTexts[context.language];
  const found = lookup && fact('lookup', lookupTitle ?? words.lookup, html`<b>${describeFindings(lookup, words)}</b>`, clue === 'lookup');
  return html`<div class="group-card">
    ${attempt ? attemptPicture(attempt, message_type, context, clue) : nothing}
    <div class="sources">
      ${attempt ? logExcerpt(attempt, logTitle ?? html`<span class="source">${words.log}</span>`, clue) : nothing}${callFact}${reportPart(card, extras, context)}
    </div>
    ${found || facts ? html`<div class="facts">${found}${facts}</div>` : nothing}
  </div>`;
}
