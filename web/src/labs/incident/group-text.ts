// A group in words: the evidence columns obtained so far, its decision, and its name.
import type { Group } from '../../core/types/incident.ts';
import type { DrillContext } from './context.ts';
import { textWithMeanings } from './meaning.ts';
import type { IncidentWords } from './words.en.ts';

export interface Column {
  title: string;
  value(group: Group): string;
}

/** The optional columns that at least one group has. */
export function columns({ screen, words: { table } }: DrillContext): Column[] {
  const all: [keyof Group, Column][] = [
    [
      'provider',
      {
        title: screen.brief.can_resume ? table.lastWrite : table.provider,
        value: (group) => group.provider_text || (group.provider ? table.noRow : table.notAsked),
      },
    ],
    ['database', { title: table.database, value: (group) => group.database_text }],
    ['segment', { title: screen.segment_field, value: (group) => group.segment ?? '' }],
    ['is_repeat', { title: table.operation, value: (group) => (group.is_repeat ? table.repeated : table.firstSeen) }],
  ];
  return all.filter(([field]) => screen.groups.some((group) => group[field] !== null)).map(([, column]) => column);
}

export function decision({ has_failed_again, undecided, queued, on_hold, hold_reason }: Group, { table, hold }: IncidentWords): string {
  if (has_failed_again) return table.readOnly;
  const [reason] = on_hold > 0 && hold_reason ? hold.reasons[hold_reason] : [];
  const decided = [queued > 0 && table.redriving, reason && table.onHold(reason)];
  if (!decided.some(Boolean)) return table.noneYet;
  return [...decided, undecided > 0 && table.undecided(undecided)].filter(Boolean).join(', ');
}

export const timeToLive = ({ expires_in, expired }: Group, { table }: IncidentWords): string =>
  [expires_in && table.expiresIn(expires_in), expired && table.expired(expired)].filter(Boolean).join(', ');

/** A group, for where its row is out of sight. */
export function describeGroup(group: Group, context: DrillContext): string {
  const named = (code = '') => textWithMeanings([code], context.language);
  const evidence = columns(context).map(({ title, value }) => `${title}: ${named(value(group))}`);
  return [named(context.screen.types[group.kind]), group.error, ...evidence].join(' · ');
}
