// Jobs of BullMQ that failed all their attempts, as Redis and as bull-board give them; needs Redis, redis-tools and `npm install bullmq ioredis express @bull-board/api @bull-board/express`.
const { createHash } = require('node:crypto');
const { execFileSync } = require('node:child_process');
const { readFileSync, writeFileSync } = require('node:fs');
const { Queue, Worker } = require('bullmq');
const { Redis } = require('ioredis');
const { createBullBoard } = require('@bull-board/api');
const { BullMQAdapter } = require('@bull-board/api/bullMQAdapter');
const { ExpressAdapter } = require('@bull-board/express');

const out = process.argv[2];
const port = Number(process.env.REDIS_PORT);
// Not by `require`: some packages do not export the file.
const version = (name) => JSON.parse(readFileSync(`node_modules/${name}/package.json`)).version;

// Two lines of a stack are enough for a sample.
Error.stackTraceLimit = 2;

async function main() {
  const redis = new Redis({ host: '127.0.0.1', port, db: 2, maxRetriesPerRequest: null });
  await redis.flushdb();
  const queue = new Queue('receipts', { connection: redis });
  const data = { zeta: 1.5, operation_id: 'mail-8', to: 'reader@example.invalid', note: 'Zoë "quoted" \\ \n end', alpha: { 2: 'b', 1: 'a' } };
  const job = await queue.add('send-receipt', data, { attempts: 2, removeOnFail: false });
  const worker = new Worker(
    'receipts',
    async () => {
      throw new Error('451 4.7.1 try again later');
    },
    { connection: redis.duplicate() },
  );
  while (!(await job.isFailed())) await new Promise((done) => setTimeout(done, 100));
  await worker.close();

  const sent = JSON.stringify(data);
  const body = { sha256: createHash('sha256').update(sent).digest('hex'), length: Buffer.byteLength(sent) };
  const server = `BullMQ ${version('bullmq')} on Redis ${/redis_version:(\S+)/.exec(await redis.info('server'))[1]}`;
  const holds = {
    '/records/0/format': 'bullmq',
    '/records/0/clocks/created/micros_since_epoch': job.timestamp * 1000,
    '/records/0/failure/message/value': '451 4.7.1 try again later',
    '/records/0/operations/0/value': 'mail-8',
    '/records/0/schemas/0/value': 'send-receipt',
    '/records/0/attempts/0/meaning': 'attempts_made',
    '/records/0/attempts/0/value': 2,
    '/records/0/redrives/known': null,
    '/records/0/redrives/evidence/0': null,
    '/records/1': null,
  };
  const entries = [];
  const keep = (file, text, tool, bodies, facts) => {
    writeFileSync(`${out}/${file}`, text);
    entries.push({ file, server, tool, bodies, holds: facts });
  };
  const key = `bull:receipts:${job.id}`;
  const cli = (...flags) => execFileSync('redis-cli', ['-p', port, '-n', '2', ...flags, 'HGETALL', key]);
  const redisCli = execFileSync('redis-cli', ['--version']).toString().trim();
  const hash = { ...holds, '/records/0/variant': 'redis_hash' };
  keep('bullmq-hgetall.txt', cli(), `${redisCli}: redis-cli HGETALL ${key}`, [body], hash);
  keep('bullmq-hgetall-numbered.txt', cli('--no-raw'), `${redisCli}: redis-cli --no-raw HGETALL ${key}`, [body], hash);
  keep('bullmq-hgetall-json.json', cli('--json'), `${redisCli}: redis-cli --json HGETALL ${key}`, [body], hash);
  keep(
    'bullmq-hgetall-ioredis.json',
    JSON.stringify(await redis.hgetall(key), null, 2),
    `ioredis ${version('ioredis')}: JSON.stringify(await redis.hgetall(key), null, 2)`,
    [body],
    hash,
  );
  const parsed = [{ sha256: null, length: null, why: 'the job is parsed and printed anew' }];
  const told = { ...holds, '/records/0/broker_id/value': job.id, '/records/0/variant': 'board_api' };
  keep(
    'bullmq-job-json.json',
    JSON.stringify((await queue.getFailed())[0], null, 2),
    `bullmq ${version('bullmq')}: JSON.stringify((await queue.getFailed())[0], null, 2)`,
    parsed,
    told,
  );

  const board = new ExpressAdapter();
  createBullBoard({ queues: [new BullMQAdapter(queue)], serverAdapter: board });
  const app = require('express')();
  app.use(board.getRouter());
  const web = app.listen(0, '127.0.0.1');
  await new Promise((done) => web.once('listening', done));
  const base = `http://127.0.0.1:${web.address().port}`;
  const list = '/api/queues?activeQueue=receipts&status=failed&page=1&jobsPerPage=10';
  const tool = `bull-board ${version('@bull-board/api')}: GET`;
  const get = async (path) => Buffer.from(await (await fetch(base + path)).arrayBuffer());
  keep('bullmq-board-list.json', await get(list), `${tool} ${list}`, parsed, told);
  const one = `/api/queues/receipts/${job.id}`;
  keep('bullmq-board-job.json', await get(one), `${tool} ${one}`, parsed, told);
  web.close();
  await queue.close();
  writeFileSync(`${out}/bullmq.index.json`, JSON.stringify(entries, null, 2));
  redis.disconnect();
  process.exit(0);
}

main();
