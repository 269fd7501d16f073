// Connects the handler runtime to standard input and output. A JSON string starts a check of that source.
import { createHash } from 'node:crypto';
import { createInterface } from 'node:readline';
import { compileFunction } from 'node:vm';
import { createRuntime } from '../../runtime/handler.js';
import '../../runtime/sql.js';

const sha256 = (bytes) => createHash('sha256').update(bytes).digest();
const lineOf = (error) => Number(/learner:(\d+)/.exec(error?.stack)?.[1]) || undefined;

// The runtime listens for one worker event, which Node.js spells differently.
globalThis.addEventListener = (_type, listener) => {
  process.removeAllListeners('unhandledRejection').on('unhandledRejection', (reason) => listener({ reason }));
};

let runtime;
for await (const line of createInterface({ input: process.stdin })) {
  if (line.startsWith('"')) {
    const source = JSON.parse(line)
      .replace(/^export /m, '')
      .replace("import { createHash } from 'node:crypto';", '');
    const declared = ['handler', 'handleMessage'].map((name) => `${name}: typeof ${name} === 'function' && ${name}`);
    const body = `'use strict'; ${source}\nreturn { ${declared} };`;
    runtime = createRuntime(compileFunction(body, [], { filename: 'learner', contextExtensions: [{ createHash }] }), lineOf, sha256);
  } else {
    process.stdout.write(`${await runtime(line)}\n`);
  }
}
