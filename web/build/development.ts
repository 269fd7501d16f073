// The development server. It has no Content Security Policy, single files or service worker; `cargo xtask preview` has those.
import type { Plugin, UserConfig } from 'vite';
import { pageFile } from '../src/core/manifest.ts';
import { developmentModules, moduleFolder, statusOf } from './development-modules.ts';
import { NOTICE_HEADER, noticePage } from './development-notice.ts';
import { formsTold } from './forms.ts';
import { locatedManifests } from './manifests.ts';
import { pages } from './pages.ts';
import { pythonServer } from './python.ts';
import { translations } from './translations.ts';

const RELEASE_FILE = /^(embed\.html|dlq-lab[\w.-]*\.(html|js|zip)|labs\/[\w-]+\.js)$/;

/** The release module that a page waits for. The lesson and the overviews have no manifest, and need the exercises. */
const moduleOf = (file: string): string => locatedManifests().find(({ id }) => pageFile(id) === file)?.wasm ?? 'exercises';

const withoutReleaseTags = (html: string): string =>
  html.replace(/<meta\s+http-equiv="Content-Security-Policy"[^>]*>/, '').replace(/<link vite-ignore rel="manifest"[^>]*>/, '');

function pageServer(web: string): Plugin {
  const { input, page } = pages(web);
  return {
    name: 'page-server',
    configureServer: (server) => () => {
      server.middlewares.use(async (request, response, next) => {
        const file = new URL(request.originalUrl ?? '/', 'http://localhost').pathname.slice(1) || 'index.html';
        const isPage = input.includes(`${web}/${file}`);
        if (!isPage && !RELEASE_FILE.test(file)) return next();
        const status = isPage ? statusOf(moduleOf(file)) : 'releaseOnly';
        response.setHeader('Content-Type', 'text/html; charset=utf-8');
        if (status === 'ready') response.end(await server.transformIndexHtml(`/${file}`, withoutReleaseTags(page(`${web}/${file}`) ?? '')));
        else response.writeHead(isPage ? 200 : 404, { [NOTICE_HEADER]: status, 'Cache-Control': 'no-store' }).end(noticePage(status));
      });
    },
  };
}

export const development = (root: string, common: UserConfig): UserConfig => ({
  ...common,
  appType: 'custom',
  // Drops the alias of the release modules.
  resolve: {},
  plugins: [developmentModules(), pageServer(`${root}/web`), pythonServer(root), formsTold('/'), ...(common.plugins ?? [])],
  // Discovering a library would reload the page. Only sucrase needs bundling, because it imports CommonJS.
  optimizeDeps: { noDiscovery: true, include: ['sucrase'] },
  server: { fs: { allow: [root, moduleFolder] } },
  worker: { format: 'es', plugins: () => [developmentModules(), translations] },
});
