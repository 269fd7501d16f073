// Reads a guide's labelled code blocks, such as "```sh preview".
import { readFileSync } from 'node:fs';

/** `page` is a path from the project's root. */
export const readGuide = (page: string): string => readFileSync(new URL(`../../${page}`, import.meta.url), 'utf8');

export function sampleIn(page: string, label: string): string {
  const text = new RegExp(`\`\`\`\\w+ ${label}\\n(.*?)\\n\`\`\``, 's').exec(readGuide(page))?.[1];
  if (!text) throw new Error(`${page} has no sample ${label}`);
  return text;
}
