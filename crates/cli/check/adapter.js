// Serves the check protocol in Node.js. The CLI prepends the lifecycle runtime (createRuntime) and the loader (loadFunctions).
import { writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { Writable } from 'node:stream';

const path = resolve(process.argv[1]);

// Writes are synchronous, so nothing is still queued when a call hangs or exits.
const log = new Writable({ write: (chunk, _encoding, done) => done(writeFileSync(2, chunk)) });
Object.defineProperties(process, { stdout: { value: log }, stderr: { value: log } });

/** @param {string} line */
const send = (line) => writeFileSync(1, `${line}\n`);

/** @param {unknown} error */
const lineOf = (error) => (error instanceof Error && Number.parseInt(error.stack?.split(`${path}:`)[1] ?? '', 10)) || null;

process.on('uncaughtException', (error) => {
  const code = error instanceof SyntaxError && error.stack?.startsWith(path) ? 'syntax_error' : 'exception';
  send(JSON.stringify({ error: { code, message: String(error), line: lineOf(error) } }));
  process.exit(1);
});

const functions = await loadFunctions(path, bodyHash);
const reply = createRuntime(() => functions, lineOf);
for await (const line of createInterface({ input: process.stdin })) send(reply(line));
// A normal exit would wait for any timer that the checked code started.
process.exit(0);
