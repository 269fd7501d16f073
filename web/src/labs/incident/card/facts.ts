// The lines of a card that are about a group's key, its status in our database, its deadline and a failed lookup.
import { html, nothing } from 'lit';
import type { Clue, Group, GroupCard } from '../../../core/types/incident.ts';
import { type DrillContext, keyHours } from '../context.ts';
import { evidenceTexts } from '../evidence/words.en.ts';
import { meaningOf } from '../meaning.ts';
import { fact } from './card.ts';
import { cardTexts } from './words.en.ts';

export function keyFact({ attempt }: GroupCard, { screen, language }: DrillContext, clue?: Clue): unknown {
  const hours = keyHours(screen);
  if (!hours || !attempt?.calls) return nothing;
  const words = cardTexts[language];
  const { has_key, age } = attempt.calls;
  const content = has_key
    ? html`<b>${words.keySent(evidenceTexts[language].duration(age))}</b> ${words.keyKept(hours)}`
    : html`<b>${words.noKey}</b>`;
  return fact('key', words.key, content, clue === 'key_kept' || clue === 'key_expired');
}

export function databaseFact(group: Group | undefined, card: GroupCard, { language }: DrillContext, title: unknown, clue?: Clue): unknown {
  if (!group?.database) return nothing;
  const status = meaningOf(group.database_text, language, card.message_type);
  return fact('database', title, html`<b>${status.replaceAll('_', ' ')}</b>`, clue === 'unwanted');
}

export function deadlineFact(group: Group | undefined, { words, language }: DrillContext, clue?: Clue): unknown {
  const { expires_in, expired } = group ?? {};
  const line = (text: string): unknown =>
    fact('deadline', cardTexts[language].deadline, html`<b class="problem">${text}</b>`, clue === 'deadline');
  if (expired) return line(words.table.expired(expired));
  return expires_in ? line(words.table.expiresIn(expires_in)) : nothing;
}

export function failedLookupFact({ screen, language }: DrillContext): unknown {
  const words = cardTexts[language];
  return screen.provider.has_lookup_failed ? fact('lookup', words.lookup, html`<b class="problem">${words.lookupFailed}</b>`) : nothing;
}
