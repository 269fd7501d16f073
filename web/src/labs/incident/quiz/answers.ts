// A question's answers as buttons, each with its meaning in plain words.
import { html, nothing, type TemplateResult } from 'lit';
import type { QuizAnswer, QuizQuestion } from '../../../core/types/incident.ts';
import { withoutMarks } from '../../../ui/picture/cast.ts';
import { evidenceTexts } from '../evidence/words.en.ts';
import { jobOf } from '../providers.ts';
import type { QuizContext } from './context.ts';
import { type Labels, quizTexts } from './words.en.ts';

function labels(answer: QuizAnswer, question: QuizQuestion, { screen, words, language }: QuizContext): Labels {
  const { answers } = quizTexts[language];
  const { card, lookup_minutes, canary } = question;
  switch (answer.type) {
    case 'roll_back':
      return ['', evidenceTexts[language].deploys.change(screen.deploys?.[answer.deploy]?.change ?? '')];
    case 'deploy_fix':
      return ['', answers.deployFix(screen.durations.fix)];
    case 'look_up':
      return answers.lookUp(words.providers[jobOf(card.message_type)].inSentence, lookup_minutes);
    case 'canary':
      return answers.canary(canary);
    case 'redrive':
      return question.answers.some(({ type }) => type === 'canary') ? answers.redriveAll : answers.redrive;
    case 'fix_first':
      return answers.fixFirst(screen.durations.fix);
    case 'archive':
    case 'hold':
    case 'resume':
    case 'restart':
    case 'send_rest':
      return answers[answer.type];
    default:
      return ['', ''];
  }
}

const idOf = (answer: QuizAnswer): string => (answer.type === 'roll_back' ? `deploy-${answer.deploy}` : answer.type);

/** A deploy that was tried keeps its place, so that no other answer moves under the pointer. */
function shownAnswers({ subject, answers }: QuizQuestion, { screen }: QuizContext): QuizAnswer[] {
  if (subject !== 'cause') return answers;
  const rollbacks = (screen.deploys ?? []).map((_, deploy): QuizAnswer => ({ type: 'roll_back', deploy }));
  return [...rollbacks, ...answers.filter(({ type }) => type !== 'roll_back')];
}

export function answerButtons(question: QuizQuestion, ask: string, context: QuizContext): TemplateResult {
  const latest = context.quiz.verdict && idOf(context.quiz.verdict.answer);
  const button = (answer: QuizAnswer): TemplateResult => {
    const [name, meaning] = labels(answer, question, context);
    const isTried = !question.answers.some((it) => idOf(it) === idOf(answer));
    const choose = () => !isTried && context.player.isAtEnd && context.answer(answer);
    return html`<button data-option=${idOf(answer)} aria-disabled=${isTried} aria-current=${isTried && idOf(answer) === latest} @click=${choose}>${name ? html`<b>${name}</b> ` : nothing}<span>${meaning}</span></button>`;
  };
  return html`<div class="quiz-answers" data-drill=${context.screen.drill} role="group" aria-label=${withoutMarks(ask)}>${shownAnswers(question, context).map(button)}</div>`;
}
