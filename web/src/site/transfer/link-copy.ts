// Copies the learner's progress link, and shows it in a field for where copying is blocked.
import { html, nothing, type TemplateResult } from 'lit';
import { copy } from '../../ui/clipboard.ts';
import type { SiteContext } from '../context.ts';
import { progressFragment, type Work } from './format.ts';
import type { TransferText } from './words.en.ts';

export interface CopiedLink {
  link: string;
  work: Work;
  isCopied: boolean;
}

export const contents = ({ entries, ticks }: Work, words: TransferText): string => words.contents(entries.length, ticks.length);

export async function copyProgressLink(site: SiteContext, work: Work): Promise<CopiedLink> {
  const link = `${new URL(site.href('practice'), location.href)}#${progressFragment(work)}`;
  return { link, work, isCopied: (await copy(link)) === 'copied' };
}

export function describeCopy({ work, isCopied }: CopiedLink, words: TransferText): string {
  const isLocal = location.protocol === 'file:';
  return `${isCopied ? words.copiedLink(contents(work, words)) : words.notCopied} ${isLocal ? words.localLink : ''}`;
}

export const linkField = (copied: CopiedLink | undefined, words: TransferText): TemplateResult | typeof nothing =>
  copied
    ? html`<label class="field">${words.link}<textarea class="link" rows="3" readonly .value=${copied.link}></textarea></label>`
    : nothing;

/** Call it once the field is drawn. */
export function revealLinkField({ isCopied }: CopiedLink): void {
  const field = document.querySelector<HTMLTextAreaElement>('textarea.link');
  field?.scrollIntoView({ block: 'nearest' });
  if (isCopied) return;
  field?.focus();
  field?.select();
}
