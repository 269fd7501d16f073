// Links of the messaging patterns, as far as a page needs them before the core has loaded.
import { type PatternName, patternNames } from '../../core/types/patterns.ts';

/** The link to a design before any step. A pattern's name alone is its default design. */
export const startOf = (design: string): string => `1.patterns....${design}`;

export const isPatternLink = (link: string): boolean => /^\d+\.patterns\./.test(link);

/** Undefined for another lab's link. */
export const patternOf = (link: string): PatternName | undefined =>
  isPatternLink(link) ? (patternNames.find((name) => link.includes(`.${name}`)) ?? 'outbox') : undefined;
