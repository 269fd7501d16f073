// The Redrive dialog: the learner's claims, the gates, and the pace of the redrive.
import { html, nothing } from 'lit';
import type { Claim, Selection } from '../../../core/types/incident.ts';
import { keyHours } from '../context.ts';
import { type ConsoleContext, needsDatabase, selectedGroups } from './context.ts';
import { type DialogContent, type DialogState, failedRateNote, question, setting } from './dialog-parts.ts';
import { gateList } from './gates.ts';
import { onHoldAfterTaking } from './holds.ts';
import { cautiousRate } from './redrive-offer.ts';

function claims({ choose }: DialogState, { screen, words: { redrive: text } }: ConsoleContext): unknown[] {
  const { can_resume } = screen.brief;
  const hours = keyHours(screen);
  const answers = {
    none: can_resume ? text.noRunEffect : text.noEffect,
    ...(hours ? { safe_to_repeat: [text.safeToRepeat, text.safeToRepeatNote(hours)] } : {}),
  };
  return [
    question<Claim>(hours ? 'radio' : 'checkbox', text.effect, answers, (effect, isChecked) =>
      choose({ effect: isChecked ? effect : undefined }),
    ),
    can_resume ? question('radio', text.recovery, text.recoveries, (recovery) => choose({ recovery })) : nothing,
  ];
}

export function redriveDialog(selection: Selection, state: DialogState, context: ConsoleContext): DialogContent {
  const { screen, words } = context;
  const { choices, choose } = state;
  const { groups, eligible, canary, quarantined } = selection;
  const selected = selectedGroups(screen);
  // After a canary, the other messages would still be on hold, and the incident could close before they are sent.
  const wouldCanaryClose = screen.undecided === 0;
  const { effect, recovery, isCanary = !wouldCanaryClose, rate = cautiousRate(screen) } = choices;
  const text = words.redrive;
  const count = (isCanary && canary) || eligible;
  const action = (): DialogContent['action'] => {
    if (eligible === 0) return words.refusals.none_eligible;
    if (!effect) return keyHours(screen) ? text.needsEffectOrKey : text.needsEffect;
    if (screen.brief.can_resume && !recovery) return text.needsRecovery;
    return { type: 'redrive', groups, claim: effect, is_resumed: recovery === 'resume', count, rate, order: 'random' };
  };
  const sizeLabel = (isCanary: boolean) => (isCanary && canary ? text.canary(canary) : text.all(eligible));
  const size = setting(text.size, [true, false], isCanary, sizeLabel, (isCanary) => choose({ isCanary }));
  const stillWanted = html`<p class="caution"><b>${words.tasks.read_database}</b><br />${text.stillWanted}</p>`;
  const body = html`${needsDatabase(screen) ? stillWanted : nothing}${claims(state, context)}
    <div class="pace">${canary ? size : nothing}${setting(text.rate, screen.rates, rate, String, (rate) => choose({ rate }))}</div>
    ${failedRateNote(context)}${canary ? html`<small>${text.canaryNote}</small>` : nothing}<small>${text.rateMeaning} ${text.rateNote(screen.provider.rate_limit)}</small>
    ${gateList(selection, effect ? 'passes' : 'unanswered', context)}`;
  const approval = selection.is_approved ? '' : words.approvalTakes(screen.durations.approval);
  const staying = quarantined > eligible ? words.gates.stay(quarantined - eligible) : '';
  const note = words.join([staying, text.statesFixed, approval].filter(Boolean));
  return {
    title: text.title,
    body,
    confirm: text.confirm(count),
    action: action(),
    note,
    onHold: onHoldAfterTaking(screen, selected, count),
  };
}
