// The question that a move asks while the learner predicts.
import { html, nothing, type TemplateResult } from 'lit';
import { questionPanel } from '../../../../ui/question.ts';
import { keepInView } from '../../../../ui/shell/stop-layout.ts';
import type { LoadedContext } from '../../context.ts';
import { optionsOf } from './options.ts';

export function prediction({ run: { predictions, desk }, text }: LoadedContext): TemplateResult | typeof nothing {
  const { question } = predictions;
  if (!question) return nothing;
  const options = optionsOf(question.prospects, (said) => predictions.choose(said, (move) => desk.act(move)), text);
  const ask = text.predict.ask(text.moves[question.move]);
  return html`<div ${keepInView()}>${questionPanel(ask, text.prediction.lead, options, () => predictions.cancel(), text)}</div>`;
}
