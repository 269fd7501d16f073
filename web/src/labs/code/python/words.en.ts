// The text about loading Python in English.
import type { Shape } from '../../../ui/text/en.ts';
import { translated } from '../../../ui/text/language.ts';

export const words = {
  states: {
    downloading: 'Downloading Python. This happens once, and you can edit in the meantime.',
    starting: 'Starting Python… This can take several seconds.',
    failed: 'Python did not load. Check your connection, then select Retry.',
    unavailable:
      'This copy of the lab does not include Python. Use the full DLQ Lab site, or save your code and run `dlq-lab check FILE.py`.',
  },
  onDisk: 'Python cannot load in a page that is opened from a disk. Open the page through a web server.',
  inPackage: 'The npm package has no Python. Publish `python/` from the site’s build, and set the `python` attribute to its URL.',
  adding: 'Add Python with the `python` attribute.',
  hosting: (folder: string) => `If it fails again, publish \`${folder}\` with CORS (\`Access-Control-Allow-Origin: *\`).`,
  size: (loaded: string, total: string) => `${loaded} of ${total} MB (unpacked)`,
  retry: 'Retry',
};

export type LoaderWords = Shape<typeof words>;
export const loaderWords = translated<LoaderWords>(words);
