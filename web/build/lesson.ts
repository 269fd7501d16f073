// Writes the lesson's Markdown into its page when the site is built, so that it can be read before, and without, a script.
//
// There is one page for each language. The build fails when the languages differ in structure, or when a link leads to no page.
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { Marked, type Token, type Tokens } from 'marked';
import type { Plugin } from 'vite';
import { pageFile } from '../src/core/manifest.ts';
import type { LabScreen } from '../src/core/view.ts';
import type { LabCommand } from '../src/labs/lifecycle/lifecycle-client.ts';
import type { LabWords } from '../src/labs/lifecycle/words.en.ts';
import { words as labEn } from '../src/labs/lifecycle/words.en.ts';
import { words as labTh } from '../src/labs/lifecycle/words.th.ts';
import type { LessonText } from '../src/site/lesson/texts.ts';
import { type Addresses, names } from '../src/site/registry.ts';
import { diagram, diagramStyles } from '../src/ui/diagram/diagram.ts';
import { narrow } from '../src/ui/diagram/geometry.ts';
import { signs } from '../src/ui/gate-signs.ts';
import { gates } from '../src/ui/gates.ts';
import { byLanguage, type Language, languages, texts } from '../src/ui/text/language.ts';
import { tokens } from '../src/ui/tokens.ts';
import { still } from './still.ts';
import { target } from './target.ts';

interface Core {
  run(command: LabCommand, options: string): LabScreen;
}

/** A dead letter that fails only the Known effect gate. */
const EFFECT_UNKNOWN = '1.lifecycle.c~s1-2~a~f~u';

/** The lesson in a language, or in English as long as nobody has translated it. */
function source(web: string, language: Language): string {
  const [own, english] = [language, 'en'].map((it) => `${web}/src/site/text/lesson.${it}.md`) as [string, string];
  return readFileSync(existsSync(own) ? own : english, 'utf8');
}

/** What every language must have in common: the kinds of the blocks, the exercises, and the links. */
function shape(markdown: string): string[] {
  const parts: string[] = [];
  const marked = new Marked();
  marked.walkTokens(marked.lexer(markdown), (token: Token) => {
    if (['heading', 'paragraph', 'list_item', 'table', 'html'].includes(token.type)) parts.push(token.type);
    if (token.type === 'code') parts.push(token.lang === 'text' ? 'code' : `${token.lang} ${token.text}`);
    if (token.type === 'link' || token.type === 'image') parts.push(`link to ${(token as Tokens.Link).href}`);
  });
  return parts;
}

/** The lesson in a language. A difference in shape to another, or an unknown page or gate, fails the build. */
export function readLesson(web: string, language: Language, addresses: Addresses): string {
  const own = source(web, language);
  for (const other of languages) {
    const [expected, found] = [shape(own), shape(source(web, other))];
    const parts = Math.max(expected.length, found.length);
    const at = Array.from({ length: parts }).findIndex((_, index) => expected[index] !== found[index]);
    if (at >= 0) {
      throw new Error(`lesson.${other}.md is not lesson.${language}.md in part ${at}: ${found[at]} for ${expected[at]}`);
    }
  }
  return render(web, own, language, addresses);
}

/** The modules of the core that a build can ask: those that ship, or those of the development server. */
const modules = ['bindings', 'serve'];

let asked: Core | undefined;

/** The core, once it is compiled: the development server shows pages before that. */
function core(): Core | undefined {
  const file = modules
    .map((folder) => `${target}/${folder}/lifecycle`)
    .find((file) => existsSync(`${file}.js`) && existsSync(`${file}_bg.wasm`));
  if (asked || !file) return asked;
  const { initSync, LifecycleLab } = createRequire(import.meta.url)(`${file}.js`);
  initSync({ module: readFileSync(`${file}_bg.wasm`) });
  asked = new LifecycleLab(undefined) as Core;
  return asked;
}

function figureWords(web: string, language: Language): LessonText {
  const files = languages.map((it) => `${web}/src/site/lesson/words.${it}.json`).filter((file) => existsSync(file));
  return byLanguage<LessonText>(Object.fromEntries(files.map((file) => [file, JSON.parse(readFileSync(file, 'utf8')) as LessonText])))[
    language
  ];
}

const labWords = byLanguage<LabWords>({ './words.en.ts': labEn, './words.th.ts': labTh });

/** Replaces each `guard(dependencies, render)` in a template with what it renders. */
function unguarded(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(unguarded);
  if (typeof value !== 'object' || value === null || !('values' in value) || !Array.isArray(value.values)) return value;
  return 'strings' in value ? { ...value, values: unguarded(value.values) } : unguarded(value.values[1]());
}

/** The same dead letter after Hold, and after a refused redrive. */
function holdFigures(web: string, language: Language): string {
  const text = texts[language];
  const words = figureWords(web, language);
  const figure = (command: LabCommand, [title, detail]: string[]): string => {
    core()?.run({ open: EFFECT_UNKNOWN }, '');
    const screen = core()?.run(command, '');
    if (!screen) return '';
    const { state } = screen.view.record;
    const input = { screen, geometry: narrow, next: undefined, goal: undefined };
    const picture = diagram(input, text.lab.picture(state, text.states[state]), labWords[language]);
    return `<figure><figcaption><b>${still(title)}</b> ${still(detail)}</figcaption>${still(unguarded(picture))}</figure>`;
  };
  return `<div class="state-diagram">${figure('hold', words.hold)}${figure({ act: 'redrive' }, words.held)}</div>`;
}

/** What the figures look like. */
export function figureStyles(): string {
  const colours = tokens.cssText.match(/--[\w-]+: [^;]+;/g) ?? [];
  return `.lesson {\n${colours.join('\n')}\n}\n.state-diagram {${diagramStyles.cssText}}`;
}

function render(web: string, markdown: string, language: Language, addresses: Addresses): string {
  const marked = new Marked({
    renderer: {
      link({ href, tokens }) {
        if (href.startsWith('https://')) return `<a href="${href}" rel="noreferrer">${this.parser.parseInline(tokens)}</a>`;
        const [page, anchor = ''] = href.split(/(?=#)/);
        const lab = names.find((name) => page === `./${pageFile(name)}`);
        if (!lab) throw new Error(`the lesson links to ${href}, which is not a page`);
        const address = addresses(lab, language, new URLSearchParams({ lang: language })) + anchor;
        return `<a href="${address.replaceAll('&', '&amp;')}">${this.parser.parseInline(tokens)}</a>`;
      },
      image({ href }) {
        const gate = gates.find((name) => name === href);
        if (!gate) throw new Error(`the lesson shows the icon of ${href}, which is not a gate`);
        return `<svg class="gate-icon" viewBox="-5 -5 34 34" aria-hidden="true"><path d="${signs[gate]}" /></svg>`;
      },
      code({ text, lang }) {
        if (lang === 'exercise') return `<dlq-lab lab="levels" level="${text}" bare compact><p>{{${language}.labHere}}</p></dlq-lab>`;
        if (lang === 'figure') return holdFigures(web, language);
        return `<pre tabindex="0">${text.replaceAll('&', '&amp;').replaceAll('<', '&lt;')}</pre>`;
      },
    },
  });
  return marked.parse(markdown, { async: false }).replace(/>\n+</g, '>\n<');
}

/** Puts the look of the figures into the lesson's style sheet: without a script, no template brings its own. */
export const lessonSheet: Plugin = {
  name: 'lesson-sheet',
  enforce: 'pre',
  // The development server adds a query to a linked style sheet.
  transform: (code, id) => (/\/pages\/course\.css(\?|$)/.test(id) ? `${code}\n${figureStyles()}` : undefined),
};
