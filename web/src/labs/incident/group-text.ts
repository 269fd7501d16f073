// A group in words: its name, the evidence obtained so far, and its decision.
import { html, nothing, type TemplateResult } from 'lit';
import type { Group } from '../../core/types/incident.ts';
import { cardTexts } from './card/words.en.ts';
import type { DrillContext } from './context.ts';
import { meaningOf } from './meaning.ts';
import { spotsOf } from './scene/trips.ts';

interface Column {
  field: keyof Group;
  /** The source of a group's value. */
  title(group: Group): string;
  value(group: Group): string;
}

const providerColumn = ({ screen, language, words: { table } }: DrillContext): Column => ({
  field: 'provider',
  title: ({ provider, is_looked_up }) => {
    const source = cardTexts[language][provider && !is_looked_up ? 'report' : 'lookup'];
    return screen.brief.can_resume ? `${source} ${cardTexts[language].lastWrite}` : source;
  },
  value: (group) => meaningOf(group.provider_text, language) || (group.provider ? table.noRow : table.notAsked),
});

/** The optional columns that at least one group has. */
function columns(context: DrillContext): Column[] {
  const { screen, language } = context;
  const { table } = context.words;
  const all: Column[] = [
    providerColumn(context),
    {
      field: 'database',
      title: () => cardTexts[language].database,
      value: (group) => meaningOf(group.database_text, language, screen.types[group.kind]),
    },
    { field: 'segment', title: () => screen.segment_field, value: (group) => group.segment ?? '' },
    { field: 'is_repeat', title: () => table.operation, value: (group) => (group.is_repeat ? table.repeated : table.firstSeen) },
  ];
  return all.filter(({ field }) => screen.groups.some((group) => group[field] !== null));
}

/** Says how many of a HELD group a final gate refused, and how many failed again. */
function held({ key, messages }: Group, { screen, words: { table } }: DrillContext): string {
  const spots = screen.refused.length > 0 ? spotsOf(screen) : undefined;
  const refused = screen.refused.filter((id) => spots?.get(id) === key).length;
  return refused === 0 ? table.failedAgain : refused === messages ? table.refused : table.partlyRefused(refused, messages - refused);
}

function decision(group: Group, context: DrillContext): string {
  const { table, hold } = context.words;
  const { has_failed_again, undecided, queued, on_hold, hold_reason } = group;
  if (has_failed_again) return held(group, context);
  const [reason] = on_hold > 0 && hold_reason ? hold.reasons[hold_reason] : [];
  const decided = [queued > 0 && table.queued(queued), reason && table.onHold(reason)].filter(Boolean);
  return decided.length > 0 ? [...decided, ...(undecided > 0 ? [table.undecided(undecided)] : [])].join(', ') : '';
}

export const typeText = (code: string, { words }: DrillContext): string => words.typeNames[code] ?? words.meanings[code] ?? code;

export const typeName = (kind: number, context: DrillContext): TemplateResult =>
  html`<b>${typeText(context.screen.types[kind] ?? '', context)}</b>`;

/** Short enough for a button. The error tells a group from its messages that failed again. */
export function nameGroups(groups: Group[], context: DrillContext): string {
  const [group] = groups;
  if (!group || groups.length > 1) return context.words.table.sameGroups(groups.length);
  return `${typeText(context.screen.types[group.kind] ?? '', context)} · ${group.error.split(':')[0]}`;
}

/** `isShort` leaves the type's code and the error's details to the evidence. */
export function groupSummary(group: Group, context: DrillContext, isShort = false): TemplateResult {
  const { screen, words } = context;
  const { kind, error, expires_in, expired } = group;
  const shown = columns(context);
  const fact = ({ title, value }: Column): TemplateResult =>
    html` · ${title(group)}: <b class="known">${value(group).replaceAll('_', ' ')}</b>`;
  const decided = decision(group, context);
  const ttl = [expires_in && words.table.expiresIn(expires_in), expired && words.table.expired(expired)].filter(Boolean).join(', ');
  return html`<span class="summary">
    ${typeName(kind, context)} ${isShort ? nothing : html`<code lang="en">${screen.types[kind]}</code>`}
    <small>
      <span lang="en">${isShort ? error.split(':')[0] : error}</span>${shown.map(fact)}${decided ? html` · <b class="decision">${decided}</b>` : nothing}${ttl ? html` · <b class="urgent">${ttl}</b>` : nothing}
    </small>
  </span>`;
}

const describeFact = ({ title, value }: Column, group: Group): string => `${title(group)}: ${value(group)}`;

/** A group, for where its lane is out of sight. */
export function describeGroup(group: Group, context: DrillContext, omitted?: keyof Group): string {
  const evidence = columns(context).flatMap((column) => (column.field === omitted ? [] : describeFact(column, group)));
  return [meaningOf(context.screen.types[group.kind] ?? '', context.language), group.error, ...evidence].join(' · ');
}

/** What the provider has said of a group, even if nobody has asked it. */
export const providerAnswer = (group: Group, context: DrillContext): string => describeFact(providerColumn(context), group);
