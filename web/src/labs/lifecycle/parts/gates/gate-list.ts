// The eight gates' inputs and controls. They keep their places at every checkpoint.
import { html, nothing, type TemplateResult } from 'lit';
import { classMap } from 'lit/directives/class-map.js';
import type { Gate, GateRow, LabScreen, LiveGate } from '../../../../core/view.ts';
import { marksOf } from '../../../../ui/diagram/marks.ts';
import { numberedName, redriveGateOf } from '../../../../ui/picture/gate-number.ts';
import { keepInView } from '../../../../ui/shell/stop-layout.ts';
import type { RunContext } from '../../context.ts';
import type { LabWords } from '../../words.en.ts';
import { fact } from './facts.ts';
import { gateInput, reading, showsWholeInput } from './gate-inputs.ts';
import { readingOf } from './gate-readings.ts';
import { changedGate, type Gates } from './gates.ts';

export interface ListSize {
  /** `columns` are under the wide diagram's gates. `folded` rows show only the gate in question. */
  form: 'columns' | 'rows' | 'folded';
  /** Replaces the section's landmark. */
  role?: 'group' | undefined;
  /** Selects some of the gates, where the list is in two parts. */
  isListed?: (gate: Gate) => boolean;
  /** The row that the site scrolls to until an input is changed. */
  awaited?: Gate | undefined;
}

/** Gate 3 names the first of its two inputs that fails, so that it fits one line. */
function describeInput({ gate, fact: input }: LiveGate, { screen, text, words }: RunContext): string {
  if (gate === 'known_effect') return words.effects[screen.effect];
  if ('body' in input && input.body.stored && input.body.candidate === false) return words.candidateDiffers;
  if (!('remediation' in input)) return fact(input, text);
  const { schema, covered, fixed, of_candidate } = input.remediation;
  const version = text.facts.schema(schema, covered) + (of_candidate ? ` (${text.facts.ofCandidate})` : '');
  return covered && !fixed ? words.notMarkedFixed : version;
}

type Status = [verdict: keyof LabWords['verdicts'] | undefined, sentence: string];

function statusOf(row: GateRow, context: RunContext, gates: Gates): Status {
  const { screen, words } = context;
  const live = screen.gates.find(({ gate }) => redriveGateOf(gate) === row.gate);
  const isOff = live?.is_off ?? row.verdict === 'off';
  const own = readingOf(row.gate, context)
    .map(({ text }) => text)
    .join(row.gate === 'remediation' ? '\n' : ' ');
  // After a redrive, three gates are not checked again, so their inputs may have changed since.
  if (!live)
    return isOff ? ['off', own] : [undefined, row.verdict === 'passed' && showsWholeInput(row.gate, gates) ? words.passedBefore : own];
  // Whether the consumer can read the message is gate 3's verdict.
  if (row.gate === 'remediation' && gates.isEvidence)
    return [isOff ? 'off' : undefined, `${words.inputs.version(screen.view.record.body.schema)}\n${own}`];
  const passes = live.gate === screen.refusal?.refused_by ? 'wouldPass' : 'passes';
  // The gate's own mark is then still that of the redrive.
  const fails = screen.checkpoint === 'consume' ? 'failsAgain' : 'fails';
  if (row.gate !== 'quarantined') return [isOff ? 'off' : live.passes ? passes : fails, describeInput(live, context)];
  // The core judges the gates as they would be after going back, but this one is about where the message is now.
  const { is } = marksOf(screen).quarantine;
  return [isOff ? 'off' : is === 'inside' ? 'passes' : is === 'held' ? undefined : 'fails', own];
}

/** Nothing has a verdict before the message has reached the DLQ. */
const hasOnlyReceived = ({ task, path }: LabScreen): boolean =>
  task === 'receive' || (task === 'done' && path.every(({ at }) => at === 'receive'));

/** The gate that has refused the message, or else the one that would. */
function decidingGate({ screen, missed, hasVerdicts, about }: Gates): Gate | undefined {
  const gate = missed ?? screen.refusal?.refused_by ?? (hasVerdicts && (about ?? screen.forecasts[0]?.transition.refused_by));
  return gate ? redriveGateOf(gate) : undefined;
}

interface Emphasis {
  deciding: Gate | undefined;
  /** The gates whose sentence is visible. */
  explained: unknown[];
  inView: Gate | undefined;
}

function item(row: GateRow, { deciding, explained, inView }: Emphasis, context: RunContext, gates: Gates): TemplateResult {
  const { text, words } = context;
  const { point } = context.panels;
  const { gate } = row;
  const [judged, sentence] = statusOf(row, context, gates);
  const isJudged = gates.hasVerdicts || gate === deciding;
  const verdict = judged === 'off' || (isJudged && !gates.isSkipped) ? judged : undefined;
  const isReading = gates.inputs === 'readings';
  const isSpelled = !isReading && !showsWholeInput(gate, gates);
  const isRinged = gate === deciding && judged !== 'wouldPass';
  const kinds = { decides: gate === deciding, ringed: isRinged, explained: explained.includes(gate) && !isSpelled, spelled: isSpelled };
  // Rendering during an input's click would restore its `checked`, and so cancel its change event.
  const onClick = ({ target }: Event) => target instanceof HTMLInputElement || point(gate);
  return html`<li class="gate ${classMap(kinds)}" data-gate=${gate} @click=${onClick} @keyup=${() => point(gate)} ${keepInView(gate === inView)}>
    <b>${numberedName(gate, text.gates.names)}</b>
    <span class="inputs">${isReading ? reading(gate, context) : gateInput(gate, context, gates)}</span>
    <small class="status">${verdict ? html`<span class="verdict ${verdict}">${words.verdicts[verdict]}:</span> ` : nothing}${sentence}</small>
  </li>`;
}

export function gateList(latest: RunContext, given: Gates, { form, role, isListed, awaited }: ListSize): TemplateResult {
  const { run, text, panels, travel } = latest;
  // The inputs follow the picture.
  const screen = travel.before ?? given.screen;
  const context = { ...latest, screen };
  const gates = { ...given, screen, hasVerdicts: Boolean(given.hasVerdicts) && !hasOnlyReceived(screen) };
  const deciding = travel.leg ? undefined : decidingGate(gates);
  const refusing = gates.isTerse && !screen.refusal ? undefined : deciding;
  const { pointed } = panels.state;
  // The wide picture has one line for a sentence. In rows, removing one would move the controls below it.
  const explained = form === 'columns' ? [pointed ?? refusing] : [pointed, refusing];
  const inView = run.predictions.question ? undefined : form === 'folded' ? deciding : (changedGate(run.last) ?? awaited);
  const rows = screen.view.redrive_gates.filter(({ gate }) => isListed?.(gate) ?? true);
  const kinds = { idle: Boolean(gates.isIdle), folded: form === 'folded' };
  return html`<section class="side gates ${classMap(kinds)}" role=${role ?? nothing} aria-label=${text.gates.title}>
    <ol>${rows.map((row) => item(row, { deciding, explained, inView }, context, gates))}</ol>
  </section>`;
}
