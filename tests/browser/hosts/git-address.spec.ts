// The package from a git address: what npm makes of the checkout is what the build has written into dist/package.
//
// A real install compiles the core from scratch, so that test is opt-in. The others test prepare.js under npm with the built package and
// a stubbed cargo. package.spec.ts installs the archive of the real build.
import { execFileSync, spawnSync } from 'node:child_process';
import { chmodSync, cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { dist, expect, test } from '../elsewhere.ts';
import { expectPackageToRun, files } from '../installed-package.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));

let place: string;
let checkout: string;

const calls = () => (existsSync(`${place}/calls`) ? readFileSync(`${place}/calls`, 'utf8').trim().split('\n') : []);

const env = () => ({ ...process.env, PATH: `${place}/bin${delimiter}${process.env['PATH']}` });

const npm = (cwd: string, ...words: string[]) => execFileSync('npm', [...words, '--offline', '--no-audit', '--no-fund'], { cwd, encoding: 'utf8', env: env(), stdio: ['ignore', 'pipe', 'pipe'] });

const modified = () => execFileSync('git', ['diff', '--name-only'], { cwd: checkout, encoding: 'utf8' });

test.beforeAll(() => {
  place = mkdtempSync(`${tmpdir()}/dlq-lab-git-`);
  checkout = `${place}/checkout`;
  mkdirSync(`${place}/bin`);
  writeFileSync(`${place}/bin/cargo`, `#!/bin/sh\necho "$*" >> '${place}/calls'\n`);
  chmodSync(`${place}/bin/cargo`, 0o755);
  for (const file of ['README.md', 'CHANGELOG.md', 'EMBEDDING.md', 'docs', 'LICENSE-MIT', 'LICENSE-APACHE', 'LICENSE-WHATWG', '.gitignore', 'web/package/prepare.js']) cpSync(`${root}/${file}`, `${checkout}/${file}`, { recursive: true });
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

test('a cold install of the last commit runs the lifecycle lab and the CLI', async ({ page, elsewhere }) => {
  test.skip(!process.env['DLQ_LAB_COLD_INSTALL'], 'compiles the core from scratch; set DLQ_LAB_COLD_INSTALL=1 to run it');
  test.setTimeout(3_600_000);
  const project = `${place}/cold`;
  mkdirSync(project);
  writeFileSync(`${project}/package.json`, '{ "name": "project", "private": true, "type": "module" }');
  execFileSync('npm', ['install', '--no-audit', '--no-fund', `git+${pathToFileURL(root)}`], { cwd: project });
  await expectPackageToRun(project, page, elsewhere);
});

test('npm builds it once, and installs the files of the package', async ({ page, elsewhere }) => {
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
  await expectPackageToRun(project, page, elsewhere);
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
  expect(modified()).toBe('');
});

test('no tracked file changes while a checkout is linked or packed', () => {
  const prepare = (command: string, ...args: string[]) =>
    spawnSync(process.execPath, ['web/package/prepare.js', ...args], { cwd: checkout, encoding: 'utf8', env: { ...env(), npm_command: command } });
  for (const command of ['link', 'pack']) expect([prepare(command).status, modified()]).toEqual([0, '']);
  expect(prepare('pack', '--undo').status).toBe(0);
});

test('without Rust it says what it needs', () => {
  const { status, stderr } = spawnSync(process.execPath, ['web/package/prepare.js'], { cwd: checkout, encoding: 'utf8', env: { PATH: place, INIT_CWD: tmpdir(), npm_command: 'install' } });
  expect(status).toBe(1);
  expect(stderr).toContain('cargo, the build tool of Rust, is missing.');
  expect(stderr).toContain('rustup target add wasm32-unknown-unknown');
});
