// Writes the pages of the site from one template: one for each lab of the table and each overview, and the lesson in each language.
import { readFileSync } from 'node:fs';
import { html } from 'lit';
import type { Plugin } from 'vite';
import { pageFile, pageLab } from '../src/core/manifest.ts';
import { FRAME_SCRIPT_HASH } from '../src/labs/code/sandbox/policy.ts';
import { type Addresses, type LabName, lessonPage, names } from '../src/site/registry.ts';
import { onSite } from '../src/entries/pages/addresses.ts';
import type { SiteContext } from '../src/site/context.ts';
import { stopAt } from '../src/site/course.ts';
import { header } from '../src/site/header.ts';
import { pager } from '../src/site/pager.ts';
import { courseLabs, type Overview, overviews, type PageName } from '../src/site/structure.ts';
import { headerTexts } from '../src/site/text/header.ts';
import { type Language, languages, texts } from '../src/ui/text/language.ts';
import { overviewTexts } from '../src/site/text/overview.ts';
import { readLesson } from './lesson.ts';
import { linkPreview } from './link-preview.ts';
import { elementsOf } from './manifests.ts';
import { pageWords } from './words.ts';
import { escaped, written } from './written.ts';

/** What fills the template. */
interface Page {
  /** The lab whose module is asked for with the page, not after it. */
  lab?: LabName;
  /** Allows the sandbox that runs learners' code, which the code lab always has. */
  hasSandbox?: boolean;
  /** Allows frames from the site itself. */
  hasPreview?: boolean;
  language: Language;
  script: string;
  sheet: string;
  head: string;
  main: string;
}

const read = (web: string, file: string) => readFileSync(`${web}/${file}`, 'utf8').replace(/^<!--.*?-->\n/s, '').trimEnd();

/** The pages of the site: the build's input, the plugin that writes them, and each by its path. `web` is the folder they seem to stand in. */
export function pages(web: string): { input: string[]; plugin: Plugin; page(path: string): string | undefined } {
  const byPath = new Map<string, () => Page>([
    ...names.filter((name) => pageLab(name) === name).map((name) => [`${web}/${pageFile(name)}`, () => labPage(web, name)] as const),
    ...overviews.map((name) => [`${web}/${name}.html`, () => overviewPage(web, name)] as const),
    ...languages.map((language) => [`${web}/${lessonPage(language)}`, () => pageOfLesson(web, language)] as const),
  ]);
  const load = (path: string): string | undefined => {
    const page = byPath.get(path)?.();
    return page && template(web, page);
  };
  return {
    input: [...byPath.keys()],
    page: load,
    plugin: {
      name: 'pages',
      enforce: 'pre',
      resolveId: (id) => (byPath.has(id) ? id : undefined),
      load,
      transformIndexHtml: {
        order: 'post',
        handler: (html, { filename, bundle }) => {
          const lab = byPath.get(filename)?.().lab;
          const modules = lab ? elementsOf(lab).map((file) => `/src/${file}`) : [];
          const files = Object.values(bundle ?? {}).flatMap((file) =>
            file.type === 'chunk' && modules.some((module) => file.facadeModuleId?.endsWith(module)) ? [file.fileName, ...file.imports] : [],
          );
          const tags = [...new Set(files)]
            .filter((file) => !html.includes(file))
            .map((file) => ({ tag: 'link', attrs: { rel: 'modulepreload', crossorigin: true, href: `./${file}` }, injectTo: 'head' as const }));
          return { html, tags };
        },
      },
    },
  };
}

function headWith(words: (language: Language) => { title: string; description: string }, isHome = false): string {
  const [th, en] = [words('th'), words('en')];
  const shown = isHome ? { title: `${th.title} · ${en.title.replace('DLQ Lab: ', '')}`, description: `${th.description} · ${en.description}` } : th;
  // The page is in Thai until its script knows better, and has the others with it.
  const inEach = (word: 'title' | 'description') => languages.map((language) => `data-${language}="{{${language}.${word}}}"`).join(' ');
  const head = `<title ${inEach('title')}>${escaped(shown.title)}</title>
    <meta name="description" ${inEach('description')} content="${escaped(shown.description)}" />
    ${linkPreview(shown)}`;
  return withWords(head, words);
}

function overviewPage(web: string, name: Overview): Page {
  const head = headWith((language) => ({ title: `DLQ Lab: ${headerTexts[language].sections[name]}`, description: overviewTexts[language].leads[name] }));
  return { language: 'th', script: 'overview.ts', sheet: 'overview.css', head, main: overviewMain(web, name, onSite), hasSandbox: name === 'teach', hasPreview: name === 'teach' };
}

/** What a page says when scripts are turned off. */
const withoutScripts = (addresses: Addresses): string =>
  languages
    .map((language) => {
      const lesson = escaped(addresses('lesson', language, new URLSearchParams()));
      return `<p lang="${language}">{{${language}.noScript}} <a href="${lesson}">{{${language}.readLesson}}</a></p>`;
    })
    .join('\n    ');

const inEachLanguage = (word: string): string => languages.map((language) => `<p class="${word}" lang="${language}">{{${language}.${word}}}</p>`).join('');

export function overviewMain(web: string, name: Overview, addresses: Addresses): string {
  const main = read(web, 'overview.html')
    .replace('{{page}}', name)
    .replace('{{missing}}', () => withoutScripts(addresses))
    .replace('{{waiting}}', inEachLanguage('notStarted'));
  return withWords(main, () => ({}));
}

function labPage(web: string, name: LabName): Page {
  return {
    lab: name,
    language: 'th',
    script: 'lab.ts',
    sheet: 'page.css',
    head: headWith((language) => pageWords[language].labs[name], name === 'lifecycle'),
    main: labMain(web, name, onSite),
  };
}

/** The element of a lab, with a text in it for as long as it does not start. */
export function labMain(web: string, name: LabName, addresses: Addresses): string {
  // What the page is about, at once; after a while, what it waits for.
  const waiting = inEachLanguage('description') + inEachLanguage('notStarted');
  const lab = `<noscript>${withoutScripts(addresses)}</noscript>\n<dlq-lab lab="${name}" addressed>${waiting}</dlq-lab>`;
  const isStop = courseLabs.includes(name);
  const main = read(web, 'lab.html')
    .replace('{{page}}', name)
    .replace('{{main}}', () => (isStop ? `<main class="stop"><div class="picture">${lab}</div><dlq-panel></dlq-panel></main>` : `<main>${lab}</main>`));
  return withWords(main, (language) => pageWords[language].labs[name]);
}

function pageOfLesson(web: string, language: Language): Page {
  const { title, description } = pageWords[language].course;
  return {
    lab: 'levels',
    language,
    script: 'course.ts',
    sheet: 'course.css',
    head: `<title>${escaped(title)}</title>
    <meta name="description" content="${escaped(description)}" />
    ${linkPreview({ title, description })}`,
    main: lessonMain(web, language, onSite),
  };
}

/** The lesson in a language, with the way to the labs and to its twin. */
export function lessonMain(web: string, language: Language, addresses: Addresses, shown = names): string {
  const to = (page: PageName, language: Language) => addresses(page, language, new URLSearchParams({ lang: language }));
  const site: SiteContext = { current: 'lesson', language, labs: shown, href: (page) => to(page, language) };
  // A script replaces these links by the language and theme controls.
  const twins = languages
    .filter((other) => other !== language)
    .map((other) => html`<a href=${to('lesson', other)} lang=${other} hreflang=${other}>${texts[other].language}</a>`);
  const main = read(web, 'course.html')
    .replace('{{lang}}', language)
    .replace('{{header}}', () => written(header(site, { language: twins })))
    .replace('{{pager}}', () => written(pager(site, stopAt(site))))
    .replace('{{article}}', () => readLesson(web, language, addresses));
  return withWords(main, () => ({}));
}

function template(web: string, { lab, hasSandbox = lab === 'code', hasPreview, language, script, sheet, head, main }: Page): string {
  const [scriptSources, workerSources] = hasSandbox ? [` ${FRAME_SCRIPT_HASH}`, ' blob:'] : ['', ''];
  const places = { scriptSources, workerSources, frameSources: hasPreview ? "; frame-src 'self'" : '', language, script, sheet, head, main };
  return Object.entries(places).reduce(
    (page, [place, filled]) => page.replace(`{{${place}}}`, () => filled),
    readFileSync(`${web}/page.html`, 'utf8'),
  );
}

/** Puts each word where `{{th.word}}` names it: those of every page, and these. */
function withWords(html: string, words: (language: Language) => Record<string, string>): string {
  return html.replace(/\{\{(\w+)\.(\w+)\}\}/g, (place, of: Language, word: string) => {
    if (!languages.includes(of)) throw new Error(`${place} is in no language`);
    const known: Record<string, string> = { ...pageWords[of].site, ...words(of) };
    const found = known[word];
    if (found === undefined) throw new Error(`${place} is not in web/src/site/text`);
    return escaped(found);
  });
}
