// The package from a git address: what npm makes of the checkout is what the build has written into dist/package.
//
// Compiling the core takes minutes, and other tests do it. Here a program named cargo stands in for it, which only says that it was
// called: the package that it would write is there.
import { execFileSync, spawnSync } from 'node:child_process';
import { chmodSync, cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter } from 'node:path';
import { fileURLToPath } from 'node:url';
import { dist, expect, test } from './elsewhere.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));

let place: string;
let checkout: string;

const calls = () => (existsSync(`${place}/calls`) ? readFileSync(`${place}/calls`, 'utf8').trim().split('\n') : []);

const env = () => ({ ...process.env, PATH: `${place}/bin${delimiter}${process.env['PATH']}` });

const npm = (cwd: string, ...words: string[]) => execFileSync('npm', [...words, '--offline', '--no-audit', '--no-fund'], { cwd, encoding: 'utf8', env: env(), stdio: ['ignore', 'pipe', 'pipe'] });

/** The files of a folder with what is in them. */
const files = (folder: string) =>
  Object.fromEntries(
    readdirSync(folder, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map(({ parentPath, name }) => [`${parentPath}/${name}`.slice(folder.length + 1), readFileSync(`${parentPath}/${name}`, 'utf8')] as const)
      .sort(),
  );

test.beforeAll(() => {
  place = mkdtempSync(`${tmpdir()}/dlq-lab-git-`);
  checkout = `${place}/checkout`;
  mkdirSync(`${place}/bin`);
  writeFileSync(`${place}/bin/cargo`, `#!/bin/sh\necho "$*" >> '${place}/calls'\n`);
  chmodSync(`${place}/bin/cargo`, 0o755);
  for (const file of ['README.md', 'EMBEDDING.md', 'docs', 'LICENSE-MIT', 'LICENSE-APACHE', '.gitignore', 'web/package/prepare.js']) cpSync(`${root}/${file}`, `${checkout}/${file}`, { recursive: true });
  cpSync(`${dist}/package`, `${checkout}/dist/package`, { recursive: true });
  // The tools of the build would come from a registry.
  const { devDependencies, workspaces, ...own } = JSON.parse(readFileSync(`${root}/package.json`, 'utf8'));
  expect([Object.keys(devDependencies).length > 0, workspaces]).toEqual([true, ['crates/xtask']]);
  writeFileSync(`${checkout}/package.json`, JSON.stringify(own));
  const git = (...words: string[]) => execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@lab.example', ...words], { cwd: checkout });
  git('init', '--quiet');
  git('add', '--all', '--force');
  git('commit', '--quiet', '--message', 'All');
});

test.beforeEach(() => rmSync(`${place}/calls`, { force: true }));

test.afterAll(() => rmSync(place, { recursive: true, force: true }));

test('npm builds it once, and installs the files of the package', () => {
  const project = `${place}/project`;
  mkdirSync(project);
  writeFileSync(`${project}/package.json`, '{ "name": "project", "private": true, "type": "module" }');
  npm(project, 'install', `git+file://${checkout}`);
  expect(calls()).toEqual(['--version', 'xtask package']);
  const { 'package.json': manifest, ...installed } = files(`${project}/node_modules/dlq-lab`);
  const { 'package.json': written, ...packed } = files(`${dist}/package`);
  expect(installed).toEqual(packed);
  // What only the checkout needs stands in its own.
  expect(JSON.parse(manifest as string)).toMatchObject({ ...JSON.parse(written as string), sideEffects: expect.arrayContaining(['./dlq-lab.js']) });
  writeFileSync(`${project}/use.js`, `import { Lifecycle } from 'dlq-lab/engine'; console.log((await Lifecycle.load()).view().record.state);`);
  expect(execFileSync('node', ['use.js'], { cwd: project, encoding: 'utf8' })).toBe('READY\n');
  expect(execFileSync(`${project}/node_modules/.bin/dlq-lab`, ['--version'], { encoding: 'utf8' })).toMatch(/^dlq-lab \d/);
});

test('who works on the lab installs its tools without a build, and packs it without a trace', () => {
  const before = readdirSync(checkout).sort();
  npm(checkout, 'install', '--no-package-lock');
  expect(calls()).toEqual([]);
  const [packed] = JSON.parse(npm(checkout, 'pack', '--json')) as { filename: string; files: { path: string }[] }[];
  expect(packed?.files.map(({ path }) => path).sort()).toEqual(Object.keys(files(`${dist}/package`)).sort());
  rmSync(`${checkout}/${packed?.filename}`);
  expect(readdirSync(checkout).filter((name) => name !== 'node_modules').sort()).toEqual(before);
});

test('without Rust it says what it needs', () => {
  const { status, stderr } = spawnSync(process.execPath, ['web/package/prepare.js'], { cwd: checkout, encoding: 'utf8', env: { PATH: place, INIT_CWD: tmpdir(), npm_command: 'install' } });
  expect(status).toBe(1);
  expect(stderr).toContain('cargo, the build tool of Rust, is missing.');
  expect(stderr).toContain('rustup target add wasm32-unknown-unknown');
});
