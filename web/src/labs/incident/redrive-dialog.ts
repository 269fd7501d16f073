// The Redrive dialog: the learner's claims, the gates, and the pace of the redrive.
import { html, nothing, type TemplateResult } from 'lit';
import type { Selection } from '../../core/types/incident.ts';
import { segments } from '../../ui/segments.ts';
import type { DrillContext } from './context.ts';
import { type Choices, type DialogContent, type DialogState, question } from './dialog-parts.ts';
import { gateList } from './gates.ts';

function setting<Value>(
  legend: string,
  values: readonly Value[],
  chosen: Value,
  label: (value: Value) => string,
  choose: (value: Value) => void,
): TemplateResult {
  const options = values.map((value) => ({ label: label(value), isOn: value === chosen, select: () => choose(value) }));
  return html`<fieldset><legend>${legend}</legend>${segments('radio', legend, options)}</fieldset>`;
}

function claims({ choose }: DialogState, { screen: { brief }, words: { redrive: text } }: DrillContext): unknown[] {
  const effects = {
    ...text.effects,
    ...(brief.key_hours ? { safe_to_repeat: [text.safeToRepeat, text.safeToRepeatNote(brief.key_hours)] } : {}),
  };
  return [
    question<NonNullable<Choices['effect']>>('radio', brief.can_resume ? text.runEffect : text.effect, effects, (effect) =>
      choose({ effect }),
    ),
    brief.can_resume ? question('radio', text.recovery, text.recoveries, (recovery) => choose({ recovery })) : nothing,
  ];
}

export function redriveDialog(selection: Selection, state: DialogState, context: DrillContext): DialogContent {
  const { screen, words } = context;
  const { choices, choose } = state;
  const { groups, eligible, canary, quarantined } = selection;
  const { effect, recovery, isCanary = true, order = 'random', rate = screen.brief.default_rate } = choices;
  const text = words.redrive;
  const count = (isCanary && canary) || eligible;
  const isRefused = effect === 'unknown' || effect === 'happened';
  const action = (): DialogContent['action'] => {
    if (eligible === 0) return words.refusals.none_eligible;
    if (!effect) return text.needsEffect;
    if (isRefused) return text.refused[effect];
    if (screen.brief.can_resume && !recovery) return text.needsRecovery;
    return { type: 'redrive', groups, claim: effect, is_resumed: recovery === 'resume', count, rate, order };
  };
  const sizeLabel = (isCanary: boolean) => (isCanary && canary ? text.canary(canary) : text.all(eligible));
  const orderLabel = (value: typeof order) => text.orders[value];
  const sampling = [
    setting(text.size, [true, false], isCanary, sizeLabel, (isCanary) => choose({ isCanary })),
    setting(text.order, ['oldest', 'random'] as const, order, orderLabel, (order) => choose({ order })),
  ];
  const body = html`${claims(state, context)}
    ${gateList(selection, isRefused ? 'fails' : effect ? 'passes' : 'unanswered', context)}
    <div class="pace">${canary ? sampling : nothing}${setting(text.rate, screen.rates, rate, String, (rate) => choose({ rate }))}</div>
    <small>${canary ? text.canaryNote : nothing} ${text.rateNote(screen.provider.rate_limit)}</small>`;
  const approval = selection.is_approved ? '' : words.approvalTakes(screen.durations.approval);
  const staying = quarantined > eligible ? words.gates.stay(quarantined - eligible) : '';
  return { title: text.title, body, confirm: text.confirm(count), action: action(), note: `${staying} ${text.statesFixed} ${approval}` };
}
