// The open message's log, or its transcript in the agent drills.
import { html, nothing, type TemplateResult } from 'lit';
import type { LogLine } from '../../../core/types/incident.ts';
import { block, logWords, nothingSelected, offer, type PanelContext, pager } from './parts.ts';

/** Keeps each `name=value` on one line. */
const withFields = (text: string): unknown[] =>
  text.split(/(\S+=\S+)/).map((part, index) => (index % 2 ? html`<span class="pair">${part}</span>` : part));

function logLine({ time, level, text }: LogLine): TemplateResult {
  const severity = level === 'INFO' ? nothing : html`<b>${level}</b> `;
  return html`<div class="line ${/^(->|<-)/.test(text) ? 'call' : ''}" data-level=${level} lang="en"><time class="soft">${time} </time>${severity}${withFields(text)}</div>`;
}

export function logsPanel(context: PanelContext): TemplateResult {
  const { has_logs, selection } = context.screen;
  const words = logWords(context);
  if (!has_logs) return offer(context, words, 'logs');
  if (!selection?.log) return nothingSelected(context);
  const tokens = Object.entries(context.words.tokens).filter(([token]) => selection.log?.some(({ text }) => text.includes(token)));
  return html`${pager(context, selection)}
    ${block(words.name, selection.log.map(logLine), 'log')}
    ${tokens.map(([token, meaning]) => html`<p class="legend token soft"><b class="mono" lang="en">${token}</b>: ${meaning}</p>`)}
    <p class="legend soft">${words.arrows}</p>
    <p class="legend soft">${words.sameStep}</p>`;
}
