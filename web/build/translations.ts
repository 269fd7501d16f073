// Gives `translated(words)` in each `words.en.ts` the other languages beside it. Node loads those files too, and has no glob import.
// It also puts word joiners into the Thai catalogs.
import type { Plugin } from 'vite';
import { isJoined, joinWords } from './word-joiners.ts';

const OTHERS = "import.meta.glob(['./words.*.ts', '!./words.en.ts'], { eager: true, import: 'words' })";

export const translations: Plugin = {
  name: 'translations',
  enforce: 'pre',
  transform(code, id) {
    if (isJoined(id)) return joinWords(code);
    return id.endsWith('/words.en.ts') ? code.replace(/\btranslated(<\w+>)?\(words\)/, `translated(words, ${OTHERS})`) : undefined;
  },
};
