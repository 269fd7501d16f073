// A quiz's picture: the clock or the loss, the piles, and under them the brief, the sources or a group's card.
import { html, nothing, type TemplateResult } from 'lit';
import type { CardReport, Clue, QuizQuestion, QuizVerdict } from '../../../core/types/incident.ts';
import { cast, withCast } from '../../../ui/picture/cast.ts';
import { keepInView } from '../../../ui/shell/stop-layout.ts';
import { fact, groupCard } from '../card/card.ts';
import { databaseFact, deadlineFact, failedLookupFact, keyFact } from '../card/facts.ts';
import { cardTexts } from '../card/words.en.ts';
import { channelTexts } from '../channel/words.en.ts';
import { debriefTexts } from '../debrief/words.en.ts';
import { typeText } from '../group-text.ts';
import { timeBar } from '../time-bar.ts';
import { type QuizContext, reportedLoss } from './context.ts';
import { piles } from './piles.ts';
import { verdictTexts } from './verdict/words.en.ts';
import { type Labels, quizTexts } from './words.en.ts';

/** Where the picture is too high, the card comes before the clock. A loss is told in the clock's place. */
function isCardFirst({ stage, player }: QuizContext): boolean {
  const isAboutCard = stage.type === 'question' || stage.type === 'verdict';
  return isAboutCard && player.isAtEnd && !stage.verdict?.loss;
}

function lossLine({ loss, duplicated, lost, unwanted, question }: QuizVerdict, { language }: QuizContext): TemplateResult {
  const { harms, losses } = verdictTexts[language];
  const twice: Record<string, (count: number) => string> = debriefTexts[language].headlines.twice;
  const parts = [];
  if (duplicated > 0) parts.push((twice[question.card.message_type] ?? harms.repeatedWrites)(duplicated));
  if (unwanted > 0) parts.push(harms.unwanted(unwanted));
  if (lost > 0) parts.push(harms.lost(lost));
  if (loss && loss !== 'harm') parts.push(losses[loss]);
  return html`<p class="quiz-status harm"><b>${parts.join(' · ')}</b></p>`;
}

function clockLine({ screen, words, language }: QuizContext): TemplateResult {
  const { clock, elapsed, new_failures_per_minute: rate, is_practice } = screen;
  const notes = [elapsed > 0 && words.elapsed(elapsed), is_practice && words.practice].filter(Boolean);
  const failing = html`<b class="problem">${quizTexts[language].failing(rate)}</b>`;
  return html`<p class="quiz-status"><time>${clock}</time> ${rate > 0 ? failing : notes.join(' · ')}</p>`;
}

export function brief({ screen, words, language }: QuizContext): TemplateResult {
  const { managerRequest, finalSetup } = quizTexts[language];
  const request = screen.drill === 'missing-row' ? managerRequest : '';
  const setup = screen.drill === 'payments-v2' ? finalSetup(screen.brief.stop_within ?? 0) : words.setup[screen.drill];
  return html`<section class="brief" aria-label=${words.task} tabindex="-1">
    <p>${withCast(setup)}</p>
    ${request ? html`<p class="post"><b>${channelTexts[language].roles.manager}: </b>${request}</p>` : nothing}
  </section>`;
}

function wholeReport({ cutoff }: CardReport, context: QuizContext): TemplateResult {
  return html`<section class="quiz-card whole-report" aria-labelledby="report-name" tabindex="-1">
    <h3 id="report-name">${quizTexts[context.language].report.title}</h3>
    ${timeBar({ cutoff, calls: undefined, hasEveryAccount: true }, context)}
  </section>`;
}

/** Each source is ticked as it arrives. */
function sources(hasAsked: boolean, { language, player }: QuizContext): TemplateResult {
  const { evidence } = quizTexts[language];
  const source = (icon: 'database' | 'bank', [name, meaning]: Labels, hasArrived: boolean): TemplateResult =>
    html`<li class=${hasArrived ? 'arrived' : ''}>${cast(icon, 32)}<p><b>${name}${hasArrived ? ' ✓' : ''}</b> ${meaning}</p></li>`;
  return html`<section class="quiz-card" aria-label=${evidence.title} tabindex="-1">
    <ul class="evidence-sources">${source('database', evidence.database, hasAsked)}${source('bank', evidence.report, hasAsked && player.isAtEnd)}</ul>
  </section>`;
}

function failedCard({ card, failed_message }: QuizQuestion, context: QuizContext): TemplateResult {
  const words = quizTexts[context.language].failed;
  const { operation_id = '', segment = '' } = failed_message ?? {};
  const facts = [
    fact('message', words.message, html`<b>${words.inCurrency(operation_id, segment)}</b>`),
    fact('error', words.error, words.meaning(segment)),
  ];
  return html`<h3 id="group-name">${words.title}</h3>${groupCard({ ...card, report: null, lookup: null }, context, { facts })}`;
}

function groupFacts(
  { subject, card, copies, groups: [group] }: QuizQuestion,
  clue: Clue | undefined,
  context: QuizContext,
): TemplateResult {
  const { language, stage } = context;
  const words = quizTexts[language];
  // The minutes left are those at the question, so a verdict keeps them only as its clue.
  const hasDeadline = stage.type === 'question' || clue === 'deadline';
  const facts = [
    databaseFact(group, card, context, cardTexts[language].database, clue),
    hasDeadline ? deadlineFact(group, context, clue) : nothing,
    copies > 0 && subject === 'group' ? fact('copies', words.copies.name, words.copies.count(card.messages - copies, copies)) : nothing,
    failedLookupFact(context),
  ];
  const callFact = card.attempt?.calls?.has_key ? keyFact(card, context, clue) : nothing;
  return html`<h3 id="group-name">${words.group(typeText(card.message_type, context))}</h3>
    ${groupCard(card, context, { clue, callFact, facts: facts.some((it) => it !== nothing) ? facts : undefined })}`;
}

function card(question: QuizQuestion, verdict: QuizVerdict | undefined, context: QuizContext): TemplateResult {
  // A lookup that was down has settled nothing, and the question is still open.
  const isWithheld = context.stage.type === 'question' && context.screen.provider.has_lookup_failed;
  const clue = context.player.isAtEnd && !isWithheld ? verdict?.clue : undefined;
  return html`<section class="quiz-card" data-subject=${question.subject} aria-labelledby="group-name" tabindex="-1" ${keepInView(isCardFirst(context))}>
    ${question.failed_message ? failedCard(question, context) : groupFacts(question, clue, context)}
  </section>`;
}

function subject(context: QuizContext): unknown {
  const { stage } = context;
  switch (stage.type) {
    case 'brief':
      return context.hasColumn ? nothing : brief(context);
    case 'report':
      return wholeReport(stage.report, context);
    case 'evidence':
      return sources(stage.verdict !== undefined, context);
    case 'question':
    case 'verdict':
      return card(stage.question, stage.verdict, context);
    case 'ending':
      return nothing;
  }
}

/** The clock and the piles, above `content`. */
export function quizFrame(context: QuizContext, content: unknown): TemplateResult {
  const loss = reportedLoss(context);
  const { stage, player } = context;
  const isWhole = stage.type !== 'ending' && !isCardFirst(context);
  return html`<div class="card quiz" data-drill=${context.screen.drill} data-stage=${stage.type} @click=${player.onTap} ${keepInView(isWhole)}>
    ${loss ? lossLine(loss, context) : clockLine(context)}${piles(context)}${content}
  </div>`;
}

export const quizPicture = (context: QuizContext): TemplateResult => quizFrame(context, subject(context));
