// Loads the labs that a single-file form does not contain, each when it is first shown.
//
// They are classic scripts, the only code that a sandboxed frame can load from a host without CORS headers.

import { queueDownload } from './download-queue.ts';
import { type Form, form, type LabFile } from './form.ts';
import type { LabId } from './manifest.ts';
import { trusted } from './trusted.ts';

/** A lab's file is missing, blocked or from another build. The message is its address. */
export class MissingLabFile extends Error {
  /** The file arrived, so another attempt with this page's script would fail in the same way. */
  isOfAnotherBuild = false;
}

/** Resolves when the page's own module scripts have run: a second form among them may contain the lab. */
function afterPageScripts(): Promise<unknown> {
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  if (document.readyState === 'complete' || navigation?.domContentLoadedEventStart) return Promise.resolve();
  return new Promise((resolve) => {
    for (const event of ['DOMContentLoaded', 'load']) addEventListener(event, resolve, { once: true });
  });
}

/** The query keeps a cached file of an earlier build out. */
const addressOf = ({ path, integrity }: LabFile, { url }: Form): string =>
  `${new URL(path, url)}?${encodeURIComponent(integrity.slice(-12))}`;

/** A script with a wrong digest fails like one that never came. Only the browser's record of the request tells them apart. */
function hasArrived(address: string): boolean {
  const requests = performance.getEntriesByName(address) as PerformanceResourceTiming[];
  return requests.at(-1)?.responseStatus === 200;
}

function runScript(file: LabFile, form: Form): Promise<unknown> {
  const script = document.createElement('script');
  // A classic script is otherwise decoded like its page, which may not be in UTF-8.
  script.setAttribute('charset', 'utf-8');
  // A pinned module pins its labs too. Browsers check a digest only with CORS, which a module needs anyway and a frame lacks.
  if (form.file.endsWith('.js')) Object.assign(script, { integrity: file.integrity, crossOrigin: 'anonymous' });
  script.src = trusted(addressOf(file, form));
  const done = new Promise((resolve, reject) => {
    script.addEventListener('load', resolve);
    script.addEventListener('error', reject);
  });
  document.head.append(script);
  return done.finally(() => script.remove());
}

async function loadFile(file: LabFile, form: Form, element: Element): Promise<void> {
  const isLoaded = () => file.chunks.every(form.hasChunk);
  if (!isLoaded()) await afterPageScripts();
  if (isLoaded()) return;
  const loading = queueDownload(file.path, element, () => file.load?.() ?? runScript(file, form));
  const [{ status }] = await Promise.allSettled([loading]);
  if (isLoaded()) return;
  const missing = new MissingLabFile(file.load ? `dlq-lab/${file.path}` : new URL(file.path, form.url).href);
  missing.isOfAnotherBuild = status === 'fulfilled' || hasArrived(addressOf(file, form));
  throw missing;
}

/** A reload alone can take the earlier build's module from the cache again. A frame has its script inside its page. */
export async function reloadWithCurrentScript(): Promise<void> {
  if (form?.file.endsWith('.js')) await Promise.allSettled([fetch(form.url, { cache: 'reload' }).then((response) => response.blob())]);
  location.reload();
}

/** Makes a lab's module importable, for the element that will show it; throws {@link MissingLabFile}. */
export async function loadLabFiles(lab: LabId, element: Element): Promise<void> {
  if (form?.needsFullBuild && !form.labs.includes(lab)) throw new MissingLabFile(`labs/${lab}.js`);
  await Promise.all(form?.files[lab]?.map((file) => form && loadFile(file, form, element)) ?? []);
}
