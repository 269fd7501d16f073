// A stand-in for node-postgres, which passes a handler's statements to the checker. It reads no SQL.
// @ts-check
import { contracts } from './handler.js';

/**
 * @typedef {import('./handler.js').Replay} SqlReplay
 * @typedef {{ code: string, message: string }} SqlError
 * @typedef {{ command: string, rowCount: number | null, columns: [name: string, isBigint: boolean][], rows: unknown[][], error: SqlError | null, constraint: string | null, detail: string | null, inTransaction: boolean }} SqlResponse
 * @typedef {Map<string, string>} Prepared The text of each named statement of a connection.
 * @typedef {{ id: number, inTransaction: boolean, isClosed?: boolean, prepared: Prepared }} Connection
 * @typedef {{ connect: Error, lastCall?: number, release?: Error, isDestroyed: boolean, queryAfterRelease?: Error }} ClientUse
 *   What the handler did with one client. Each error only records a place, whose line is slow to find.
 */

/** The default size of a pool. A real one would make the next caller wait. */
const MAX_CONNECTIONS = 10;

/** The replay in progress. A host may resolve imports before the first. @type {SqlReplay} */
let sqlReplay;

/** A real pool outlives a delivery. For each instance of the code, this has the connection that it would lend next. @type {WeakMap<Function, Prepared>} */
const pooled = new WeakMap();

/** Ends the check, even if the handler catches the error. @param {string} statement @returns {never} */
function refuse(statement) {
  const error = new Error(`${statement} is not simulated`);
  if (sqlReplay) sqlReplay.problem ??= { kind: 'unsupported_sql', statement, line: sqlReplay.lineOf(error) };
  throw error;
}

/** Refuses every member that the object lacks. @template {object} T @param {string} name @param {T} object @returns {T} */
function closed(name, object) {
  // `await`, `JSON.stringify` and compiled imports look for these.
  const probes = ['then', 'toJSON', '__esModule', 'default'];
  return new Proxy(object, {
    get: (target, key) =>
      typeof key === 'symbol' || key in target || probes.includes(key) ? Reflect.get(target, key) : refuse(`${name}.${key}`),
  });
}

class DatabaseError extends Error {
  /** @override */
  name = 'error';
}

/** A class that code can name as a type, but not create. @param {string} name */
const typeOnly = (name) =>
  class {
    constructor() {
      refuse(`new ${name}()`);
    }
  };

const [Pool, Client] = [typeOnly('Pool'), typeOnly('Client')];

/** TypeScript can import these without the keyword `type`. */
const types = Object.fromEntries(
  ['PoolClient', 'ClientBase', 'QueryResult', 'QueryResultRow', 'QueryConfig'].map((name) => [name, undefined]),
);

const pg = closed('pg', { Pool, Client, DatabaseError, ...types });

/** The modules that a host must take from here. A real driver could connect, and its errors would match none of the stand-in's. */
export const modules = {
  names: /^(pg|pg[-/].+|postgres)$/,
  /** @param {string} name */
  get: (name) => (name === 'pg' ? pg : refuse(`import '${name}'`)),
};

/** @param {SqlResponse} response */
function resultOf({ command, rowCount, columns, rows, error, constraint, detail }) {
  if (error) {
    const message = constraint ? `${error.message} "${constraint}"` : error.message;
    const details = constraint
      ? { constraint, detail, schema: 'public', table: constraint.replace(/_pkey$/, ''), routine: '_bt_check_unique' }
      : {};
    throw Object.assign(new DatabaseError(message), { severity: 'ERROR', code: error.code, ...details });
  }
  // The driver returns a bigint as a string, because a number could lose digits.
  const objects = rows.map((row) =>
    Object.fromEntries(columns.map(([name, isBigint], at) => [name, isBigint ? String(row[at]) : row[at]])),
  );
  return { command, rowCount, rows: objects, fields: columns.map(([name]) => ({ name })) };
}

/** @param {Connection} connection @param {string} name @param {string} text */
function prepareStatement({ prepared }, name, text) {
  if (prepared.has(name) && prepared.get(name) !== text) {
    sqlReplay.hasMisusedConnection = true;
    sqlReplay.misuse(`Prepared statements must be unique - '${name}' was used for a different statement`);
  }
  prepared.set(name, text);
}

/** @param {Connection} connection @param {'pg_client' | 'pg_pool'} driver @param {unknown[]} args */
function send(connection, driver, args) {
  const [first, values] = args;
  const { text, values: own, name, ...others } = typeof first === 'string' ? { text: first } : Object(first);
  for (const option of Object.keys(others)) refuse(`query({ ${option} })`);
  if (args.some((it) => typeof it === 'function')) refuse('query(…, callback)');
  const list = values ?? own ?? [];
  if (typeof text !== 'string' || !Array.isArray(list)) sqlReplay.misuse('query takes a statement and an array of values');
  if (name) prepareStatement(connection, String(name), text);
  const value = JSON.stringify(list.map((it) => (typeof it === 'bigint' ? String(it) : it)));
  const sent = /** @type {Promise<SqlResponse>} */ (sqlReplay.call({ op: 'sql', key: text, value, tx: connection.id, driver }));
  return sent.then((response) => {
    connection.inTransaction = response.inTransaction;
    return resultOf(response);
  });
}

/**
 * Each delivery has its own pool, which closes when the delivery ends.
 * @param {Function} handleMessage Identifies the instance of the code.
 * @param {ClientUse[]} uses Gets an entry for each client.
 */
function createPool(handleMessage, uses) {
  /** @type {Connection[]} */
  const idle = [];
  let opened = 0;
  let open = 0;

  function acquire() {
    if (idle.length === 0 && open++ === MAX_CONNECTIONS) refuse(`pool.connect() × ${open}`);
    const inherited = opened === 0 ? pooled.get(handleMessage) : undefined;
    return idle.pop() ?? { id: opened++, inTransaction: false, prepared: new Map(inherited) };
  }

  /** An open transaction survives a release, unless that closes the connection. @param {Connection} connection @param {unknown} closes */
  function release(connection, closes) {
    pooled.set(handleMessage, closes ? new Map() : connection.prepared);
    if (!closes) return void idle.push(connection);
    open--;
    connection.isClosed = true;
    if (connection.inTransaction) void send(connection, 'pg_client', ['ROLLBACK']).catch(() => {});
  }

  /** @param {Connection} connection */
  function clientOf(connection) {
    /** @type {ClientUse} */
    const use = { connect: new Error(), isDestroyed: false };
    uses.push(use);
    const client = {
      query(/** @type {unknown[]} */ ...args) {
        if (connection.isClosed) sqlReplay.misuse('the client was closed, and is not queryable');
        const call = sqlReplay.calls.length;
        const result = send(connection, 'pg_client', args);
        if (use.release) use.queryAfterRelease ??= new Error();
        else use.lastCall = call;
        return result;
      },
      release(/** @type {unknown} */ error) {
        if (use.release) sqlReplay.misuse('the client has already been released to the pool');
        use.release = new Error();
        use.isDestroyed = Boolean(error);
        release(connection, error);
      },
    };
    return closed('client', Object.setPrototypeOf(client, Client.prototype));
  }

  const pool = {
    connect: (/** @type {unknown} */ callback) => (callback ? refuse('pool.connect(callback)') : Promise.resolve(clientOf(acquire()))),
    query(/** @type {unknown[]} */ ...args) {
      const connection = acquire();
      const result = send(connection, 'pg_pool', args);
      result.then(
        () => release(connection, false),
        () => release(connection, true),
      );
      return result;
    },
  };
  return closed('pool', Object.setPrototypeOf(pool, Pool.prototype));
}

/** @param {ClientUse} use @param {SqlReplay} replay */
function withLines(use, replay) {
  const place = (/** @type {Error | undefined} */ error) => error && { line: replay.lineOf(error) };
  return { ...use, connect: place(use.connect), release: place(use.release), queryAfterRelease: place(use.queryAfterRelease) };
}

contracts['sql'] = {
  name: 'handleMessage',
  missing: 'no_sql_handler',
  prepare(replay) {
    sqlReplay = replay;
  },
  async deliver(handleMessage, replay) {
    const { refundId, account, amount } = /** @type {Record<string, unknown>} */ (replay.request.msg.body);
    /** @type {ClientUse[]} */
    const uses = [];
    replay.finalFacts = () => ({ clients: uses.map((use) => withLines(use, replay)) });
    await handleMessage(createPool(handleMessage, uses), { id: refundId, accountId: account, amount });
    await replay.call({ op: 'ack' });
  },
};
