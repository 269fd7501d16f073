// The lesson's captions and button labels in every language. They are data, so that the build can write them into the page.
import { byLanguage } from '../../ui/text/language.ts';
import type words from './words.en.json';

export type LessonText = typeof words;

export const lessonTexts = byLanguage(import.meta.glob<LessonText>('./words.*.json', { eager: true, import: 'default' }));
