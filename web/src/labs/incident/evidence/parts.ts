// The parts that several evidence tabs share: action buttons, the message pager and tables of rows.
import { html, nothing, type TemplateResult } from 'lit';
import type { Action, Group, Row, Screen, Selection } from '../../../core/types/incident.ts';
import { icon } from '../../../ui/shell/icon.ts';
import type { Language } from '../../../ui/text/language.ts';
import { hasTranscripts } from '../context.ts';
import { type SourceName, sources } from './sources.ts';
import type { EvidenceText } from './words.en.ts';

/** What a tab is drawn from, and how it reports the learner's input. */
export interface PanelContext {
  screen: Screen;
  language: Language;
  words: EvidenceText;
  act(action: Action): void;
  open(position: number): void;
}

interface ActionButton {
  label: string;
  minutes: number;
  action: Action;
  isPrimary?: boolean;
  isEnabled?: boolean;
  /** The ID of the element that says what it applies to, or why it is disabled. */
  describedBy?: string;
}

/** The words for the logs, which are transcripts in the agent drills. */
export const logWords = ({ screen, words }: PanelContext): EvidenceText['logs'] => (hasTranscripts(screen) ? words.transcript : words.logs);

/** A button with its duration. It stays focusable while disabled. A double click acts once, or it would undo its own rollback. */
export function actionButton({ screen, words, act }: PanelContext, button: ActionButton): TemplateResult {
  const isEnabled = (button.isEnabled ?? true) && !screen.debrief;
  return html`<button
    class=${button.isPrimary && isEnabled ? 'primary' : ''}
    data-action=${button.action.type}
    aria-disabled=${!isEnabled}
    aria-describedby=${button.describedBy ?? nothing}
    @click=${({ detail }: MouseEvent) => isEnabled && detail < 2 && act(button.action)}
  >${button.label} <span class="duration">(${words.duration(button.minutes)})</span></button>`;
}

/** A source that is not obtained yet. The arrow keys open its tab without spending time. */
export const offer = (context: PanelContext, words: { offer: string; obtain: string }, name: SourceName): TemplateResult =>
  html`<div class="offer">
    <p id="offer">${words.offer}</p>
    ${actionButton(context, { ...sources(context.screen)[name], label: words.obtain, isPrimary: true, describedBy: 'offer' })}
  </div>`;

export const nothingSelected = ({ words }: PanelContext): TemplateResult => html`<div class="offer"><p>${words.nothingSelected}</p></div>`;

/** The evidence is about one group. */
export const openGroup = ({ screen: { groups, selection } }: PanelContext): Group | undefined =>
  groups.find(({ key }) => selection?.groups.includes(key));

/** Steps through the selected messages. */
export function pager({ screen, words, open }: PanelContext, { position, messages, message }: Selection): TemplateResult {
  const step = (label: string, path: string, target: number) => {
    const isEnabled = target >= 0 && target < messages;
    return html`<button aria-label=${label} aria-disabled=${!isEnabled} @click=${() => isEnabled && open(target)}>${icon(path)}</button>`;
  };
  return html`<div class="pager">
    <p aria-live=${screen.progress?.is_running ? 'off' : 'polite'} aria-atomic="true">
      <b class="mono">${message.operation_id}</b> <span class="soft">${words.position(position + 1, messages)}</span>
    </p>
    ${step(words.previous, 'M15 5l-7 7 7 7', position - 1)}${step(words.next, 'M9 5l7 7-7 7', position + 1)}
  </div>`;
}

/** A block of evidence. It can scroll, so the keyboard can reach it. */
export const block = (label: string, content: unknown, kind = ''): TemplateResult =>
  html`<div class="block ${kind}" role="group" tabindex="0" aria-label=${label}>${content}</div>`;

export function rowTable(rows: Row[], status: (code: string) => unknown, { words: { columns } }: PanelContext): TemplateResult {
  const hasAmounts = rows.some((row) => row.amount);
  const line = (row: Row) =>
    html`<tr lang="en">
      <td>${row.operation_id}</td><td>${row.time}</td><td><b>${status(row.status)}</b></td>${hasAmounts ? html`<td>${row.amount}</td>` : nothing}
    </tr>`;
  const headers = [
    html`<dlq-term name="operationId">${columns.operation}</dlq-term>`,
    columns.time,
    columns.status,
    ...(hasAmounts ? [columns.amount] : []),
  ];
  return html`<table>
    <thead><tr>${headers.map((header) => html`<th scope="col">${header}</th>`)}</tr></thead>
    <tbody>${rows.map(line)}</tbody>
  </table>`;
}
