// Writes the lesson's Markdown into its page when the site is built, so that it can be read before, and without, a script.
//
// There is one page for each language. The build fails when the languages differ in structure, or when a link leads to no page.
import { existsSync, readFileSync } from 'node:fs';
import { Marked, type Token, type Tokens } from 'marked';
import type { Addresses } from '../src/site/registry.ts';
import { type Language, languages } from '../src/ui/text/language.ts';
import { lessonHtml } from './lesson-html.ts';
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
    if (['heading', 'paragraph', 'list_item', 'hr'].includes(token.type)) parts.push(token.type);
    if (token.type === 'code') parts.push(token.lang === 'text' ? 'code' : `${token.lang} ${token.text}`);
    if ((token.type === 'link' || token.type === 'image') && !token.href.startsWith('term:'))
      parts.push(`link to ${(token as Tokens.Link).href}`);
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
  return lessonHtml(joinWords(own), language, addresses);
}
