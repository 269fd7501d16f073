// The Teach page. The small single file has no gradebook, so it only verifies codes, and leaves out the other cards.
import { html, nothing, type TemplateResult } from 'lit';
import { form } from '../core/form.ts';
import type { Row } from '../core/types/exercises.ts';
import type { DrillId } from '../core/types/incident.ts';
import { verificationForm } from '../ui/teacher.ts';
import { levelsTexts } from '../ui/text/levels.ts';
import { codeTitles } from './code-titles.ts';
import type { SiteContext } from './context.ts';
import type { Screen } from './screen.ts';
import { overviewTexts } from './text/overview.ts';

export interface TeachState {
  codes: string;
  rows?: Row[] | undefined;
  drill: DrillId;
  /** The digits of the class's variant; empty gives each student their own. */
  variant: string;
  offersEarlierDrills: boolean;
  /** What is shown in place of the cards. */
  view?: 'embed' | 'differences' | undefined;
  hasOpenedGallery?: boolean;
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

let page: typeof import('./teach/page.ts') | undefined;

export async function loadTeachCards(site: SiteContext): Promise<void> {
  if (hasGradebook(site)) page = await import('./teach/page.ts');
}

/** A single file has no files beside it to embed. */
export const teachViewAt = (fragment: string): TeachState['view'] =>
  !form && (fragment === 'embed' || fragment === 'differences') ? fragment : undefined;

export const teachPage = (site: SiteContext, state: TeachState, actions: TeachActions): unknown =>
  hasGradebook(site) ? (page?.teachCards(site, state, actions) ?? nothing) : verification(site, state, actions);

/** The cards are only hidden behind a view, so that a pasted class list is still there afterwards. */
export function withTeachViews({ layout, content }: Screen, site: SiteContext, state: TeachState): Screen {
  const view = page && state.view;
  return {
    layout: view === 'embed' ? `${layout} gallery` : layout,
    content: html`<div class="teach-cards" ?hidden=${view !== undefined}>${content}</div>${page?.teachViews(site, state)}`,
  };
}
