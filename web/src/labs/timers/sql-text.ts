// Lays out a SQL statement with one clause per line, and highlights how a fix changes it.
import { html, type TemplateResult } from 'lit';

/** A statement, split around the part that is highlighted. */
export interface Statement {
  before: string;
  changed: string;
  after: string;
}

/** Literals, words and punctuation, each with the space before it. */
const tokens = (code: string): string[] => code.match(/\s*(?:'[^']*'|\w+|\S)/g) ?? [];

function commonPrefix(one: string[], other: string[]): number {
  const at = one.findIndex((token, index) => token !== other[index]);
  return at < 0 ? one.length : at;
}

/** Two statements are versions of each other if they share this many first tokens, such as `CREATE TABLE effects`. */
const MIN_COMMON_TOKENS = 3;

export const plain = (code: string): Statement => ({ before: code, changed: '', after: '' });

/** Every statement of `fixed` that `current` lacks. A statement with no earlier version is highlighted whole. */
export function changedStatements(current: string[], fixed: string[]): Statement[] {
  const replaced = current.filter((code) => !fixed.includes(code)).map(tokens);
  return fixed
    .filter((code) => !current.includes(code))
    .map((code) => {
      const own = tokens(code);
      const earlier = replaced.find((other) => commonPrefix(own, other) >= MIN_COMMON_TOKENS) ?? [];
      const start = commonPrefix(own, earlier);
      const end = own.length - commonPrefix(own.slice(start).reverse(), earlier.slice(start).reverse());
      return { before: own.slice(0, start).join(''), changed: own.slice(start, end).join(''), after: own.slice(end).join('') };
    });
}

const CLAUSE = / (?=WHERE|ORDER BY|ON CONFLICT)/g;

/** The spaces before a long clause's next condition or assignment. */
const CONTINUATION = / (?=OR status|AND \(|lease_expires_at = |attempts = )/g;

/** Replaces spaces one for one, so that the highlight keeps its position. A tab stands for an indented line. */
const markBreaks = (code: string): string => code.replace(CLAUSE, '\n').replace(CONTINUATION, '\t');

/** As plain text, with the further breaks that the story column needs. */
export const sqlLines = (code: string): string =>
  markBreaks(code).replaceAll('\t', '\n  ').replace(' AND lease_', '\n    AND lease_').replace(' FOR UPDATE', '\nFOR UPDATE');

export function sqlText({ before, changed, after }: Statement): TemplateResult {
  const code = markBreaks(before + changed + after);
  const end = before.length + changed.length;
  const start = end - changed.trimStart().length;
  const part = (from: number, to?: number): string => code.slice(from, to).replaceAll('\t', '\n  ');
  return html`<pre>${part(0, start)}${changed && html`<mark>${part(start, end)}</mark>`}${part(end)}</pre>`;
}
