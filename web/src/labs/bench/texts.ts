// The triage page's text in every language.
import type { Shape } from '../../text/en.ts';
import { byLanguage } from '../../text/language.ts';
import type { words } from './words.en.ts';

export type BenchText = Shape<typeof words>;

export const benchTexts = byLanguage(import.meta.glob<BenchText>('./words.*.ts', { eager: true, import: 'words' }));
