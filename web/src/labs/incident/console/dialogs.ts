// One dialog per decision: Redrive, sending the rest, Hold, Archive, a redrive without gates, and closing the incident.
import { html, nothing } from 'lit';
import type { ArchiveReason, Group, Selection } from '../../../core/types/incident.ts';
import { close } from '../../../ui/dialog.ts';
import { fold } from '../../../ui/fold.ts';
import { describeGroup } from '../group-text.ts';
import { type ConsoleContext, type DialogName, hasKnownHarm, isLastDecision, selectedGroups } from './context.ts';
import { type Alternative, type DialogContent, type DialogState, lookupButton, question } from './dialog-parts.ts';
import { dialogWarning, onHoldAfterHolding, onHoldAfterTaking } from './holds.ts';
import { redriveDialog } from './redrive-dialog.ts';
import { sendRestDialog } from './send-rest-dialog.ts';

function hold({ groups, quarantined }: Selection, { choices, choose }: DialogState, context: ConsoleContext): DialogContent {
  const { screen, words } = context;
  // The course teaches to hold and then reconcile, but the last hold can close the incident before that.
  const firstOffer = isLastDecision(screen)
    ? lookupButton('look-up-first', words.holds.lookUpFirst, screen.unanswered, context)
    : undefined;
  return {
    title: words.hold.title,
    body: html`<p>${words.hold.lead}</p>${question('radio', words.hold.reason, words.hold.reasons, (hold) => choose({ hold }))}`,
    confirm: words.hold.confirm(quarantined),
    action: choices.hold ? { type: 'hold', groups, reason: choices.hold } : words.needsReason,
    onHold: onHoldAfterHolding(screen, selectedGroups(screen)),
    firstOffer,
    isUnadvised: Boolean(firstOffer),
  };
}

function archive(selection: Selection, { choices, choose }: DialogState, { screen, words }: ConsoleContext): DialogContent {
  const reasons = choices.archive ?? [];
  const toggle = (reason: ArchiveReason, isChecked: boolean) =>
    choose({ archive: isChecked ? [...reasons, reason] : reasons.filter((other) => other !== reason) });
  return {
    title: words.archive.title,
    body: html`<p>${words.archive.lead}</p>${question('checkbox', words.archive.reason, words.archive.reasons, toggle)}`,
    confirm: words.archive.confirm(selection.quarantined),
    action: reasons.length > 0 ? { type: 'archive', groups: selection.groups, reasons } : words.needsReason,
    note: selection.is_approved ? '' : words.approvalTakes(screen.durations.approval),
    onHold: onHoldAfterTaking(screen, selectedGroups(screen), selection.quarantined),
  };
}

/** On a narrow screen, several groups are folded, so that the questions fit. */
function groupList(groups: Group[], context: ConsoleContext): unknown {
  const list = html`<ul class="selection">
    ${groups.map((group) => html`<li><b>${group.messages} ×</b> ${describeGroup(group, context)}</li>`)}
  </ul>`;
  return context.isNarrow && groups.length > 1 ? fold(context.words.table.selected(groups.length), list) : list;
}

function content(state: DialogState, context: ConsoleContext): DialogContent | undefined {
  const { screen, words } = context;
  const { selection } = screen;
  const { name } = state;
  if (name === 'close') {
    const toPass = hasKnownHarm(screen) ? nothing : html`<p>${words.close.undecided(screen.undecided)}</p>`;
    const body = html`${toPass}<p>${words.close.lead}</p>`;
    return { title: words.close.question, body, confirm: words.close.title, action: { type: name } };
  }
  if (name === 'redrive_all') {
    const { title, lead, confirm } = words.redriveAll;
    return { title, body: html`<p>${lead}</p>`, confirm: confirm(screen.counts.quarantined), action: { type: name }, isUnadvised: true };
  }
  if (name === 'send_rest') return sendRestDialog(state, context);
  if (!selection) return undefined;
  const decision = { redrive: redriveDialog, hold, archive }[name](selection, state, context);
  const isLast = isLastDecision(screen);
  const onHold = isLast || name === 'hold' ? (decision.onHold ?? 0) : 0;
  const ending = isLast && onHold === 0 ? html`<small>${words.lastDecision}</small>` : nothing;
  return { ...decision, onHold, body: html`${groupList(selectedGroups(screen), context)}${decision.body}${ending}` };
}

/** Opens the evidence of the messages that a dialog has warned of. In Hold's dialog, those are the selected ones. */
function showHeld(name: DialogName, { screen, query, look, goTo }: ConsoleContext): void {
  const held = screen.groups.filter(({ on_hold }) => on_hold > 0).map(({ key }) => key);
  const others = held.filter((key) => !query.groups.includes(key));
  if (name !== 'hold') look({ groups: (others.length > 0 ? others : held).slice(0, 1), position: 0 }, []);
  goTo('evidence');
}

export function decisionDialog(state: DialogState, context: ConsoleContext): unknown {
  const shown = content(state, context);
  if (!shown) return nothing;
  const { title, body, confirm, action, note, isUnadvised, alternatives = [], onHold, firstOffer } = shown;
  const isReady = typeof action !== 'string';
  const run = (chosen: DialogContent['action']) => (event: Event) => {
    if (typeof chosen === 'string') return;
    close(event);
    state.onClose();
    context.act(chosen);
  };
  const goBack = (event: Event): void => {
    close(event);
    state.onClose();
    showHeld(state.name, context);
  };
  const offer = (it: Alternative) => html`<button data-action=${it.name} @click=${run(it.action)}>${it.label}</button>`;
  const { holds } = context.words;
  const wayBack = html`<button data-action="back-to-held" @click=${goBack}>${state.name === 'hold' ? holds.goBackBefore : holds.goBack}</button>`;
  return html`<dialog class="decide" aria-labelledby="decide-title" tabindex="-1" @close=${state.onClose}>
    <h2 id="decide-title">${title}</h2>
    ${onHold ? dialogWarning(onHold, state.name, context, firstOffer ? offer(firstOffer) : wayBack) : nothing}${body}
    <div class="alternatives">${alternatives.map(offer)}</div>
    <div class="confirmation">
      <p id="missing" role="status">${isReady ? note : action}</p>
      <div class="buttons">
        <button data-action="confirm" class=${isReady && !isUnadvised ? 'primary' : ''} aria-disabled=${!isReady} aria-describedby="missing" @click=${run(action)}>${confirm}</button>
        <button @click=${close}>${context.words.cancel}</button>
      </div>
    </div>
  </dialog>`;
}
