// The files of the single-file forms and of `labs/`, and which chunks each contains.
import type { Form, LabFile } from '../src/core/form.ts';
import { inFile } from '../src/entries/pages/addresses.ts';
import { type LabName, names } from '../src/site/registry.ts';
import { embeddable, overviews } from '../src/site/structure.ts';
import { languages } from '../src/ui/text/language.ts';
import { registerArchived } from './archive.ts';
import { type Chunks, digest } from './chunks.ts';
import { inlinePage, readStyles } from './inline-page.ts';
import { inForms } from './manifests.ts';
import { labMain, lessonMain, overviewMain } from './pages.ts';
import { plainScript } from './plain-script.ts';
import { withTokens } from './token-sheet.ts';
import { pageWords } from './words.ts';

/** The files of `web/src` that each kind of form runs, in order. The first of two must run before `<dlq-lab>` is defined. */
export const entries = {
  module: ['entries/element/guest.ts', 'entries/element/module.ts'],
  frame: ['entries/pages/frame.ts'],
  standalone: ['entries/pages/place.ts', 'entries/pages/standalone.ts'],
};

/** Stand-ins for the browser's globals, visible only inside the module, so that a server can import it while it renders a page. */
const withoutPage = `const nothing = new Proxy(function () {}, { get: (_, name) => (name === Symbol.toPrimitive ? () => '' : nothing), apply: () => nothing, construct: () => nothing });
const { HTMLElement = class {}, customElements = nothing, document = nothing, window = nothing } = globalThis;`;

/** All that the one file can show: the labs as templates, the lesson as it is read without scripts. */
function allPages(web: string, shown: LabName[]): string {
  const template = (name: string, main: string) =>
    `<template data-lab="${name}">${main.replace(/<noscript>.*<\/noscript>\s*/s, '')}</template>`;
  const labs = [
    ...shown.map((name) => template(name, labMain(web, name, inFile))),
    ...overviews.map((name) => template(name, overviewMain(web, name, inFile))),
  ];
  const missing = languages.map((language) => `<p lang="${language}">${pageWords[language].site.noScript}</p>`);
  const lessons = languages.map(
    (language) => `<div data-lesson="${language}" lang="${language}">\n${lessonMain(web, language, inFile, shown)}\n</div>`,
  );
  return [...labs, `<noscript>${missing.join('')}</noscript>`, ...lessons].join('\n');
}

type Contents = Omit<Form, 'url' | 'hasChunk'>;

export const moduleFile = (chunks: Chunks, contained: string[], form: Contents, importsFiles = false): string =>
  `${withoutPage}\n${chunks.register(contained)}${chunks.start(entries.module, form, importsFiles)}export const DlqLab = main.DlqLab;\n`;

/** What the loader and the React component say if the element's script does not load, as JSON. */
export function failureTexts(): string {
  const texts = Object.fromEntries(
    languages.map((language) => {
      const { scriptFailed, openedFromDisk } = pageWords[language].site;
      return [language, { failed: scriptFailed, onDisk: openedFromDisk }];
    }),
  );
  return JSON.stringify(texts);
}

export function loaderFile(web: string): string {
  // The block keeps the name out of the host's global scope.
  return `{\nconst FAILURE_TEXTS = ${failureTexts()};\n${plainScript(`${web}/src/entries/element/loader.ts`)}}\n`;
}

export const frameFile = (web: string, chunks: Chunks, contained: string[], form: Omit<Contents, 'file'>): string =>
  inlinePage(web, {
    code: chunks.register(contained) + chunks.start(entries.frame, { file: 'embed.html', ...form }),
    css: readStyles(`${web}/src/entries/pages/frame.css`),
    body: languages.map((language) => `<p lang="${language}">${pageWords[language].site.notStarted}</p>`).join('\n'),
    loadsLabs: Object.keys(form.files).length > 0,
    hasSandbox: form.labs.includes('code'),
  });

/** The contents of each file, by its path in the build. */
export async function formFiles(root: string, chunks: Chunks): Promise<Record<string, string>> {
  const web = `${root}/web`;
  const written: Record<string, string> = {};
  const inModule = chunks.neededBy(entries.module, inForms);
  const inFrame = chunks.neededBy(entries.frame, inForms);
  const inWalls = chunks.neededBy(entries.module, ['walls']);

  const labFile = (name: string, contents: string[]): LabFile => {
    const path = `labs/${name}.js`;
    written[path] = chunks.register(contents);
    return { path, integrity: digest(written[path], 'sha384'), chunks: contents };
  };
  const files: Form['files'] = {};
  for (const lab of embeddable.filter((name) => !inForms.some((inline) => inline === name))) {
    const missing = chunks.neededBy([], [lab]).filter((chunk) => !inModule.includes(chunk) || !inFrame.includes(chunk));
    files[lab] = [labFile(lab, missing)];
  }
  // Lab files build on what dlq-lab.js contains, so dlq-lab-walls.js needs that too.
  const base = labFile(
    'base',
    inModule.filter((chunk) => !inWalls.includes(chunk)),
  );
  const others = embeddable.filter((lab) => lab !== 'walls');
  const wallsFiles = Object.fromEntries(others.map((lab) => [lab, [base, ...(files[lab] ?? [])]]));

  const main = { file: 'dlq-lab.js', labs: embeddable, files };
  written['dlq-lab.js'] = moduleFile(chunks, inModule, main);
  written['dlq-lab-loader.js'] = loaderFile(web);
  written['dlq-lab-walls.js'] = moduleFile(chunks, inWalls, { file: 'dlq-lab-walls.js', labs: ['walls', ...others], files: wallsFiles });
  written['package/dlq-lab.js'] = moduleFile(chunks, inModule, main, true);
  for (const { path } of Object.values(files).flat()) written[`package/${path}`] = written[path] as string;

  written['embed.html'] = frameFile(web, chunks, inFrame, { labs: embeddable, files });
  for (const [file, labs] of Object.entries({
    'dlq-lab.html': inForms,
    'dlq-lab-course.html': names,
  })) {
    const needed = chunks.neededBy(entries.standalone, labs);
    const registered = await registerArchived(chunks, needed);
    written[file] = inlinePage(web, {
      code: registered + chunks.start(entries.standalone, { file, labs, files: {} }),
      css: withTokens(readStyles(`${web}/src/entries/pages/standalone.css`)),
      body: allPages(web, labs),
      loadsLabs: false,
      hasSandbox: labs.includes('code'),
    });
  }
  return written;
}
