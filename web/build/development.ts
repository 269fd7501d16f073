// The development server: pages as they are requested, and two modules of the core that compile in seconds: the first
// page's own, and one for all other pages.
//
// It has no content policy, no single-file forms and no service worker. `cargo xtask preview` shows the site as it
// ships.
import { existsSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import type { Plugin, UserConfig } from 'vite';
import { address } from './core.ts';
import { formsTold } from './forms.ts';
import { pages } from './pages.ts';
import { pythonServer } from './python.ts';
import { target } from './target.ts';
import { translations } from './translations.ts';

/** Where `cargo xtask serve` puts both modules. */
const folder = `${target}/serve`;

/** The module of the first page. */
const FIRST = 'lifecycle';

/** The wasm of the module that has what is asked for. */
const core = (): Plugin => ({
  name: 'core-in-development',
  enforce: 'pre',
  resolveId: (id) => (id.startsWith('core:') ? `\0${id}` : undefined),
  load(id) {
    if (!id.startsWith('\0core:')) return undefined;
    const name = id.slice('\0core:'.length);
    return address(name.endsWith('-worker') ? `/src/${name}.ts?worker&url` : `${folder}/${name === FIRST ? FIRST : 'every'}_bg.wasm?url`);
  },
  configureServer({ watcher, ws }) {
    // The last file of a module that is put in place.
    const modules = [FIRST, 'every'].map((name) => `${folder}/${name}.js`);
    watcher.add(modules);
    const reload = (file: string) => modules.includes(file) && ws.send({ type: 'full-reload' });
    watcher.on('add', reload).on('change', reload);
  },
});

/** The pages of the site, without what only a built page has: its content policy, and a manifest. */
function pageServer(root: string): Plugin {
  const web = `${root}/web`;
  const { page } = pages(web);
  return {
    name: 'page-server',
    configureServer: (server) => () => {
      server.middlewares.use(async (request, response, next) => {
        const { pathname } = new URL(request.originalUrl ?? '/', 'http://localhost');
        const file = pathname === '/' ? '/index.html' : pathname;
        const html = page(`${web}${file}`)?.replace(/<meta\s+http-equiv="Content-Security-Policy"[^>]*>/, '').replace(/<link vite-ignore rel="manifest"[^>]*>/, '');
        if (!html) return next();
        // Its core is still being compiled.
        while (file !== '/index.html' && !existsSync(`${folder}/every.js`)) await setTimeout(200);
        response.setHeader('Content-Type', 'text/html; charset=utf-8');
        response.end(await server.transformIndexHtml(file, html));
      });
    },
  };
}

export const development = (root: string, common: UserConfig): UserConfig => ({
  ...common,
  appType: 'custom',
  resolve: {
    alias: [
      { find: `bindings/${FIRST}.js`, replacement: `${folder}/${FIRST}.js` },
      { find: /^bindings\/.*/, replacement: `${folder}/every.js` },
    ],
  },
  plugins: [core(), pageServer(root), pythonServer(root), formsTold('./'), ...(common.plugins ?? [])],
  // The page's libraries are modules as they are: none needs preparing, and none loads the page again when it is found.
  optimizeDeps: { noDiscovery: true, include: [] },
  server: { fs: { allow: [root, folder] } },
  worker: { format: 'es', plugins: () => [core(), translations] },
});
