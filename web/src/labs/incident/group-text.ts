// A group in words: its name, the evidence obtained so far, and its decision.
import { html, nothing, type TemplateResult } from 'lit';
import type { Group } from '../../core/types/incident.ts';
import type { DrillContext } from './context.ts';
import { textWithMeanings } from './meaning.ts';
import { spotsOf } from './scene/trips.ts';

interface Column {
  title: string;
  value(group: Group): string;
}

/** The optional columns that at least one group has. */
function columns({ screen, words: { table } }: DrillContext): Column[] {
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

/** Says how many of a HELD group a final gate refused, and how many failed again. */
function held({ key, messages }: Group, { screen, words: { table } }: DrillContext): string {
  const spots = screen.refused?.length ? spotsOf(screen) : undefined;
  const refused = screen.refused?.filter((id) => spots?.get(id) === key).length ?? 0;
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

function typeText(kind: number, { screen, words }: DrillContext): string {
  const code = screen.types[kind] ?? '';
  return words.typeNames[code] ?? words.meanings[code] ?? code;
}

export const typeName = (kind: number, context: DrillContext): TemplateResult => html`<b>${typeText(kind, context)}</b>`;

/** Short enough for a button. The error tells a group from its messages that failed again. */
export function nameGroups(groups: Group[], context: DrillContext): string {
  const [group] = groups;
  if (!group || groups.length > 1) return context.words.table.sameGroups(groups.length);
  return `${typeText(group.kind, context)} · ${group.error.split(':')[0]}`;
}

/** `isShort` leaves the type's code and the error's details to the evidence. */
export function groupSummary(group: Group, context: DrillContext, isShort = false): TemplateResult {
  const { screen, words } = context;
  const { kind, error, expires_in, expired } = group;
  const shown = columns(context);
  const fact = ({ title, value }: Column): TemplateResult => {
    const known = value(group);
    // The provider's answers say whose they are.
    return html` · <span class=${[words.table.provider, words.table.lastWrite].includes(title) ? 'unseen' : ''}>${title}: </span><b class="known">${words.meanings[known] ?? known.replaceAll('_', ' ')}</b>`;
  };
  const decided = decision(group, context);
  const ttl = [expires_in && words.table.expiresIn(expires_in), expired && words.table.expired(expired)].filter(Boolean).join(', ');
  return html`<span class="summary">
    ${typeName(kind, context)} ${isShort ? nothing : html`<code lang="en">${screen.types[kind]}</code>`}
    <small>
      <span lang="en">${isShort ? error.split(':')[0] : error}</span>${shown.map(fact)}${decided ? html` · <b class="decision">${decided}</b>` : nothing}${ttl ? html` · <b class="urgent">${ttl}</b>` : nothing}
    </small>
  </span>`;
}

/** A group, for where its lane is out of sight. */
export function describeGroup(group: Group, context: DrillContext): string {
  const named = (code = '') => textWithMeanings([code], context.language);
  const evidence = columns(context).map(({ title, value }) => `${title}: ${named(value(group))}`);
  return [named(context.screen.types[group.kind]), group.error, ...evidence].join(' · ');
}
