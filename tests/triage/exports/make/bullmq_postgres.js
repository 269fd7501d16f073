// Jobs of BullMQ that failed all their attempts, as rows of its PostgreSQL store; needs PostgreSQL with psql and `npm install bullmq pg`.
const { execFileSync } = require('node:child_process');
const { readFileSync, writeFileSync } = require('node:fs');
const { Queue, Worker, createPostgresBackend } = require('bullmq');

const out = process.argv[2];
const dsn = process.env.POSTGRES_DSN;
// Not by `require`: some packages do not export the file.
const version = (name) => JSON.parse(readFileSync(`node_modules/${name}/package.json`)).version;
const psql = (command) => execFileSync('psql', [dsn, '-At', '-c', command]);

// Two lines of a stack are enough for a sample.
Error.stackTraceLimit = 2;

async function main() {
  const connection = { connection: { connectionString: dsn, migrate: true } };
  const queue = new Queue('receipts', connection, createPostgresBackend);
  const data = { zeta: 1.5, operation_id: 'mail-8', to: 'reader@example.invalid' };
  const job = await queue.add('send-receipt', data, { attempts: 2, removeOnFail: false });
  const fail = async () => {
    throw new Error('451 4.7.1 try again later');
  };
  const worker = new Worker('receipts', fail, connection, createPostgresBackend);
  const failed = async (tries) => {
    while (psql(`select 1 from bullmq.job where state = 'failed' and attempts_made = ${tries}`).length === 0) {
      await new Promise((done) => setTimeout(done, 100));
    }
  };

  const why = 'the database keeps the data as JSON: names in its own order, no white space of the producer';
  const server = `BullMQ ${version('bullmq')} on PostgreSQL ${psql('show server_version').toString().split(' ')[0].trim()}`;
  const entries = [];
  const keep = (file, command, holds) => {
    writeFileSync(`${out}/${file}`, psql(command));
    entries.push({ file, server, tool: `psql -At -c "${command}"`, bodies: [{ sha256: null, length: null, why }], holds });
  };
  const holds = {
    '/records/0/format': 'bullmq',
    '/records/0/broker_id/value': job.id,
    '/records/0/clocks/created/micros_since_epoch': job.timestamp * 1000,
    '/records/0/put_aside': 'finished_at_ms',
    '/records/0/failure/message/value': '451 4.7.1 try again later',
    '/records/0/operations/0/value': 'mail-8',
    '/records/0/schemas/0/value': 'send-receipt',
    '/records/0/source/0/value': 'receipts',
    '/records/0/attempts/0/meaning': 'attempts_made',
    '/records/0/attempts/0/value': 2,
    '/records/0/redrives/evidence/0': null,
    '/records/1': null,
  };
  await failed(2);
  keep('bullmq-postgres.json', "select row_to_json(t) from bullmq.job t where state = 'failed'", holds);
  await (await queue.getJob(job.id)).retry();
  await failed(3);
  const again = { sign: 'more_tries_than_allowed', path: 'attempts_made', value: '3' };
  keep('bullmq-postgres-retried.json', "select json_agg(t) from bullmq.job t where state = 'failed'", {
    ...holds,
    '/records/0/attempts/0/value': 3,
    '/records/0/redrives/evidence/0': again,
  });
  await worker.close();
  await queue.close();
  writeFileSync(`${out}/bullmq-postgres.index.json`, JSON.stringify(entries, null, 2));
  process.exit(0);
}

main();
