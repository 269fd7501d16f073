// The gallery's list: its entries by chapter, or those that a query finds.
import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { outline } from '../../../../build/outline.ts';
import { type Language, languages } from '../../../ui/text/language.ts';
import { navigationTexts } from '../../text/navigation.ts';
import type { Entry, Group } from './entries.ts';
import { search } from './search.ts';
import { galleryTexts, type TopicText } from './words.en.ts';

interface ListView {
  groups: Group[];
  chosen: Entry;
  query: string;
  language: Language;
  choose(entry: Entry): void;
}

const isWholeLab = ({ embed }: Entry): boolean => !embed.isCompact;

/** Without a line of its own, the line says which lab the entry is a part of. */
function describe(entry: Entry, language: Language): TopicText {
  const { topics, wholeLab } = galleryTexts[language];
  const lab = outline[language][entry.embed.lab];
  const topic = (topics as Record<string, TopicText>)[entry.id];
  return topic ?? (isWholeLab(entry) ? { line: wholeLab, terms: lab?.description ?? '' } : { line: lab?.name ?? '', terms: '' });
}

const textOf = (entry: Entry): string => languages.flatMap((it) => [entry.title(it), ...Object.values(describe(entry, it))]).join('\n');

export function entryList({ groups, chosen, query, language, choose }: ListView): TemplateResult {
  const words = galleryTexts[language];
  const { items, isExact } = search(
    groups.flatMap(({ entries }) => entries),
    textOf,
    query,
  );
  const item = (entry: Entry) =>
    html`<li><button data-entry=${entry.id} aria-current=${entry.id === chosen.id} @click=${() => choose(entry)}>
      ${entry.title(language)} <small>${describe(entry, language).line}</small>
    </button></li>`;
  const group = ({ id, entries }: Group, index: number) => {
    const shown = entries.filter((entry) => items.includes(entry));
    const title = id === 'rest' ? words.rest : navigationTexts[language].parts[id].title;
    // Without a query, the reader's own choice of folds stays.
    return html`<details ?hidden=${shown.length === 0} .open=${query ? live(true) : index === 0}>
      <summary>${title}</summary><ul>${shown.map(item)}</ul>
    </details>`;
  };
  const status = items.length === 0 ? words.notFound : isExact ? words.found(items.length) : words.closest;
  return html`<p class="note" role="status">${query ? status : nothing}</p>${groups.map(group)}`;
}
