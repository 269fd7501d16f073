// A message type or a status, in a language that cannot read its code.
import { html } from 'lit';
import type { Language } from '../../ui/text/language.ts';
import { incidentWords } from './words.en.ts';

/** A status can have a meaning of its own for one message `type`. Without a meaning, this is the code. */
export function meaningOf(code: string, language: Language, type = ''): string {
  const { meanings } = incidentWords[language];
  return meanings[`${type} ${code}`] ?? meanings[code] ?? code;
}

export const meaningsOf = (codes: string[], language: Language): string => codes.map((code) => meaningOf(code, language)).join(', ');

/** For the provider's own records, which alone show the code after its meaning. */
export function withCode(code: string, language: Language): unknown {
  const meaning = meaningOf(code, language);
  return meaning === code ? code : html`<span lang=${language}>${meaning}</span> <code lang="en">${code}</code>`;
}

/** For our database's rows, which are otherwise in English. */
export const withoutCode = (code: string, language: Language, type: string): unknown =>
  html`<span lang=${language}>${meaningOf(code, language, type)}</span>`;
