// The JavaScript half of compare.py: `mutate` or `judge` each program of the JSON list on stdin.
import { createRequire } from 'node:module';
import { json } from 'node:stream/consumers';
import { runInNewContext } from 'node:vm';
import * as handlers from './handler-judge.mjs';
import * as lifecycle from './lifecycle-judge.mjs';
import { mutants } from './mutate.mjs';
import { seeded } from './random.mjs';

const ENDLESS_LOOP_MS = 10_000;

Object.assign(globalThis, {
  bodyHash: lifecycle.bodyHash,
  TimeoutError: handlers.TimeoutError,
  IdempotencyError: handlers.IdempotencyError,
});
console.log = () => {};
// A mutant that drops an `await` leaves timeouts unhandled.
process.on('unhandledRejection', () => {});

function load(source) {
  if (/^(import|export) /m.test(source)) return import(`data:text/javascript,${encodeURIComponent(source)}`);
  const names = ['handler', 'receiveCycle', 'redrive', 'consume'];
  const declared = names.map((name) => `${name}: typeof ${name} === 'function' ? ${name} : undefined`);
  const run = new Function('require', 'module', `'use strict';${source}\nreturn { ${declared}, ...module.exports };`);
  return run(createRequire(import.meta.url), { exports: {} });
}

/** The first rejection as [run number, reason], or null. */
async function judge({ task, source, seeds }) {
  let runs = 0;
  try {
    const module = await load(source);
    const play = (judge) => judge.judgeRun(module, task, seeded(seeds[runs++]));
    const playStateMachine = () => {
      let reason;
      while (!reason && runs < seeds.length) reason = play(lifecycle);
      return reason;
    };
    let reason = task === 'state-machine' ? runInNewContext('play()', { play: playStateMachine }, { timeout: ENDLESS_LOOP_MS }) : undefined;
    while (!reason && runs < seeds.length) reason = await play(handlers);
    return reason ? [runs, reason] : null;
  } catch (error) {
    return [runs, `bug: ${error}`];
  }
}

const commands = { judge, mutate: ({ source, count, seed }) => mutants(source, count, seeded(seed)) };
const results = [];
for (const request of await json(process.stdin)) results.push(await commands[process.argv[2]](request));
process.stdout.write(JSON.stringify(results));
