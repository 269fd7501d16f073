// A quiz's picture: the clock or the harm, the piles, and under them the brief, the card or the ending.
import { html, nothing, type TemplateResult } from 'lit';
import type { Debrief, QuizQuestion, QuizVerdict } from '../../../core/types/incident.ts';
import { withCast } from '../../../ui/picture/cast.ts';
import { keepInView } from '../../../ui/shell/stop-layout.ts';
import { groupCard } from '../card/card.ts';
import { channelTexts } from '../channel/words.en.ts';
import { debriefTexts } from '../debrief/words.en.ts';
import { typeText } from '../group-text.ts';
import { timeBar } from '../time-bar.ts';
import { explainedVerdict, introducedReport, type QuizContext, reportedHarm, shownQuestion } from './context.ts';
import { piles } from './piles.ts';
import { quizTexts } from './words.en.ts';

function harmLine({ duplicated, lost, question }: QuizVerdict, { language }: QuizContext): TemplateResult {
  const twice: Record<string, (count: number) => string> = debriefTexts[language].headlines.twice;
  const harms = [];
  if (duplicated > 0) harms.push(twice[question.card.message_type]?.(duplicated));
  if (lost > 0) harms.push(quizTexts[language].lost(lost));
  return html`<p class="quiz-status harm" data-harms=${harms.length}><b>${harms.join(' · ')}</b></p>`;
}

function clockLine({ screen, words, language }: QuizContext): TemplateResult {
  const { clock, elapsed, new_failures_per_minute: rate, is_practice } = screen;
  const notes = [elapsed > 0 && words.elapsed(elapsed), is_practice && words.practice].filter(Boolean);
  const failing = html`<b class="problem">${quizTexts[language].failing(rate)}</b>`;
  return html`<p class="quiz-status"><time>${clock}</time> ${rate > 0 ? failing : notes.join(' · ')}</p>`;
}

export function brief({ screen, words, language }: QuizContext): TemplateResult {
  const request = screen.drill === 'missing-row' ? quizTexts[language].managerRequest : '';
  return html`<section class="brief" aria-label=${words.task} tabindex="-1">
    <p>${withCast(words.setup[screen.drill])}</p>
    ${request ? html`<p class="post"><b>${channelTexts[language].roles.manager}: </b>${request}</p>` : nothing}
  </section>`;
}

function card({ card }: QuizQuestion, context: QuizContext): TemplateResult {
  const { language } = context;
  const clue = context.player.isAtEnd ? explainedVerdict(context)?.clue : undefined;
  return html`<section class="quiz-card" aria-labelledby="group-name" tabindex="-1">
    <h3 id="group-name">${quizTexts[language].group(typeText(card.message_type, context))}</h3>
    ${groupCard(card, context, { clue })}
  </section>`;
}

function ending({ score }: Debrief, { screen, quiz, language }: QuizContext): TemplateResult {
  const words = quizTexts[language].ending;
  const minutes = (label: string, value: number): TemplateResult =>
    html`<dt>${label}</dt><dd><i .style=${`width: ${(70 * value) / score.elapsed}%`}></i> <b>${words.minutes(value)}</b></dd>`;
  return html`<section class="quiz-ending">
    <h3 class="verdict passed" tabindex="-1">${words.headline}</h3>
    <p>${words.totals(screen.counts.succeeded, screen.counts.archived)}</p>
    <dl>${minutes(words.yours, score.elapsed)}${minutes(words.best, quiz.best_minutes ?? score.elapsed)}</dl>
  </section>`;
}

function subject(context: QuizContext): unknown {
  const report = introducedReport(context);
  if (report) {
    return html`<section class="quiz-card whole-report" aria-labelledby="report-name" tabindex="-1">
      <h3 id="report-name">${quizTexts[context.language].report.title}</h3>
      ${timeBar({ cutoff: report.cutoff, calls: undefined, hasEveryAccount: true }, context)}
    </section>`;
  }
  const question = shownQuestion(context);
  if (question?.subject === 'start') return context.hasColumn ? nothing : brief(context);
  if (question) return card(question, context);
  return context.screen.debrief && ending(context.screen.debrief, context);
}

/** `lesson` is the takeaway, where no story column has it. */
export function quizPicture(context: QuizContext, lesson: unknown): TemplateResult {
  const harm = reportedHarm(context);
  return html`<div class="card quiz" data-drill=${context.screen.drill} @click=${context.player.onTap} ${keepInView()}>
    ${harm ? harmLine(harm, context) : clockLine(context)}${piles(context)}${subject(context)}${lesson}
  </div>`;
}
