// The text of the scenario form, and the lab's text for an author's message, in every language.
import type { Shape } from '../../../ui/text/en.ts';
import { byLanguage, type Language } from '../../../ui/text/language.ts';
import { type AgentWords, over, type ScenarioWords, scenarioTexts } from '../agent/texts.ts';
import type { form } from './words.en.ts';

export type FormWords = Shape<typeof form>;

/** The words that an author's scenario replaces. */
export type Replaced = Partial<AgentWords>;

export interface CustomWords {
  form: FormWords;
  /** For a custom message, in place of what describes the course's example. */
  message: Replaced;
  /** For a side effect with a name, in place of what assumes a payment. */
  named(name: string): Replaced;
  /** For an agent's call with such a name, in place of what else assumes a refund or a consumer. */
  namedCall(name: string): Replaced;
}

export const customWords = byLanguage(import.meta.glob<CustomWords>('./words.*.ts', { eager: true, import: 'words' }));

/** The lab's text for a scenario. */
export function textsFor(language: Language, isAgent: boolean, isCustom: boolean, name: string | null | undefined): ScenarioWords {
  const base = scenarioTexts[isAgent ? 'agent' : 'message'][language];
  if (!isCustom) return base;
  const { message, named, namedCall } = customWords[language];
  // An author's call is not about the example's amount.
  const own = over({ ...base }, isAgent ? { lab: { bank: message.lab?.bank } } : { ...message });
  if (!name) return own;
  return over(over(own, { ...named(name) }), isAgent ? { ...namedCall(name) } : {});
}
