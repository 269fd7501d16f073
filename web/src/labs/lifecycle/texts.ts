// The main lab's own text in every language.
import type { Shape } from '../../text/en.ts';
import { byLanguage } from '../../text/language.ts';
import type { words } from './words.en.ts';

export type LabWords = Shape<typeof words>;

export const labWords = byLanguage(import.meta.glob<LabWords>('./words.*.ts', { eager: true, import: 'words' }));
