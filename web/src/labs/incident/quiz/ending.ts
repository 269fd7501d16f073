// The ending of a pass: this run's own numbers, the handover note if messages remain, and the takeaway.
import { html, nothing, type TemplateResult } from 'lit';
import type { Debrief, Handover } from '../../../core/types/incident.ts';
import { dock } from '../../../ui/shell/dock.ts';
import { keepInView } from '../../../ui/shell/stop-layout.ts';
import { links } from '../console/links.ts';
import { isFullDrill } from '../context.ts';
import { summaryDockStyles, verdictLine } from '../debrief/summary.ts';
import type { Ending } from '../ending.ts';
import type { QuizContext } from './context.ts';
import { quizFrame } from './picture.ts';
import { quizTexts } from './words.en.ts';

/** The longer bar's share of its row, in percent. */
const BAR_WIDTH = 70;

function handoverNote({ unrecorded }: Debrief, { screen, quiz, language }: QuizContext): unknown {
  const { handover } = quizTexts[language];
  const line = ({ reason, messages }: Handover): TemplateResult =>
    html`<li data-reason=${reason}><b>${handover.reasons[reason](messages)}</b> ${handover.next[reason]}</li>`;
  const lines = quiz.totals.handover.map(line);
  if (screen.has_database && unrecorded > 0) lines.push(html`<li><b>${handover.unrecorded(unrecorded)}</b> ${handover.reconcile}</li>`);
  if (lines.length === 0) return nothing;
  return html`<div class="handover"><h4>${handover.title}</h4><ul>${lines}</ul></div>`;
}

function numbers(debrief: Debrief, context: QuizContext): TemplateResult {
  const { elapsed } = debrief.score;
  const { totals, best_minutes } = context.quiz;
  const words = quizTexts[context.language].ending;
  const best = best_minutes ?? elapsed;
  const minutes = (label: string, value: number): TemplateResult =>
    html`<dt>${label}</dt><dd><i .style=${`width: ${(BAR_WIDTH * value) / Math.max(elapsed, best)}%`}></i> <b>${words.minutes(value)}</b></dd>`;
  return html`<section class="quiz-ending" ${keepInView()}>
    <h3 class="verdict passed ${totals.in_dlq > 0 ? 'unfinished' : ''}" tabindex="-1">${totals.in_dlq > 0 ? words.withRest(totals.in_dlq) : words.headline}</h3>
    <p>${words.totals(totals)}</p>
    <dl>${minutes(words.yours, elapsed)}${minutes(words.best, best)}</dl>
    ${handoverNote(debrief, context)}
  </section>`;
}

export function endingScreen(context: QuizContext, ending: Ending): TemplateResult {
  const { screen, hasColumn, text } = context;
  const { debrief, controls, others, lesson, completionCode, fullDebrief } = ending;
  const footer = isFullDrill(screen) ? links(others.filter(({ name }) => name === 'full-debrief')) : undefined;
  const options = { messages: hasColumn ? lesson : undefined, footer, styles: summaryDockStyles };
  return html`${quizFrame(context, [numbers(debrief, context), hasColumn ? nothing : lesson])}
    ${dock(verdictLine(context, debrief), 0, controls, text, options)}${completionCode}${fullDebrief}`;
}
