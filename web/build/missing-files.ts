// Adds the script that reports missing files to every page, with its text in data attributes.
import { readFileSync } from 'node:fs';
import ts from 'typescript';
import type { Plugin } from 'vite';
import { pageWords } from './words.ts';

const fileName = 'missing-files.js';

export function missingFiles(web: string): Plugin {
  const words = Object.entries(pageWords).flatMap(([language, { site }]) => [
    [`data-${language}-missing`, site.missingFiles],
    [`data-${language}-close`, site.close],
  ]);
  return {
    name: 'missing-files',
    generateBundle() {
      const typed = readFileSync(`${web}/src/entries/pages/missing-files.ts`, 'utf8');
      this.emitFile({ type: 'asset', fileName, source: ts.transpile(typed, { target: ts.ScriptTarget.ES2023, removeComments: true }) });
    },
    transformIndexHtml: () => [
      { tag: 'script', attrs: { defer: true, src: `./${fileName}`, ...Object.fromEntries(words) }, injectTo: 'head' },
    ],
  };
}
