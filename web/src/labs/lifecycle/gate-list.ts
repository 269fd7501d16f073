// The gates of the next checkpoint, each with its input, its control and its verdict.
import { css, html, nothing, type TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import type { Gate, LiveGate } from '../../core/view.ts';
import { gateNumber } from '../../ui/gate-number.ts';
import { gateIcon, redriveGateOf } from '../../ui/gate-signs.ts';
import { icon } from '../../ui/icon.ts';
import { keepInView } from '../../ui/stop-layout.ts';
import type { CaseStep } from './case-step.ts';
import type { LabContext } from './context.ts';
import { fact } from './facts.ts';
import { gateInput } from './gate-inputs.ts';
import type { Last } from './result.ts';

export const gateListStyles = css`
  .gates ol {
    margin: 0;
    padding: 0;
    list-style: none;
  }
  .gates > div,
  .gate {
    display: flex;
    flex-wrap: wrap;
    gap: 0.1rem 0.5rem;
    align-items: center;
    justify-content: space-between;
    padding: 0.35rem 0.75rem;
  }
  .gates > ol + div,
  .gate {
    min-height: 46px;
    border-block-start: 1px solid var(--line);
    contain: content;
  }
  .gate.decides {
    background: var(--held-soft);
  }
  .gate p,
  .gates > ol + div .note {
    flex: 1 1 7.25rem;
    margin: 0;
    line-height: 1.35;
  }
  .gate p:lang(th) {
    line-height: 1.6;
  }
  .gate b {
    font-size: 0.95rem;
  }
  .gate b + svg {
    vertical-align: -3px;
    color: var(--ink-soft);
  }
  .gates :is(small, .note) {
    display: block;
    font-size: 0.8rem;
    color: var(--ink-soft);
    overflow-wrap: anywhere;
  }
  .gate.pointed {
    outline: 2px solid var(--focus);
    outline-offset: -2px;
  }
  .gates .would-refuse {
    font-weight: 600;
    color: var(--held-ink);
  }
  .lamp {
    display: flex;
    padding: 5px;
    color: var(--on-strong);
    background: var(--line-strong);
    border-radius: 50%;
  }
  .passes .lamp {
    background: var(--pass);
  }
  .fails .lamp {
    background: var(--held);
  }
  /* Where no redrive is possible yet, a failing gate is no alarm. */
  .idle .gate:not(.at-receive) .lamp {
    background: var(--line-strong);
  }
  .idle ol:not(:hover, :focus-within) {
    --hand: var(--ink-soft);
    color: var(--ink-soft);
  }
  .idle ol:not(:hover, :focus-within) .inputs {
    --line-strong: var(--line);
  }
  /* The row with the focus stays, also when its gate is no longer in question. */
  .folded :is(.gate:not([data-in-view], :focus-within), ol + div) {
    display: none;
  }
  /* An exercise keeps every gate that the learner can change. */
  .run:not(.full) .folded .gate:has(.inputs > *) {
    display: flex;
  }
  /* It is 44 px high, and reaches into the provider's row above. */
  .all-gates {
    margin-block-start: -1rem;
    padding: 1rem 0 0 1rem;
    font-size: 0.875rem;
    font-weight: 600;
    color: var(--focus);
    background: none;
    border: 0;
  }
  .all-gates svg {
    vertical-align: -4px;
  }
  .all-gates[aria-expanded='true'] svg {
    rotate: 180deg;
  }
  /* A changed fact is hypothetical. */
  [data-kind='fact'] .inputs :is(.segments, button) {
    border-style: dashed;
  }
  .inputs {
    display: flex;
    gap: 0.3rem;
    align-items: center;
    margin-inline-start: auto;
  }
  .inputs button {
    display: grid;
    place-items: center;
    padding: 0;
    color: var(--hand);
    border-width: 1px;
  }
  .inputs [type='range'] {
    width: clamp(5.5rem, 12cqi, 9rem);
    height: 44px;
    margin: 0;
    accent-color: var(--hand);
  }
  .reading {
    font-size: 0.85rem;
    color: var(--hand);
  }
`;

export const verdictIcons = { passes: 'M6 12.5l4 4L18 8', fails: 'M7 7l10 10M17 7 7 17', off: 'M7 12h10', hidden: '' };

/** The gates that every receive checks. */
const RECEIVE_GATES: Gate[] = ['identity', 'body'];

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
const canFold = ({ isOnSite, hasColumns, showsNext }: LabContext, step: CaseStep | undefined): boolean =>
  isOnSite && !hasColumns && showsNext && (!step?.due || step.options !== undefined);

/** Whether only the gate in question is listed. */
export const isFolded = (context: LabContext, step: CaseStep | undefined): boolean => canFold(context, step) && !context.allGates.isOpen;

/** The gate that has refused the message. */
const refusedBy = ({ screen }: LabContext) => (screen.can_rewind ? screen.path.at(-1)?.refused_by : undefined);

function verdictOf({ gate, passes, is_off }: LiveGate, context: LabContext, step: CaseStep | undefined): keyof typeof verdictIcons {
  if (is_off) return 'off';
  if (step?.unchecked && gate === step.gate) return 'fails';
  if (!(context.showsNext || gate === refusedBy(context))) return 'hidden';
  return passes ? 'passes' : 'fails';
}

function detail({ gate, fact: input, passes, is_off }: LiveGate, { screen, text, words }: LabContext, step: CaseStep | undefined): unknown {
  if (step?.unchecked && gate === step.gate)
    return html`<small class="would-refuse">${passes ? words.wouldRefuseLater : words.wouldRefuse}</small>`;
  return html`<small>${is_off ? `${words.verdicts.off} · ` : nothing}${gate === 'known_effect' ? words.effects[screen.effect] : fact(input, text)}</small>`;
}

function row(
  live: LiveGate,
  highlighted: unknown,
  inView: Gate | undefined,
  context: LabContext,
  step: CaseStep | undefined,
): TemplateResult {
  const { text, words, pointed } = context;
  const { gate, kind } = live;
  const verdict = verdictOf(live, context, step);
  const marks = [
    gate === highlighted && verdict === 'fails' ? 'decides' : '',
    RECEIVE_GATES.includes(gate) && !live.passes ? 'at-receive' : '',
    redriveGateOf(gate) === pointed ? 'pointed' : '',
  ];
  return html`<li class="gate ${verdict} ${marks.join(' ')}" data-gate=${gate} data-kind=${kind ?? nothing} ${keepInView(inView !== undefined && redriveGateOf(inView) === redriveGateOf(gate))}>
    <span class="lamp" role="img" aria-label=${words.verdicts[verdict]}>${icon(gateIcon(gate))}</span>
    <p><b>${gateNumber[gate]}. ${text.gates.names[gate]}</b> ${icon(verdictIcons[verdict])} ${detail(live, context, step)}</p>
    <span class="inputs">${gateInput(gate, context)}</span>
  </li>`;
}

/** The notes above and below the list. */
function notes({ screen, words, isFree, compact }: LabContext, step: CaseStep | undefined): [string, string] {
  if (step?.unchecked) return [words.gatesBefore, words.checkedAgain];
  const isFull = isFree && !compact;
  if (screen.task === 'receive' && !step?.result)
    return isFull ? [words.gatesLater, words.gatesAtReceive] : [words.gatesAtReceive, words.checkedAgain];
  const above = isFree && compact ? words.kinds : words.gatesOrder;
  if (screen.checkpoint === 'consume') return [above, words.whyFinal];
  return [above, isFull ? `${words.kinds} ${words.changingFacts}` : words.checkedAgain];
}

export function gateList(context: LabContext, step?: CaseStep, footer?: unknown): TemplateResult {
  const { screen, run, text, words, allows, allGates } = context;
  const canDecide = (['redrive', 'consume', 'hold'] as const).some(allows);
  const blocking = step?.why ? screen.guide?.blocked_by : undefined;
  const deciding = context.showsNext && canDecide ? (step?.gate ?? blocking ?? screen.forecasts[0]?.transition.refused_by) : undefined;
  const highlighted = deciding ?? refusedBy(context);
  const title = screen.checkpoint === 'consume' ? text.gates.finalTitle : text.gates.title;
  const [above, below] = notes(context, step);
  const folded = isFolded(context, step);
  const changed = changedGate(run.last);
  // An exercise about the TTL needs the clock again after the redrive.
  const awaited = !step && screen.checkpoint === 'consume' && allows('clock') && !allows('approval') ? 'age' : undefined;
  // Options leave no room for a gate.
  const inView =
    step?.options || (!folded && run.predictions.question) ? undefined : folded ? (highlighted ?? changed ?? awaited) : changed;
  const toggle = html`<button class="all-gates" aria-expanded=${!folded} @click=${() => allGates.onToggle(folded)}>${words.allGates(screen.gates.length)}${icon(CHEVRON)}</button>`;
  const isIdle = (screen.task === 'receive' && !step?.result) || !canDecide;
  const rows = repeat(
    screen.gates,
    ({ gate }) => gate,
    (gate) => row(gate, highlighted, inView, context, step),
  );
  return html`<section class="card side gates ${isIdle ? 'idle' : ''} ${folded ? 'folded' : ''}" role=${context.sectionRole ?? nothing} aria-label=${title}>
    <div><h3>${title}</h3>${canFold(context, step) ? toggle : html`<span class="note">${above}</span>`}</div>
    <ol>${rows}</ol>
    <div><span class="note">${below}</span>${footer}</div>
  </section>`;
}
