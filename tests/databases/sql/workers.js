// Makes the test's calls to node-postgres or its stand-in, with a pool for each worker, and reports each result.
import { AsyncLocalStorage } from 'node:async_hooks';
import { createInterface } from 'node:readline';
import { pathToFileURL } from 'node:url';

const [side, folder] = process.argv.slice(2);
const send = (worker, message) => console.log(JSON.stringify([worker, message]));

/** The worker whose step is running. */
const current = new AsyncLocalStorage();
/** By worker, the function that takes the response to its call. */
const responders = new Map();

/** The stand-in has ended the check. The message is the reason. */
class Stop extends Error {}

async function realDriver() {
  const { default: pg } = await import('pg');
  function open(worker) {
    const clients = [];
    const ending = [];
    class Client extends pg.Client {
      // The server closes the socket only after it has released the connection's locks.
      ended = new Promise((resolve) => this.once('end', resolve));
      end(callback) {
        ending.push(this.ended);
        return super.end(callback);
      }
    }
    const server = { host: folder, port: 5432, user: 'lab', database: 'postgres' };
    const pool = new pg.Pool({ ...server, application_name: String(worker), idleTimeoutMillis: 0, Client });
    pool.on('connect', (client) => clients.push(client));
    return { pool, crash: () => Promise.all(clients.map((it) => it.end())), settle: () => Promise.all(ending) };
  }
  return { DatabaseError: pg.DatabaseError, open };
}

async function standIn() {
  const { modules } = await import(pathToFileURL(`${folder}/sql.js`));
  const { contracts } = await import(pathToFileURL(`${folder}/handler.js`));
  /** The workers whose check has ended, and whose calls go nowhere. */
  const refused = new Set();
  // As much of the checker's replay as the stand-in uses.
  const replay = {
    request: { msg: { body: {} } },
    calls: [],
    async call(call) {
      const worker = current.getStore();
      if (refused.has(worker)) return new Promise(() => {});
      send(worker, call);
      const response = await new Promise((resolve) => responders.set(worker, resolve));
      if (response) return response;
      refused.add(worker);
      throw new Stop('refused');
    },
    misuse() {
      throw new Stop('misuse');
    },
    lineOf() {
      throw new Stop('refused');
    },
  };
  contracts.sql.prepare(replay);
  function open(worker) {
    const delivery = { crash: () => refused.delete(worker), settle() {} };
    contracts.sql.deliver((pool) => new Promise(() => Object.assign(delivery, { pool })), replay);
    return delivery;
  }
  return { DatabaseError: modules.get('pg').DatabaseError, open };
}

const { DatabaseError, open } = await (side === 'real' ? realDriver() : standIn());

const actions = {
  async connect(delivery) {
    delivery.client = await delivery.pool.connect();
    delivery.state = { client: 'held' };
  },
  release({ client, state }, closes) {
    state.client = 'released';
    client.release(closes);
  },
  async query(delivery, { text, values, client, config }) {
    const args = config ? [{ text, values: values ?? undefined }] : [text, values ?? undefined];
    const { command, rowCount, rows, fields } = await delivery[client ? 'client' : 'pool'].query(...args);
    if (rowCount === null) delivery.state.begun = ['BEGIN', 'START'].includes(command);
    return { command, rowCount, rows: JSON.stringify(rows), fields: fields.map((it) => it.name) };
  },
  async crash(delivery) {
    await delivery.crash();
  },
};

function describe(error) {
  if (error instanceof Stop) return error.message;
  if (/not queryable|already been released/.test(error.message)) return 'misuse';
  if (!(error instanceof DatabaseError)) throw error;
  const { name, code, message, severity, constraint, detail, schema, table } = error;
  return { name, code, message, severity, constraint, detail, schema, table, routine: constraint && error.routine };
}

const deliveries = new Map();

async function run(worker, { action, argument }) {
  const delivery = deliveries.get(worker) ?? { ...open(worker), state: {} };
  deliveries.set(worker, delivery);
  const seen = await (async () => actions[action](delivery, argument))().catch(describe);
  await delivery.settle();
  if (action === 'crash') deliveries.delete(worker);
  send(worker, { seen, state: action === 'crash' ? undefined : delivery.state });
}

for await (const line of createInterface({ input: process.stdin })) {
  const [worker, message] = JSON.parse(line);
  if ('response' in message) responders.get(worker)(message.response);
  else current.run(worker, run, worker, message);
}
process.exit();
