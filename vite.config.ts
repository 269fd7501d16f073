// How the lab is built: the static site, by `--mode` the forms that are one file (web/build/forms.ts), and the development server.
import { defineConfig, type Plugin, type UserConfig } from 'vite';
import { bindings, core } from './web/build/core.ts';
import { development } from './web/build/development.ts';
import { embed } from './web/build/embed.ts';
import { besideSite, engine, forms } from './web/build/forms.ts';
import { labFolders } from './web/build/labs.ts';
import { tokenSheet } from './web/build/token-sheet.ts';
import { registries } from './web/build/manifests.ts';
import { missingFiles } from './web/build/missing-files.ts';
import { offline } from './web/build/offline.ts';
import { labOutline } from './web/build/outline.ts';
import { pages } from './web/build/pages.ts';
import { root } from './web/build/root.ts';
import { readRules } from './web/build/rules.ts';
import { sandboxRunner } from './web/build/sandbox.ts';
import { sizes } from './web/build/sizes.ts';
import { stopTables } from './web/build/stop-tables.ts';
import { translations } from './web/build/translations.ts';
import { tsconfig } from './web/build/tsconfig.ts';

const path = (relative: string) => `${root}/${relative}`;

/** The rules that the page shows: lines of the core's own files, never a copy. */
const rules: Plugin = {
  name: 'rules',
  resolveId: (id) => (id === 'virtual:rules' ? '\0virtual:rules' : undefined),
  load(id) {
    if (id !== '\0virtual:rules') return undefined;
    const read = readRules(root);
    for (const { file } of Object.values(read)) this.addWatchFile(`${root}/${file}`);
    return `export default ${JSON.stringify(read)}`;
  },
};

/** A style sheet without comments, and without the spaces and last semicolons that only people read. */
const smaller = (sheet: string): string => sheet.replace(/\/\*.*?\*\//gs, '').replace(/\s+/g, ' ').replace(/ ?([{;,]) /g, '$1').replace(/: /g, ':').replace(/;} ?/g, '}');

/** Takes the indentation out of the elements' templates and style sheets, as bundlers do with those in files. */
const styles: Plugin = {
  name: 'styles',
  transform: (code, id) =>
    id.includes('/web/src/') && /\b(css|html|svg)`/.test(code) ? code.replace(/\bcss`[^`]*`/g, smaller).replace(/\n +/g, '\n') : undefined,
};

/** A lab's module brings no style sheet and nothing is preloaded: what Vite wraps each dynamic import in shrinks to the import. */
const imports: Plugin = {
  name: 'imports',
  enforce: 'pre',
  load: (id) => (id === '\0vite/preload-helper.js' ? 'export const __vitePreload = (load) => load();' : undefined),
};

/** The preview server is on loopback, where compressing each response only costs time. So does revalidating a file with a hash in its name. */
const quickPreview: Plugin = {
  name: 'quick-preview',
  configurePreviewServer({ middlewares }) {
    middlewares.use((request, response, next) => {
      delete request.headers['accept-encoding'];
      if (request.url?.startsWith('/assets/')) response.setHeader('cache-control', 'max-age=3600, immutable');
      next();
    });
  },
};

// The first versions of each engine with light-dark(), which must not be rewritten: the page switches color-scheme.
const target = ['chrome123', 'edge123', 'firefox120', 'safari17.5'];

/** What every build has in common. */
const common: UserConfig = {
  root: path('web'),
  base: './',
  tsconfig,
  clearScreen: false,
  resolve: { alias: { bindings: bindings } },
  define: { FORM: 'undefined' },
};

const BASE_MODULES = /\/(src\/(site\/(registry|structure)|core\/(core|links|manifest|pending-work|refused|storage)|ui\/(answer|base|clipboard|controls|core-client|download|facts|lab|predictions|shell\/(icon|lab-link|segments)|signs|text\/(en|th|language))|labs\/model-checker\/gates)|build\/manifests)\.ts/;

/** Small modules of the main lab's first screen, most of which the other labs use too. */
const SHELL_MODULES = /\/src\/(ui\/(shell\/(lab-shell|typed-number)|picture\/player|diagram\/motion)|labs\/lifecycle\/(navigation\/menu|views\/cases\/progress))\.ts|\/directives\/class-map\.js|\/decorate\.js/;

function site(): UserConfig {
  const { input, plugin } = pages(path('web'));
  return {
    ...common,
    appType: 'mpa',
    plugins: [plugin, core(root, false), tokenSheet, labFolders, registries, stopTables, labOutline(), translations, rules, sandboxRunner(root), styles, imports, quickPreview, missingFiles(path('web')), offline(path('web')), ...besideSite(root)],
    build: {
      outDir: path('dist/site'),
      rollupOptions: {
        input,
        // What nearly every lab has, as one file: several small ones cost more than they hold.
        output: {
          // Jekyll, and so GitHub Pages, drops a file whose name starts with an underscore, as that of a virtual module would.
          chunkFileNames: ({ name }) => `assets/${name.replace(/^[\W_]+/, '').replace(/[^\w.-]/g, '_')}-[hash].js`,
          codeSplitting: {
            groups: [
              { name: 'shared', test: (id) => [BASE_MODULES, SHELL_MODULES].some((modules) => modules.test(id)) },
              { name: 'lifecycle-parts', test: /\/src\/(labs\/lifecycle\/(parts\/result\/.*|engine\/(lifecycle-client|link-options)|layout\/styles|navigation\/other-views|words\.en)|ui\/diagram\/diagram)\.ts/ },
              // Otherwise it would come with the words beside it, which the first picture needs.
              { name: 'note', test: /\/src\/ui\/note\.ts/ },
            ],
          },
        },
      },
      emptyOutDir: true,
      target,
      // A data: URL would need a wider content policy.
      assetsInlineLimit: 0,
      // Its polyfill would be an inline script, and its helper is larger than what it would save.
      modulePreload: false,
      reportCompressedSize: false,
    },
    worker: { format: 'iife', plugins: () => [core(root, false), translations] },
  };
}

export default defineConfig(({ mode, command, isPreview }) => {
  if (command === 'serve' && !isPreview) return development(root, { ...common, plugins: [tokenSheet, labFolders, registries, stopTables, labOutline(), translations, rules, sandboxRunner(root)] });
  const build = { forms, engine, embed, sizes }[mode];
  return build ? build(root, { ...common, plugins: [labFolders, registries, stopTables, translations, rules, sandboxRunner(root), styles, imports] }, target) : site();
});
