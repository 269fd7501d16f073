// Finds the broken relative links of Markdown pages, with heading anchors as GitHub writes them.
import { posix } from 'node:path';
import GithubSlugger from 'github-slugger';
import { marked } from 'marked';

function anchors(markdown: string): string[] {
  const slugger = new GithubSlugger();
  return marked.lexer(markdown).flatMap((token) => (token.type === 'heading' ? [slugger.slug(token.text)] : []));
}

/** `read` returns a file's text, or undefined if nothing is at the path. */
export function brokenLinks(pages: string[], read: (path: string) => string | undefined): string[] {
  const broken: string[] = [];
  for (const page of pages) {
    marked.walkTokens(marked.lexer(read(page) ?? ''), (token) => {
      if ((token.type !== 'link' && token.type !== 'image') || /^\w+:/.test(token.href)) return;
      const [path, anchor] = token.href.split('#');
      const text = read(path ? posix.join(posix.dirname(page), path) : page);
      if (text === undefined || (anchor && !anchors(text).includes(anchor))) broken.push(`${page}: ${token.href}`);
    });
  }
  return broken;
}
