// The production checklist: the learner's stored answers, a lab to review for each item, and the Markdown export.
//
// The answers are stored as a query string, without a version.
import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { storageKeys } from '../core/storage.ts';
import type { Scene } from '../core/types/flow.ts';
import { type Copied, copy } from '../ui/clipboard.ts';
import { download } from '../ui/download.ts';
import { glossaryTexts, type Term } from '../ui/glossary/words.en.ts';
import { keptTexts } from '../ui/kept-texts.ts';
import { unsavedNotice } from '../ui/saving/notice.ts';
import { saveFields } from '../ui/saving/save-work.ts';
import { withoutJoiners } from '../ui/text/joiners.ts';
import { texts } from '../ui/text/language.ts';
import type { SiteContext } from './context.ts';
import { termHref } from './glossary.ts';
import { namesIn } from './lab-names.ts';
import { courseTexts } from './text/course.ts';

const STORAGE_KEY = storageKeys.checklist;

/** Also the field's name in storage. */
type Row = keyof typeof courseTexts.en.checklist.rows;

const topics: Record<Row, Term | 'crontab'> = {
  choice: 'log',
  idempotent: 'idempotent',
  outbox: 'outbox',
  exactlyOnce: 'exactlyOnce',
  upsert: 'versionGuard',
  rebalance: 'rebalance',
  dead: 'redrive',
  retry: 'backoff',
  lag: 'lag',
  partitions: 'hot',
  age: 'ttl',
  periodic: 'leader',
  alignment: 'crontab',
  timestamps: 'lww',
};

/** Rows that a flow scenario shows better than their term's own lab state does. */
const scenarios: Partial<Record<Row, Scene>> = { choice: 'second-reader', age: 'useful-age' };

/** The row that starts each group. */
const groupStarts = ['choice', 'dead', 'periodic'] as const;

interface Item {
  row: Row;
  answer: string;
  topic: string;
  href: string | undefined;
}

function itemsOf(site: SiteContext): Item[] {
  const answers = keptTexts(STORAGE_KEY);
  const review = (topic: Term | 'crontab') =>
    topic === 'crontab'
      ? { topic: namesIn(site.language)[topic], href: site.labs.includes(topic) ? site.href(topic) : undefined }
      : { topic: glossaryTexts.en[topic].name, href: termHref(site, topic) };
  return (Object.keys(topics) as Row[]).map((row) => {
    const { topic, href } = review(topics[row]);
    const scenario = site.labs.includes('flow') ? scenarios[row] : undefined;
    return { row, answer: answers.get(row) ?? '', topic, href: scenario ? `${site.href('flow')}#${scenario}` : href };
  });
}

/** An answer stays on one line, and cannot become HTML or a link. */
const plain = (answer: string): string =>
  answer
    .replace(/\s+/g, ' ')
    .replace(/[\\`*_<[\]]/g, '\\$&')
    .trim();

function markdown(site: SiteContext): string {
  const words = courseTexts[site.language].checklist;
  const lines = itemsOf(site).flatMap(({ row, answer, topic, href }) => [
    // An answer can be "not yet", so the design review checks the box.
    `- [ ] ${withoutJoiners(words.rows[row])}`,
    `  - ${words.answer}: ${plain(answer)}`,
    ...(href ? [`  - [${words.review}: ${withoutJoiners(topic)}](${new URL(href, location.href)})`] : []),
  ]);
  return [`# ${words.title}`, '', ...lines, ''].join('\n');
}

let copied: Copied;

export function checklist(site: SiteContext, redraw: () => void): TemplateResult {
  const words = courseTexts[site.language].checklist;
  const items = itemsOf(site);
  const save = (row: Row) => (event: Event) => {
    saveFields(undefined, STORAGE_KEY, { [row]: [(event.target as HTMLInputElement).value] }, { isDraft: true });
    copied = undefined;
    redraw();
  };
  const copyAll = async () => {
    copied = await copy(markdown(site));
    redraw();
  };
  const item = ({ row, answer, topic, href }: Item) => html`<li class=${answer.trim() ? 'answered' : ''}>
    <label for="answer-${row}">${words.rows[row]}</label>
    <div>
      <input id="answer-${row}" type="text" autocomplete="off" dir="auto" placeholder=${`${words.example} ${words.examples[row]}`} .value=${live(answer)} @input=${save(row)} />
      ${href ? html`<a href=${href}>${words.review}: ${topic}</a>` : nothing}
    </div>
  </li>`;
  const starts = groupStarts.map((start) => items.findIndex(({ row }) => row === start));
  const group = (name: (typeof groupStarts)[number], index: number) => html`<section>
    <h2>${words.groups[name]}</h2>
    <ul class="checklist">${items.slice(starts[index], starts[index + 1]).map(item)}</ul>
  </section>`;
  return html`${groupStarts.map(group)}
    ${unsavedNotice(texts[site.language])}
    <div class="summary">
      <button @click=${() => download('production-checklist.md', 'text/markdown', markdown(site))}>${words.download}</button>
      <button @click=${copyAll}>${words.copy}</button>
      <span role="status">${copied ? words[copied] : words.answered(items.filter(({ answer }) => answer.trim()).length, items.length)}</span>
    </div>`;
}
