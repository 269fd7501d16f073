// The eight gates' inputs and controls. They keep their places at every checkpoint.
import { html, nothing, type TemplateResult } from 'lit';
import { classMap } from 'lit/directives/class-map.js';
import type { Gate, GateRow, LabScreen, LiveGate } from '../../core/view.ts';
import { numberedName } from '../../ui/diagram/gate-row.ts';
import { wide } from '../../ui/diagram/geometry.ts';
import { redriveGateOf } from '../../ui/gate-number.ts';
import { keepInView } from '../../ui/stop-layout.ts';
import type { CaseStep } from './case-step.ts';
import type { LabContext } from './context.ts';
import { fact } from './facts.ts';
import { gateInput, hasControl, showsWholeInput } from './gate-inputs.ts';
import type { Last } from './result.ts';

/** By the action's name. The remaining actions change the body. */
const GATE_OF_INPUT: Record<string, Gate> = {
  approved: 'approval',
  remediation_fixed: 'remediation',
  supported: 'remediation',
  effect_unknown: 'known_effect',
  tick: 'age',
  clock: 'age',
  operation_id: 'identity',
  restore_operation_id: 'identity',
};

/** The gate whose input the last command changed. */
export function changedGate(last: Last): Gate | undefined {
  if (typeof last !== 'object' || !('turned' in last)) return undefined;
  const { turned } = last;
  return GATE_OF_INPUT[String(typeof turned === 'object' ? Object.keys(turned) : turned)] ?? 'body';
}

/** On a phone, a case lists only the gate in question. */
export const isFolded = ({ isOnSite, isNarrow }: LabContext, step: CaseStep | undefined): boolean =>
  isOnSite && isNarrow && Boolean(step?.isStory);

/** After a redrive, the three gates that are not checked again keep the input that they passed with. */
const liveGate = (row: GateRow, { gates }: LabScreen): LiveGate =>
  gates.find(({ gate }) => redriveGateOf(gate) === row.gate) ?? { ...row, passes: row.verdict === 'passed', is_off: row.verdict === 'off' };

/** Gate 3 names the first of its two inputs that fails, so that it fits one line. */
function describeInput({ gate, fact: input }: LiveGate, { screen, text, words }: LabContext): string {
  if (gate === 'known_effect') return words.effects[screen.effect];
  if (!('remediation' in input) || input.remediation.of_candidate) return fact(input, text);
  const { schema, covered, fixed } = input.remediation;
  return covered && !fixed ? words.notMarkedFixed : text.facts.schema(schema, covered);
}

/** Nothing has a verdict while the learner must find it, or before the message has reached the DLQ. */
function hasVerdicts({ screen, showsNext, isFree }: LabContext, step: CaseStep | undefined): boolean {
  const hasOnlyReceived = screen.task === 'receive' || (screen.task === 'done' && screen.path.every(({ at }) => at === 'receive'));
  return isFree && showsNext && !step?.due && !hasOnlyReceived;
}

/** The gate that has refused the message, or else the one that would. */
function decidingGate(context: LabContext, step: CaseStep | undefined): Gate | undefined {
  const { screen } = context;
  if (step?.unchecked && step.gate) return redriveGateOf(step.gate);
  const refused = screen.can_rewind ? screen.path.at(-1)?.refused_by : undefined;
  const blocking = step?.why ? screen.guide?.blocked_by : undefined;
  const next = hasVerdicts(context, step) ? (step?.gate ?? blocking ?? screen.forecasts[0]?.transition.refused_by) : undefined;
  const gate = next ?? refused;
  return gate ? redriveGateOf(gate) : undefined;
}

interface Marks {
  deciding: Gate | undefined;
  /** The gates whose sentence is visible. */
  explained: unknown[];
  inView: Gate | undefined;
}

function item(row: GateRow, { deciding, explained, inView }: Marks, context: LabContext, step: CaseStep | undefined): TemplateResult {
  const { screen, text, words, point } = context;
  const { gate } = row;
  const live = liveGate(row, screen);
  const isJudged = hasVerdicts(context, step) || gate === deciding;
  const verdict = live.is_off ? 'off' : !isJudged || step?.hasNoGates ? undefined : live.passes ? 'passes' : 'fails';
  const isSpelled = !showsWholeInput(gate, context);
  const kinds = { decides: gate === deciding, explained: explained.includes(gate) && !isSpelled, spelled: isSpelled };
  // Rendering during an input's click would restore its `checked`, and so cancel its change event.
  const onClick = ({ target }: Event) => target instanceof HTMLInputElement || point(gate);
  return html`<li class="gate ${classMap(kinds)}" data-gate=${gate} @click=${onClick} @keyup=${() => point(gate)} ${keepInView(gate === inView)}>
    <b>${numberedName(gate, text.gates.names)}</b>
    <span class="inputs">${gateInput(live, context, Boolean(step?.isStory))}</span>
    <small class="status">${verdict ? html`<span class="verdict ${verdict}">${words.verdicts[verdict]}:</span> ` : nothing}${describeInput(live, context)}</small>
  </li>`;
}

export function gateList(latest: LabContext, step?: CaseStep): TemplateResult {
  // After an unchecked redrive, the inputs follow the picture, but gate 4 keeps what was known at the decision.
  const result = step?.unchecked ? { ...step.unchecked, effect: latest.screen.effect, gates: latest.screen.gates } : latest.screen;
  const context = { ...latest, screen: latest.travel.before ?? result };
  const { screen, run, text, pointed, travel } = context;
  const deciding = travel.leg ? undefined : decidingGate(context, step);
  const folded = isFolded(context, step);
  const changed = changedGate(run.last);
  const refusing = step?.isStory && !screen.can_rewind ? undefined : deciding;
  // The wide picture has one line for a sentence. In rows, removing one would move the controls below it.
  const explained = context.geometry === wide ? [pointed ?? refusing] : [pointed, refusing];
  // An outcome makes the panel taller, which leaves room for the picture alone.
  const isWaiting = context.allowed && context.isNarrow && !screen.can_rewind && screen.task !== 'done';
  const awaited = isWaiting ? screen.view.redrive_gates.find(({ gate }) => hasControl(gate, context))?.gate : undefined;
  const marks = { deciding, explained, inView: run.predictions.question ? undefined : folded ? deciding : (changed ?? awaited) };
  const kinds = { idle: context.isOpening, folded };
  return html`<section class="side gates ${classMap(kinds)}" role=${context.sectionRole ?? nothing} aria-label=${text.gates.title}>
    <ol>${screen.view.redrive_gates.map((row) => item(row, marks, context, step))}</ol>
  </section>`;
}
