// The dialog for exact values: body, candidate body, operation ID and clock.
import { html, nothing, type TemplateResult } from 'lit';
import type { View } from '../../../../core/view.ts';
import { close } from '../../../../ui/dialog.ts';
import { field, textField } from '../../../../ui/fields.ts';
import type { ToolsText } from '../../../../ui/text/tools.ts';
import type { LifecycleDesk } from '../../engine/drafts.ts';
import type { Allows } from '../controls/allowed.ts';

export function editor(
  title: string,
  { record, request, now }: View,
  desk: LifecycleDesk,
  allows: Allows,
  text: ToolsText,
): TemplateResult {
  const { controls } = text;
  const stored = record.body.canonical;
  const offered = request.candidate?.canonical ?? '';
  const body = textField('body', controls.body, stored, desk, text, [
    [controls.useBody, () => desk.use('body', stored)],
    [controls.restoreBody, () => desk.act('restore_body')],
  ]);
  const candidate = textField('candidate', controls.candidate, offered, desk, text, [
    [controls.offerCandidate, () => desk.use('candidate', offered)],
    [controls.withdrawCandidate, () => desk.act('no_candidate')],
  ]);
  return html`<dialog class="editor" aria-label=${title}>
    <h2>${title}</h2>
    <p class="note" role="status">
      ${text.facts.stored(record.body.same_as_original)} (<code>${record.body.hash.slice(0, 8)}</code>) · ${request.candidate ? controls.offered : controls.none}
    </p>
    ${allows('body') ? body : nothing}
    ${allows('candidate') ? html`<p class="note">${controls.candidateNote}</p>${candidate}` : nothing}
    ${allows('operation_id') ? field('operation_id', controls.operationId, record.operation_id, desk, text) : nothing}
    ${allows('clock') ? field('clock', controls.clock, String(now), desk, text, 'number') : nothing}
    <div class="buttons"><button @click=${close}>${text.actions.close}</button></div>
  </dialog>`;
}
