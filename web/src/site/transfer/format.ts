// A learner's work as text: the progress link and the progress file. The core finds the codes in both.
//
// Both have completion codes and coding passes; `dlq-lab-progress.txt` has one per line. Import reads UTF-8 or UTF-16 up to
// 1 MiB. It ignores surrounding text, percent-encoding, and white space or `>` quoting inside a code.

const LINK_VERSION = '1';

/** The fragment of a progress link, `1.progress.CODE,CODE,…`. */
export const progressFragment = (entries: string[]): string => `${LINK_VERSION}.progress.${entries.join(',')}`;

export const progressFile = (entries: string[]): string => `${entries.join('\n')}\n`;

/** Undefined if the fragment is not a progress link. */
export function progressVersion(fragment: string): 'current' | 'newer' | undefined {
  const version = /^(\d+)\.progress\./.exec(fragment)?.[1];
  if (version === undefined) return undefined;
  return version === LINK_VERSION ? 'current' : 'newer';
}
