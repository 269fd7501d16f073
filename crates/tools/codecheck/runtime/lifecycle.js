// Connects a learner's receiveCycle, redrive and consume to the check protocol, in a worker or in Node.js.
// @ts-check

/**
 * A fingerprint of a body that ignores key order. It is the canonical JSON text itself, because Web Crypto has no
 * synchronous digest. The protocol accepts either.
 * @param {unknown} body
 * @returns {string}
 */
export function bodyHash(body) {
  if (body === null || typeof body !== 'object') return JSON.stringify(body);
  if (Array.isArray(body)) return `[${body.map(bodyHash).join(',')}]`;
  const members = Object.entries(body).sort(([a], [b]) => (a < b ? -1 : 1));
  return `{${members.map(([key, value]) => `${JSON.stringify(key)}:${bodyHash(value)}`).join(',')}}`;
}

/**
 * @param {unknown} value
 * @returns {value is Record<string, unknown>}
 */
const isObject = (value) => typeof value === 'object' && value !== null;

/**
 * Makes `target` equal to `source`, keeping it and the objects inside it. A frozen object is replaced instead.
 * @param {unknown} target
 * @param {unknown} source
 * @returns {unknown}
 */
function editInPlace(target, source) {
  if (!isObject(target) || !isObject(source) || !Object.isExtensible(target)) return source;
  for (const key of Object.keys(target)) if (!Object.hasOwn(source, key)) delete target[key];
  for (const [key, value] of Object.entries(source)) target[key] = editInPlace(target[key], value);
  return target;
}

/**
 * @param {(globals: object) => Record<string, unknown>} load Evaluates the learner's source with these globals and returns
 *   its functions. A `bodyHash` among them replaces the provided one.
 * @param {(error: unknown) => number | null | undefined} lineOf Finds an exception's line in the learner's source.
 * @returns {(request: string) => string} Turns a request line into a reply line.
 */
export function createRuntime(load, lineOf) {
  const functions = load({ bodyHash });
  /** @type {Record<string, string>} */
  const names = { receive_cycle: 'receiveCycle', redrive: 'redrive', consume: 'consume' };
  const missing = Object.values(names).filter((name) => typeof functions[name] !== 'function');
  const hash = typeof functions['bodyHash'] === 'function' ? functions['bodyHash'] : bodyHash;
  /** @type {Record<string, unknown>} */
  let record = {};
  /** @type {Record<string, unknown>} */
  let world = {};

  /** @param {string} line */
  function execute(line) {
    const request = JSON.parse(line);
    const { id, call, keep, now, supported } = request;
    if (request.protocol !== 1) return { error: { code: 'unsupported_protocol' } };
    if (missing.length > 0) return { error: { code: 'missing_function', message: missing.join(', ') } };
    if (keep) {
      const [stored, body] = [record['body'], request.record.body];
      const isUnchanged = JSON.stringify(stored) === JSON.stringify(body);
      Object.assign(record, request.record, { body: isUnchanged ? stored : request.in_place ? editInPlace(stored, body) : body });
    } else {
      record = request.record;
    }
    world = Object.assign(keep ? world : {}, { now, supported });
    if (call === 'create') {
      record['original_hash'] = hash(record['body']);
      return { id, record, in_place: true };
    }
    const name = names[call] ?? call;
    const answer = /** @type {Function} */ (functions[name])(record, world, request.args);
    if (typeof answer?.then === 'function') {
      // The TypeError is the result; an unhandled rejection would end the host first.
      answer.then(undefined, () => {});
      throw new TypeError(`${name} must return a string, not a Promise. Remove "async".`);
    }
    return { id, answer, record, now: world['now'], supported: world['supported'] };
  }

  return (line) => {
    try {
      return JSON.stringify(execute(line));
    } catch (error) {
      return JSON.stringify({ error: { message: String(error), line: lineOf(error) } });
    }
  };
}
