// Adds the script that reports missing files to every page, with its text in data attributes.
import type { Plugin } from 'vite';
import { plainScript } from './plain-script.ts';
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
      this.emitFile({ type: 'asset', fileName, source: plainScript(`${web}/src/entries/pages/missing-files.ts`) });
    },
    transformIndexHtml: () => [
      { tag: 'script', attrs: { defer: true, src: `./${fileName}`, ...Object.fromEntries(words) }, injectTo: 'head' },
    ],
  };
}
