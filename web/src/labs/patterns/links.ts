// Links of the messaging patterns, as far as a page needs them before the core has loaded.
import { type PatternName, patternNames } from '../../core/types/patterns.ts';

/** The link to a design before any step. A pattern's name alone is its default design. */
export const startOf = (design: string): string => `1.patterns....${design}`;

/** The rebalance opens with a batch that is processed, but not committed. */
export const BEFORE_REBALANCE = '1.patterns.s4...rebalance_after-batch_plain-handler';

export const FIXED_REBALANCE = '1.patterns.s4~r~s10...rebalance_after-batch_idempotent-handler';

export const isPatternLink = (link: string): boolean => /^\d+\.patterns\./.test(link);

/** Undefined for another lab's link. */
export const patternOf = (link: string): PatternName | undefined =>
  isPatternLink(link) ? (patternNames.find((name) => link.includes(`.${name}`)) ?? 'outbox') : undefined;
