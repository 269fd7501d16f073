// A learner's work as text: the progress link and the progress file. The core finds the codes in both.
//
// The link's fragment is `2.progress.TICK~TICK~….CODE,CODE,…`; version 1 is `1.progress.CODE,CODE,…`. Its codes are completion
// codes and coding passes. `dlq-lab-progress.txt` has one per line; version 2 adds the line `2.progress.TICK~TICK~….`.
// Import reads UTF-8 or UTF-16 up to 1 MiB. It ignores surrounding text, percent-encoding, and white space or `>` quoting.

const LINK_VERSION = '2';

export interface Work {
  entries: string[];
  /** See `ticks.ts`. */
  ticks: string[];
}

export const isEmpty = ({ entries, ticks }: Work): boolean => entries.length + ticks.length === 0;

export const progressFragment = ({ entries, ticks }: Work): string => `${LINK_VERSION}.progress.${ticks.join('~')}.${entries.join(',')}`;

export const progressFile = ({ entries, ticks }: Work): string =>
  `${[...entries, ...(ticks.length > 0 ? [progressFragment({ entries: [], ticks })] : [])].join('\n')}\n`;

/** The distinct ticks of every link in a text. None is validated. */
export function findTicks(text: string): string[] {
  const plain = text
    .replace(/[\s>\p{Cf}]/gu, '')
    .replace(/%7e/gi, '~')
    .replace(/%3a/gi, ':');
  return [...new Set([...plain.matchAll(/2\.progress\.([\w~:-]+)/g)].flatMap(([, ticks = '']) => ticks.split('~')))];
}

/** Undefined if the fragment is not a progress link. */
export function progressVersion(fragment: string): 'known' | 'newer' | undefined {
  const version = /^(\d+)\.progress\./.exec(fragment)?.[1];
  if (version === undefined) return undefined;
  return ['1', LINK_VERSION].includes(version) ? 'known' : 'newer';
}
