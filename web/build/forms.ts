// Builds the single-file forms and the package's engine. Their scripts contain their wasm modules and workers.
//
// - A separate wasm file can be missing, blocked, of another version, or on an origin that a policy forbids. One file is
//   complete or absent, and one digest covers it. The price is a third more bytes, because a script can hold binary data
//   only as base64. The site, where the first visit counts, streams its wasm from a file.
// - One wasm module serves the five inline labs, except the check, which is built for speed and runs in a worker. Each module
//   is compiled once a page.
// - The worker is a classic script from a blob: a page from a disk or in a sandbox cannot start a module worker.
// - All forms come from one build. `form-files.ts` says which labs each contains; the modules and the frame load the others on demand.
import { cpSync, existsSync, readdirSync, rmSync } from 'node:fs';
import type { Alias, Plugin, UserConfig } from 'vite';
import { archiveReader } from './archive.ts';
import { Chunks } from './chunks.ts';
import { bindings, core, wasmName } from './core.ts';
import { entries, failureTexts, formFiles } from './form-files.ts';
import { inForms } from './manifests.ts';
import { labOutline } from './outline.ts';
import { writePackage } from './package.ts';
import { writePython } from './python.ts';
import { writeScorm } from './scorm.ts';
import { site } from './site-url.ts';
import { target as targetDirectory } from './target.ts';

/** Where the forms are built to; the site's build takes them from there. */
const built = `${targetDirectory}/forms`;

/** The modules that `forms` stands for; the check's is made to be fast, and runs in a worker. */
const inOne = ['lifecycle', 'exercises', 'delivery', 'crash_exercises'];

/** Redirects each of them to `forms`. A string as `find` would also match a worker below it, such as `core:exercises/flow/…`. */
const oneModule: Alias[] = inOne.flatMap((module) => [
  { find: `bindings/${module}.js`, replacement: `${bindings}/forms.js` },
  { find: new RegExp(`^core:${module}$`), replacement: 'core:forms' },
]);

/** `rem` is the size of somebody else's page; there `guest.ts` gives a lab its own. A query of the width cannot read it. */
const ownSize = (sheet: string): string =>
  sheet.replace(/(@(?:media|container)[^{]*)|(?<![\w.-])(-?[\d.]+)rem\b/g, (_, query?: string, size?: string) => query ?? `calc(${size}*var(--dlq-rem,1rem))`);

const ownSizes: Plugin = {
  name: 'own-sizes',
  enforce: 'pre',
  transform(code, id) {
    if (!id.includes('/web/src/')) return undefined;
    return id.endsWith('.css?inline') ? ownSize(code) : code.replace(/\bcss`[^`]*`/g, ownSize);
  },
};

/** Replaces the chunks of the build with the files that are made of them. */
const assemble = (root: string, filesOf: typeof formFiles): Plugin => ({
  name: 'assemble',
  enforce: 'post',
  generateBundle: {
    order: 'post',
    async handler(_, bundle) {
      const chunks = new Chunks(Object.values(bundle).filter((file) => file.type === 'chunk'));
      const files = await filesOf(root, chunks);
      for (const file of Object.keys(bundle)) delete bundle[file];
      for (const [fileName, source] of Object.entries(files)) this.emitFile({ type: 'asset', fileName, source });
    },
  },
});

/** The build of every form with an element. */
export function forms(root: string, { plugins = [], resolve, ...common }: UserConfig, target: string[], filesOf = formFiles): UserConfig {
  return {
    ...common,
    publicDir: false,
    plugins: [core(root, true), labOutline(), formsTold('./'), ownSizes, ...plugins, assemble(root, filesOf)],
    define: { 'import.meta.url': 'FORM.url' },
    resolve: { alias: [...oneModule, ...Object.entries(resolve?.alias ?? {}).map(([find, replacement]) => ({ find, replacement }))] },
    build: {
      outDir: built,
      emptyOutDir: true,
      target,
      modulePreload: false,
      reportCompressedSize: false,
      rollupOptions: {
        input: [...Object.values(entries).flat(), archiveReader].map((entry) => `${root}/web/src/${entry}`),
        output: {
          format: 'cjs',
          exports: 'named',
          entryFileNames: '[name].js',
          chunkFileNames: '[name].js',
          codeSplitting: { groups: [{ name: (id) => wasmName(id)?.concat('-wasm') }] },
        },
        preserveEntrySignatures: 'strict',
      },
    },
  };
}

/** The build of the core without a page, and of the React component, which completes the package. Each machine is a file that is loaded when it is first used. */
export function engine(root: string, { plugins = [], ...common }: UserConfig, target: string[]): UserConfig {
  const folder = `${built}/package`;
  const closeBundle = () => {
    writePackage(root, folder);
    rmSync(`${root}/dist/package`, { recursive: true, force: true });
    cpSync(folder, `${root}/dist/package`, { recursive: true });
  };
  return {
    ...common,
    publicDir: false,
    plugins: [core(root, true), ...plugins, { name: 'package', closeBundle }],
    define: { ...common.define, FAILURE_TEXTS: failureTexts() },
    build: {
      outDir: folder,
      emptyOutDir: false,
      target,
      reportCompressedSize: false,
      // Otherwise each dynamic import gets Vite's preload helper, whose name clashes in a user's own Vite build.
      lib: {
        formats: ['es'],
        entry: {
          engine: `${root}/web/src/entries/engine/headless.ts`,
          terminal: `${root}/web/src/entries/engine/terminal.ts`,
          'react-client': `${root}/web/package/react-client.ts`,
        },
      },
      rollupOptions: {
        external: [/^node:/, 'react', './dlq-lab.js'],
        makeAbsoluteExternalsRelative: false,
        output: { entryFileNames: '[name].js', chunkFileNames: 'engine/[name].js' },
        preserveEntrySignatures: 'strict',
      },
    },
  };
}

/** What the lab tells of the forms: where they lie as its scripts see it. */
export function formsTold(folder: string): Plugin {
  return {
    name: 'forms-told',
    resolveId: (id) => (id === 'virtual:forms' ? '\0virtual:forms' : undefined),
    load(id) {
      if (id !== '\0virtual:forms') return undefined;
      return Object.entries({ folder, site, inlineLabs: inForms })
        .map(([name, value]) => `export const ${name} = ${JSON.stringify(value)};`)
        .join(' ');
    },
  };
}

/** For the site: it knows the forms, and they are put beside it. */
export function besideSite(root: string): Plugin[] {
  const place: Plugin = {
    name: 'beside-site',
    closeBundle() {
      const folder = `${root}/dist/site`;
      writePython(root, `${folder}/python`);
      cpSync(`${root}/web/preview.png`, `${folder}/preview.png`);
      if (existsSync(built)) {
        for (const name of readdirSync(built).filter((it) => it !== 'package')) cpSync(`${built}/${name}`, `${folder}/${name}`, { recursive: true });
        cpSync(`${built}/dlq-lab-course.html`, `${root}/dist/dlq-lab-course.html`);
        writeScorm(root, folder);
      }
    },
  };
  return [formsTold('../'), place];
}
