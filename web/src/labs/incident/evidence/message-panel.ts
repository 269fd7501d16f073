// The open message, as a broker's console shows it.
import { html, nothing, type TemplateResult } from 'lit';
import { namedFix } from './deploys-panel.ts';
import { block, nothingSelected, type PanelContext, pager } from './parts.ts';

export function messagePanel(context: PanelContext): TemplateResult {
  const { selection, groups, redrive_failed_at } = context.screen;
  if (!selection) return nothingSelected(context);
  const [{ message }, words] = [selection, context.words.message];
  const hasFailedAgain = groups.some(({ key, has_failed_again }) => has_failed_again && selection.groups.includes(key));
  const error = html`<span class="mono" lang="en">${message.error}</span>`;
  return html`${pager(context, selection)}
    ${redrive_failed_at ? html`<p class="problem redrive-error">${words.failedInRedrive(redrive_failed_at)} <b>${error}</b></p>` : nothing}
    ${block(words.body, html`<span lang="en">${message.body}</span>`, 'body')}
    ${hasFailedAgain ? namedFix(context) : nothing}
    <dl>
      <dt>${words.messageId}</dt>
      <dd class="mono">${message.message_id}</dd>
      <dt><dlq-term name="operationId">${context.words.columns.operation}</dlq-term></dt>
      <dd><span class="mono">${message.operation_id}</span> (${words.copies(message.copies)})</dd>
      <dt>${words.age}</dt>
      <dd>${words.ageAndTtl(message.age, message.ttl, message.created_at)}</dd>
      <dt>${words.attempts}</dt>
      <dd>${message.attempts.join(', ')}${message.redrives ? ` (${words.redrives(message.redrives)})` : nothing}</dd>
      ${redrive_failed_at ? nothing : html`<dt>${words.error}</dt><dd>${error}</dd>`}
    </dl>`;
}
