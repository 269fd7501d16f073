// The triage cases' text in every language.
import type { Shape } from '../../text/en.ts';
import { byLanguage } from '../../text/language.ts';
import type english from './stories.en.json';
import type { words } from './words.en.ts';

export type CasesText = Shape<typeof words>;

export type CaseName = keyof typeof english;

export type CaseStory = (typeof english)[CaseName];

export const casesTexts = byLanguage(import.meta.glob<CasesText>('./words.*.ts', { eager: true, import: 'words' }));

export const stories = byLanguage(import.meta.glob<typeof english>('./stories.*.json', { eager: true, import: 'default' }));
