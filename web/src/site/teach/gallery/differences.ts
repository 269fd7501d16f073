// The page that says where the labs differ from the source chapters. In English it is the manual's page.
import { html, nothing, type TemplateResult } from 'lit';
import en from '../../../../../docs/reference/differences.md?raw';
import { withCode } from '../../../labs/code/texts.ts';
import type { Language } from '../../../ui/text/language.ts';
import th from '../../text/differences.th.md?raw';
import { galleryTexts } from './words.en.ts';

/** The page has only headings, paragraphs, lists and inline code. */
function block(markdown: string): TemplateResult {
  const [, level, heading] = /^(#+) (.*)/.exec(markdown) ?? [];
  if (heading) return level === '#' ? html`<h1 tabindex="-1">${heading}</h1>` : html`<h2>${heading}</h2>`;
  const [paragraph = '', ...items] = markdown.split(/^- /m);
  return items.length > 0 ? html`<ul>${items.map((item) => html`<li>${withCode(item)}</li>`)}</ul>` : html`<p>${withCode(paragraph)}</p>`;
}

const blocksOf = (language: Language): string[] => ({ en, th })[language].trim().split(/(?:\r?\n){2,}/);

/** By an entry's ID, the English headings of the sections on a lab that rejects its chapter's advice or code. */
const CONTRADICTIONS: Record<string, string[]> = {
  'code:idempotency-key': ["The broker's message ID as a key", "The handler's database"],
  'code:inbox': ["The handler's database"],
  'code:inbox-sql': ['The connection after a transaction'],
  'crash-levels:unstable-key': ["The broker's message ID as a key"],
  'delivery:two-workers': ['Setting a value'],
  'delivery:upsert': ['Setting a value'],
  'flow:poison': ['Where a poison message is retried'],
  'flow-levels:poison-in-the-way': ['Where a poison message is retried'],
  'flow:retry-storm': ['Backoff and jitter'],
  'flow:run-book': ["The DLQ's alert"],
  'flow:useful-age': ['Money that expires'],
  'timers:lease': ['The timer query'],
  'clocks:skew': ['A database sequence'],
  'incident-v2:payments-v2': ['Redriving when the side effect is unknown'],
  'incident-v2:expired-keys': ['Redriving when the side effect is unknown'],
};

function section(englishHeading: string, language: Language): unknown {
  const index = blocksOf('en').indexOf(`## ${englishHeading}`);
  if (index < 0) return nothing;
  const [heading = '', text = ''] = blocksOf(language).slice(index);
  const summary = galleryTexts[language].differs(heading.replace('## ', ''));
  return html`<details class="gallery-difference"><summary>${summary}</summary>${block(text)}</details>`;
}

/** An author should know these before they put the lab beside that text. */
export const differenceNotes = (entry: string, language: Language): unknown[] =>
  CONTRADICTIONS[entry]?.map((heading) => section(heading, language)) ?? [];

export const differencesPage = (language: Language): TemplateResult =>
  html`<article class="differences">
    ${blocksOf(language).map(block)}
    <a class="text-link" href="#embed">${galleryTexts[language].back}</a>
  </article>`;
