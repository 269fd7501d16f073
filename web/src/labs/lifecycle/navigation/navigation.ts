// The ways to another case or mode, for a layout to place.
import { html, type TemplateResult } from 'lit';
import type { RunContext } from '../context.ts';
import { AGENT, FREE_PLAY } from './menu.ts';

export interface Navigation {
  /** The open case or mode, without its number. */
  title: string | undefined;
  /** "Case 2 of 6"; undefined outside those six. */
  caseNumber: string | undefined;
  caseName: string | undefined;
  picker: unknown;
  modes: TemplateResult;
}

/** The two modes that are not open. `lastCase` is the anchor of the case that was open last. */
export function modeButtons({ run: { options }, words }: RunContext, lastCase: string, open: (id: string) => void): TemplateResult {
  const { title, cases, agent, free } = words.modes;
  const current = options.isFreePlay ? FREE_PLAY : options.isAgent ? AGENT : lastCase;
  const all = Object.entries({ [lastCase]: cases, [FREE_PLAY]: free, [AGENT]: agent }).filter(([id]) => id !== current);
  return html`<div class="modes" role="group" aria-label=${title}>${all.map(([id, label]) => html`<button @click=${() => open(id)}>${label}</button>`)}</div>`;
}
