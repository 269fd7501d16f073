// Compares the checkout in the working directory with every recorded release (`check`), or records it (`record RELEASE`).
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { packageBreaks, readPackage } from './package-api.ts';
import { rustApi, rustBreaks } from './rust-api.ts';
import { documentWorkspace } from './rustdoc.ts';

const folder = fileURLToPath(new URL('../released/api/', import.meta.url));
const root = process.cwd();

function check(): void {
  const releases = readdirSync(folder, { withFileTypes: true }).filter((entry) => entry.isDirectory() && entry.name !== 'inputs');
  if (releases.length === 0) throw new Error(`No release is recorded in ${folder}. Restore it from git.`);
  const crates = documentWorkspace(root);
  const files = readPackage(root);
  for (const { name } of releases) {
    const read = (file: string) => JSON.parse(readFileSync(`${folder}${name}/${file}`, 'utf8'));
    const breaks = [...rustBreaks(read('rust.json'), crates), ...packageBreaks(read('typescript.json'), files)];
    console.log([`Breaking changes against ${name}: ${breaks.length}`, ...breaks].join('\n  '));
    if (breaks.length > 0) process.exitCode = 1;
  }
}

function record(release: string): void {
  if (existsSync(folder + release)) throw new Error(`${folder}${release} exists. A release is recorded once; choose another name.`);
  const baselines = { 'rust.json': rustApi(documentWorkspace(root)), 'typescript.json': readPackage(root) };
  mkdirSync(folder + release);
  for (const [file, baseline] of Object.entries(baselines)) {
    const lines = Object.entries(baseline).map(([key, value]) => `${JSON.stringify(key)}: ${JSON.stringify(value)}`);
    writeFileSync(`${folder}${release}/${file}`, `{\n${lines.sort().join(',\n')}\n}\n`);
  }
}

const [command, release = ''] = process.argv.slice(2);
try {
  if (command === 'check') check();
  else if (command === 'record' && /^\w[\w.-]*$/.test(release)) record(release);
  else throw new Error('Usage: run.js check | test | record RELEASE, where RELEASE is a commit or a version.');
} catch (error) {
  console.error(String(error));
  process.exitCode = 1;
}
