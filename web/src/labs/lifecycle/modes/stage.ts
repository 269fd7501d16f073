// The picture of every mode: the diagram, the customer and the counters.
import { html, nothing, type TemplateResult } from 'lit';
import type { Forecast, LabScreen } from '../../../core/view.ts';
import { diagram } from '../../../ui/diagram/diagram.ts';
import { narrow } from '../../../ui/diagram/geometry.ts';
import { keepInView } from '../../../ui/stop-layout.ts';
import type { CaseStep } from '../case-step.ts';
import type { LabContext } from '../context.ts';
import { counters } from '../counters.ts';
import { coinsOf, concealedCustomer, copyOutcome, customer } from '../customer.ts';
import { changedGate, isFolded } from '../gate-list.ts';
import { messageCard } from '../message-card.ts';

export const shownScreen = ({ screen }: LabContext, step: CaseStep | undefined): LabScreen =>
  step?.copy?.screen ?? step?.unchecked ?? screen;

/** On a phone, the picture of the site has no room for the counters. */
export const isTight = ({ isOnSite, isFree, compact, isNarrow }: LabContext): boolean => isOnSite && (isFree || compact) && isNarrow;

const isUnsafe = (step: CaseStep | undefined): boolean => Boolean(step?.unchecked && step.gate);

export function shownMessage(context: LabContext, step: CaseStep | undefined): TemplateResult {
  const screen = shownScreen(context, step);
  const isAsked = !context.showsNext || step?.evidence || step?.options;
  return messageCard(screen, context, !isAsked || (screen.view.record.hold !== null && !context.run.predictions.question));
}

function picture(context: LabContext, step: CaseStep | undefined, next: Forecast | undefined): unknown {
  const { run, text, words, geometry, goal, isFree, pointed, point, travel, later } = context;
  const screen = shownScreen(context, step);
  if (run.options.hidesDiagram) return step?.evidence ? nothing : later((tools, loaded) => tools.textView({ ...loaded, screen }));
  const { state } = screen.view.record;
  const input = {
    ...{ screen, geometry, goal, leg: travel.leg, gateNames: text.gates.names },
    // A task says what comes next.
    next: step?.task ? undefined : next?.transition,
    skipped: Boolean(step?.unchecked),
    endsBadly: Boolean(step?.copy) || isUnsafe(step) || coinsOf(screen).length > 1,
    ...(isFree && { highlighted: pointed ?? (step?.unchecked && step.gate), onGate: point }),
  };
  return diagram(input, text.lab.picture(state, text.states[state]), words);
}

/** False where something else has changed, which may not fit into the picture together with the diagram. */
function isInView(context: LabContext, step: CaseStep | undefined): boolean {
  const { run, hasColumns, panel } = context;
  if (run.predictions.question || run.options.hidesDiagram) return false;
  return hasColumns || !(step?.evidence || panel === 'note' || (changedGate(run.last) && !isFolded(context, step)));
}

function outcome(context: LabContext, step: CaseStep | undefined): TemplateResult {
  const { words, travel } = context;
  if (step?.evidence) return concealedCustomer(words);
  if (travel.before) return customer(travel.before, false, words);
  return step?.copy ? copyOutcome(step.copy) : customer(shownScreen(context, step), isUnsafe(step), words);
}

export function stage(context: LabContext, step: CaseStep | undefined, next: Forecast | undefined, caption: unknown): TemplateResult {
  const { text, words, geometry, compact, travel, later } = context;
  // The narrow diagram has a free corner for the customer.
  const hasCustomer = !compact || geometry === narrow;
  const counts = counters(travel.before ?? shownScreen(context, step), text, hasCustomer ? undefined : words);
  return html`<section class="card stage ${geometry.name}-stage" role=${context.sectionRole ?? nothing} aria-label=${text.lab.title}>
    <slot name="task"></slot>
    <div class="scene ${step?.unchecked && !isUnsafe(step) ? 'harmless' : ''}" @click=${travel.skip} ${keepInView(isInView(context, step))}>
      ${picture(context, step, next)}${hasCustomer || step?.copy ? outcome(context, step) : nothing}
    </div>
    ${step?.evidence || isTight(context) ? nothing : counts} ${later((tools, loaded) => tools.prediction(loaded))} ${caption}
  </section>`;
}
