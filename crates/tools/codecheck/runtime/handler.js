// Replays a learner's message handler for `codecheck::handler`. It executes code and decides nothing.
// @ts-check

/**
 * @typedef {[call: number, status: 'ok' | 'timeout' | 'refused' | 'not_an_integer', value?: unknown]} Outcome
 * @typedef {{ msg: { body: object }, seed: number, now: number, maxCalls: number, verify: boolean, outcomes: Outcome[], contract?: string, endlessFrom?: number }} ReplayRequest
 * @typedef {{ op: string, key?: string, value?: string, amount?: number, reason?: string, tx?: number | undefined, driver?: string }} Call
 * @typedef {{ kind: string, message?: string, name?: string, statement?: string, line?: ReturnType<LineOf>, limit?: number }} Problem
 * @typedef {{ call: Call, due: number, resolve(value: unknown): void, reject(error: Error): void }} Waiting
 * @typedef {(error: unknown) => number | null | undefined} LineOf
 * @typedef {() => Record<string, unknown> | Promise<Record<string, unknown>>} Load
 * @typedef {{ name: string, missing: string, prepare?(replay: Replay): void, deliver(handler: Function, replay: Replay): unknown }} Contract
 */

/** Microtask turns without a new call after which a handler is taken to be waiting. */
const QUIET_TURNS = 32;
/** The turns granted to a handler that has neither finished nor made a call. */
const MAX_TURNS = 10_000;
const MAX_TEXT_LENGTH = 1_000;
const MAX_INTEGER = 2 ** 31 - 1;
const EPOCH = Date.UTC(2030, 0, 1);
const CALL_DURATION_MS = 10;
/** In an endless outage, so that a loop reaches its deadline however briefly it sleeps. */
const SLOW_CALL_DURATION_MS = 1_000;
/** The last calls of an endless outage take a day each, so that a loop also reaches a distant deadline. */
const LAST_CALLS = 100;
const DAY_MS = 86_400_000;

/** The seed of the first delivery, whose worker is also the one that stays alive. */
const FIRST_WORKER = 1;

const { parse, stringify } = JSON;
const realSetTimeout = setTimeout;

/** The errors with which the language reports a mistake. */
const LANGUAGE_ERRORS = { EvalError, RangeError, ReferenceError, SyntaxError, TypeError, URIError };
/** The errors of those classes that the code created itself. @type {WeakSet<object>} */
const deliberate = new WeakSet();

/** An injected fault. Left uncaught, it ends the delivery without an ack. */
class TimeoutError extends Error {
  /** @override */
  name = 'TimeoutError';
}

/** The provider knows the idempotency key with other arguments. Left uncaught, it ends the delivery as a timeout does. */
class IdempotencyError extends Error {
  /** @override */
  name = 'IdempotencyError';
}

/**
 * How a request's `contract` calls the learner's code: its function's name, and the problem to report without it. sql.js adds another.
 * @type {Record<string, Contract>}
 */
export const contracts = {
  api: { name: 'handler', missing: 'no_handler', deliver: (handler, replay) => handler(replay.request.msg, createApi(replay)) },
};

/**
 * Creates the function that answers the request lines of one check. Await each reply before the next request.
 *
 * Replies come from a fresh instance of the code, as after a restart. Each request also runs on one long-lived
 * instance. If the two ever differ, the handler depends on memory that the search does not model, and the
 * verification that precedes a pass reports it. A delivery's seed also numbers its worker, so two instances are compared
 * as one worker.
 *
 * @param {Load} load Evaluates the learner's source again.
 * @param {LineOf} lineOf Finds the learner's line in an error's stack.
 * @param {Sha256} [sha256] Backs `crypto.subtle.digest`. The real one will not do, because a replay cannot wait for a task.
 * @param {(worker: number) => void} [becomeWorker] Gives the process that worker's ID and host name, if the host has them.
 * @returns {(line: string) => Promise<string>}
 */
export function createRuntime(load, lineOf, sha256, becomeWorker) {
  /** @type {Replay} */
  let current;
  const longLived = once(load);
  /** @type {Problem | undefined} */
  let doubt;
  let verifying = false;
  const overrides = [...deterministicGlobals(() => current, sha256), ...errorGlobals()];
  const onLateCall = () => {
    doubt ??= { kind: 'foreign_promise' };
  };
  // An exception in an async function that the handler did not await surfaces only here.
  addEventListener('unhandledrejection', ({ reason }) => {
    doubt ??= bugIn(reason, lineOf);
  });

  /** @param {string} line @param {Load} instance @param {number} worker */
  async function run(line, instance, worker, locate = false) {
    becomeWorker?.(worker);
    const globals = new Set(Object.keys(globalThis));
    current = new Replay(parse(line), lineOf, onLateCall);
    await current.run(instance, locate);
    for (const name of Object.keys(globalThis).filter((name) => !globals.has(name))) {
      Reflect.deleteProperty(globalThis, name);
      doubt ??= { kind: 'shared_state' };
    }
    return current;
  }

  /** Runs the request on an instance that has run before. @param {string} line @param {Replay} fresh @param {Load} used @param {number} worker */
  async function compare(line, fresh, used, worker) {
    if (doubt) return;
    const again = await run(line, used, worker);
    if (fresh.matches(again)) return;
    const { seed } = fresh.request;
    if (worker !== seed && again.matches(await run(line, load, worker))) return;
    doubt = again.hasMisusedConnection ? again.problem : { kind: 'shared_state' };
    if (!fresh.matches(await run(line, load, seed))) fresh.problem = { kind: 'nondeterministic' };
  }

  return async (line) => {
    const { seed, verify, endlessFrom } = /** @type {ReplayRequest} */ (parse(line));
    if (verify && !verifying) {
      verifying = true;
      // Lets any foreign promise that was not awaited make its late call.
      await new Promise((resolve) => realSetTimeout(resolve));
    }
    const restore = install(overrides);
    try {
      const instance = once(load);
      const fresh = await run(line, instance, seed, !verify);
      if (verify) await compare(line, fresh, instance, seed);
      if (endlessFrom === undefined) await compare(line, fresh, longLived, FIRST_WORKER);
      const problem = fresh.problem ?? (verify || doubt?.kind !== 'shared_state' ? doubt : undefined);
      const sharesState = doubt?.kind === 'shared_state' || undefined;
      const { calls, lines, thrown, guesser } = fresh;
      const pending = fresh.pending();
      const finalFacts = pending.length === 0 && fresh.finalFacts();
      return stringify({ calls, pending, lines, thrown, problem, sharesState, guesses: guesser?.guesses, ...finalFacts });
    } finally {
      restore();
    }
  };
}

/** Keeps one instance of the code, with its module-level variables. @param {Load} load @returns {Load} */
function once(load) {
  /** @type {ReturnType<Load> | undefined} */
  let instance;
  return () => {
    instance ??= load();
    return instance;
  };
}

/** Answers the calls of an endless outage as earlier ones were answered. The checker keeps only the guesses that are right. */
class Guesser {
  /** Each guess, as a call's index and the JSON of its status and value. @type {[number, string][]} */
  guesses = [];
  /** The latest status and value by operation, and by operation and key. As JSON, because a handler can change a value. */
  latest = new Map([['sleep', '["ok"]']]);

  /** @param {Call} call @param {Outcome} outcome */
  learn({ op, key, value, tx }, [, ...result]) {
    const text = stringify(result);
    this.latest.set(op, text).set(`${op} ${key}`, text);
    if (result[0] !== 'ok' || tx !== undefined) return;
    if (op === 'put') this.latest.set(`get ${key}`, `["ok",${value}]`);
    if (op === 'delete') this.latest.set(`get ${key}`, '["ok"]');
  }

  /** @param {number} index @param {Call} call @returns {Outcome | undefined} */
  guess(index, { op, key, amount, tx }) {
    const text = this.latest.get(`${op} ${key}`) ?? this.latest.get(op);
    if (text === undefined) return undefined;
    /** @type {[Outcome[1], any]} */
    const result = parse(text);
    if (op === 'add' && result[0] === 'ok' && tx === undefined) result[1] += amount;
    this.guesses.push([index, stringify(result)]);
    return [index, ...result];
  }
}

/** One execution of a handler, from its start to the last known outcome. */
export class Replay {
  /** @type {Call[]} */
  calls = [];
  /** @type {ReturnType<LineOf>[]} */
  lines = [];
  /** @type {Map<number, Waiting>} */
  waiting = new Map();
  /** The pending call of each active timer, by timer ID. @type {Map<number, number>} */
  timers = new Map();
  /** @type {Problem | undefined} */
  problem;
  /** The exception with which the handler ended on purpose. @type {{ message: string, line: ReturnType<LineOf> } | undefined} */
  thrown;
  /** The calls that the database rejects, whose lines the error needs. @type {Set<number>} */
  rejected;
  /** What sql.js adds to the reply once the delivery is over. @type {() => object} */
  finalFacts = () => ({});
  /** Set by sql.js. An earlier delivery can be a part of this problem, through the pool and not through a variable. */
  hasMisusedConnection = false;
  completed = 0;
  draws = 0;
  locating = false;
  finished = false;
  closed = false;

  /** @param {ReplayRequest} request @param {LineOf} lineOf @param {() => void} onLateCall */
  constructor(request, lineOf, onLateCall) {
    this.request = request;
    this.lineOf = lineOf;
    this.onLateCall = onLateCall;
    this.now = request.now;
    this.guesser = request.endlessFrom === undefined ? undefined : new Guesser();
    this.rejected = new Set(request.outcomes.filter(([, status]) => status === 'not_an_integer').map(([call]) => call));
  }

  /** @param {Load} load @param {boolean} locate Whether to find the lines of the calls after the last outcome. */
  async run(load, locate) {
    const { outcomes } = this.request;
    for (let step = 0; step <= outcomes.length && !this.problem; step++) {
      this.locating = locate && step === outcomes.length;
      const outcome = outcomes[step - 1];
      if (outcome) this.complete(outcome);
      else void this.start(load);
      await this.drain();
    }
    for (let outcome = this.guess(); outcome; outcome = this.guess()) {
      this.complete(outcome);
      await this.drain();
    }
    this.closed = true;
  }

  /** The next outcome of an endless outage. A service answers before a timer fires, unless that is overdue. */
  guess() {
    if (!this.guesser || this.problem) return undefined;
    const pending = this.pending();
    const ready = [...this.waiting].filter(([index]) => pending.includes(index));
    const timer = ready.find(([, { call }]) => call.op === 'sleep');
    const isOverdue = timer && timer[1].due < this.now;
    const next = isOverdue ? timer : (ready.find((entry) => entry !== timer) ?? timer);
    return next && this.guesser.guess(next[0], next[1].call);
  }

  /** @param {Load} load */
  async start(load) {
    let loaded = false;
    try {
      const contract = /** @type {Contract} */ (contracts[this.request.contract ?? 'api']);
      contract.prepare?.(this);
      const handler = (await load())[contract.name];
      loaded = true;
      if (typeof handler === 'function') await contract.deliver(handler, this);
      else this.problem = { kind: contract.missing };
    } catch (error) {
      if (loaded) this.uncaught(error);
      else this.problem ??= exception(error, this.lineOf);
      if (!(error instanceof TimeoutError || error instanceof IdempotencyError))
        this.thrown = { message: describe(error), line: this.locating ? this.lineOf(error) : undefined };
    }
    this.finished = true;
  }

  /** Runs microtasks until the handler waits. No task runs meanwhile, so real I/O cannot affect a replay. */
  async drain() {
    const stalled = () => !this.finished && this.waiting.size === 0;
    for (let quiet = 0; quiet < (stalled() ? MAX_TURNS : QUIET_TURNS); quiet++) {
      const before = this.calls.length;
      await undefined;
      if (this.calls.length !== before) quiet = 0;
    }
    if (stalled()) this.problem ??= { kind: 'foreign_promise' };
  }

  /** @param {Outcome} outcome */
  complete(outcome) {
    const [index, status, value] = outcome;
    const waiting = this.waiting.get(index);
    if (!waiting) {
      this.problem = { kind: 'nondeterministic' };
      return;
    }
    this.waiting.delete(index);
    this.guesser?.learn(waiting.call, outcome);
    this.now = Math.max(this.now + this.duration(this.completed++, waiting.call), waiting.due);
    if (status === 'ok') waiting.resolve(value);
    else if (status === 'timeout') waiting.reject(new TimeoutError(`${waiting.call.op} timed out`));
    else if (status === 'refused') waiting.reject(new IdempotencyError('this key was first used with other arguments'));
    else {
      const message = `TypeError: add needs row ${waiting.call.key} to hold a 32-bit integer`;
      this.problem = { kind: 'exception', message, line: this.lines[index] };
    }
  }

  /** The least time that a call takes. @param {number} position How many completed before it. @param {Call} call */
  duration(position, { op }) {
    const { endlessFrom = Infinity, maxCalls } = this.request;
    if (op === 'sleep' || position < endlessFrom) return CALL_DURATION_MS;
    return this.calls.length <= maxCalls - LAST_CALLS ? SLOW_CALL_DURATION_MS : DAY_MS;
  }

  /** @param {Call} call @returns {Promise<unknown>} */
  call(call) {
    const index = this.calls.length;
    if (this.closed) this.onLateCall();
    else if (index === this.request.maxCalls) this.problem ??= { kind: 'too_many_calls', limit: index };
    if (this.closed || this.problem) return new Promise(() => {});
    this.calls.push(call);
    this.lines.push(this.locating || this.rejected.has(index) ? this.lineOf(new Error()) : undefined);
    const due = this.now + (call.op === 'sleep' ? (call.amount ?? 0) : 0);
    return handled(new Promise((resolve, reject) => this.waiting.set(index, { call, due, resolve, reject })));
  }

  /** The calls that can complete next. Timers fire by deadline, and a transaction's statements run in order. */
  pending() {
    const all = [...this.waiting];
    const [timer] = all.filter(([, { call }]) => call.op === 'sleep').sort(([, a], [, b]) => a.due - b.due);
    const ready = all.filter((entry) => {
      const { op, tx } = entry[1].call;
      if (op === 'sleep') return entry === timer;
      return tx === undefined || entry === all.find(([, { call }]) => call.tx === tx);
    });
    return ready.map(([index]) => index);
  }

  /** @param {Replay} other */
  matches(other) {
    const [a, b] = [this, other].map((run) => stringify([run.calls, run.pending(), run.problem?.kind]));
    return a === b;
  }

  /** @param {unknown} error */
  uncaught(error) {
    this.problem ??= bugIn(error, this.lineOf);
  }

  /** @param {string} name @returns {Promise<never>} */
  unsupported(name) {
    this.problem ??= { kind: 'unsupported', name, line: this.lineOf(new Error()) };
    return new Promise(() => {});
  }

  /** Reports an invalid argument even if the handler catches the error. @param {string} message @returns {never} */
  misuse(message) {
    const error = new LANGUAGE_ERRORS.TypeError(message);
    this.uncaught(error);
    throw error;
  }

  /** @param {unknown} ms */
  sleep(ms) {
    return this.call({ op: 'sleep', amount: Math.min(Math.max(Math.trunc(Number(ms)) || 0, 0), MAX_INTEGER) });
  }

  /** @param {() => unknown} callback @param {unknown} ms @param {boolean} repeat */
  setTimer(callback, ms, repeat, id = this.calls.length + 1) {
    this.timers.set(id, this.calls.length);
    this.sleep(ms)
      .then(() => {
        if (repeat) this.setTimer(callback, ms, repeat, id);
        return callback();
      })
      .catch((error) => this.uncaught(error));
    return id;
  }

  /** @param {number} id */
  clearTimer(id) {
    const call = this.timers.get(id);
    if (call !== undefined) this.waiting.delete(call);
  }

  /** 32 bits that depend only on the delivery and the number of earlier draws (MurmurHash3's finalizer). */
  random() {
    let bits = (this.request.seed << 24) + this.draws++;
    bits = Math.imul(bits ^ (bits >>> 16), 0x85ebca6b);
    bits = Math.imul(bits ^ (bits >>> 13), 0xc2b2ae35);
    return (bits ^ (bits >>> 16)) >>> 0;
  }

  uuid() {
    return 'xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx'.replace(/x/g, () => (this.random() % 16).toString(16));
  }
}

/** Builds a handler's second argument. @param {Replay} replay */
function createApi(replay) {
  const takesReason = 'reason' in replay.request.msg.body;
  /** @param {unknown} value @param {string} name */
  const text = (value, name) => {
    const string = Number.isFinite(value) ? String(value) : value;
    if (typeof string === 'string' && string && string.length <= MAX_TEXT_LENGTH) return string;
    return replay.misuse(`${name} must be a string of 1 to ${MAX_TEXT_LENGTH} characters, got ${describe(value)}`);
  };
  /** @param {unknown} value @param {string} name */
  const integer = (value, name) => {
    if (typeof value === 'number' && Number.isInteger(value) && Math.abs(value) <= MAX_INTEGER) return value;
    return replay.misuse(`${name} must be a 32-bit integer, got ${describe(value)}`);
  };
  /** @param {unknown} value */
  const json = (value) => text(stringify(value), "the value's JSON");
  /** @param {(call: Call) => Promise<unknown>} send */
  const rows = (send) => ({
    /** @param {unknown} key */
    get: (key) => send({ op: 'get', key: text(key, 'key') }),
    /** @param {unknown} key @param {unknown} value */
    put: (key, value) => send({ op: 'put', key: text(key, 'key'), value: json(value) }),
    /** @param {unknown} key @param {unknown} value */
    insert: (key, value = true) => send({ op: 'insert', key: text(key, 'key'), value: json(value) }),
    /** @param {unknown} key @param {unknown} amount */
    add: (key, amount) => send({ op: 'add', key: text(key, 'key'), amount: integer(amount, 'amount') }),
    /** @param {unknown} key */
    delete: (key) => send({ op: 'delete', key: text(key, 'key') }),
  });
  /** @param {unknown} body */
  async function transaction(body) {
    if (typeof body !== 'function') return replay.misuse('db.transaction takes a function: async (tx) => { ... }');
    const tx = replay.calls.length;
    let open = true;
    let op = 'rollback';
    await replay.call({ op: 'begin', tx });
    try {
      const result = await body(
        rows((call) => (open ? replay.call({ ...call, tx }) : replay.misuse('tx was used after its transaction ended'))),
      );
      op = 'commit';
      return result;
    } finally {
      open = false;
      await replay.call({ op, tx });
    }
  }
  return {
    db: { ...rows((call) => replay.call(call)), transaction },
    payments: {
      /** @param {{ refundId?: unknown, amount?: unknown, reason?: unknown } | undefined} body @param {{ key?: unknown }} options */
      refund(body, options = {}) {
        if (typeof options !== 'object' || !options || Object.keys(options).some((name) => name !== 'key')) {
          replay.misuse('the second argument of payments.refund must be { key }');
        }
        return replay.call({
          op: 'refund',
          key: text(body?.refundId, 'body.refundId'),
          amount: integer(body?.amount, 'body.amount'),
          value: 'key' in options ? text(options.key, 'the idempotency key') : '',
          ...(takesReason && typeof body?.reason === 'string' && { reason: describe(body.reason) }),
        });
      },
      /** @param {unknown} refundId */
      find: (refundId) => replay.call({ op: 'find', key: text(refundId, 'refundId') }),
    },
    broker: {
      ack: () => replay.call({ op: 'ack' }),
      /** @param {unknown} reason */
      hold: (reason = '') => replay.call({ op: 'hold', value: describe(reason) }),
    },
    uuid: () => replay.uuid(),
    now: () => replay.now,
    /** @param {unknown} ms */
    sleep: (ms) => replay.sleep(ms),
  };
}

/** @typedef {[target: object, name: string, value: unknown]} Override */
/** @typedef {(bytes: Uint8Array) => Uint8Array} Sha256 */

/**
 * Clocks, randomness and timers that are equal in every replay of a delivery and differ between deliveries.
 * @param {() => Replay} current
 * @param {Sha256 | undefined} sha256
 * @returns {Override[]}
 */
function deterministicGlobals(current, sha256) {
  const now = () => current().now;
  /** @type {(repeat: boolean) => (callback: (...args: unknown[]) => unknown, ms: unknown, ...args: unknown[]) => number} */
  const timer =
    (repeat) =>
    (callback, ms, ...args) =>
      current().setTimer(() => callback(...args), ms, repeat);
  /** @param {unknown} ms @param {unknown} value */
  const wait = (ms, value) => new Promise((resolve) => timer(false)(resolve, ms, value));
  /** @param {number} id */
  const clear = (id) => current().clearTimer(id);
  /** @param {AlgorithmIdentifier} algorithm @param {BufferSource} data */
  const digest = async (algorithm, data) => {
    const name = String(Object(algorithm).name ?? algorithm).toUpperCase();
    if (name !== 'SHA-256' || !sha256) return current().unsupported(`crypto.subtle.digest(${describe(name)})`);
    const view = data instanceof ArrayBuffer ? new DataView(data) : data;
    if (!ArrayBuffer.isView(view)) return current().misuse('crypto.subtle.digest takes bytes: use TextEncoder');
    return new Uint8Array(sha256(new Uint8Array(view.buffer, view.byteOffset, view.byteLength))).buffer;
  };
  /** @param {unknown} ms */
  const timeoutSignal = (ms) => {
    const controller = new AbortController();
    current().setTimer(() => controller.abort(new TimeoutError('the signal timed out')), ms, false);
    return controller.signal;
  };
  const RealFormat = Intl.DateTimeFormat;
  /** Without an argument, a real formatter reads the real clock. @param {ConstructorParameters<typeof RealFormat>} args */
  function DateTimeFormat(...args) {
    const real = new RealFormat(...args);
    return Object.defineProperties(new RealFormat(...args), {
      format: { value: (date = now()) => real.format(date) },
      formatToParts: { value: (date = now()) => real.formatToParts(date) },
    });
  }
  const globals = {
    Date: new Proxy(Date, {
      apply: (RealDate) => new RealDate(now()).toString(),
      construct: (RealDate, args, target) => Reflect.construct(RealDate, args.length > 0 ? args : [now()], target),
    }),
    Temporal: undefined,
    performance: {
      now: () => now() - EPOCH,
      get timeOrigin() {
        return EPOCH + current().request.seed;
      },
    },
    crypto: {
      randomUUID: () => current().uuid(),
      /** @param {ArrayBufferView} array */
      getRandomValues(array) {
        const bytes = new Uint8Array(array.buffer, array.byteOffset, array.byteLength);
        bytes.set(bytes.map(() => current().random()));
        return array;
      },
      subtle: new Proxy(
        {},
        { get: (_, name) => (name === 'digest' ? digest : () => current().unsupported(`crypto.subtle.${String(name)}`)) },
      ),
    },
    // The symbol tells Node.js's `promisify` that the callback is not the last argument.
    setTimeout: Object.assign(timer(false), { [Symbol.for('nodejs.util.promisify.custom')]: wait }),
    setInterval: timer(true),
    clearTimeout: clear,
    clearInterval: clear,
  };
  return [
    ...Object.entries(globals).map(([name, value]) => /** @type {Override} */ ([globalThis, name, value])),
    [Date, 'now', now],
    [AbortSignal, 'timeout', timeoutSignal],
    [Math, 'random', () => current().random() / 2 ** 32],
    [Intl, 'DateTimeFormat', DateTimeFormat],
  ];
}

/** The API's errors, and constructors that tell the code's own `new TypeError()` from the language's. @returns {Override[]} */
function errorGlobals() {
  /** @param {object} error */
  const own = (error) => {
    deliberate.add(error);
    return error;
  };
  /** @type {ProxyHandler<ErrorConstructor>} */
  const traps = {
    apply: (Class, _, args) => own(Reflect.construct(Class, args)),
    construct: (Class, args, target) => own(Reflect.construct(Class, args, target)),
  };
  return [
    [globalThis, 'TimeoutError', TimeoutError],
    [globalThis, 'IdempotencyError', IdempotencyError],
    ...Object.entries(LANGUAGE_ERRORS).map(([name, Class]) => /** @type {Override} */ ([globalThis, name, new Proxy(Class, traps)])),
  ];
}

/** Applies the overrides and returns the function that undoes them. @param {Override[]} overrides */
function install(overrides) {
  const originals = overrides.map(([target, name, value]) => {
    const original = Reflect.get(target, name);
    Object.defineProperty(target, name, { value, configurable: true, writable: true });
    return { target, name, original };
  });
  return () => {
    for (const { target, name, original } of originals) Reflect.set(target, name, original);
  };
}

/** A handler need not await a call, so its timeout is no unhandled rejection. @param {Promise<unknown>} promise */
function handled(promise) {
  promise.catch(() => {});
  return promise;
}

/** @param {unknown} error @param {LineOf} lineOf @returns {Problem} */
function exception(error, lineOf) {
  return { kind: 'exception', message: describe(error), line: lineOf(error) };
}

/** The mistake that an error is or wraps, unless it was thrown on purpose. @param {unknown} thrown @param {LineOf} lineOf */
function bugIn(thrown, lineOf) {
  const errors = new Set([thrown]);
  for (const error of errors) {
    if (!(error instanceof Error)) continue;
    // Firefox reports a stack overflow as an InternalError.
    const isBuiltIn =
      [...Object.values(LANGUAGE_ERRORS), DOMException].some((Class) => error instanceof Class) || error.name === 'InternalError';
    if (isBuiltIn && !deliberate.has(error)) return exception(error, lineOf);
    for (const inner of error instanceof AggregateError ? error.errors : [error.cause]) errors.add(inner);
  }
  return undefined;
}

/** @param {unknown} value */
function describe(value) {
  try {
    return String(value).slice(0, MAX_TEXT_LENGTH);
  } catch {
    return typeof value;
  }
}
