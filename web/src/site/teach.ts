// The Teach page. The small single file has no gradebook, so it only verifies codes, and leaves out the other cards.
import { html, nothing } from 'lit';
import { form } from '../core/form.ts';
import type { DrillId } from '../core/types/incident.ts';
import type { SiteContext } from './context.ts';
import type { Screen } from './screen.ts';
import { type Verification, verificationCard } from './verification.ts';

export interface TeachState {
  verification: Verification;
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

/** The gradebook is in the class poll's wasm module. */
const hasGradebook = ({ labs }: SiteContext): boolean => labs.includes('class');

let page: typeof import('./teach/page.ts') | undefined;

export async function loadTeachCards(site: SiteContext): Promise<void> {
  if (hasGradebook(site)) page = await import('./teach/page.ts');
}

/** A single file has no files beside it to embed. */
export const teachViewAt = (fragment: string): TeachState['view'] =>
  !form && (fragment === 'embed' || fragment === 'differences') ? fragment : undefined;

export function teachPage(site: SiteContext, state: TeachState, actions: TeachActions): unknown {
  if (hasGradebook(site)) return page?.teachCards(site, state, actions) ?? nothing;
  return verificationCard(site, state.verification, { change: (verification) => actions.update({ verification }), verify: actions.verify });
}

/** The cards are only hidden behind a view, so that a pasted class list is still there afterwards. */
export function withTeachViews({ layout, content }: Screen, site: SiteContext, state: TeachState): Screen {
  const view = page && state.view;
  return {
    layout: view === 'embed' ? `${layout} gallery` : layout,
    content: html`<div class="teach-cards" ?hidden=${view !== undefined}>${content}</div>${page?.teachViews(site, state)}`,
  };
}
