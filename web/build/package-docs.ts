// Writes the npm package's README and manual. Links to files that are not packed become plain references to the repository.
import { cpSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { posix } from 'node:path';
import { marked } from 'marked';

/** Copies the documentation from the checkout `root` into the package's `folder`. */
export function writeDocs(root: string, folder: string): void {
  cpSync(`${root}/web/package/README.md`, `${folder}/README.md`);
  // The folder is kept between builds, and a page may have been deleted since.
  rmSync(`${folder}/docs`, { recursive: true, force: true });
  for (const name of ['CHANGELOG.md', 'EMBEDDING.md', 'docs']) cpSync(`${root}/${name}`, `${folder}/${name}`, { recursive: true });
  const docs = readdirSync(`${folder}/docs`, { recursive: true, encoding: 'utf8' });
  const pages = ['README.md', 'CHANGELOG.md', 'EMBEDDING.md', ...docs.map((name) => `docs/${name.replaceAll('\\', '/')}`)];
  for (const page of pages.filter((name) => name.endsWith('.md'))) {
    const sourceFolder = page === 'README.md' ? 'web/package' : posix.dirname(page);
    let markdown = readFileSync(`${folder}/${page}`, 'utf8');
    marked.walkTokens(marked.lexer(markdown), (token) => {
      if ((token.type !== 'link' && token.type !== 'image') || /^(#|\w+:)/.test(token.href)) return;
      const path = token.href.replace(/#.*/, '');
      const target = posix.join(sourceFolder, path);
      // The package's README is not the repository's.
      const isPacked = target !== 'README.md' && existsSync(`${folder}/${target}`);
      const replacement = isPacked
        ? token.raw.replace(`](${path}`, `](${posix.relative(posix.dirname(page), target)}`)
        : `${token.text} (\`${target}\` in the repository)`;
      markdown = markdown.replaceAll(token.raw, () => replacement);
    });
    writeFileSync(`${folder}/${page}`, markdown);
  }
}
