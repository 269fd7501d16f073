// Makes the checkout an npm package, for `npm install git+…` and `npm pack`: builds it, and puts its files where package.json says.
//
// npm runs this after `npm install` in a checkout as well. There it does nothing: whoever works on the lab builds what they need.
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, readdirSync, rmSync } from 'node:fs';
import { isAbsolute, relative } from 'node:path';

const built = 'dist/package';

/** What is not in the checkout until it is a package. */
const added = () => (existsSync(built) ? readdirSync(built) : []).filter((name) => !/^(package\.json|docs|.*\.md|LICENSE-.*)$/.test(name));

/** Whether npm was started in this folder to install what it needs, and not by somebody who installs it elsewhere. */
function isOwnInstall() {
  const { INIT_CWD = '', npm_command = '', npm_config_global } = process.env;
  const started = relative(process.cwd(), INIT_CWD);
  // On Windows, the path to another drive stays absolute.
  const isElsewhere = started.startsWith('..') || isAbsolute(started);
  return /^(ci|install)/.test(npm_command) && !npm_config_global && !isElsewhere;
}

/** npm's own clone of a git address. Only there may the package's docs replace the checkout's, which git tracks. */
const isTemporaryClone = () => /_cacache[\\/]tmp[\\/]/.test(process.cwd());

const docs = () => readdirSync(built).filter((name) => name === 'docs' || name.endsWith('.md'));

/** Ends with what is needed; what failed has said so before. */
function fail(what) {
  console.error(`
dlq-lab: ${what}
Installed from a git address, this package is built from its sources. That needs
  - Rust 1.100 or later: https://rustup.rs
  - its target for WebAssembly: rustup target add wasm32-unknown-unknown
  - Node.js 26 or later
The rest, wasm-bindgen too, comes from crates.io and the npm registry.
An archive made by \`npm pack\` in a checkout needs none of these.`);
  process.exit(1);
}

if (process.argv.includes('--undo')) {
  for (const name of added()) rmSync(name, { recursive: true, force: true });
} else if (!isOwnInstall()) {
  if (spawnSync('cargo', ['--version']).status !== 0) fail('cargo, the build tool of Rust, is missing.');
  // npm takes the name of the archive from standard output.
  if (spawnSync('cargo', ['xtask', 'package'], { stdio: ['ignore', 2, 2] }).status !== 0) fail('the build failed, as told above.');
  for (const name of [...added(), ...(isTemporaryClone() ? docs() : [])]) cpSync(`${built}/${name}`, name, { recursive: true });
}
