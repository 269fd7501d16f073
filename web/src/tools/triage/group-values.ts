// Puts the values of a group, or of one message, into words.
import type { GroupValue, JoinSummary, MessageGroup, TriageScreen } from '../../core/types/triage.ts';
import type { BenchText } from './words.en.ts';

export interface Part {
  text: string;
  /** It is what an evidence file says about how the operation ended. */
  isOutcome: boolean;
}

/** The path whose value is `yes` if the evidence file has a row for a message, and otherwise `no`. */
export const hasRowPath = ({ name }: JoinSummary): string => `has_row.${name}`;

/** No part for an empty value, unless it is an outcome. */
export function describeValue(groupValue: GroupValue, { overview }: TriageScreen, { groups }: BenchText): Part[] {
  const { path, value, no_row_in, is_conflict, is_outcome: isOutcome } = groupValue;
  const listing = overview.joins.find((join) => hasRowPath(join) === path);
  if (listing) return [{ text: groups[value === 'no' ? 'noRow' : 'hasRow'](listing.file), isOutcome }];
  if (no_row_in) return [{ text: groups.noRow(no_row_in), isOutcome: false }];
  if (is_conflict) return [{ text: groups.conflict(path), isOutcome }];
  if (value === null) return isOutcome ? [{ text: groups.empty(path), isOutcome }] : [];
  const needsNoPath = /(^|\.)error(_pattern|_class)?$/.test(path) || (!isOutcome && /(^|\.)(type|schema)$/.test(path));
  return [{ text: needsNoPath ? value : `${path}: ${value}`, isOutcome }];
}

/** The group's title, then its other values. */
export function describeGroup({ values, selector }: MessageGroup, screen: TriageScreen, words: BenchText): Part[] {
  const typeFirst = [...values].sort((a, b) => Number(b.path === 'type') - Number(a.path === 'type'));
  const parts = typeFirst.flatMap((value) => describeValue(value, screen, words));
  if (parts.length === 0) return [{ text: selector && values.length === 0 ? words.groups.all : words.groups.other, isOutcome: false }];
  const texts = new Set(parts.map(({ text }) => text));
  return [...texts].map((text) => ({ text, isOutcome: parts.some((part) => part.text === text && part.isOutcome) }));
}
