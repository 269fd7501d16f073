// The text in and around an embed snippet, in English.
import type { Shape } from '../text/en.ts';
import type { Language } from '../text/language.ts';
import { words as th } from './words.th.ts';

export const words = {
  fallback: (title: string) => `Open “${title}” in DLQ Lab`,
  formats: {
    element:
      'The web component fits your page and remembers solved exercises and drills. An LMS’s editor, such as Moodle’s, can remove it: use the iframe or SCORM there. A documentation site, such as Docusaurus, needs the gallery’s “For a documentation site”.',
    documentation:
      'Docusaurus, Starlight and MkDocs Material can change pages without running a page’s scripts. The loader opens every lab, and downloads nothing more on a page without one.',
    frame: 'Use the iframe in an LMS that removes scripts. It is sandboxed, so it cannot store progress, and exercises show a warning.',
  },
  handInFirst: 'Students must hand in before they reload or leave.',
  python: 'For Python, the folder python/ must be published beside the lab’s files, and sent with CORS (Access-Control-Allow-Origin: *).',
  unbuilt: {
    lead: 'The development server does not have the files that this HTML loads.',
    embed: 'Run “cargo xtask build --embed”, and copy dlq-lab.js and embed.html from dist-embed/ next to your page.',
    full: 'This lab needs the full build. Run “cargo xtask build”, and copy dlq-lab.js, embed.html and labs/ from dist/site/ next to your page.',
  },
  loaderFile: 'Copy dlq-lab-loader.js from the same folder too.',
  local: 'This HTML points to your own computer, so it will not work for students. Publish the lab’s files, and use their public URL.',
};

export type EmbedText = Shape<typeof words>;
export const embedTexts: Record<Language, EmbedText> = { en: words, th };
