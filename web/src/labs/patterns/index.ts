// What other labs may use of the messaging patterns.
import type { patternsTexts } from './words.en.ts';

export { patternOf, startOf } from './links.ts';

export type PatternsTexts = typeof patternsTexts;

/** Defines `<dlq-lab-patterns>`, loads its core, and returns its text. */
export async function loadPatternsElement(): Promise<PatternsTexts> {
  const element = await import('./patterns-element.ts');
  await element.loadCore();
  return element.patternsTexts;
}

/** Defines `<dlq-handler-listing>`. */
export const loadHandlerListing = (): Promise<unknown> => import('./handler-listing/handler-listing.ts');
