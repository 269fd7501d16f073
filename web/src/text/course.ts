// The text of the Learn section in every language.
import { words as en } from './course.en.ts';
import { words as th } from './course.th.ts';
import { byLanguage } from './language.ts';

export const courseTexts = byLanguage<typeof en>({ 'course.en.ts': en, 'course.th.ts': th });
