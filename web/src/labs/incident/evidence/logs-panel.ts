// The open message's log, or its transcript in the agent drills.
import { html, nothing, type TemplateResult } from 'lit';
import type { LogLine, Selection } from '../../../core/types/incident.ts';
import type { ConsoleContext } from '../console/context.ts';
import { hasTranscripts } from '../context.ts';
import { block, pager } from './parts.ts';
import { evidenceTexts } from './words.en.ts';

/** Keeps each `name=value` on one line. */
const withFields = (text: string): unknown[] =>
  text.split(/(\S+=\S+)/).map((part, index) => (index % 2 ? html`<span class="pair">${part}</span>` : part));

function logLine({ time, level, text }: LogLine): TemplateResult {
  const severity = level === 'INFO' ? nothing : html`<b>${level}</b> `;
  return html`<div class="line ${/^(->|<-)/.test(text) ? 'call' : ''}" data-level=${level} lang="en"><time class="soft">${time} </time>${severity}${withFields(text)}</div>`;
}

export function logsPanel(selection: Selection, context: ConsoleContext): TemplateResult {
  const words = evidenceTexts[context.language];
  const log = selection.log ?? [];
  const tokens = Object.entries(words.tokens).filter(([token]) => log.some(({ text }) => text.includes(token)));
  return html`${pager(selection, context)}
    ${block(hasTranscripts(context.screen) ? words.transcript : words.titles.log, log.map(logLine), 'log')}
    ${tokens.map(([token, meaning]) => html`<p class="token soft"><b class="mono" lang="en">${token}</b>: ${meaning}</p>`)}
    <p class="soft">${words.sameStep}</p>`;
}
