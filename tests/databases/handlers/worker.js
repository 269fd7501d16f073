// Runs a handler with the real node-postgres. Every delivery shares one small pool. Usage: worker.js FILE SOCKET_FOLDER.
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { setImmediate } from 'node:timers/promises';
import pg from 'pg';

/** Two deliveries at once, each of which may use the pool while it has a client. */
const POOL_SIZE = 4;

const [file, folder] = process.argv.slice(2);
const send = (reply) => process.stdout.write(`${JSON.stringify(reply)}\n`);
console.log = console.error;
// A mutant that drops an `await` leaves errors unhandled.
process.on('unhandledRejection', () => {});

const source = readFileSync(file, 'utf8').replace("from 'pg'", `from '${import.meta.resolve('pg')}'`);
const { handleMessage } = await import(`data:text/javascript,${encodeURIComponent(source)}`);

/** The statements and the closing connections that have not finished. */
const unfinished = new Set();

function track(promise) {
  const finish = () => unfinished.delete(finished);
  const finished = promise.then(finish, finish);
  unfinished.add(finished);
}

class Client extends pg.Client {
  ended = new Promise((resolve) => this.once('end', resolve));
  statements = 0;

  query(...args) {
    // The pool's own queries have a callback, and are finished when the pool has its client again.
    if (args.some((it) => typeof it === 'function')) {
      track(new Promise((resolve) => pool.on('release', (_error, client) => client === this && resolve())));
      return super.query(...args);
    }
    if (this.statements++ > 0) send({ queued: true });
    const result = super.query(...args);
    track(result.finally(() => this.statements--));
    return result;
  }

  end(callback) {
    track(this.ended);
    return super.end(callback);
  }
}

let pool;
let clients = [];

function openPool() {
  pool = new pg.Pool({ host: folder, port: 5432, user: 'lab', database: 'postgres', max: POOL_SIZE, idleTimeoutMillis: 0, Client });
  pool.setMaxListeners(0).on('error', () => {});
  pool.on('connect', (client) => clients.push(client.on('error', () => {})));
}

async function settle() {
  await setImmediate();
  while (unfinished.size > 0) {
    await Promise.all(unfinished);
    await setImmediate();
  }
}

const actions = {
  async deliver({ message: { id, account, amount } }) {
    try {
      await handleMessage(pool, { id, accountId: account, amount });
      return { returned: true };
    } catch {
      return { returned: false };
    }
  },
  async settle() {
    await settle();
    return { checked_out: pool.totalCount - pool.idleCount };
  },
  async restart() {
    await Promise.all(clients.map((client) => client.end()));
    clients = [];
    openPool();
  },
};

openPool();
for await (const line of createInterface({ input: process.stdin })) {
  const request = JSON.parse(line);
  actions[request.action](request).then((reply) => send({ request: request.request, ...reply }));
}
process.exit();
