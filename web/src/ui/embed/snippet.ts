// The HTML that embeds a lab, as Share and Teach write it.
import type { CodeLanguage } from '../../core/code-language.ts';
import type { LabId } from '../../core/manifest.ts';
import { fragment } from '../address.ts';
import { withoutJoiners } from '../text/joiners.ts';
import type { Language } from '../text/language.ts';
import { typicalHeight } from './heights.ts';
import { embedTexts } from './words.en.ts';

/** `documentation` is the element without its script, for a site whose head has the loader. */
export type EmbedFormat = 'element' | 'documentation' | 'frame';

/** What to embed. `level` and those after it are the element's attributes. */
export interface Embed {
  lab: LabId;
  /** Names the lab in the snippet's link, in its language. */
  title: string;
  language: Language;
  isCompact: boolean;
  level?: string | undefined;
  start?: string | undefined;
  subject?: 'agent';
  story?: boolean;
  selfStudy?: boolean;
  /** Whether the editor offers Python. It always does for a `start` in Python. */
  python?: boolean;
  codeLanguage?: CodeLanguage | undefined;
}

/** Most hosts do not resize a frame, so it has room for the result of an action. */
const MIN_FRAME_HEIGHT = 900;

/** Leaves out the attributes that have no value. */
const attributes = (values: Record<string, string | boolean | undefined>): string =>
  Object.entries(values)
    .flatMap(([name, value]) => {
      if (!value) return [];
      return value === true ? name : `${name}="${value.replaceAll('&', '&amp;').replaceAll('"', '&quot;')}"`;
    })
    .join(' ');

const needsPython = ({ python, start = '' }: Omit<Embed, 'title'>): boolean => python || /^2\.code\.[\w-]+\.python/.test(start);

export function frameAddress(embed: Omit<Embed, 'title'>, folder: string): string {
  const { lab, level, language, isCompact, subject, story, selfStudy, codeLanguage, start = '' } = embed;
  const query = [
    `lab=${lab}`,
    level && `level=${level}`,
    subject && `subject=${subject}`,
    story && 'story',
    `lang=${language}`,
    needsPython(embed) && 'python=auto',
    codeLanguage && `code-language=${codeLanguage}`,
    isCompact && 'compact',
    selfStudy && 'self-study',
  ];
  return `${folder}embed.html?${query.filter(Boolean).join('&')}${fragment(start)}`;
}

/** Also escapes the braces with which MDX and Vue begin an expression. */
const escapeText = (text: string): string => withoutJoiners(text).replace(/[&<>{}]/g, (character) => `&#${character.charCodeAt(0)};`);

export const linkSnippet = (href: string, text: string, target?: string): string =>
  `<a ${attributes({ href, target })}>${escapeText(text)}</a>`;

/** The one line for a documentation site's head. */
export const loaderSnippet = (folder: string): string =>
  `<script ${attributes({ defer: true, src: `${folder}dlq-lab-loader.js` })}></script>`;

/**
 * `folder` is the URL of the lab's files, with its final slash.
 *
 * A strict Content Security Policy blocks `style`, so an empty `svg` reserves the height. For Markdown, the opening tag has its own line,
 * and the content has no blank line and no block element, which would close the paragraph that some parsers put around it.
 * The link comes first, so that no gap does if the script never runs. It is outside the element, because Moodle's editor splits an
 * unknown element around a link, which gives two labs.
 */
export function embedSnippet(format: EmbedFormat, embed: Embed, folder: string): string {
  const { lab, title, level, start, subject, story, selfStudy, language, codeLanguage, isCompact } = embed;
  const address = frameAddress(embed, folder);
  const height = typicalHeight(lab, isCompact);
  if (format === 'frame') {
    const size = `width="100%" height="${Math.max(height, MIN_FRAME_HEIGHT)}" frameborder="0"`;
    return `<iframe ${attributes({ src: address })} title="DLQ Lab" sandbox="allow-scripts allow-downloads" allow="clipboard-write" ${size}></iframe>`;
  }
  const python = needsPython(embed) && 'auto';
  // With a target, VitePress's router does not take the link for one of its own pages.
  const target = format === 'documentation' ? '_self' : undefined;
  const script = `<script ${attributes({ type: 'module', src: `${folder}dlq-lab.js` })}></script>`;
  return [
    ...(format === 'element' ? [script] : []),
    `<p>${linkSnippet(address, embedTexts[language].fallback(title), target)}</p>`,
    `<dlq-lab ${attributes({ lab, level, subject, story, lang: language, start, python, 'code-language': codeLanguage, compact: isCompact, bare: true, 'self-study': selfStudy })}>`,
    `  <svg width="1" height="${height}" display="block" aria-hidden="true"></svg>`,
    '</dlq-lab>',
  ].join('\n');
}
