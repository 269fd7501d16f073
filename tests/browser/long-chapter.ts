// A host's chapter with text between its labs, as an author pastes it from the gallery.
import { readdirSync } from 'node:fs';
import { type Embed, embedSnippet } from '../../web/src/ui/embed/snippet.ts';
import { type Answer, built, page as hostPage, siteFolder } from './elsewhere.ts';

export type ChapterLab = Pick<Embed, 'lab' | 'level' | 'start'>;

/** Each needs a file of its own, except the two inline labs. */
export const TEN_LABS: ChapterLab[] = [
  { lab: 'flow' },
  { lab: 'lifecycle' },
  { lab: 'incident-v2', level: 'missing-row' },
  { lab: 'timers' },
  { lab: 'code', level: 'ack-order' },
  { lab: 'levels', level: 'first-contact' },
  { lab: 'delivery', start: 'outbox' },
  { lab: 'clocks' },
  { lab: 'workflow' },
  { lab: 'cases' },
];

const SENTENCE = 'A message that has used up its retries waits in the dead-letter queue. ';

export const snippetOf = (lab: ChapterLab): string =>
  embedSnippet('documentation', { ...lab, title: lab.lab, language: 'en', isCompact: true, selfStudy: true }, '/');

/** The heading before the lab at `index` is `#part-INDEX`, and the paragraph after it `#after-INDEX`. */
export const section = (lab: ChapterLab, index: number): string =>
  `<h2 id="part-${index}">Part ${index}</h2><p>${SENTENCE.repeat(3)}</p>${snippetOf(lab)}<p id="after-${index}">${SENTENCE.repeat(8)}</p>`;

export const chapterPage = (main: string): Answer =>
  hostPage(`<script type="module" src="/dlq-lab.js"></script><main style="max-width: 700px">${main}</main>`);

/** The element's script and the labs' files, by their paths. */
export function labFiles(): Record<string, Answer> {
  const files = ['dlq-lab.js', ...readdirSync(`${siteFolder}/labs`).map((name) => `labs/${name}`)];
  return Object.fromEntries(files.map((file) => [`/${file}`, built(file)]));
}
