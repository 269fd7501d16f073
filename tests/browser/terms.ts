// What the stories, questions, verdicts and endings of a screen must do with their English words and their marked terms.
import type { Locator, Page } from '@playwright/test';
import { words as glossary } from '../../web/src/ui/glossary/words.en.ts';
import { expect } from './lab.ts';

const SENTENCES = `dlq-panel .messages, .brief > p, .brief li, .verdict, .drill-takeaway, main.ending, .setup, .task, .lesson p,
  .review :is(.story, h3, .explained)`;

/** The words that a computer science student knows. */
const KNOWN = `account argument billing body checklist claim connection crash dashboard debug editor error final insert job lock
  refused replay request response restart resume retry scheduler service stream tick timer timestamp video`;

/** Such as r1, /charges, read_committed, refundId, SQS, worker B, a company or the name of a drill’s queue. */
const IDENTIFIER = /[\d_./]|.[A-Z]|^[A-Z]$|^(Stripe|orders|agent-runs)$/;

const wordsOf = (text: string): string[] =>
  (text.match(/\/?[a-z](?:[\w./-]*\w)?/gi) ?? []).flatMap((word) => (IDENTIFIER.test(word) ? [] : word.toLowerCase().split('-')));

const explained = new Set(wordsOf([KNOWN, ...Object.values(glossary).map(({ name }) => name)].join(' ').toLowerCase()));

export const markedTerms = (place: Pick<Locator, 'locator'>): Locator =>
  place.locator('dlq-term[role=doc-glossref]').locator('visible=true');

/** The English words of a Thai screen that are neither a term, an identifier nor known. */
export async function unexplainedWords(page: Page): Promise<string[]> {
  const parts = page.locator(SENTENCES).locator('visible=true');
  const marked = wordsOf((await parts.locator('code, dlq-term').allInnerTexts()).join(' '));
  const words = wordsOf((await parts.allInnerTexts()).join(' ').replaceAll('\u2060', ''));
  return words.filter((word) => !marked.includes(word) && !explained.has(word));
}

/** Runs in the page: where every element is, but for a definition. */
function places(): string {
  const within = (root: Document | ShadowRoot): Element[] =>
    [...root.querySelectorAll(':not(.definition, .definition *)')].flatMap((it) => [it, ...(it.shadowRoot ? within(it.shadowRoot) : [])]);
  return JSON.stringify(within(document).map((it) => it.getBoundingClientRect()));
}

/** The term's definition opens inside the window, moves nothing, and leaves with Escape. */
export async function expectOpensInPlace(page: Page, term: Locator): Promise<void> {
  await term.scrollIntoViewIfNeeded();
  const before = await page.evaluate(places);
  await term.click();
  await expect(page.locator('.definition')).toBeInViewport({ ratio: 1 });
  expect((await page.evaluate(places)) === before, 'nothing moved').toBe(true);
  await page.keyboard.press('Escape');
  await expect(page.locator('.definition')).toHaveCount(0);
}

/** No mark is shown as text, and no term is underlined twice. */
export async function expectMarkedOnce(page: Page): Promise<void> {
  await expect(page.getByText(/\[\w*#\w+:/)).toHaveCount(0);
  const repeated = (terms: Element[]) => terms.map((it) => it.getAttribute('name')).filter((name, at, all) => all.indexOf(name) < at);
  await expect.poll(() => markedTerms(page).evaluateAll(repeated)).toEqual([]);
}
