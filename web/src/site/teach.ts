// The Teach page. The small single file has no gradebook, so it only verifies codes, and leaves out the other cards.
import { html, nothing, type TemplateResult } from 'lit';
import type { DrillId } from '../core/types/drill.ts';
import type { Row } from '../core/types/levels.ts';
import { verificationForm } from '../ui/teacher.ts';
import { levelsTexts } from '../ui/text/levels.ts';
import { codeTitles } from './code-titles.ts';
import type { SiteContext } from './context.ts';
import { overviewTexts } from './text/overview.ts';

export interface TeachState {
  codes: string;
  rows?: Row[] | undefined;
  drill: DrillId;
  /** The digits of the class's variant; empty gives each student their own. */
  variant: string;
  offersEarlierDrills: boolean;
}

export interface TeachActions {
  update(change: Partial<TeachState>): void;
  verify(): void;
}

function verification(site: SiteContext, { codes, rows }: TeachState, { update, verify }: TeachActions): TemplateResult {
  const { language } = site;
  const actions = { type: (codes: string) => update({ codes, rows: undefined }), check: verify };
  return html`<section class="site-card" id="codes">
    <h2>${overviewTexts[language].verify}</h2>
    ${verificationForm(codes, rows, actions, codeTitles(site), levelsTexts[language])}
  </section>`;
}

/** The gradebook is in the class poll's wasm module. */
const hasGradebook = ({ labs }: SiteContext): boolean => labs.includes('class');

let cards: ((site: SiteContext, state: TeachState, actions: TeachActions) => TemplateResult) | undefined;

export async function loadTeachCards(site: SiteContext): Promise<void> {
  if (hasGradebook(site)) cards = (await import('./teach/page.ts')).teachCards;
}

export const teachPage = (site: SiteContext, state: TeachState, actions: TeachActions): unknown =>
  hasGradebook(site) ? (cards?.(site, state, actions) ?? nothing) : verification(site, state, actions);
