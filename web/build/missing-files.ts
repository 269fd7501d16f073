// Adds the script that reports missing files to every page, with its text in data attributes.
import type { Plugin } from 'vite';
import { type Language, texts } from '../src/ui/text/language.ts';
import { plainScript } from './plain-script.ts';
import { pageWords } from './words.ts';

const fileName = 'missing-files.js';

export function missingFiles(web: string): Plugin {
  const words = Object.entries(pageWords).flatMap(([language, { site }]) => [
    [`data-${language}-missing`, site.missingFiles],
    [`data-${language}-close`, site.close],
    [`data-${language}-not-downloaded`, texts[language as Language].chrome.notDownloadedOnSite],
    [`data-${language}-try-again`, texts[language as Language].chrome.tryAgain],
  ]);
  return {
    name: 'missing-files',
    generateBundle() {
      this.emitFile({ type: 'asset', fileName, source: plainScript(`${web}/src/entries/pages/missing-files.ts`) });
    },
    // Vite then adds the page's module after this script, which can therefore listen for its failure.
    transformIndexHtml: {
      order: 'pre',
      handler: () => [
        {
          tag: 'script',
          attrs: { 'vite-ignore': true, defer: true, src: `./${fileName}`, ...Object.fromEntries(words) },
          injectTo: 'head',
        },
      ],
    },
  };
}
