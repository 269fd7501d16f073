// The single-file forms of the lab. Each contains the core and its worker, and makes no request.
//
// - A separate wasm file can be missing, blocked, of another version, or on an origin that a policy forbids. One file is
//   complete or absent, and one digest covers it. The price is a third more bytes, because a script can hold binary data
//   only as base64. The site, where the first visit counts, streams its wasm from a file.
// - One wasm module serves all labs here, except the check, which is built for speed and runs in a worker. Each module
//   is compiled once a page.
// - The worker is a classic script from a blob: a page from a disk or in a sandbox cannot start a module worker.
// - The frame is one file, because a sandboxed frame has no origin. Separate scripts would need a host that allows any
//   origin.
// - The policy of a page names its own script and style by digest and allows nothing else. It is written when the script
//   is.
import { createHash } from 'node:crypto';
import { cpSync, existsSync, readFileSync, rmSync } from 'node:fs';
import type { Plugin, UserConfig } from 'vite';
import { inFile } from '../src/pages/addresses.ts';
import { overviews } from '../src/site/structure.ts';
import { languages } from '../src/text/language.ts';
import { bindings, core } from './core.ts';
import { figureStyles } from './lesson.ts';
import { labOutline } from './outline.ts';
import { writePackage } from './package.ts';
import { labMain, lessonMain, overviewMain } from './pages.ts';
import { inForms, type LabName, labs, names } from '../src/labs.ts';
import { writeScorm } from './scorm.ts';
import { writeSizes } from './sizes.ts';
import { pageWords } from './words.ts';

/** A form: its script, and the page around it when the file is one. */
interface Form {
  entry: string;
  file: string;
  /** Further scripts beside it, by their names; what they share, and what is asked for later, lies in a folder of its own. */
  more?: Record<string, string>;
  /** The labs that it has, where they are not those of `inForms`. */
  has?: LabName[];
  page?: { sheet: string; more?(): string; body(web: string): string };
  /** What stands before the script's own code. */
  intro?: string;
  /** What is left to do when it was written. */
  then?(root: string): void;
}

/** Where the forms are built to; the site's build takes them from there. */
const built = (root: string) => `${root}/target/forms`;

/** The modules that `forms` stands for; the check's is made to be fast, and runs in a worker. */
const inOne = ['lifecycle', 'levels', 'delivery', 'crash_levels'];

/** What is asked for, by where it is found. */
const oneModule = (root: string): Record<string, string> =>
  Object.fromEntries(
    inOne.flatMap((module) => [
      [`bindings/${module}.js`, `${bindings(root)}/forms.js`],
      [`core:${module}`, 'core:forms'],
    ]),
  );

/** In somebody else's page a moment has another address than on the lab's own pages. */
const asGuest: Plugin = {
  name: 'as-guest',
  enforce: 'pre',
  load: (id) => (id.endsWith('/src/parts/address.ts') ? `export { address } from '../guest/address.ts';` : undefined),
};

/** `rem` is the size of somebody else's page; there a lab has a size of its own. A query of the width cannot read it. */
const ownSize = (sheet: string): string =>
  sheet.replace(/(@(?:media|container)[^{]*)|(?<![\w.-])(-?[\d.]+)rem\b/g, (_, query?: string, size?: string) => query ?? `calc(${size}*var(--size,1rem))`);

const ownSizes: Plugin = {
  name: 'own-sizes',
  enforce: 'pre',
  transform(code, id) {
    if (!id.includes('/web/src/')) return undefined;
    return id.endsWith('.css?inline') ? ownSize(code) : code.replace(/\bcss`[^`]*`/g, ownSize);
  },
};

/** The labs that a form does without are empty modules in it, and so is the story where its lab is none of them. */
const leftOut = (has: LabName[]): Plugin => {
  const out: string[] = names.filter((name) => !has.includes(name)).map((name) => labs[name].module.slice(1));
  if (!has.includes('lifecycle')) out.push('/story/story-element.ts');
  return { name: 'left-out', enforce: 'pre', load: (id) => (out.some((module) => id.endsWith(module)) ? 'export {};' : undefined) };
};

/**
 * Where a server renders a page, the module is imported and no page is there. What its classes are made of is then nothing, and only
 * within the module.
 */
const withoutPage = `const nothing = new Proxy(function () {}, { get: (_, name) => (name === Symbol.toPrimitive ? () => '' : nothing), apply: () => nothing, construct: () => nothing });
const { HTMLElement = class {}, customElements = nothing, document = nothing, window = nothing } = globalThis;`;

const forms = {
  /** The element for any page. */
  module: { entry: 'module.ts', file: 'dlq-lab.js', intro: withoutPage },
  /** The same element with the three walls alone. */
  walls: { entry: 'module.ts', file: 'dlq-lab-walls.js', has: ['walls'], intro: withoutPage },
  /** The core without a page, in the package: each machine is a file that is loaded when it is first used. */
  engine: {
    entry: 'engine/headless.ts',
    file: 'package/engine.js',
    more: { terminal: 'engine/terminal.ts' },
    then(root) {
      writePackage(root, built(root), `${built(root)}/package`);
      rmSync(`${root}/dist/package`, { recursive: true, force: true });
      cpSync(`${built(root)}/package`, `${root}/dist/package`, { recursive: true });
    },
  },
  /** All labs and the lesson, opened from a disk. */
  standalone: {
    entry: 'pages/standalone.ts',
    file: 'dlq-lab.html',
    page: { sheet: 'src/pages/standalone.css', more: figureStyles, body: allPages },
  },
  /** A lab in a frame of another's page. */
  frame: {
    entry: 'pages/frame.ts',
    file: 'embed.html',
    page: {
      sheet: 'src/pages/frame.css',
      body: () => languages.map((language) => `<p lang="${language}">${pageWords[language].site.notStarted}</p>`).join('\n'),
    },
  },
} satisfies Record<string, Form>;

export const isForm = (mode: string): mode is keyof typeof forms => mode in forms;

export function form(name: keyof typeof forms, root: string, { plugins = [], resolve, ...common }: UserConfig, target: string[]): UserConfig {
  const { entry, file, has = inForms, intro, more, page, then }: Form = forms[name];
  const alias = resolve?.alias as Record<string, string>;
  return {
    ...common,
    publicDir: false,
    plugins: [
      core(root, true),
      leftOut(has),
      labOutline(has),
      // The module cannot know its own digest; nor does the engine need one.
      formsTold('./', page ? `${built(root)}/dlq-lab.js` : undefined, entry === 'module.ts' ? file : ''),
      ...(entry === 'module.ts' ? [asGuest, ownSizes] : []),
      ...plugins,
      ...(page ? [asPage(`${root}/web`, file, page)] : []),
      { name: 'before', buildStart: () => (more ? rmSync(`${built(root)}/package`, { recursive: true, force: true }) : undefined) },
      { name: 'then', closeBundle: () => then?.(root) },
    ],
    define: { IN_FORM: JSON.stringify(has) },
    resolve: { alias: { ...(name === 'engine' ? {} : oneModule(root)), ...alias } },
    build: {
      outDir: built(root),
      emptyOutDir: false,
      target,
      reportCompressedSize: false,
      rollupOptions: {
        ...(more
          ? {
              input: Object.fromEntries(Object.entries({ engine: entry, ...more }).map(([name, script]) => [name, `${root}/web/src/${script}`])),
              external: /^node:/,
              output: { entryFileNames: 'package/[name].js', chunkFileNames: 'package/engine/[name].js' },
            }
          : { input: `${root}/web/src/${entry}`, output: { codeSplitting: false, entryFileNames: page ? 'page.js' : file, ...(intro ? { banner: intro } : {}) } }),
        preserveEntrySignatures: 'strict',
      },
    },
  };
}

/** The address of the site, which whoever builds for a place on the web says; a folder ends in a slash. */
const said = process.env['DLQ_LAB_SITE'];
const site = said ? new URL(said.endsWith('/') ? said : `${said}/`).href : '';

/** What the lab tells of the forms: where they lie as its scripts see it, the digest of the module where that is known, and its name in itself. */
export function formsTold(folder: string, module: string | undefined, file = ''): Plugin {
  return {
    name: 'forms-told',
    resolveId: (id) => (id === 'virtual:forms' ? '\0virtual:forms' : undefined),
    load(id) {
      if (id !== '\0virtual:forms') return undefined;
      const integrity = module && existsSync(module) ? digest(readFileSync(module), 'sha384') : '';
      return Object.entries({ folder, integrity, file, site })
        .map(([name, value]) => `export const ${name} = ${JSON.stringify(value)};`)
        .join(' ');
    },
  };
}

/** For the site: it knows the forms, and they are put beside it. */
export function besideSite(root: string): Plugin[] {
  const place: Plugin = {
    name: 'beside-site',
    async closeBundle() {
      if (existsSync(built(root))) {
        cpSync(built(root), `${root}/dist`, { recursive: true });
        writeScorm(root, `${root}/dist`);
      }
      await writeSizes(`${root}/dist`);
    },
  };
  return [formsTold('../', `${built(root)}/dlq-lab.js`), place];
}

/** All that the one file can show: the labs as templates, the lesson as it is read without scripts. */
function allPages(web: string): string {
  const shown = names.filter((name) => inForms.includes(name));
  const template = (name: string, main: string) => `<template data-lab="${name}">${main.replace(/<noscript>.*<\/noscript>\s*/s, '')}</template>`;
  const labs = [...shown.map((name) => template(name, labMain(web, name, inFile))), ...overviews.map((name) => template(name, overviewMain(web, name, inFile)))];
  const missing = languages.map((language) => `<p lang="${language}">${pageWords[language].site.noScript}</p>`);
  const lessons = languages.map((language) => `<div data-lesson="${language}" lang="${language}">\n${lessonMain(web, language, inFile, shown)}\n</div>`);
  return [...labs, `<noscript>${missing.join('')}</noscript>`, ...lessons].join('\n');
}

/** Writes the script into a page, whose policy allows what stands in it and nothing else. */
function asPage(web: string, fileName: string, { sheet, more, body }: NonNullable<Form['page']>): Plugin {
  return {
    name: 'as-page',
    enforce: 'post',
    generateBundle: {
      // When all else has been written into the script.
      order: 'post',
      handler(_, bundle) {
      const scripts = Object.values(bundle).flatMap((file) => (file.type === 'chunk' ? [file.code] : []));
      if (scripts.length !== 1) throw new Error(`${fileName} has ${scripts.length} scripts, not one`);
      for (const file of Object.keys(bundle)) delete bundle[file];
      // Only strings can hold these; a page would end its script there.
      const script = `\n${(scripts[0] as string).replaceAll('</script', '<\\/script').replaceAll('<!--', '<\\!--').trim()}\n`;
      const style = `\n${styles(`${web}/${sheet}`)}\n${more?.() ?? ''}\n`;
      const policy = [
        "default-src 'none'",
        `script-src '${digest(script)}' 'wasm-unsafe-eval'`,
        `style-src '${digest(style)}'`,
        'img-src data:',
        'worker-src blob:',
        "base-uri 'none'",
        "form-action 'none'",
        "require-trusted-types-for 'script'",
        'trusted-types lit-html dlq-lab',
      ].join('; ');
      const [icon] = /<link rel="icon".*?\/>/.exec(readFileSync(`${web}/page.html`, 'utf8')) ?? [];
      const titles = languages.map((language) => `data-${language}="${pageWords[language].labs.lifecycle.title}"`);
      this.emitFile({
        type: 'asset',
        fileName,
        source: `<!doctype html>
<html lang="th">
<head>
<meta charset="utf-8" />
<meta name="viewport" content="width=device-width, initial-scale=1" />
<meta http-equiv="Content-Security-Policy" content="${policy}" />
<title ${titles.join(' ')}>${pageWords.th.labs.lifecycle.title}</title>
${icon}
<style>${style}</style>
</head>
<body>
${body(web)}
<script type="module">${script}</script>
</body>
</html>
`,
      });
      },
    },
  };
}

const digest = (text: string | Buffer, by = 'sha256') => `${by}-${createHash(by).update(text).digest('base64')}`;

/** A style sheet with those that it imports. */
function styles(file: string): string {
  return readFileSync(file, 'utf8').replace(/@import '(.*?)';/g, (_, other: string) => styles(`${file.slice(0, file.lastIndexOf('/'))}/${other}`));
}
