// The address at which students open an exercise.
import { pageAddress, publishedFolder } from '../../ui/shell/published.ts';
import type { Language } from '../../ui/text/language.ts';

/** What the Teach page gives its editor of exercises. */
export interface Site {
  language: Language;
  href(page: 'levels'): string;
}

/** Undefined if the exercise does not fit into a link. */
export async function exerciseAddress(source: string, { href, language }: Site): Promise<string | undefined> {
  const link = await (await import('../../exercises/dlq/custom/link.ts')).writeExerciseLink(source);
  if (!link) return undefined;
  if (location.protocol === 'file:' && publishedFolder()) return pageAddress('levels', link, language);
  const address = new URL(`${href('levels')}#${link}`, location.href);
  // The teacher's theme would override each student's.
  address.searchParams.delete('theme');
  return address.href;
}
