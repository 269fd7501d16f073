// The lab itself: the heading with the picker, the current case's task, every control, and the forward button.
import { html, nothing, type TemplateResult } from 'lit';
import type { Controls } from '../../../ui/control-bar.ts';
import { labHeading } from '../../../ui/heading.ts';
import type { CaseStep } from '../case-step.ts';
import type { LabContext } from '../context.ts';
import { gateList } from '../gate-list.ts';
import { afterRefusal, firstMove, moveAction, moveButtons } from '../move-buttons.ts';
import { hasOwnMessage } from '../scenario/link.ts';
import { taskLine } from '../task-line.ts';
import { viewLink } from '../views.ts';
import { board, standardControls } from './board.ts';

/** The step until the cases have loaded. */
export function firstStep(context: LabContext): CaseStep {
  const { screen, text, words, showsNext, reset } = context;
  const move = firstMove(context);
  const task = screen.guide?.advice === 'receive' ? words.guide.start : [];
  return {
    task: showsNext && !screen.view.altered ? task : undefined,
    forward: move ? moveAction(move, context) : { name: 'again', label: text.actions.again, run: reset },
  };
}

function controls(context: LabContext, { forward, due, actions }: CaseStep): Controls {
  const all = actions ?? (context.screen.task === 'recover' ? afterRefusal(context) : moveButtons(context, undefined));
  const others = all.filter(({ name, isEnabled = true }) => isEnabled && name !== forward?.name);
  const { question } = context.run.predictions;
  const standard = standardControls(context);
  if (context.isNested) return { due, actions: forward ? [forward, ...others] : others, ...standard };
  if (question) return { due: context.text.predict.ask(context.text.moves[question.move]), actions: others, ...standard };
  return { forward, due, actions: others, ...standard };
}

function heading({ screen, run, text, words, compact, isOnSite }: LabContext, picker: unknown): unknown {
  // The panel has room for the setup only at the very start.
  const setup = isOnSite && (screen.can_undo || run.anchor) ? '' : words.setup;
  return [
    compact ? html`<h2 class="unseen">${text.lab.title}</h2>${picker}` : labHeading(words.title, setup, picker),
    compact && hasOwnMessage(run.home)
      ? html`<p class="note own-message">${text.counters.operation}: <code>${screen.view.record.operation_id}</code></p>`
      : nothing,
    screen.view.altered ? html`<p class="problem">${text.lab.altered}</p>` : nothing,
  ];
}

export function freeMode(context: LabContext, step: CaseStep, picker: unknown): TemplateResult {
  const { run, text, words, compact, hasCases, later } = context;
  const note = context.panel === 'note' ? later((tools, loaded) => tools.decisionNote(loaded)) : undefined;
  const footer = compact ? nothing : viewLink('check', words.turnOff, run.link, context.way);
  const { right, wrong } = run.predictions.tally;
  const shown = hasCases ? step : { ...step, task: undefined };
  const all = controls(context, step);
  const isCrowded = step.options && context.isOnSite && !compact;
  // The gates of a copy cannot be changed.
  const gates = step.copy ? { ...context, screen: step.copy.screen, allows: () => false } : context;
  return board(context, {
    step: shown,
    above: heading(context, picker),
    messages: taskLine(shown, words),
    caption: run.options.isPredicting ? html`<p class="note tally">${text.predict.tally(right, wrong)}</p>` : nothing,
    controls: isCrowded ? { ...all, actions: [] } : all,
    moreActions: isCrowded ? all.actions : undefined,
    side: step.evidence ? nothing : ((step.copy ? undefined : note) ?? gateList(gates, shown, footer)),
    hasToolbar: true,
  });
}
