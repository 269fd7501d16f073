// The control that changes each gate's input.
import { html, nothing } from 'lit';
import { live } from 'lit/directives/live.js';
import type { Action, Gate } from '../../../../core/view.ts';
import { icon } from '../../../../ui/shell/icon.ts';
import { segments } from '../../../../ui/shell/segments.ts';
import type { RunContext } from '../../context.ts';
import type { LabControl } from '../controls/allowed.ts';
import { keyOf } from '../controls/keys.ts';
import { readingOf, remediationFaults } from './gate-readings.ts';
import type { Gates } from './gates.ts';

const PENCIL = 'M4 20l1-4L16 5l3 3L8 19zM14 7l3 3';

/** How far the slider goes beyond the time to live. */
const TICKS_AFTER_EXPIRY = 2;

/** The consumer before and after the course's fix. */
const COURSE_SCHEMAS = [[1], [1, 2]];

const CONTROLS: Partial<Record<Gate, LabControl[]>> = {
  approval: ['approval'],
  remediation: ['supported', 'remediation'],
  known_effect: ['effect'],
  age: ['clock'],
  identity: ['operation_id'],
  body: ['body'],
};

export const hasControl = (gate: Gate, { allows }: Gates): boolean => (CONTROLS[gate] ?? []).some(allows);

/** False where a control is not allowed, or a candidate body is part of the input. The gate's sentence then shows that input. */
export const showsWholeInput = (gate: Gate, { screen, allows }: Gates): boolean =>
  (CONTROLS[gate] ?? []).every(allows) && !(gate === 'body' && screen.view.request.candidate);

function schemas({ screen: { view }, run, words }: RunContext, { inputs }: Gates): unknown {
  const { supported } = view;
  const choices = COURSE_SCHEMAS.map((it, index) => ({
    label: words.inputs.reads[index] ?? '',
    isOn: it.join() === supported.join(),
    select: () => run.desk.act({ supported: it }),
  }));
  const needed = [view.record.body.schema, view.request.candidate?.schema].filter((schema) => /^\d{1,9}$/.test(schema ?? '')).map(Number);
  const offered = [...new Set([1, 2, ...needed, ...supported])].sort((a, b) => a - b);
  // The view decides, and not the step, so that a press never replaces the control.
  if (inputs !== 'full' && offered.length === 2 && choices.some(({ isOn }) => isOn))
    return segments('radio', words.inputs.schemas, choices);
  const version = (schema: number) => ({
    label: `v${schema}`,
    isOn: supported.includes(schema),
    select: (isOn: boolean) => run.desk.act({ supported: isOn ? [...supported, schema] : supported.filter((other) => other !== schema) }),
  });
  return html`<span class="versions">${segments('checkbox', words.inputs.schemas, offered.map(version))}</span>`;
}

function clock({ screen: { view }, run: { desk }, text, words }: RunContext, isBrief: boolean): unknown {
  const now = String(view.now);
  const born = view.record.created_at;
  const shown = desk.refusal('clock') ? now : desk.draft('clock', now);
  const tick = html`<button aria-label=${text.actions.tick} aria-keyshortcuts=${keyOf('tick')} @click=${() => desk.act('tick')}>+1</button>`;
  return html`<input
      type="range"
      aria-label=${words.inputs.clock}
      min=${Math.min(born, view.now)}
      max=${Math.max(born + view.policy.ttl + (isBrief ? 0 : TICKS_AFTER_EXPIRY), view.now)}
      .value=${live(shown)}
      @input=${(event: Event) => desk.type('clock', (event.target as HTMLInputElement).value)}
      @change=${() => desk.use('clock', now)}
    /><span class="reading" aria-hidden="true">${words.inputs.age(Math.max(0, Number(shown) - born), view.policy.ttl)}</span>${isBrief ? nothing : tick}`;
}

/** No move leads from REDRIVEN back to the DLQ, so the chapter's own test of gate 8 sets the state too. */
function shortcut({ screen, run, words }: RunContext): unknown {
  const isRedriven = screen.view.moves.some(({ name, starts_here }) => name === 'consume' && starts_here);
  return html`<button class="passing" data-action="put-back" aria-disabled=${!isRedriven} @click=${() => isRedriven && run.desk.act({ state: 'QUARANTINED' })}>${words.inputs.putBack}</button>`;
}

/** The gate's sentence has the same for screen readers. */
export const reading = (gate: Gate, context: RunContext): unknown =>
  html`<span class="reading" aria-hidden="true">${readingOf(gate, context).map(({ text, passes }) => html`<span class=${passes ? 'passing' : nothing}>${text}</span> `)}</span>`;

export function gateInput(gate: Gate, context: RunContext, gates: Gates): unknown {
  const { screen, run, text, panels } = context;
  const { allows } = gates;
  const isBrief = gates.inputs === 'brief';
  const { inputs } = context.words;
  const { record, request } = screen.view;
  const name = text.gates.names[gate];
  const option = (label: string, isOn: boolean, action: Action) => ({ label, isOn, select: () => run.desk.act(action) });
  const original = (isSame: boolean, restore: Action, change: Action) =>
    segments('radio', name, [option(inputs.original, isSame, restore), option(inputs.changed, !isSame, change)]);
  switch (gate) {
    case 'approval':
      if (!allows('approval')) return nothing;
      return segments('radio', name, [
        option(inputs.notYet, !request.approved, { approved: false }),
        option(inputs.approved, request.approved, { approved: true }),
      ]);
    case 'remediation': {
      const fixed = option(inputs.fixed, request.remediation_fixed, { remediation_fixed: !request.remediation_fixed });
      const { isUnreadable, isUnconfirmed } = remediationFaults(screen);
      const part = (control: unknown, fails: boolean) => html`<span class="part ${fails ? '' : 'passing'}">${control}</span>`;
      return [
        allows('supported') ? part(schemas(context, gates), isUnreadable) : nothing,
        allows('remediation') ? part(segments('checkbox', name, [fixed]), isUnconfirmed) : nothing,
      ];
    }
    case 'known_effect':
      if (!allows('effect')) return nothing;
      return [
        html`<span class="caption">${inputs.earlier}</span>`,
        segments('radio', name, [
          option(inputs.effects.none, screen.effect === 'none', { effect_unknown: false }),
          option(inputs.effects.unknown, screen.effect === 'unknown', { effect_unknown: true }),
          { label: inputs.effects.happened, isOn: screen.effect === 'happened', select: run.effectHappened },
        ]),
      ];
    case 'age':
      return allows('clock') ? clock(context, isBrief) : nothing;
    case 'identity': {
      const operation_id = record.original_operation_id === 'other-operation' ? 'another-operation' : 'other-operation';
      return allows('operation_id') ? original(record.operation_id_same, 'restore_operation_id', { operation_id }) : nothing;
    }
    case 'body':
      return [
        allows('body') ? original(record.body.same_as_original, 'restore_body', 'change_one_byte') : nothing,
        !isBrief && (allows('body') || allows('candidate'))
          ? html`<button aria-label=${inputs.edit} title=${inputs.edit} @click=${() => panels.openDialog('editor')}>${icon(PENCIL)}</button>`
          : nothing,
      ];
    case 'redrive_budget':
      return [reading(gate, context), gates.hasShortcut ? shortcut(context) : nothing];
    default:
      return reading(gate, context);
  }
}
