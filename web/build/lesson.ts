// Writes the lesson's Markdown into its page when the site is built, so that it can be read before, and without, a script.
//
// There is one page for each language. The build fails when the languages differ in structure, or when a link leads to no page.
import { existsSync, readFileSync } from 'node:fs';
import { Marked, type Token, type Tokens } from 'marked';
import { pageFile } from '../src/core/manifest.ts';
import { type Addresses, names } from '../src/site/registry.ts';
import { gates, type StoryGate } from '../src/ui/gates.ts';
import { type Language, languages, texts } from '../src/ui/text/language.ts';
import { joinWords } from './word-joiners.ts';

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
  return render(joinWords(own), language, addresses);
}

/** The row of eight gates, each a link to its paragraph. */
function contents(language: Language): string {
  const { names } = texts[language].gates;
  const link = (gate: StoryGate, index: number) =>
    gate === 'final' ? '' : `<li><a href="#gate-${index + 1}"><span>${index + 1}</span> ${names[gate]}</a></li>`;
  return `<ol class="contents">${gates.map(link).join('')}</ol>`;
}

function render(markdown: string, language: Language, addresses: Addresses): string {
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
        const number = gates.indexOf(href as StoryGate) + 1;
        if (!number) throw new Error(`the lesson shows the number of ${href}, which is not a gate`);
        return `<span class="gate-icon" id="gate-${number}">${number}</span>`;
      },
      code({ text, lang }) {
        if (lang === 'gates') return contents(language);
        if (lang === 'exercise') return `<dlq-lab lab="levels" level="${text}" bare compact><p>{{${language}.labHere}}</p></dlq-lab>`;
        return `<pre tabindex="0">${text.replaceAll('&', '&amp;').replaceAll('<', '&lt;')}</pre>`;
      },
    },
  });
  return marked.parse(markdown, { async: false }).replace(/>\n+</g, '>\n<');
}
