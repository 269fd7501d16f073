// A quiz's dock: one question and its answers, or one verdict and the way on.
import { html, nothing, type TemplateResult } from 'lit';
import type { QuizAnswer, QuizQuestion, QuizVerdict } from '../../../core/types/incident.ts';
import type { Announcement } from '../../../ui/answer.ts';
import { withoutMarks } from '../../../ui/picture/cast.ts';
import type { Controls } from '../../../ui/shell/control-bar.ts';
import { dock } from '../../../ui/shell/dock.ts';
import { channelTexts } from '../channel/words.en.ts';
import { evidenceTexts } from '../evidence/words.en.ts';
import { jobOf } from '../providers.ts';
import { explainedVerdict, introducedReport, type QuizContext, reportedHarm, shownVerdict } from './context.ts';
import { brief } from './picture.ts';
import { quizDockStyles } from './styles.ts';
import { describeVerdict } from './verdict.ts';
import { quizTexts } from './words.en.ts';

/** An answer's name, and what it means. */
function labels(answer: QuizAnswer, { card, lookup_minutes }: QuizQuestion, context: QuizContext): [string, string] {
  const { screen, words, language } = context;
  const { answers } = quizTexts[language];
  switch (answer.type) {
    case 'roll_back':
      return ['', evidenceTexts[language].deploys.change(screen.deploys?.[answer.deploy]?.change ?? '')];
    case 'look_up':
      return [words.lookUp.label, answers.lookUp(words.providers[jobOf(card.message_type)].inSentence, lookup_minutes)];
    case 'redrive_part':
      return ['', answer.is_executed ? answers.donePart(card.lookup?.executed ?? 0) : answers.undonePart(card.lookup?.not_executed ?? 0)];
    case 'archive':
      return [words.archive.title, answers.archive];
    default:
      return [words.redrive.title, answers.redrive];
  }
}

function idOf(answer: QuizAnswer): string {
  if (answer.type === 'roll_back') return `deploy-${answer.deploy}`;
  if (answer.type === 'redrive_part') return answer.is_executed ? 'done-part' : 'undone-part';
  return answer.type;
}

/** A deploy that was tried keeps its place, so that no other answer moves under the pointer. */
function options(question: QuizQuestion, ask: string, context: QuizContext): TemplateResult {
  const deploys = (context.screen.deploys ?? []).map((_, deploy): QuizAnswer => ({ type: 'roll_back', deploy }));
  const latest = context.quiz.verdict && idOf(context.quiz.verdict.answer);
  const button = (answer: QuizAnswer): TemplateResult => {
    const [name, meaning] = labels(answer, question, context);
    const isTried = !question.answers.some((it) => idOf(it) === idOf(answer));
    const choose = () => !isTried && context.player.isAtEnd && context.answer(answer);
    return html`<button data-option=${idOf(answer)} aria-disabled=${isTried} aria-current=${isTried && idOf(answer) === latest} @click=${choose}>${name ? html`<b>${name}</b> ` : nothing}<span>${meaning}</span></button>`;
  };
  return html`<div class="quiz-answers" role="group" aria-label=${withoutMarks(ask)}>${(question.subject === 'cause' ? deploys : question.answers).map(button)}</div>`;
}

function complaint({ duplicated, lost }: QuizVerdict, { language }: QuizContext): TemplateResult {
  const { complaints } = quizTexts[language];
  const text = duplicated > 0 ? complaints.duplicated(duplicated) : complaints.lost(lost);
  return html`<p class="post complaint"><b>${channelTexts[language].roles.support}: </b>${text}</p>`;
}

export interface QuizDockView {
  /** A new value announces the verdict again. */
  count: number;
  /** The bar's buttons. */
  menu: Controls;
  /** Opens a new variant, which is the only way on from a harmful answer. */
  retry(): void;
}

export function quizDock(context: QuizContext, { count, menu, retry }: QuizDockView): unknown {
  const { screen, quiz, player, language, selfStudy, text, words: drillWords } = context;
  const words = quizTexts[language];
  const shared = { styles: quizDockStyles, hasTerms: true, isPending: !player.isAtEnd };
  const title = context.hasColumn ? html`<p class="story-title" aria-hidden="true">${drillWords.drills[screen.drill]}</p>` : nothing;
  const next = { name: 'next-question', label: quiz.question ? words.next : words.toEnding, run: context.next };
  const verdict = shownVerdict(context);
  if (verdict) {
    const harm = reportedHarm(context);
    const again = { name: 'retry', label: words.newVariant, run: retry };
    return dock(describeVerdict(verdict, context), count, { ...menu, forward: verdict.grade === 'harmful' ? again : next }, text, {
      ...shared,
      header: [title, harm ? complaint(harm, context) : nothing],
      showResult: player.isAtEnd ? undefined : player.skip,
    });
  }
  const { question } = quiz;
  if (!question) return nothing;
  if (question.subject === 'start') {
    const forward = {
      name: 'start',
      label: screen.drill === 'missing-row' ? words.report.open : drillWords.brief.start,
      run: () => context.answer({ type: 'start' }),
    };
    const rules = screen.is_practice && !selfStudy ? [words.harmCloses, words.isPractice] : [words.harmCloses];
    return dock({ code: '', words: drillWords.join(rules), tone: '' }, count, { ...menu, forward }, text, {
      ...shared,
      header: [title, context.hasColumn ? brief(context) : nothing],
    });
  }
  if (introducedReport(context)) {
    const told: Announcement = { code: '', verdict: words.report.sorted, words: words.report.coverage, tone: '' };
    return dock(told, count, { ...menu, forward: next }, text, shared);
  }
  const due = question.subject === 'group' ? words.questions.group(question.card.messages) : words.questions[question.subject];
  const lead = explainedVerdict(context);
  return dock(lead && describeVerdict(lead, context), count, { ...menu, due }, text, {
    ...shared,
    inputs: options(question, due, context),
  });
}
