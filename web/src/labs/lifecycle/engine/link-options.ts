// The page's options in a lifecycle link, one letter each. Other letters belong to the core.
import { fieldOf, withFields } from '../../../core/links.ts';

const LETTERS = { isAgent: 'a', isPredicting: 'p', hidesDiagram: 'h', hidesForecast: 's', isFreePlay: 'f' } as const;

export type LinkOptions = Record<keyof typeof LETTERS, boolean>;

const entries = Object.entries(LETTERS) as [keyof LinkOptions, string][];

/** Opens the timeout case of an agent's or an author's message. It is no lasting option, so the next action drops it. */
export const TIMEOUT_QUESTION = 'q';

export const asksTimeout = (link: string): boolean => fieldOf(link, 'options')?.includes(TIMEOUT_QUESTION) ?? false;

export const writeOptions = (options: LinkOptions): string => entries.map(([name, letter]) => (options[name] ? letter : '')).join('');

/** Undefined when the link has none of the page's options. */
export function optionsIn(link: string): LinkOptions | undefined {
  const letters = fieldOf(link, 'options') ?? '';
  const options = Object.fromEntries(entries.map(([name, letter]) => [name, letters.includes(letter)])) as LinkOptions;
  return writeOptions(options) ? options : undefined;
}

/** The link with these options in place of the page's. A link that is too short to be one stays as it is, for the core to refuse. */
export function withOptions(link: string, options: LinkOptions): string {
  if (fieldOf(link, 'steps') === undefined) return link;
  const others = [...(fieldOf(link, 'options') ?? '')].filter((other) => !entries.some(([, letter]) => letter === other));
  return withFields(link, { options: writeOptions(options) + others.join('') }).replace(/^((?:[^.]*\.){4}[^.]*)\.$/, '$1');
}
