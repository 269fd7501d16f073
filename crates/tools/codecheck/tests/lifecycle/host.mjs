// Serves the check protocol on stdin and stdout for the source text in the first argument.
import { createInterface } from 'node:readline';
import { compileFunction } from 'node:vm';
import { createRuntime } from '../../runtime/lifecycle.js';

const names = ['receiveCycle', 'redrive', 'consume', 'bodyHash'];
const exported = names.map((name) => `${name}: typeof ${name} === 'function' ? ${name} : undefined`);
const source = `${process.argv[2]}\nreturn { ${exported} };`;
const reply = createRuntime(
  (globals) => compileFunction(source, Object.keys(globals), { filename: 'learner.js' })(...Object.values(globals)),
  (error) => Number(/learner\.js:(\d+)/.exec(error.stack)?.[1]),
);
createInterface({ input: process.stdin }).on('line', (line) => process.stdout.write(`${reply(line)}\n`));
