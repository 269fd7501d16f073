// The dialog after a canary: what the provider has said of the rest, and the ways to find out more. It advises none of them.
import { html, nothing, type TemplateResult } from 'lit';
import type { Group } from '../../../core/types/incident.ts';
import { describeGroup, providerAnswer } from '../group-text.ts';
import type { ConsoleContext } from './context.ts';
import { type DialogContent, type DialogState, failedRateNote, lookupButton, setting } from './dialog-parts.ts';
import { onHold } from './holds.ts';
import { isWaitDue } from './redrive-offer.ts';

const groupItem = (group: Group, context: ConsoleContext): TemplateResult =>
  html`<li><b>${group.messages} ×</b> ${describeGroup(group, context, 'provider')} <b class="answer">${providerAnswer(group, context)}</b></li>`;

export function sendRestDialog({ choices, choose }: DialogState, context: ConsoleContext): DialogContent | undefined {
  const { screen, words } = context;
  const { rest, rest_source, progress } = screen;
  if (!rest || !rest_source || !progress) return undefined;
  const items = screen.groups.filter(({ key }) => rest_source.groups.includes(key)).map((group) => groupItem(group, context));
  const lookup = lookupButton('look-up-rest', words.lookUp.label, rest_source, context);
  const alternatives = lookup ? [lookup] : [];
  if (isWaitDue(screen)) {
    alternatives.push({ name: 'wait-for-complaints', label: words.sendRest.wait(screen.durations.wait), action: { type: 'wait' } });
  }
  const { rate = progress.rate } = choices;
  const limit = screen.provider.rate_limit;
  return {
    title: words.sendRest.title,
    body: html`<ul class="selection">${items}</ul><p>${words.sendRest.canary(progress.succeeded)}</p><p>${words.sendRest.lead}</p>
      <div class="pace">${setting(words.redrive.rate, screen.rates, rate, String, (rate) => choose({ rate }))}<small>${words.redrive.rateNote(limit)}</small></div>
      ${rate > limit ? failedRateNote(context) : nothing}`,
    confirm: words.redriveAll.confirm(rest),
    action: { type: 'send_rest', rate },
    isUnadvised: true,
    alternatives,
    onHold: onHold(screen),
  };
}
