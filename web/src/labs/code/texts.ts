// The text of the code lab in every language.
import { html } from 'lit';
import type { Shape } from '../../text/en.ts';
import { byLanguage } from '../../text/language.ts';
import type { words } from './words.en.ts';

export type CodeWords = Shape<typeof words>;

export const codeWords = byLanguage(import.meta.glob<CodeWords>('./words.*.ts', { eager: true, import: 'words' }));

/** Shows the parts between backticks as code. */
export const withCode = (sentence: string): unknown[] =>
  sentence.split('`').map((part, index) => (index % 2 === 0 ? part : html`<code>${part}</code>`));
