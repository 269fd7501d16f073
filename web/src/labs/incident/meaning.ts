// A message type or a status: its meaning first and its code second, in a language that cannot read the code.
import { html } from 'lit';
import type { Language } from '../../ui/text/language.ts';
import { incidentWords } from './words.en.ts';

export function withMeaning(code: string, language: Language): unknown {
  const meaning = incidentWords[language].meanings[code];
  return meaning ? html`<span lang=${language}>${meaning}</span> <code lang="en">${code}</code>` : code;
}

/** The same as plain text, for a list of them. */
export const textWithMeanings = (codes: string[], language: Language): string =>
  codes.map((code) => `${incidentWords[language].meanings[code] ?? ''} ${code}`.trimStart()).join(', ');
