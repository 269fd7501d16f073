// The lesson's scene titles and labels in every language.
import { byLanguage } from '../../ui/text/language.ts';
import type words from './words.en.json';

export type LessonText = typeof words;

export const lessonTexts = byLanguage(import.meta.glob<LessonText>('./words.*.json', { eager: true, import: 'default' }));
