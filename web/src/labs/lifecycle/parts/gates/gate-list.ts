// The eight gates' inputs and controls. They keep their places at every checkpoint.
import { html, nothing, type TemplateResult } from 'lit';
import { classMap } from 'lit/directives/class-map.js';
import type { Gate, GateRow, LiveGate } from '../../../../core/view.ts';
import { marksOf } from '../../../../ui/diagram/marks.ts';
import { numberedName, redriveGateOf } from '../../../../ui/picture/gate-number.ts';
import { keepInView } from '../../../../ui/shell/stop-layout.ts';
import type { CaseStep } from '../../views/cases/case-step.ts';
import type { LabContext } from '../../context.ts';
import { fact } from './facts.ts';
import { gateInput, hasControl, reading, showsWholeInput } from './gate-inputs.ts';
import { readingOf } from './gate-readings.ts';
import type { Last } from '../result/result.ts';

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

/** Gate 3 names the first of its two inputs that fails, so that it fits one line. */
function describeInput({ gate, fact: input }: LiveGate, { screen, text, words }: LabContext): string {
  if (gate === 'known_effect') return words.effects[screen.effect];
  if ('body' in input && input.body.stored && input.body.candidate === false) return words.candidateDiffers;
  if (!('remediation' in input)) return fact(input, text);
  const { schema, covered, fixed, of_candidate } = input.remediation;
  const version = text.facts.schema(schema, covered) + (of_candidate ? ` (${text.facts.ofCandidate})` : '');
  return covered && !fixed ? words.notMarkedFixed : version;
}

type Status = [verdict: keyof LabContext['words']['verdicts'] | undefined, sentence: string];

function statusOf(row: GateRow, context: LabContext): Status {
  const { screen, words } = context;
  const live = screen.gates.find(({ gate }) => redriveGateOf(gate) === row.gate);
  const isOff = live?.is_off ?? row.verdict === 'off';
  const own = readingOf(row.gate, context)
    .map(({ text }) => text)
    .join(row.gate === 'remediation' ? '\n' : ' ');
  // After a redrive, three gates are not checked again, so their inputs may have changed since.
  if (!live)
    return isOff ? ['off', own] : [undefined, row.verdict === 'passed' && showsWholeInput(row.gate, context) ? words.passedBefore : own];
  // Whether the consumer can read the message is gate 3's verdict.
  if (row.gate === 'remediation' && !context.showsNext)
    return [isOff ? 'off' : undefined, `${words.inputs.version(screen.view.record.body.schema)}\n${own}`];
  const passes = live.gate === screen.refusal?.refused_by ? 'wouldPass' : 'passes';
  // The gate's own mark is then still that of the redrive.
  const fails = screen.checkpoint === 'consume' ? 'failsAgain' : 'fails';
  if (row.gate !== 'quarantined') return [isOff ? 'off' : live.passes ? passes : fails, describeInput(live, context)];
  // The core judges the gates as they would be after going back, but this one is about where the message is now.
  const { is } = marksOf(screen).quarantine;
  return [isOff ? 'off' : is === 'inside' ? 'passes' : is === 'held' ? undefined : 'fails', own];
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
  const { refused_by } = screen.refusal ?? {};
  if (refused_by) return redriveGateOf(refused_by);
  const blocking = step?.why ? screen.guide.blocked_by : undefined;
  const gate = hasVerdicts(context, step) ? (step?.gate ?? blocking ?? screen.forecasts[0]?.transition.refused_by) : undefined;
  return gate ? redriveGateOf(gate) : undefined;
}

interface Emphasis {
  deciding: Gate | undefined;
  /** The gates whose sentence is visible. */
  explained: unknown[];
  inView: Gate | undefined;
}

function item(row: GateRow, { deciding, explained, inView }: Emphasis, context: LabContext, step: CaseStep | undefined): TemplateResult {
  const { text, words, point } = context;
  const { gate } = row;
  const [judged, sentence] = statusOf(row, context);
  const isJudged = hasVerdicts(context, step) || gate === deciding;
  const verdict = judged === 'off' || (isJudged && !step?.hasNoGates) ? judged : undefined;
  const isSpelled = !step?.hasReadings && !showsWholeInput(gate, context);
  const isRinged = gate === deciding && judged !== 'wouldPass';
  const kinds = { decides: gate === deciding, ringed: isRinged, explained: explained.includes(gate) && !isSpelled, spelled: isSpelled };
  // Rendering during an input's click would restore its `checked`, and so cancel its change event.
  const onClick = ({ target }: Event) => target instanceof HTMLInputElement || point(gate);
  return html`<li class="gate ${classMap(kinds)}" data-gate=${gate} @click=${onClick} @keyup=${() => point(gate)} ${keepInView(gate === inView)}>
    <b>${numberedName(gate, text.gates.names)}</b>
    <span class="inputs">${step?.hasReadings ? reading(gate, context) : gateInput(gate, context, step?.isStory || context.keepsCaseControls)}</span>
    <small class="status">${verdict ? html`<span class="verdict ${verdict}">${words.verdicts[verdict]}:</span> ` : nothing}${sentence}</small>
  </li>`;
}

/** `isListed` selects some of the gates, where the list is in two parts. */
export function gateList(latest: LabContext, step?: CaseStep, isListed?: (gate: Gate) => boolean): TemplateResult {
  // After an unchecked redrive, the inputs follow the picture, but gate 4 keeps what was known at the decision.
  const result = step?.unchecked ? { ...step.unchecked, effect: latest.screen.effect } : latest.screen;
  const context = { ...latest, screen: latest.travel.before ?? result };
  const { screen, run, text, pointed, travel } = context;
  const deciding = travel.leg ? undefined : decidingGate(context, step);
  const folded = isFolded(context, step);
  const changed = changedGate(run.last);
  const refusing = step?.isStory && !screen.refusal ? undefined : deciding;
  // The wide picture has one line for a sentence. In rows, removing one would move the controls below it.
  const explained = context.hasControlsInPicture ? [pointed ?? refusing] : [pointed, refusing];
  // An outcome makes the panel taller, which leaves room for the picture alone.
  const isWaiting = context.allowed && context.isNarrow && !screen.can_rewind && screen.task !== 'done';
  const awaited = isWaiting ? screen.view.redrive_gates.find(({ gate }) => hasControl(gate, context))?.gate : undefined;
  const emphasis = { deciding, explained, inView: run.predictions.question ? undefined : folded ? deciding : (changed ?? awaited) };
  const rows = screen.view.redrive_gates.filter(({ gate }) => isListed?.(gate) ?? true);
  const kinds = { idle: context.isOpening, folded };
  return html`<section class="side gates ${classMap(kinds)}" role=${isListed ? 'group' : (context.sectionRole ?? nothing)} aria-label=${text.gates.title}>
    <ol>${rows.map((row) => item(row, emphasis, context, step))}</ol>
  </section>`;
}
