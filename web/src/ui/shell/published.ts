// Where this build is published, and the addresses of its labs there.
import { folder, site } from 'virtual:forms';
import { form, isPackage } from '../../core/form.ts';
import { type LabId, pageFile } from '../../core/manifest.ts';
import { address, fragment } from '../address.ts';
import { frameAddress } from '../embed/snippet.ts';
import type { Language } from '../text/language.ts';

/** Stands for the folder in addresses when it is unknown. */
const PLACEHOLDER = 'https://lab.example/';

/** Not `import.meta.env.DEV`, which follows the shell's NODE_ENV. */
export const isDevelopmentServer = import.meta.env.MODE === 'development';

/** The lab's own site, or the folder of this script. Undefined on a disk, and where a bundler has moved the script. */
export function publishedFolder(): string | undefined {
  if (site) return site;
  // With a plain `import.meta.url` a bundler would copy the folder's index into the page that it builds.
  const script = String(import.meta.url);
  const isInPlace = script.startsWith('http') && !isPackage() && (!form?.file.endsWith('.js') || script.includes(form.file));
  return isInPlace ? new URL(folder, script).href : undefined;
}

/** Where a snippet loads the lab from. The development server has no such files, so its snippets expect them next to the author's page. */
export const snippetFolder = (): string | undefined => (isDevelopmentServer && !site ? './' : publishedFolder());

/** The lab as a page of its own. A single-file form may be published without the site's pages. */
export function pageAddress(lab: LabId, link: string, language: Language, selfStudy = false): string {
  if (form && !site) return frameAddress({ lab, language, start: link, isCompact: false, selfStudy }, publishedFolder() ?? PLACEHOLDER);
  return `${publishedFolder() ?? PLACEHOLDER}${pageFile(lab).replace('index.html', '')}?lang=${language}${fragment(link)}`;
}

/** The address to give to somebody else; empty where none is known. `way` finds the lab's page from other pages of the site. */
export function shareAddress(lab: LabId, link: string, language: Language, way?: (lab: LabId) => string, selfStudy = false): string {
  if (way && !document.querySelector(`dlq-lab[addressed][lab="${lab}"]`)) return `${new URL(way(lab), location.href)}${fragment(link)}`;
  return address(link, lab) || (publishedFolder() ? pageAddress(lab, link, language, selfStudy) : '');
}
