// The build scripts work with any folder name and separator. Node.js gives them Windows's paths here, so a fault shows on every platform.
import { spawnSync } from 'node:child_process';
import { copyFileSync, existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import path from 'node:path';
import url from 'node:url';
import { expect, test } from '@playwright/test';
import { loadConfigFromFile, resolveConfig, transformWithOxc } from 'vite';
import { writeDeclarations } from '../../web/build/package.ts';
import { root } from '../../web/build/root.ts';
import { writeSizes } from '../../web/build/sizes.ts';

/** Replaces some functions of a built-in module while `work` runs. */
async function replacing<Module extends object, Result>(module: Module, replacements: Partial<Module>, work: () => Result) {
  const original = { ...module };
  Object.assign(module, replacements);
  syncBuiltinESMExports();
  try {
    return await work();
  } finally {
    Object.assign(module, original);
    syncBuiltinESMExports();
  }
}

test("the site's pages have the IDs that Vite gives them, with forward slashes", async () => {
  const { fileURLToPath } = url;
  const foldersWithBackslashes = (address: string | URL): string => {
    const found = fileURLToPath(address);
    const isFolder = statSync(found, { throwIfNoEntry: false })?.isDirectory();
    return isFolder ? found.replaceAll('/', '\\') : found;
  };
  const loaded = await replacing(url, { fileURLToPath: foldersWithBackslashes }, () =>
    loadConfigFromFile({ command: 'build', mode: 'production' }, `${root}/vite.config.ts`),
  );
  expect(root).not.toContain('\\');
  expect(loaded?.config.build?.rollupOptions?.input).toContain(`${root}/web/levels.html`);
});

test('decorators are compiled in a folder with square brackets', async () => {
  const checkout = test.info().outputPath('[1]');
  const file = `${checkout}/web/src/element.ts`;
  mkdirSync(path.dirname(file), { recursive: true });
  copyFileSync(`${root}/tsconfig.json`, `${checkout}/tsconfig.json`);
  for (const command of ['serve', 'build'] as const) {
    const config = await resolveConfig({ configFile: `${root}/vite.config.ts` }, command);
    const { code } = await transformWithOxc('@customElement class Lab {}', file, {}, undefined, config);
    expect(code, command).not.toContain('@customElement');
  }
});

test("the package has the engine's types, and they import each other", async () => {
  const folder = test.info().outputPath();
  const { join, relative } = path.win32;
  // Outside Windows, `posix` is the module itself.
  await replacing(path, { join, relative, posix: { ...path.posix } }, () => writeDeclarations(root, folder));
  expect(readFileSync(`${folder}/engine/headless.d.ts`, 'utf8')).toContain("from './report.js'");
  expect(existsSync(`${folder}/engine/report.d.ts`)).toBe(true);
});

test('the table of sizes names files as their URLs do', async () => {
  const folder = test.info().outputPath();
  mkdirSync(`${folder}/assets`);
  writeFileSync(`${folder}/assets/a.js`, 'abc');
  await replacing(path, { relative: path.win32.relative }, () => writeSizes(folder, `${folder}/sizes.md`));
  expect(readFileSync(`${folder}/sizes.md`, 'utf8')).toContain('| assets/a.js | 3 |');
});

test('an install from git builds the package for a project on another drive', () => {
  const onDriveC = `
    import path from 'node:path';
    import { syncBuiltinESMExports } from 'node:module';
    Object.assign(path, { relative: path.win32.relative, isAbsolute: path.win32.isAbsolute });
    syncBuiltinESMExports();
    process.cwd = () => 'C:/clone';
    await import(process.argv[1]);`;
  const script = url.pathToFileURL(`${root}/web/package/prepare.js`).href;
  // Without Cargo on the PATH, a build stops at once.
  const startsBuild = (project: string): boolean => {
    const env = { PATH: test.info().outputPath(), INIT_CWD: project, npm_command: 'install' };
    const { stderr } = spawnSync(process.execPath, ['--input-type=module', '--eval', onDriveC, script], { env, encoding: 'utf8' });
    return stderr.includes('cargo, the build tool of Rust, is missing.');
  };
  expect(['C:\\clone', 'C:\\course', 'D:\\course'].map(startsBuild)).toEqual([false, true, true]);
});
