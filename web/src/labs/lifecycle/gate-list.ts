// The gates of the next checkpoint, each with its input, its control and its verdict.
import { html, nothing, type TemplateResult } from 'lit';
import { classMap } from 'lit/directives/class-map.js';
import { repeat } from 'lit/directives/repeat.js';
import type { Gate, LiveGate } from '../../core/view.ts';
import { numberedName } from '../../ui/diagram/gate-row.ts';
import { gateIcon, redriveGateOf } from '../../ui/gate-signs.ts';
import { icon } from '../../ui/icon.ts';
import { keepInView } from '../../ui/stop-layout.ts';
import type { CaseStep } from './case-step.ts';
import type { LabContext } from './context.ts';
import { fact } from './facts.ts';
import { gateInput } from './gate-inputs.ts';
import type { Last } from './result.ts';

export const verdictIcons = { passes: 'M6 12.5l4 4L18 8', fails: 'M7 7l10 10M17 7 7 17', off: 'M7 12h10' };

/** The inputs of these gates are the options of case 1's question. */
const ASKED_GATES: Gate[] = ['remediation', 'body'];

const CHEVRON = 'm7 10 5 5 5-5';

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

/** A prediction and a challenge need every gate's input. */
const canFold = ({ isOnSite, isNarrow, showsNext }: LabContext, step: CaseStep | undefined): boolean =>
  isOnSite && isNarrow && showsNext && (!step?.due || step.options !== undefined);

/** Whether only the gate in question is listed. */
export const isFolded = (context: LabContext, step: CaseStep | undefined): boolean => canFold(context, step) && !context.allGates.isOpen;

/** The gate that has refused the message. */
const refusedBy = ({ screen }: LabContext) => (screen.can_rewind ? screen.path.at(-1)?.refused_by : undefined);

/** The cards give no verdict before the message has reached the DLQ, while a question is open, or if the gates were skipped. */
function isQuiet({ screen }: LabContext, step: CaseStep | undefined): boolean {
  const hasOnlyReceived = screen.task === 'receive' || (screen.task === 'done' && screen.path.every(({ at }) => at === 'receive'));
  return Boolean(step?.options ?? step?.unchecked) || hasOnlyReceived;
}

function verdictOf(
  { gate, passes, is_off }: LiveGate,
  context: LabContext,
  step: CaseStep | undefined,
): keyof typeof verdictIcons | 'hidden' {
  if (is_off && !step?.options) return 'off';
  if (step?.unchecked && gate === step.gate) return 'fails';
  if ((!context.showsNext || isQuiet(context, step)) && gate !== refusedBy(context)) return 'hidden';
  return passes ? 'passes' : 'fails';
}

/** Gate 3 names the first of its two inputs that fails, so that it fits one line. */
function describeInput({ gate, fact: input }: LiveGate, { screen, text, words }: LabContext): string {
  if (gate === 'known_effect') return words.effects[screen.effect];
  if (!('remediation' in input) || input.remediation.of_candidate) return fact(input, text);
  const { schema, covered, fixed } = input.remediation;
  return covered && !fixed ? words.notMarkedFixed : text.facts.schema(schema, covered);
}

interface Marks {
  deciding: Gate | null | undefined;
  inView: Gate | undefined;
}

function card(live: LiveGate, { deciding, inView }: Marks, context: LabContext, step: CaseStep | undefined): TemplateResult {
  const { text, words, pointed } = context;
  const { gate, passes } = live;
  const verdict = verdictOf(live, context, step);
  const isConcealed = step?.options && ASKED_GATES.includes(gate) && verdict === 'hidden';
  const input = isConcealed
    ? words.answerFirst
    : step?.unchecked || (step?.copy && live.is_off)
      ? words.skipped
      : describeInput(live, context);
  const detail =
    step?.unchecked && gate === step.gate
      ? html`<small class="would-refuse">${passes ? words.wouldRefuseLater : words.wouldRefuse}</small>`
      : html`<small>${verdict === 'off' ? `${words.verdicts.off} · ` : nothing}${input}</small>`;
  const kinds = [verdict, gate === deciding && verdict === 'fails' ? 'decides' : '', redriveGateOf(gate) === pointed ? 'pointed' : ''];
  return html`<li class="gate ${kinds.join(' ')}" data-gate=${gate} ${keepInView(inView !== undefined && redriveGateOf(inView) === redriveGateOf(gate))}>
    <p>
      ${icon(gateIcon(gate))}<b>${numberedName(gate, text.gates.names)}</b>
      ${verdict === 'hidden' ? nothing : html`<span class="verdict" role="img" aria-label=${words.verdicts[verdict]}>${icon(verdictIcons[verdict])}</span>`}
      ${detail}
    </p>
    <span class="inputs">${isConcealed ? nothing : gateInput(gate, context)}</span>
  </li>`;
}

function note({ screen, words, isFree, compact }: LabContext, step: CaseStep | undefined): string {
  if (step?.unchecked) return words.gatesBefore;
  if (screen.task === 'receive') return words.gatesLater;
  if (screen.checkpoint === 'consume') return words.whyFinal;
  return isFree && !compact && !step?.options ? words.kinds : words.checkedAgain;
}

/** Lists or folds the gates that are not in question, where the picture is narrow. */
export function gatesToggle(context: LabContext, step: CaseStep | undefined): unknown {
  if (!canFold(context, step)) return nothing;
  const { screen, words, allGates } = context;
  return html`<button class="all-gates" aria-expanded=${allGates.isOpen} @click=${() => allGates.onToggle(!allGates.isOpen)}>${words.allGates(screen.gates.length)}${icon(CHEVRON)}</button>`;
}

export function gateList(latest: LabContext, step?: CaseStep, footer?: unknown): TemplateResult {
  const context = { ...latest, screen: latest.travel.before ?? latest.screen };
  const { screen, run, text, allows } = context;
  const canDecide = (['redrive', 'consume', 'hold'] as const).some(allows);
  const blocking = step?.why ? screen.guide?.blocked_by : undefined;
  const next = context.showsNext && canDecide ? (step?.gate ?? blocking ?? screen.forecasts[0]?.transition.refused_by) : undefined;
  const deciding = next ?? refusedBy(context);
  const isFinal = screen.checkpoint === 'consume';
  const folded = isFolded(context, step);
  const changed = changedGate(run.last);
  // An exercise about the TTL needs the clock again after the redrive.
  const awaited = !step && isFinal && allows('clock') && !allows('approval') ? 'age' : undefined;
  // Options leave no room for a gate.
  const inView = step?.options || run.predictions.question ? undefined : folded ? (deciding ?? changed ?? awaited) : changed;
  const cards = repeat(
    screen.gates,
    ({ gate }) => gate,
    (gate) => card(gate, { deciding, inView }, context, step),
  );
  const kinds = { idle: context.isFree && isQuiet(context, step), folded, final: isFinal };
  return html`<section class="side gates ${classMap(kinds)}" role=${context.sectionRole ?? nothing} aria-label=${isFinal ? text.gates.finalTitle : text.gates.title}>
    <ol>${cards}</ol>
    <div class="gate-notes"><span class="note">${note(context, step)}</span>${footer}</div>
  </section>`;
}
