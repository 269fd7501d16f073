// The layout that the modes share: the diagram, the dock and a side panel, with Experiment below.
import { html, noChange, nothing, type TemplateResult } from 'lit';
import { classMap } from 'lit/directives/class-map.js';
import type { Forecast, LabScreen } from '../../../core/view.ts';
import { type Controls, controlBar, type LabAction } from '../../../ui/control-bar.ts';
import { diagram } from '../../../ui/diagram/diagram.ts';
import { dock } from '../../../ui/dock.ts';
import { experiment } from '../../../ui/experiment.ts';
import { redriveGateOf } from '../../../ui/gate-signs.ts';
import { keepInView } from '../../../ui/stop-layout.ts';
import type { CaseStep } from '../case-step.ts';
import { controlOf, onKey } from '../commands.ts';
import type { LabContext } from '../context.ts';
import { counters } from '../counters.ts';
import { changedGate, isFolded } from '../gate-list.ts';
import { concealedProvider, copyOutcome, provider } from '../provider.ts';
import { resultOf } from '../result.ts';
import { taskStyles } from '../task-line.ts';

/** What a mode puts into the layout. */
interface Parts {
  controls: Controls | undefined;
  /** Beside the diagram; without it the diagram has the whole width. */
  side: unknown;
  above?: unknown;
  /** After the result in the dock. */
  messages?: unknown;
  step?: CaseStep;
  /** Below the counters. */
  caption?: unknown;
  hasToolbar: boolean;
  /** Moves that the dock has no room for. */
  moreActions?: LabAction[] | undefined;
}

/** Undo, Reset and Share. */
export const standardControls = (context: LabContext): Controls => ({
  undo: controlOf('back', context, context.undo !== undefined),
  reset: controlOf('restart', context),
  share: context.allowed ? undefined : { run: context.share },
});

const shownScreen = ({ screen }: LabContext, step: CaseStep | undefined): LabScreen => step?.copy?.screen ?? step?.unchecked ?? screen;

function picture(context: LabContext, step: CaseStep | undefined, next: Forecast | undefined): unknown {
  const { run, text, words, geometry, goal, isFree, pointed, point, later } = context;
  const screen = shownScreen(context, step);
  if (run.options.hidesDiagram) return step?.evidence ? nothing : later((tools, loaded) => tools.textView({ ...loaded, screen }));
  const { state } = screen.view.record;
  const highlighted = pointed ?? (step?.gate && redriveGateOf(step.gate));
  const pointing = isFree && { highlighted, onGate: point, gateNames: text.gates.names };
  const input = {
    screen,
    geometry,
    goal,
    next: next?.transition,
    skipped: Boolean(step?.unchecked),
    endsBadly: Boolean(step?.copy),
    ...pointing,
  };
  return diagram(input, text.lab.picture(state, text.states[state]), words);
}

/** On a phone, the picture of the site has room only for the diagram, the provider and one gate. */
const isTight = ({ isOnSite, isFree, compact, hasColumns }: LabContext): boolean => isOnSite && (isFree || compact) && !hasColumns;

/** False where something else has changed, which may not fit into the picture together with the diagram. */
function isStageInView(context: LabContext, step: CaseStep | undefined): boolean {
  const { run, hasColumns, panel } = context;
  if (run.predictions.question || run.options.hidesDiagram) return false;
  return hasColumns || !(step?.evidence || panel === 'note' || (changedGate(run.last) && !isFolded(context, step)));
}

function stage(context: LabContext, { step, caption }: Parts, next: Forecast | undefined): TemplateResult {
  const { text, words, geometry, isFree, compact, later } = context;
  const screen = shownScreen(context, step);
  const hasProvider = isFree && !compact;
  const isUnsafe = Boolean(step?.unchecked && step.gate);
  const isInView = isStageInView(context, step);
  const concealed = hasProvider && context.hasColumns ? concealedProvider(words) : nothing;
  const stakes = [
    step?.copy ? copyOutcome(step.copy) : hasProvider ? provider(screen, isUnsafe, words, isInView) : nothing,
    isTight(context) ? nothing : counters(screen, text, hasProvider ? undefined : words),
  ];
  return html`<section class="card stage ${geometry.name}-stage" role=${context.sectionRole ?? nothing} aria-label=${text.lab.title}>
    <slot name="task"></slot>
    <div class="scene ${step?.unchecked && !isUnsafe ? 'harmless' : ''}" ${keepInView(isInView)}>${picture(context, step, next)}</div>
    ${step?.evidence ? concealed : stakes} ${later((tools, loaded) => tools.prediction(loaded))} ${caption}
  </section>`;
}

/** A lab around this one adds to Experiment through the slot of that name. */
function below(context: LabContext, { step, hasToolbar, moreActions }: Parts): unknown {
  return context.later((tools, loaded) => {
    const { text, compact, isFree } = context;
    const screen = shownScreen(context, step);
    const history = step?.unchecked ? nothing : tools.history(loaded);
    if (compact) return history;
    const content = html`${moreActions ? controlBar({ actions: moreActions }, text) : nothing}
      ${isTight(context) ? counters(screen, text, undefined) : nothing}${history}
      ${hasToolbar ? tools.toolbar(step?.copy ? loaded : { ...loaded, screen }) : nothing}<slot name="experiment"></slot>`;
    return [experiment(content, text, context.experiment), isFree && !step?.hidesTakeaway ? tools.labTakeaway(loaded) : nothing];
  });
}

export function board(context: LabContext, parts: Parts): TemplateResult {
  const { controls, side, above, step, messages } = parts;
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
    'on-site': context.isOnSite,
    tight: isTight(context),
  };
  const onKeydown = (event: KeyboardEvent) => isOperable && onKey(event, context);
  const options = { messages, styles: messages ? taskStyles : undefined, onKey: onKeydown, ...step?.options };
  return html`<div class="run ${classMap(kinds)}" data-case=${context.caseName ?? nothing} @keydown=${onKeydown}>
    ${above}
    <div class="board ${hasColumns && side && !step?.recap ? 'columns' : ''}">
      ${step?.recap ?? stage(context, parts, next)} ${step?.evidence?.card}
      ${dock(graded ? { ...result, graded } : result, run.count, controls, text, options)} ${step?.recap ? nothing : side}
    </div>
    <div class="below">${context.isPainting ? noChange : isOperable ? below(context, parts) : nothing}</div>
  </div>`;
}
