// Stops runaway code from the inside, where its line is known. These limits catch mistakes; isolation does not depend on them.
import type { SandboxFailure } from './failure.ts';
import { createRequire } from './node-modules.ts';

/** Loop iterations and function calls for one request. */
const MAX_STEPS = 200_000;
/** For loops with expensive iterations, which could exhaust memory before they reach the step limit. */
const MAX_LOOP_MS = 1000;
/** The most that one iteration counts for, so that a busy or suspended device does not look like an endless loop. */
const MAX_PAUSE_MS = MAX_LOOP_MS / 4;
/** Shorter loops are not timed, and not blamed for an endless recursion. */
const SHORT_LOOP = 8;
/** Elements that bulk operations may create in one check. Browsers offer no memory limit for a worker. */
const MAX_ELEMENTS = 30_000_000;

interface Loop {
  line: number;
  iterations: number;
}

/** What the code from `instrument.ts` calls. */
export class Guard {
  readonly #lineCount: number;
  readonly #report: (failure: SandboxFailure) => void;
  /** Kept here, because the handler runtime replaces the global clock. */
  readonly #now: () => number;
  readonly #loops: Loop[] = [];
  #steps = 0;
  #loopMs = 0;
  #lastTime: number | undefined;
  #thrown: { value: unknown; line: number } | undefined;
  #hasFailed = false;
  #importLine: number | undefined;

  /** The learner's source is the first `lineCount` lines of the worker's script. */
  constructor(lineCount: number, report: (failure: SandboxFailure) => void, now: () => number = Date.now) {
    this.#lineCount = lineCount;
    this.#report = report;
    this.#now = now;
  }

  startRequest(): void {
    this.#steps = 0;
    this.#loopMs = 0;
    this.#lastTime = undefined;
  }

  enter(id: number, line: number): void {
    this.#loops[id] = { line, iterations: 0 };
  }

  iterate(id: number): void {
    const loop = this.#loops[id] as Loop;
    if (++loop.iterations > SHORT_LOOP) {
      const time = this.#now();
      this.#loopMs += Math.min(time - (this.#lastTime ?? time), MAX_PAUSE_MS);
      this.#lastTime = time;
      if (this.#loopMs > MAX_LOOP_MS) this.#steps = MAX_STEPS;
    }
    this.call(loop.line);
  }

  call(line: number): void {
    if (++this.#steps <= MAX_STEPS && !this.#hasFailed) return;
    const longest = this.#loops.reduce((a, b) => (b.iterations > a.iterations ? b : a), { line, iterations: SHORT_LOOP });
    this.abort('loop', longest.line);
  }

  /** Keeps a call out of tail position, where WebKit would drop the caller's stack frame. */
  returning(value: unknown): unknown {
    return value;
  }

  /** The runtime's own modules. */
  modules: { names: RegExp; get(name: string): object } | undefined;

  readonly #builtIn = createRequire((name) => this.abort('import', this.#importLine, name));

  readonly require = (specifier: string): unknown =>
    this.modules?.names.test(specifier) ? this.modules.get(specifier) : this.#builtIn(specifier);

  /** Takes the line, because imports are moved to the first one. */
  import(line: number, specifier: string, name: string): unknown {
    this.#importLine = line;
    try {
      const module = this.require(specifier);
      return name === 'default' ? module : Reflect.get(Object(module), name);
    } finally {
      this.#importLine = undefined;
    }
  }

  /** Remembers the line, because a thrown string has no stack. */
  throwing(line: number, value: unknown): unknown {
    this.#thrown = { value, line };
    return value;
  }

  /** The line of the innermost stack frame in the learner's source. */
  readonly lineOf = (error: unknown): number | undefined => {
    if (this.#importLine !== undefined) return this.#importLine;
    const frames = String(Object(error).stack).matchAll(/(?:^ +at |@).*:(\d+):\d+\)?$/gm);
    const line = [...frames].map(([, line]) => Number(line)).find((line) => line <= this.#lineCount);
    return line ?? (this.#thrown && Object.is(this.#thrown.value, error) ? this.#thrown.line : undefined);
  };

  /** Reports before it throws, so a `catch` in the learner's code cannot hide the failure. */
  abort(code: SandboxFailure['code'], line = this.lineOf(new Error()), message?: string): never {
    if (!this.#hasFailed) this.#report({ code, line, message });
    this.#hasFailed = true;
    throw new RangeError(code);
  }

  /** Limits the built-ins that can allocate gigabytes in one step. */
  limitAllocation(): void {
    let elements = 0;
    const lengthOf = (value: unknown) => Number(Object(value).length);
    const meter = (owner: object, method: string, size: (self: unknown, argument: unknown) => number) => {
      const metered = new Proxy(Reflect.get(owner, method), {
        apply: (target, self, args) => {
          elements += Math.max(size(self, args[0]) || 0, 0);
          return elements > MAX_ELEMENTS ? this.abort('memory') : Reflect.apply(target, self, args);
        },
      });
      Reflect.set(owner, method, metered);
    };
    meter(Array.prototype, 'fill', lengthOf);
    meter(Array.prototype, 'concat', lengthOf);
    meter(Object.getPrototypeOf(Uint8Array.prototype), 'fill', lengthOf);
    meter(Array, 'from', (_, items) => lengthOf(items));
    meter(String.prototype, 'repeat', (text, count) => lengthOf(text) * Number(count));
  }
}
