// The lab itself: the heading with the picker, the current case's task, every control, and the forward button.
import { html, nothing, type TemplateResult } from 'lit';
import type { Gate } from '../../../core/view.ts';
import type { Controls } from '../../../ui/control-bar.ts';
import { gateIcon } from '../../../ui/gate-signs.ts';
import { labHeading } from '../../../ui/heading.ts';
import { icon } from '../../../ui/icon.ts';
import type { CaseStep } from '../case-step.ts';
import type { LabContext } from '../context.ts';
import { gateList } from '../gate-list.ts';
import { afterRefusal, firstMove, moveAction, moveButtons } from '../move-buttons.ts';
import { hasOwnMessage } from '../scenario/link.ts';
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

function controls(context: LabContext, { forward, actions }: CaseStep): Controls {
  const all = actions ?? (context.screen.task === 'recover' ? afterRefusal(context) : moveButtons(context, undefined));
  const others = all.filter(({ name, isEnabled = true }) => isEnabled && name !== forward.name);
  const due = context.run.predictions.question && { ...forward, name: 'answer', label: context.text.predict.show, isEnabled: false };
  return {
    ...(context.isNested ? { actions: [forward, ...others] } : { forward: due ?? forward, actions: others }),
    ...standardControls(context),
  };
}

function heading({ screen, run, text, words, compact }: LabContext, picker: unknown): unknown {
  return [
    compact ? html`<h2 class="unseen">${text.lab.title}</h2>${picker}` : labHeading(words.title, words.setup, picker),
    compact && hasOwnMessage(run.home)
      ? html`<p class="note own-message">${text.counters.operation}: <code>${screen.view.record.operation_id}</code></p>`
      : nothing,
    screen.view.altered ? html`<p class="problem">${text.lab.altered}</p>` : nothing,
  ];
}

const taskLine = ([title, ...sentences]: readonly string[], gate: Gate | undefined, { words }: LabContext): TemplateResult =>
  html`<div class="task" role="group" aria-label=${words.guide.title}><p aria-live="polite">${gate ? icon(gateIcon(gate)) : nothing}<b>${title}</b> ${sentences.join(' ')}</p></div>`;

export function freeMode(context: LabContext, step: CaseStep, picker: unknown): TemplateResult {
  const { run, text, words, compact, hasCases, later } = context;
  const note = context.panel === 'note' ? later((tools, loaded) => tools.decisionNote(loaded)) : undefined;
  const footer = compact || step.evidence ? nothing : viewLink('check', words.turnOff, run.link, context.way);
  const { right, wrong } = run.predictions.tally;
  const shown = hasCases ? step : { ...step, task: undefined };
  return board(context, {
    step: shown,
    above: heading(context, picker),
    task: shown.task && taskLine([...shown.task, step.why ?? ''], step.gate, context),
    caption: run.options.isPredicting ? html`<p class="note tally">${text.predict.tally(right, wrong)}</p>` : nothing,
    controls: controls(context, step),
    side: note ?? gateList(context, shown, footer),
    hasToolbar: true,
  });
}
