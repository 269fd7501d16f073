// A quiz's dock: one question and its answers, or one verdict and the way on.
import { html, nothing, type TemplateResult } from 'lit';
import type { QuizQuestion, QuizVerdict } from '../../../core/types/incident.ts';
import type { Announcement } from '../../../ui/answer.ts';
import type { Controls, LabAction } from '../../../ui/shell/control-bar.ts';
import { type DockOptions, dock } from '../../../ui/shell/dock.ts';
import { channelTexts } from '../channel/words.en.ts';
import { answerButtons } from './answers.ts';
import { type QuizContext, reportedLoss } from './context.ts';
import { brief } from './picture.ts';
import { quizDockStyles } from './styles.ts';
import { describeVerdict } from './verdict/verdict.ts';
import { verdictTexts } from './verdict/words.en.ts';
import { quizTexts } from './words.en.ts';

interface Content extends Pick<DockOptions, 'header' | 'inputs'>, Pick<Controls, 'forward' | 'due'> {
  result: Announcement | undefined;
}

const plain = (verdict: string, words = ''): Announcement => ({ code: '', verdict, words, tone: '' });

const title = ({ hasColumn, words, screen }: QuizContext): unknown =>
  hasColumn ? html`<p class="story-title" aria-hidden="true">${words.drills[screen.drill]}</p>` : nothing;

function nextButton({ quiz, language, next }: QuizContext): LabAction {
  const words = quizTexts[language];
  return { name: 'next-question', label: quiz.question ? words.next : words.toEnding, run: next };
}

function complaint({ duplicated, unwanted, lost }: QuizVerdict, { language }: QuizContext): TemplateResult {
  const { complaints } = verdictTexts[language];
  let text = complaints.lost(lost);
  if (unwanted > 0) text = complaints.unwanted(unwanted);
  if (duplicated > 0) text = complaints.duplicated(duplicated);
  return html`<p class="post complaint"><b>${channelTexts[language].roles.support}: </b>${text}</p>`;
}

function briefContent(context: QuizContext): Content {
  const { screen, language, selfStudy, words: drillWords } = context;
  const words = quizTexts[language];
  const rules = [screen.brief.may_be_unwanted ? words.lossCloses : words.harmCloses];
  if (screen.is_practice && !selfStudy) rules.push(words.isPractice);
  const label = screen.drill === 'missing-row' ? words.report.open : drillWords.brief.start;
  return {
    result: plain('', drillWords.join(rules)),
    header: [title(context), context.hasColumn ? brief(context) : nothing],
    forward: { name: 'start', label, run: () => context.answer({ type: 'start' }) },
  };
}

function evidenceContent({ piles }: QuizQuestion, verdict: QuizVerdict | undefined, context: QuizContext): Content {
  const { evidence } = quizTexts[context.language];
  if (verdict) return { result: plain(evidence.sorted(piles.length), evidence.oneAtATime), forward: nextButton(context) };
  const { database, report } = context.screen.durations;
  const run = (): void => context.answer({ type: 'get_evidence' });
  return { result: plain(evidence.needed), forward: { name: 'get-evidence', label: evidence.get(database + report), run } };
}

function partButton({ groups }: QuizQuestion, { screen, language, answer }: QuizContext): LabAction {
  const { answers } = quizTexts[language];
  const count = (provider: string): number => groups.find((group) => group.provider === provider)?.messages ?? 0;
  const label = answers[screen.brief.can_resume ? 'resumePart' : 'redrivePart'](count('not_executed'), count('executed'));
  return { name: 'redrive-part', label, run: () => answer({ type: 'redrive_part' }) };
}

function questionText(question: QuizQuestion, { screen, language }: QuizContext): string {
  const { questions } = quizTexts[language];
  if (question.subject === 'group') return questions.group(question.card.messages);
  if (question.subject === 'second_failure') return questions.secondFailure(question.groups[0]?.messages ?? 0);
  return question.is_last_chance ? questions.lastChance(screen.brief.stop_within ?? 0) : questions.cause;
}

function questionContent(question: QuizQuestion, lead: QuizVerdict | undefined, context: QuizContext): Content {
  const result = lead && describeVerdict(lead, context);
  if (question.subject === 'part') return { result, forward: partButton(question, context) };
  const due = questionText(question, context);
  return { result, due, inputs: answerButtons(question, due, context) };
}

function verdictContent(verdict: QuizVerdict, context: QuizContext): Content {
  const again = { name: 'retry', label: quizTexts[context.language].newVariant, run: context.retry };
  return {
    result: describeVerdict(verdict, context),
    header: [title(context), reportedLoss(context)?.loss === 'harm' ? complaint(verdict, context) : nothing],
    forward: verdict.loss ? again : nextButton(context),
  };
}

function contentOf(context: QuizContext): Content {
  const { stage } = context;
  const { report } = quizTexts[context.language];
  switch (stage.type) {
    case 'brief':
      return briefContent(context);
    case 'report':
      return { result: plain(report.sorted, report.coverage), forward: nextButton(context) };
    case 'evidence':
      return evidenceContent(stage.question, stage.verdict, context);
    case 'question':
      return questionContent(stage.question, stage.verdict, context);
    case 'verdict':
      return verdictContent(stage.verdict, context);
    case 'ending':
      return { result: undefined };
  }
}

/** A new `count` announces the verdict again. */
export function quizDock(context: QuizContext, menu: Controls, count: number): unknown {
  const { player, text } = context;
  const { result, header, inputs, ...controls } = contentOf(context);
  const showResult = player.isAtEnd ? undefined : player.skip;
  const options = { header, inputs, showResult, styles: quizDockStyles, hasTerms: true, isPending: !player.isAtEnd };
  return dock(result, count, { ...menu, ...controls }, text, options);
}
