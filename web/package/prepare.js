// Makes the checkout an npm package, for `npm install git+…` and `npm pack`: builds it, and puts its files where package.json says.
//
// npm runs this after `npm install` in a checkout as well. There it does nothing: whoever works on the lab builds what they need.
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { relative } from 'node:path';

const built = 'dist/package';

/** What is not in the checkout until it is a package. */
const added = () => (existsSync(built) ? readdirSync(built) : []).filter((name) => !/^(package\.json|docs|.*\.md|LICENSE-.*)$/.test(name));

/** Whether npm was started in this folder to install what it needs, and not by somebody who installs it elsewhere. */
function isOwnInstall() {
  const { INIT_CWD = '', npm_command = '', npm_config_global } = process.env;
  return /^(ci|install)/.test(npm_command) && !npm_config_global && !relative(process.cwd(), INIT_CWD).startsWith('..');
}

/** Holds the checkout's docs while the package's versions replace them: npm packs only what is in the checkout. */
const backup = '.pack-backup';

const markdownFiles = (folder) => (existsSync(folder) ? readdirSync(folder, { recursive: true }) : []).filter((name) => name.endsWith('.md'));

/** Whether `postpack` follows, or this is npm's temporary clone. After `npm link`, nothing would restore the docs. */
const canReplaceDocs = () => /^(pack|publish)$/.test(process.env.npm_command ?? '') || /_cacache[\\/]tmp[\\/]/.test(process.cwd());

const isSame = (file, other) => existsSync(file) && existsSync(other) && readFileSync(file).equals(readFileSync(other));

function replaceDocs() {
  for (const name of markdownFiles(built).filter((name) => !isSame(name, `${built}/${name}`))) {
    cpSync(name, `${backup}/original/${name}`, { preserveTimestamps: true });
    cpSync(`${built}/${name}`, `${backup}/packed/${name}`);
    cpSync(`${built}/${name}`, name);
  }
}

/** Restores the checkout's docs, also after an interrupted pack. It never overwrites an edit. */
function restoreDocs() {
  for (const name of markdownFiles(`${backup}/original`)) {
    if (isSame(name, `${backup}/packed/${name}`)) cpSync(`${backup}/original/${name}`, name, { preserveTimestamps: true });
  }
  const edited = markdownFiles(`${backup}/original`).filter((name) => !isSame(name, `${backup}/original/${name}`));
  if (edited.length > 0) {
    console.error(`dlq-lab: ${edited.join(', ')} changed during a pack. Merge with the copy in ${backup}/original, then delete ${backup}.`);
    process.exit(1);
  }
  rmSync(backup, { recursive: true, force: true });
}

/** Ends with what is needed; what failed has said so before. */
function fail(what) {
  console.error(`
dlq-lab: ${what}
Installed from a git address, this package is built from its sources. That needs
  - Rust 1.95 or later: https://rustup.rs
  - its target for WebAssembly: rustup target add wasm32-unknown-unknown
  - Node.js 20.19 or later
The rest, wasm-bindgen too, comes from crates.io and the npm registry.
An archive made by \`npm pack\` in a checkout needs none of these.`);
  process.exit(1);
}

if (process.argv.includes('--undo')) {
  for (const name of added()) rmSync(name, { recursive: true, force: true });
  restoreDocs();
} else if (!isOwnInstall()) {
  restoreDocs();
  if (spawnSync('cargo', ['--version']).status !== 0) fail('cargo, the build tool of Rust, is missing.');
  // npm takes the name of the archive from standard output.
  if (spawnSync('cargo', ['xtask', 'package'], { stdio: ['ignore', 2, 2] }).status !== 0) fail('the build failed, as told above.');
  for (const name of added()) cpSync(`${built}/${name}`, name, { recursive: true });
  if (canReplaceDocs()) replaceDocs();
}
