// Where the Python runtime is, if anywhere.
import { type Form, form, isPackage } from '../../../core/form.ts';

/** A bundler renames the package's script, or gives it the address of its source file. It copies no runtime beside it. */
const isBundled = ({ url, file }: Form): boolean => isPackage() && !(url.startsWith('http') && new URL(url).pathname.endsWith(`/${file}`));

/** The folder that the element's `python` attribute names, else the site's own copy. `auto` is `python/` beside the lab's script. */
export function pythonBaseUrl(attribute?: string): string | undefined {
  const folder = attribute?.trim();
  try {
    if (folder && folder !== 'auto') return new URL(folder.replace(/\/?$/, '/'), document.baseURI).href;
    if (!form) return new URL('python/', document.baseURI).href;
    return folder && !isBundled(form) ? new URL('python/', form.url).href : undefined;
  } catch {
    return undefined;
  }
}
