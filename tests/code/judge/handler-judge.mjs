// Runs a JavaScript handler under random schedules and faults. Each API call is a promise that the scheduler settles.
import { setImmediate } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';

const WORKERS = 3;
const MAX_DELIVERIES = 3;
const MAX_CALLS = 40;
const MAX_FAULTS = 6;
const FAULTS = ['crash', 'timeout_before', 'timeout_after', 'late_payment', 'visibility_timeout', 'duplicate'];
const MISTAKES = [ReferenceError, TypeError, RangeError, SyntaxError];
const ACCOUNTS = ['a', 'b', 'c'];

export class TimeoutError extends Error {
  name = 'TimeoutError';
}

export class IdempotencyError extends Error {
  name = 'IdempotencyError';
}

class Run {
  rows = new Map(ACCOUNTS.map((account) => [`balance:${account}`, 500]));
  locks = new Map();
  keys = new Map();
  payments = [];
  latePayments = new Set();
  running = new Set();
  faulted = new Set();
  reasons = new Map();
  messages = [];

  constructor(handler, task, random) {
    Object.assign(this, { handler, task, random });
    this.faultKinds = random.sample(FAULTS, random.integer(0, 4));
    this.faultsLeft = random.integer(1, MAX_FAULTS);
    // Twins differ only in their business ID.
    this.shareOfTwins = random.choice([0, 0.5, 1]);
    // Runs share the learner's module, so no business ID repeats between them.
    this.bodies = Array.from({ length: random.integer(1, 4) }, () => this.randomBody(`op${random.integer(0, 2 ** 32)}`));
    for (const body of this.bodies) this.send(body);
  }

  randomBody(id) {
    const usual = this.random.chance(this.shareOfTwins);
    const amount = usual ? 100 : this.random.choice([100, 70, 5]);
    const [from, to] = usual ? ACCOUNTS : this.random.sample(ACCOUNTS, 2);
    if (this.task === 'lock-order') return { transferId: id, from, to, amount };
    return { refundId: id, orderId: `order-${to}`, account: from, amount };
  }

  send(body) {
    this.messages.push({ id: `broker-${this.messages.length}`, body, attempts: 0, faults: 0 });
  }

  /** Each message keeps one delivery without a fault, so a correct handler can always finish. */
  inject(message, possible) {
    const kinds = possible.filter((kind) => this.faultKinds.includes(kind));
    if (!kinds.length || !this.faultsLeft || message.faults >= MAX_DELIVERIES - 1 || !this.random.chance(0.2)) return undefined;
    this.faultsLeft -= 1;
    message.faults += 1;
    this.faulted.add(message.body);
    return this.random.choice(kinds);
  }

  call(delivery, effect, { canRun = () => true, isPayment = false } = {}) {
    if (++delivery.calls > MAX_CALLS) this.problem = 'too many calls';
    return new Promise((resolve, reject) => delivery.pending.add({ effect, canRun, isPayment, resolve, reject }));
  }

  settle(delivery, call) {
    delivery.pending.delete(call);
    const fault = this.inject(delivery.message, FAULTS.slice(0, call.isPayment ? 4 : 3));
    if (fault === 'crash') return this.end(delivery);
    if (fault === 'late_payment') this.latePayments.add(call.effect);
    const result = !fault || fault === 'timeout_after' ? call.effect() : undefined;
    if (fault) return call.reject(new TimeoutError(fault));
    return result instanceof IdempotencyError ? this.refuse(delivery, call, result) : call.resolve(result);
  }

  /** Losing a race to another worker or a late payment costs a delivery, as a fault does. */
  refuse({ message, attempt, wasPaid }, call, error) {
    if (!wasPaid && this.isPaid(message)) {
      message.faults += 1;
      message.lostLastRace ||= attempt === MAX_DELIVERIES;
    }
    call.reject(error);
  }

  isPaid(message) {
    return this.payments.some((payment) => payment.refundId === message.body.refundId);
  }

  unlock(isReleased) {
    for (const [key, owner] of this.locks) if (isReleased(owner)) this.locks.delete(key);
  }

  end(delivery) {
    this.running.delete(delivery);
    this.unlock((transaction) => transaction.delivery === delivery);
    if (delivery.message.leasedTo === delivery) delivery.message.leasedTo = undefined;
  }

  /** Database calls, in a transaction or with autocommit. */
  table(delivery, transaction) {
    const visible = transaction?.writes ?? this.rows;
    const read = (key) => structuredClone((visible.has(`${key}`) ? visible : this.rows).get(`${key}`));
    const write = (key, change) => {
      const effect = () => {
        if (transaction && !transaction.ended) this.locks.set(`${key}`, transaction);
        const [value, result] = change(read(key));
        visible.set(`${key}`, value);
        return result;
      };
      return this.call(delivery, effect, { canRun: () => [undefined, transaction].includes(this.locks.get(`${key}`)) });
    };
    return {
      get: (key) => this.call(delivery, () => read(key)),
      put: (key, value) => write(key, () => [value]),
      delete: (key) => write(key, () => []),
      insert: (key, value) => write(key, (old) => (old === undefined ? [value, true] : [old, false])),
      add: (key, amount) => write(key, (old = 0) => [old + amount, old + amount]),
    };
  }

  async transact(delivery, body) {
    const transaction = { delivery, writes: new Map() };
    await this.call(delivery, () => {});
    try {
      const result = await body(this.table(delivery, transaction));
      // A connection runs its statements before the commit, awaited or not.
      const canRun = () => [...delivery.pending].every((call) => call.canRun === canRun);
      const commit = () => {
        for (const [key, value] of transaction.writes) this.rows.set(key, value);
      };
      await this.call(delivery, commit, { canRun });
      return result;
    } finally {
      transaction.ended = true;
      this.unlock((owner) => owner === transaction);
    }
  }

  pay(payment, key) {
    if (key !== undefined && this.task !== 'no-keys') {
      if (this.keys.has(`${key}`)) return this.keys.get(`${key}`);
      this.keys.set(`${key}`, payment);
    }
    this.payments.push(payment);
    return payment;
  }

  refund({ reason, ...payment }, key) {
    if (this.task !== 'agent-tool') return this.pay(payment, key);
    if (!this.reasons.get(payment.refundId)?.includes(reason)) this.problem = 'wrong reason';
    const request = { ...payment, reason };
    const saved = this.pay(request, key);
    return isDeepStrictEqual(saved, request) ? saved : new IdempotencyError('known key with other arguments');
  }

  api(delivery) {
    const decide = (decision) => () =>
      this.call(delivery, () => {
        delivery.message.decision ??= decision;
      });
    return {
      db: { ...this.table(delivery), transaction: (body) => this.transact(delivery, body) },
      payments: {
        refund: ({ refundId, amount, reason }, { key } = {}) =>
          this.call(delivery, () => this.refund({ refundId, amount, reason }, key), { isPayment: true }),
        find: (id) => this.call(delivery, () => this.payments.find((payment) => payment.refundId === id)),
      },
      broker: { ack: decide('ack'), hold: decide('hold') },
      uuid: () => `uuid-${this.random.integer(0, 2 ** 32)}`,
      now: () => this.random.integer(0, 2 ** 32),
      sleep: async () => {},
    };
  }

  /** The handler's `msg`. An agent rewords each call, and uses the same wordings for every refund. */
  receive({ id, attempts: attempt, body }) {
    if (this.task !== 'agent-tool') return { id, attempt, body: { ...body } };
    const earlier = this.reasons.get(body.refundId) ?? [];
    const reason = `Wording ${earlier.length}`;
    this.reasons.set(body.refundId, [...earlier, reason]);
    return { id: `${id}-${attempt}`, attempt, body: { ...body, reason } };
  }

  async deliver(message) {
    message.attempts += 1;
    const delivery = { message, attempt: message.attempts, wasPaid: this.isPaid(message), calls: 0, pending: new Set() };
    message.leasedTo = delivery;
    this.running.add(delivery);
    try {
      await this.handler(this.receive(message), this.api(delivery));
    } catch (error) {
      if (MISTAKES.some((mistake) => error instanceof mistake)) this.problem = `bug: ${error}`;
    }
    delivery.returned = true;
  }

  step() {
    for (const delivery of this.running) if (delivery.returned && !delivery.pending.size) this.end(delivery);
    const message = this.random.choice(this.messages);
    if (message.leasedTo && !message.decision && this.inject(message, ['visibility_timeout'])) message.leasedTo = undefined;
    else if (this.inject(message, ['duplicate'])) this.send(message.body);
    if (this.task === 'key-expiry' && !this.running.size && !this.latePayments.size && this.random.chance(0.5)) this.keys.clear();
    const ready = this.messages.filter((each) => !each.decision && !each.leasedTo && each.attempts < MAX_DELIVERIES);
    const actions = [
      ...[...this.running].flatMap((each) =>
        [...each.pending].filter((call) => call.canRun()).map((call) => () => this.settle(each, call)),
      ),
      ...[...this.latePayments].map((pay) => () => this.latePayments.delete(pay) && pay()),
      ...(this.running.size < WORKERS ? ready : []).map((each) => () => this.deliver(each)),
    ];
    if (actions.length) this.random.choice(actions)();
    return actions.length > 0;
  }

  audit() {
    const unacknowledged = this.messages.filter((each) => each.decision !== 'ack' && !each.lostLastRace).map((each) => each.body);
    const isUnknown = (body) => this.task === 'no-keys' && unacknowledged.includes(body) && this.faulted.has(body);
    if (this.task === 'inbox' || this.task === 'lock-order') {
      for (const account of ACCOUNTS) {
        const change = (body) => body.amount * (((body.account ?? body.to) === account) - (body.from === account));
        if (this.rows.get(`balance:${account}`) !== this.bodies.reduce((sum, body) => sum + change(body), 500)) return 'wrong balance';
      }
    } else {
      const paid = this.bodies.filter((body) => this.payments.some((p) => p.refundId === body.refundId && p.amount === body.amount));
      if (this.payments.length > paid.length) return 'duplicated or wrong payment';
      if (!this.bodies.every((body) => paid.includes(body) || isUnknown(body))) return 'unpaid refund';
    }
    return unacknowledged.every(isUnknown) ? undefined : 'never acknowledged';
  }
}

/** What went wrong in one random run, if anything. */
export async function judgeRun({ handler }, task, random) {
  const run = new Run(handler, task, random);
  while (!run.problem && run.step()) await setImmediate();
  return run.problem ?? (run.running.size ? 'deadlock' : run.audit());
}
