// Turns the lesson's Markdown into its steps and folds. docs/reference/extending.md describes the Markdown.
import { Marked, type Token, type Tokens } from 'marked';
import { pageFile } from '../src/core/manifest.ts';
import { type Addresses, names } from '../src/site/registry.ts';
import { gates, type StoryGate } from '../src/ui/gates.ts';
import { cast } from '../src/ui/picture/cast.ts';
import type { Language } from '../src/ui/text/language.ts';
import { pageWords } from './words.ts';
import { escaped, written } from './written.ts';

/** A heading, and the blocks after it. */
type Part = [Token, ...Token[]];

const CARD_PICTURES: Record<string, string> = {
  hold: written([cast('customer', 88), cast('message', 88)]),
  refusal: `${written(cast('message', 88))}<span class="refused" aria-hidden="true">✕</span>`,
};

const isExercise = (token: Token): token is Tokens.Code => token.type === 'code' && token.lang === 'exercise';
const depthOf = (token: Token): number => (token.type === 'heading' ? token.depth : Number.POSITIVE_INFINITY);
const inlineOf = (token: Token | undefined): Token[] => (token && 'tokens' in token && token.tokens) || [];

/** The first token always starts a part. */
function split(tokens: Token[], startsPart: (token: Token) => boolean): Part[] {
  const parts: Part[] = [];
  for (const token of tokens) {
    const last = parts.at(-1);
    if (last && !startsPart(token)) last.push(token);
    else parts.push([token]);
  }
  return parts;
}

function markdownFor(language: Language, addresses: Addresses): Marked {
  return new Marked({
    renderer: {
      link({ href, tokens }) {
        if (href.startsWith('term:')) return `<dlq-term name="${href.slice('term:'.length)}">${this.parser.parseInline(tokens)}</dlq-term>`;
        if (href.startsWith('https://')) return `<a href="${href}" rel="noreferrer">${this.parser.parseInline(tokens)}</a>`;
        const [page, anchor = ''] = href.split(/(?=#)/);
        const lab = names.find((name) => page === `./${pageFile(name)}`);
        if (!lab) throw new Error(`the lesson links to ${href}, which is not a page`);
        const address = addresses(lab, language, new URLSearchParams({ lang: language })) + anchor;
        return `<a href="${escaped(address)}">${this.parser.parseInline(tokens)}</a>`;
      },
      image: () => '',
      code: ({ text }) => `<pre tabindex="0">${escaped(text)}</pre>`,
    },
  });
}

const inline = (marked: Marked, token: Token | undefined): string => marked.Parser.parseInline(inlineOf(token), marked.defaults).trim();

const pictureOf = ([heading]: Part): string => (inlineOf(heading)[0] as Partial<Tokens.Image>).href ?? '';

/** A question of the checklist. Its first paragraph says where to look, and the rest is folded. */
function row(marked: Marked, part: Part): string {
  const [question, where, ...body] = part;
  const picture = pictureOf(part);
  const number = gates.indexOf(picture as StoryGate) + 1;
  if (!number && picture !== 'customer') throw new Error(`the lesson shows ${picture}, which is not a gate`);
  const sign = number ? `<span class="gate-icon">${number}</span>` : written(cast('customer', 36));
  return `<details name="gate"${number ? ` id="gate-${number}"` : ''}>
<summary>${sign} <b>${inline(marked, question)}</b> <small>${inline(marked, where)}</small></summary>
<div>${marked.parser(body)}</div></details>`;
}

function card(marked: Marked, part: Part): string {
  const [heading, ...body] = part;
  return `<div><div class="actors">${CARD_PICTURES[pictureOf(part)]}</div><h2>${inline(marked, heading)}</h2>${marked.parser(body)}</div>`;
}

const scene = (language: Language, { text: id }: Tokens.Code): string =>
  `<section class="step scene" id="${id}"><p>{{${language}.labHere}}</p></section>`;

function checklist(marked: Marked, language: Language, part: Part): string {
  const [[heading, ...story] = part, ...items] = split(part, (token) => depthOf(token) === 3);
  const start = `<p class="start">${written(cast('message', 36))}${pageWords[language].course.inDlq}</p>`;
  const picture = `<div class="checklist">${start}${items.map((item) => row(marked, item)).join('')}</div>`;
  return `<section class="step" id="checklist">${marked.parser([heading])}<div class="story">${marked.parser(story)}</div>${picture}</section>`;
}

/** Its subheadings are the cards of the two ways to stay in the DLQ. */
function fold(marked: Marked, language: Language, part: Part): string {
  const [[heading, ...body] = part, ...items] = split(part, (token) => depthOf(token) === 3);
  const cards = items.map((item) => card(marked, item)).join('');
  const pair = cards && `<div class="pair"><small>${pageWords[language].course.dlq}</small>${cards}</div>`;
  return `<details class="optional"${pair && ' id="two-holds"'}><summary>${inline(marked, heading)}</summary>${marked.parser(body)}${pair}</details>`;
}

export function lessonHtml(markdown: string, language: Language, addresses: Addresses): string {
  const marked = markdownFor(language, addresses);
  const tokens = marked.lexer(markdown);
  const scenes = tokens.filter(isExercise).map((exercise) => scene(language, exercise));
  const blocks = tokens.filter((token) => token.type !== 'space' && !isExercise(token));
  const rule = blocks.findIndex(({ type }) => type === 'hr');
  const parts = (section: Token[]): Part[] => split(section, (token) => depthOf(token) < 3);
  const steps = [...scenes, ...parts(blocks.slice(0, rule)).map((part) => checklist(marked, language, part))];
  const folds = parts(blocks.slice(rule + 1)).map((part) => fold(marked, language, part));
  return `${steps.join('\n')}\n<div class="folds">${folds.join('\n')}</div>`;
}
