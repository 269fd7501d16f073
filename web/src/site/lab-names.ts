// What each lab is called where others lead to it, as its folder says.
import { folders } from '../../build/labs.ts';
import type { EmbeddableLab } from './structure.ts';

export const namesIn = (language: string) =>
  Object.fromEntries(Object.entries(folders).map(([lab, { names }]) => [lab, names[language] ?? names['en']])) as Record<EmbeddableLab, string>;
