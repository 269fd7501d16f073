// The layout that the modes share: the picture, the message, the dock and the gates, with Experiment below.
import { html, noChange, nothing, type TemplateResult } from 'lit';
import { classMap } from 'lit/directives/class-map.js';
import { type Controls, controlBar, type LabAction } from '../../../ui/shell/control-bar.ts';
import { dock, dockOutlet } from '../../../ui/shell/dock.ts';
import { experiment } from '../../../ui/shell/experiment.ts';
import type { CaseStep } from '../views/cases/case-step.ts';
import { controlOf, onKey } from '../parts/controls/commands.ts';
import type { LabContext } from '../context.ts';
import { counters } from '../parts/picture/counters.ts';
import { resultOf } from '../parts/result/result.ts';
import { taskStyles } from '../parts/story/task-line.ts';
import { shownMessage, shownScreen, showsCounters, stage } from '../parts/picture/picture.ts';

/** What a mode puts into the layout. */
interface Parts {
  /** Before the picture. The message then follows the dock, which must stay within one window of this. */
  first?: unknown;
  controls: Controls | undefined;
  /** Below the diagram, or beside it in a replay. */
  side: unknown;
  above?: unknown;
  /** At the top and at the bottom of the story column. */
  header?: unknown;
  footer?: unknown;
  /** Below the picture. */
  switches?: unknown;
  /** The mode shows the message elsewhere, or not at all. */
  omitsMessage?: boolean;
  /** A link under Experiment. */
  related?: unknown;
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
  ...(!context.isUntouched && { undo: controlOf('back', context, context.undo !== undefined), reset: controlOf('restart', context) }),
  share: context.allowed ? undefined : { run: context.share },
});

/** A lab around this one adds to Experiment through the slot of that name. */
function below(context: LabContext, { step, hasToolbar, moreActions, related }: Parts): unknown {
  return context.later((tools, loaded) => {
    const { text, compact, isFree } = context;
    const screen = shownScreen(context, step);
    const history = step?.unchecked ? nothing : tools.history(loaded);
    if (compact) return history;
    const content = html`${moreActions ? controlBar({ actions: moreActions }, text) : nothing}
      ${showsCounters(context, step) ? nothing : counters(screen, text)}${history}
      ${hasToolbar ? tools.toolbar(step?.copy ? loaded : { ...loaded, screen }) : nothing}${related}<slot name="experiment"></slot>`;
    return [experiment(content, text, context.experiment), isFree && !step?.hidesTakeaway ? tools.labTakeaway(loaded) : nothing];
  });
}

export function board(context: LabContext, parts: Parts): TemplateResult {
  const { controls, side, above, header, footer, switches, step, messages, caption } = parts;
  const { screen, run, text, words, compact, isFree, hasColumns, later } = context;
  const showsNext = context.showsNext && !screen.is_holding && !step?.result && !step?.options;
  const next = showsNext ? screen.forecasts.find(({ name }) => context.allows(name)) : undefined;
  const result = step?.result ?? resultOf(run.last, screen, next, text, words);
  if (step?.why && !step.task) result.words += ` ${step.why}`;
  const { said } = run.predictions;
  const graded = said && later((tools, loaded) => tools.graded(said, run.last, screen.view, loaded.text));
  // Shortcuts, history and panels would get around the decision.
  const isOperable = !step?.evidence && !step?.recap;
  const kinds = {
    compact,
    column: context.isColumn,
    framed: context.hasBar,
    tiled: compact && isFree,
    full: !compact && isFree,
    'in-column': context.hasStoryColumn,
    'on-site': context.isOnSite,
  };
  const onKeydown = (event: KeyboardEvent) => isOperable && onKey(event, context);
  // In a host page, a list of controls must not come between the picture and the dock.
  const isText = context.isColumn && (step?.options || step?.hasReadings);
  const isSideInStage = !hasColumns && Boolean(context.hasControlsInPicture || context.isOnSite || step?.exhibit?.isNeeded || isText);
  const message = step?.recap || parts.omitsMessage ? nothing : shownMessage(context, step);
  const options = {
    header,
    footer,
    isPending: context.travel.leg !== undefined,
    showResult: context.travel.leg && context.mode === 'operate' ? context.travel.skip : undefined,
    messages,
    styles: step?.exhibit?.dockStyles ?? (messages ? taskStyles : undefined),
    hasTerms: step?.hasTermsInResult,
    onKey: onKeydown,
    ...step?.options,
  };
  const main = html`${above}
    <div class="board ${hasColumns && side && !step?.recap ? 'columns' : ''}">
      ${parts.first}${step?.recap ?? stage(context, step, next, [caption, isSideInStage ? side : nothing])}
      ${parts.first ? nothing : message}${switches}
      ${dock(graded ? { ...result, graded } : result, run.count, controls, text, options)} ${dockOutlet}
      ${parts.first ? message : nothing}${step?.recap || isSideInStage ? nothing : side}
    </div>`;
  return html`<div class="run ${classMap(kinds)}" data-case=${context.caseName ?? nothing} @keydown=${onKeydown}>
    <div class="frame">${main}</div>
    <div class="below">${context.isPainting ? noChange : isOperable && !context.isUntouched ? below(context, parts) : nothing}</div>
  </div>`;
}
