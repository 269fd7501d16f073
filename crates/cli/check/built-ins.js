// Makes Node.js's own randomness, clocks, timers, process ID, thread ID and host name follow the handler runtime's simulation.
import nodeCrypto from 'node:crypto';
import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';
import { performance as realPerformance } from 'node:perf_hooks';
import callbackTimers from 'node:timers';
import timers from 'node:timers/promises';
import { promisify } from 'node:util';
import threads from 'node:worker_threads';

// The handler runtime simulates Web Crypto's randomness. As in the page, these two draw from it.
nodeCrypto.randomUUID = () => globalThis.crypto.randomUUID();
nodeCrypto.randomBytes = (size) => globalThis.crypto.getRandomValues(Buffer.alloc(size));

// It also simulates the global clock and timers, to which Node.js's own then defer.
const realNow = realPerformance.now.bind(realPerformance);
const now = () => (globalThis.performance === realPerformance ? realNow() : globalThis.performance.now());
const nanoseconds = () => BigInt(Math.round(now() * 1000)) * 1000n;
/** @param {[seconds: number, nanoseconds: number]} since */
function hrtime([seconds, rest] = [0, 0]) {
  const elapsed = nanoseconds() - BigInt(seconds) * 1_000_000_000n - BigInt(rest);
  return [Number(elapsed / 1_000_000_000n), Number(elapsed % 1_000_000_000n)];
}
realPerformance.now = now;
process.uptime = () => now() / 1000;
os.uptime = process.uptime;
process.hrtime = Object.assign(hrtime, { bigint: nanoseconds });
const realTimeout = globalThis.setTimeout;
const realWait = timers.setTimeout;
timers.setTimeout = (...args) => (globalThis.setTimeout === realTimeout ? realWait : promisify(globalThis.setTimeout))(...args);
timers.scheduler.wait = (ms, options) => timers.setTimeout(ms, undefined, options);
for (const name of ['setTimeout', 'setInterval', 'clearTimeout', 'clearInterval']) {
  callbackTimers[name] = (...args) => globalThis[name](...args);
}
callbackTimers.setTimeout[promisify.custom] = timers.setTimeout;

let hostname = os.hostname();
os.hostname = () => hostname;
syncBuiltinESMExports();

/** Above every real process ID, so that code which signals itself cannot reach another process. */
const FIRST_PID = 5_000_000;
/** So that a parent has no worker's ID. */
const FIRST_PARENT_PID = 6_000_000;

/** @param {number} worker */
export function becomeWorker(worker) {
  hostname = `worker-${worker}`;
  Object.assign(process.env, { HOSTNAME: hostname, COMPUTERNAME: hostname });
  threads.threadId = worker;
  // One is read-only, and the other has a native getter.
  delete process.pid;
  delete process.ppid;
  Object.assign(process, { pid: FIRST_PID + worker, ppid: FIRST_PARENT_PID + worker });
}
