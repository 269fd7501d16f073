// Finds the answers that a change would extend to messages that the user has not seen. Answers that hold messages are kept.
import type { CopySet, JoinSummary, RuleView, TermEdit, TriageScreen } from '../../core/types/triage.ts';
import { hasRowPath } from './group-values.ts';

/** Whether a rule selects messages by their row in this file. */
const readsRows = ({ selector }: RuleView, join: JoinSummary) =>
  join.paths.some((path) => path in selector) || [selector[hasRowPath(join)]].flat().includes('yes');

const rulesOutEffect = ({ statements }: RuleView) => statements.some((pair) => ['effect,none', 'effect-known,yes'].includes(pair.join()));

/** "No side effect" was answered for a value of the outcome column, so it does not carry over to another column or file. */
function outcomeEdits(before: TriageScreen, after: TriageScreen): TermEdit[] {
  const outcomeOf = ({ name }: JoinSummary) => after.overview.joins.find((join) => join.name === name)?.outcome_path;
  const changed = before.overview.joins.filter((join) => outcomeOf(join) !== join.outcome_path);
  if (changed.length === 0) return [];
  const earlier = new Set(before.rules.filter(rulesOutEffect).map(({ selector }) => JSON.stringify(selector)));
  const isOutdated = (rule: RuleView) =>
    rulesOutEffect(rule) &&
    earlier.has(JSON.stringify(rule.selector)) &&
    changed.some((join) => readsRows(rule, join) && !rule.selector[outcomeOf(join) ?? '']);
  const edits: TermEdit[] = after.rules.filter(isOutdated).map(({ selector }) => ({ term: 'effect', value: '', selector }));
  // The term would still name a column that is gone, and the CLI refuses such a terms file.
  const term = 'outcome-column';
  if (after.terms[term] && after.terms[term] === before.terms[term])
    edits.push({ term, value: after.overview.joins.map((join) => join.outcome_path).join(), selector: null });
  return edits;
}

/** "Different operations" was answered for the sets that were listed. */
function copyEdits(before: TriageScreen, after: TriageScreen): TermEdit[] {
  const term = 'hold-copies';
  if (before.terms[term] !== 'no' || after.terms[term] !== 'no') return [];
  const key = ({ messages, count, redriven_as }: CopySet) => [messages.map(([number]) => number), count, redriven_as !== null].join();
  const listed = new Set(before.copies.map(key));
  const hasNewSet = after.copy_set_count > before.copy_set_count || after.copies.some((set) => !listed.has(key(set)));
  return hasNewSet ? [{ term, value: '', selector: null }] : [];
}

/** The edits that clear those answers. Both screens are of the same exports. */
export const outdatedAnswers = (before: TriageScreen, after: TriageScreen): TermEdit[] => [
  ...outcomeEdits(before, after),
  ...copyEdits(before, after),
];
