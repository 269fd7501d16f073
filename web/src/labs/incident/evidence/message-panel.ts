// The open message, as a broker's console shows it.
import { html, nothing, type TemplateResult } from 'lit';
import type { Selection } from '../../../core/types/incident.ts';
import type { ConsoleContext } from '../console/context.ts';
import { namedFix } from './deploys-panel.ts';
import { block, pager } from './parts.ts';
import { evidenceTexts } from './words.en.ts';

const body = ({ message }: Selection, { language }: ConsoleContext): TemplateResult =>
  block(evidenceTexts[language].message.body, html`<span lang="en">${message.body}</span>`, 'body');

/** A message that failed in its redrive comes first on its card, because its body shows what such messages have in common. */
export function failedMessage(selection: Selection, context: ConsoleContext): unknown {
  const failedAt = context.evidence.redrive_failed_at;
  if (!failedAt) return nothing;
  const words = evidenceTexts[context.language].message;
  return html`<div class="records failed-message">
    <p class="problem redrive-error">${words.failedInRedrive(failedAt)} <b class="mono" lang="en">${selection.message.error}</b></p>
    ${pager(selection, context)}${body(selection, context)}${namedFix(context)}
  </div>`;
}

export function messagePanel(selection: Selection, context: ConsoleContext): TemplateResult {
  const { message } = selection;
  const { message: words, columns } = evidenceTexts[context.language];
  return html`${pager(selection, context)}${body(selection, context)}
    <dl>
      <dt>${words.messageId}</dt>
      <dd class="mono">${message.message_id}</dd>
      <dt>${columns.operation}</dt>
      <dd><span class="mono">${message.operation_id}</span> (${words.copies(message.copies)})</dd>
      <dt>${words.age}</dt>
      <dd>${words.ageAndTtl(message.age, message.ttl, message.created_at)}</dd>
      <dt>${words.attempts}</dt>
      <dd>${message.attempts.join(', ')}${message.redrives ? ` (${words.redrives(message.redrives)})` : nothing}</dd>
      <dt>${words.error}</dt>
      <dd class="mono" lang="en">${message.error}</dd>
    </dl>`;
}
