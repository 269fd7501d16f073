// A quiz's whole screen: a question, a verdict, or the ending of a pass.
import { html, nothing, type TemplateResult } from 'lit';
import { dock } from '../../../ui/shell/dock.ts';
import { summaryDockStyles, verdictLine } from '../debrief/summary.ts';
import type { Ending } from '../ending.ts';
import { type QuizContext, shownQuestion } from './context.ts';
import { type QuizDockView, quizDock } from './dock.ts';
import { quizPicture } from './picture.ts';

export function quizScreen(context: QuizContext, view: QuizDockView, ending: Ending | undefined): TemplateResult {
  if (!ending || shownQuestion(context)) return html`${quizPicture(context, nothing)}${quizDock(context, view)}`;
  const { hasColumn, text } = context;
  const { debrief, controls, lesson, completionCode } = ending;
  const options = { messages: hasColumn ? lesson : undefined, styles: summaryDockStyles };
  return html`${quizPicture(context, hasColumn ? nothing : lesson)}${dock(verdictLine(context, debrief), 0, controls, text, options)}${completionCode}`;
}
