// The layout that the modes share: the diagram, the dock and a side panel, with the history below.
import { html, noChange, nothing, type TemplateResult } from 'lit';
import { classMap } from 'lit/directives/class-map.js';
import type { Forecast } from '../../../core/view.ts';
import type { Controls } from '../../../ui/control-bar.ts';
import { diagram } from '../../../ui/diagram/diagram.ts';
import { dock } from '../../../ui/dock.ts';
import { redriveGateOf } from '../../../ui/gate-signs.ts';
import type { CaseStep } from '../case-step.ts';
import { controlOf, onKey } from '../commands.ts';
import type { LabContext } from '../context.ts';
import { counters } from '../counters.ts';
import { provider } from '../provider.ts';
import { resultOf } from '../result.ts';

/** What a mode puts into the layout. */
interface Parts {
  controls: Controls | undefined;
  /** Beside the diagram; without it the diagram has the whole width. */
  side: unknown;
  above?: unknown;
  task?: unknown;
  step?: CaseStep;
  /** Below the counters. */
  caption?: unknown;
  hasToolbar: boolean;
}

/** Undo, Reset and Share. */
export const standardControls = (context: LabContext): Controls => ({
  undo: controlOf('back', context, context.undo !== undefined),
  reset: controlOf('restart', context),
  share: context.allowed ? undefined : { run: context.share },
});

function picture(context: LabContext, step: CaseStep | undefined, next: Forecast | undefined): unknown {
  const { run, text, words, geometry, goal, isFree, pointed, point, later } = context;
  const screen = step?.unchecked ?? context.screen;
  if (run.options.hidesDiagram) return step?.evidence ? nothing : later((tools, loaded) => tools.textView({ ...loaded, screen }));
  const { state } = screen.view.record;
  const highlighted = pointed ?? (step?.gate && redriveGateOf(step.gate));
  const pointing = isFree && { highlighted, onGate: point, gateNames: text.gates.names };
  const input = { screen, geometry, goal, next: next?.transition, skipped: Boolean(step?.unchecked), ...pointing };
  return diagram(input, text.lab.picture(state, text.states[state]), words);
}

function stage(context: LabContext, { step, task, caption }: Parts, next: Forecast | undefined): TemplateResult {
  const { text, words, geometry, hasColumns, isFree, compact, later } = context;
  const screen = step?.unchecked ?? context.screen;
  const hasProvider = isFree && !compact;
  const isUnsafe = Boolean(step?.unchecked && step.gate);
  const stakes = [hasProvider ? provider(screen, isUnsafe, words) : nothing, counters(screen, text, hasProvider ? undefined : words)];
  return html`${hasColumns ? nothing : task}
    <section class="card stage ${geometry.name}-stage" role=${context.sectionRole ?? nothing} aria-label=${text.lab.title}>
      <slot name="task">${hasColumns ? task : nothing}</slot>
      ${step?.evidence}
      <div class="scene ${step?.unchecked && !isUnsafe ? 'harmless' : ''}">${picture(context, step, next)}</div>
      ${step?.evidence ? nothing : stakes} ${later((tools, loaded) => tools.prediction(loaded))} ${caption}
    </section>`;
}

function below({ compact, later }: LabContext, { step, hasToolbar }: Parts): unknown {
  return later((tools, loaded) => [
    step?.unchecked ? nothing : tools.history(loaded),
    hasToolbar && !compact ? tools.toolbar({ ...loaded, screen: step?.unchecked ?? loaded.screen }) : nothing,
  ]);
}

export function board(context: LabContext, parts: Parts): TemplateResult {
  const { controls, side, above, step } = parts;
  const { screen, run, text, words, compact, isFree, hasColumns, later } = context;
  const showsNext = context.showsNext && !screen.is_holding && !step?.result;
  const next = showsNext ? screen.forecasts.find(({ name }) => context.allows(name)) : undefined;
  const result = step?.result ?? resultOf(run.last, screen, next, text, words);
  if (step?.why && !step.task) result.words += ` ${step.why}`;
  const { said } = run.predictions;
  const graded = said && later((tools, loaded) => tools.graded(said, run.last, screen.view, loaded.text));
  // Shortcuts, history and panels would get around the decision.
  const isOperable = !step?.evidence && !step?.recap;
  const kinds = {
    compact,
    tiled: compact && isFree,
    full: !compact && isFree,
    named: Boolean(screen.side_effect),
    later: Boolean(run.anchor),
    'has-forward': Boolean(controls?.forward),
  };
  return html`<div class="run ${classMap(kinds)}" data-case=${context.caseName ?? nothing} @keydown=${(event: KeyboardEvent) => isOperable && onKey(event, context)}>
    ${above}
    <div class="board ${hasColumns && side && !step?.recap ? 'columns' : ''}">
      ${step?.recap ?? stage(context, parts, next)}
      ${dock(graded ? { ...result, graded } : result, run.count, controls, text)} ${step?.recap ? nothing : side}
    </div>
    <div class="below">${context.isPainting ? noChange : isOperable ? below(context, parts) : nothing}</div>
  </div>`;
}
