// The run's history, and the comparison with another branch.
import { html, nothing, type TemplateResult } from 'lit';
import { comparePanel } from '../../../../ui/compare.ts';
import { timeline } from '../../../../ui/timeline.ts';
import type { LoadedContext } from '../../context.ts';
import { stepLabel } from '../result/result.ts';
import { stepsOf } from '../result/steps.ts';
import { comparisonOf } from './comparison.ts';

export function history({ screen, run, text, words, focus }: LoadedContext, role?: 'group'): TemplateResult {
  const steps = stepsOf(screen.moments, text, (step) => stepLabel(step, text, words));
  // The line has one tab stop, the current step, so the focus follows it.
  const going = (go: () => void) => {
    go();
    focus.on('.moment.here button');
  };
  const travel = {
    back: () => going(run.back),
    forward: () => going(run.forward),
    jump: (step: number) => going(() => run.jump(step)),
    compare: (step: number) => {
      run.compare(step);
      focus.on('.compare h2');
    },
  };
  return html`${timeline(steps, travel, text, role)}
    ${run.compared ? comparePanel(comparisonOf(run.compared, screen.moments, text), () => run.compare(undefined), text) : nothing}`;
}
