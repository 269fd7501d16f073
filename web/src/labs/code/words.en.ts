// The code lab's text in English. Backticks mark code.
import messages from '../../../../crates/tools/report/messages/check.en.json' with { type: 'json' };
import handler from '../../../../crates/tools/report/messages/check-handler.en.json' with { type: 'json' };
import { counted } from '../../ui/text/counted.ts';
import type { Shape } from '../../ui/text/en.ts';
import { translated } from '../../ui/text/language.ts';
import tasks from './stories.en.json' with { type: 'json' };

export const words = {
  messages,
  tasks,
  title: 'Check your code',
  solution: 'Show a solution',
  useSolution: 'Use this solution',
  line: (line: number) => `Line ${line}`,
  steps: 'Steps of the run',
  wholeRun: (steps: number) => `${counted(steps, 'step')} above: show the whole run`,
  noRun: 'If Check finds a failing run, it appears here.',
  runToError: 'The run that led to the error',
  boundsTitle: 'What was checked',
  panels: { label: 'Panel', instructions: 'Instructions', result: 'Result', hint: 'Hint' },
  shared: {
    notice: 'This read-only code came from a link. It runs only when you select Check. Your draft is unchanged.',
    back: 'Back to my draft',
    adopt: 'Replace my draft',
  },
  verdict: {
    idle: 'Select Check to see where it fails. Your code runs only in this browser.',
    running: 'Checking…',
    cancelled: 'The check was cancelled.',
    stale: 'The code has changed; check again. Previous result:',
    allHold: (total: number) => `All ${total} invariants hold, and every checked call matches the DLQ chapter.`,
    broken: (count: number, total: number) => `Your code breaks ${count} of ${total} invariants.`,
    seeResult: 'Result shows the shortest failing run.',
    onlyDiffers: 'No invariant is broken, but a return value or field does not match the instructions.',
  },
  changes: {
    since: 'Since the last result,',
    one: {
      regressed: (invariant: string) => `an invariant that held is now broken: “${invariant}”`,
      fixed: (invariant: string) => `one more invariant holds: “${invariant}”`,
      longerRun: (invariant: string) => `you fixed one failing run, but a longer run still breaks “${invariant}”`,
      otherRun: (invariant: string) => `a different run is now the shortest that breaks “${invariant}”`,
    },
    counts: {
      regressed: (count: number) => `you broke ${counted(count, 'invariant')} that held`,
      fixed: (count: number) => `you fixed ${counted(count, 'invariant')}`,
      longerRun: (count: number) => `${counted(count, 'invariant')} ${count === 1 ? 'is' : 'are'} still broken, but only after more steps`,
      otherRun: (count: number) => `the failing run changed for ${counted(count, 'invariant')}`,
    },
    list: (parts: string[]) => `${parts.join('; ')}.`,
    labels: {
      regressed: 'Newly broken',
      fixed: 'Now holds',
      longerRun: 'Earlier run fixed; a longer one fails',
      otherRun: 'A different run fails',
    },
  },
  spec: {
    terms: 'A redrive sends a message from the dead-letter queue back for processing. An invariant is a rule that every run must keep.',
    intro:
      'Each function changes `record` in place and returns its state. To refuse, `return hold(record, reason)` before any counter changes.',
    example: "For example, the Approval gate is `if (!request.approved) return hold(record, 'approval_required');`",
    receive: [
      'Unless the state is `READY`, change nothing.',
      'Hold for `operation_id_changed`, then `body_changed` (see below). Here, returning `HELD` without the reason is also accepted.',
      'Reset `receives_this_cycle` and make up to `MAX_RECEIVES` attempts, each adding 1 to both receive counters. End in `SUCCEEDED` as soon as the schema is supported, or else in `QUARANTINED`.',
    ],
    redrive: 'Hold the message with the first reason that applies, in this order:',
    gates: {
      not_quarantined: '`record.state` is not `QUARANTINED`.',
      approval_required: '`request.approved` is false.',
      unfixed: '`request.remediation_fixed` is false, or `world.supported` lacks the `schema_version` of `request.body ?? record.body`.',
      unknown_effect: '`record.unknown_effect` is true.',
      expired: '`world.now - record.created_at` is `TTL_TICKS` or more.',
      operation_id_changed: '`record.operation_id` differs from `record.original_operation_id`.',
      body_changed: '`bodyHash(record.body)` differs from `record.original_hash`. If there is a `request.body`, its hash must match too.',
      replay_limit: '`record.redrives` is `MAX_REDRIVES` or more.',
    },
    redriven: 'If none applies, add 1 to `redrives`, reset `receives_this_cycle` and end in `REDRIVEN`.',
    consume: [
      'Unless the state is `REDRIVEN`, change nothing.',
      'Check again, in this order: `unknown_effect`, `expired`, `operation_id_changed`, `body_changed`, and `unfixed` (the schema of `record.body` is not supported).',
      'Add 1 to both receive counters and end in `SUCCEEDED`.',
    ],
    dataTitle: 'What your code receives',
    data: {
      record:
        'The message. Change only `state`, `receives_this_cycle`, `total_receives` and `redrives`. The checker can change the message and the world between calls.',
      world: '`now` is the time in ticks. `supported` is an array of the schema versions that the consumer can process.',
      request: 'The operator’s `approved` and `remediation_fixed`, and `body`: a candidate body to send, or `null`.',
      'bodyHash(body)': 'A global function. Returns a fingerprint that ignores key order.',
    },
  },
  lifecycle: {
    broken: (invariant: string) => `Broken invariant: ${invariant}`,
    holding: (count: number, total: number) => `Invariants that hold: ${count} of ${total}`,
    difference:
      'This call breaks no invariant by itself, but the DLQ chapter gives another result. Look for a missing gate, a wrong comparison, or gates in another order.',
    show: 'Show run',
    openInLab: 'Replay under the chapter’s rules (new tab)',
    legend: 'Solid path: your code. Dashed: expected.',
    picture: (step: number, total: number, state: string) => `Lifecycle diagram. After step ${step} of ${total}, the message is ${state}.`,
    start: (tick: number) => `Initial values (tick ${tick})`,
    firstWrong: 'First wrong call',
    field: 'Field',
    expected: 'Expected',
    actual: 'Actual',
    returned: 'Return value',
    steps: {
      create: 'The message is created.',
      clock: (now: number) => `The clock advances to tick ${now}.`,
      supported: (schemas: string) => `The consumer now supports schemas \`[${schemas}]\`.`,
      effectUnknown: 'The outcome of a side effect becomes unknown.',
      effectKnown: 'The outcome of the side effect becomes known.',
      body: (body: string) => `The stored body changes to \`${body}\`.`,
      sameBody: (body: string) => `The body is rewritten with its original content: \`${body}\`.`,
      operationId: (id: string) => `The operation ID changes to \`${id}\`.`,
      state: (state: string) => `The checker sets the state to \`${state}\`.`,
    },
  },
  api: {
    rulesTitle: 'What can go wrong',
    rules: [
      'A worker can crash at any call. A call can throw a `TimeoutError`, whether or not it took effect.',
      'If the handler returns or throws without an ack or a hold, the message is redelivered. After three deliveries it moves to the DLQ.',
      'Two workers can process the same message at once. They share the database, but no variables.',
    ],
    agentTitle: 'The agent and the provider',
    agent: [
      'Your application assigns `refundId` before it calls the model. Here `broker` is the agent, which calls again until you acknowledge. Each retry or duplicate has a new `msg.id` and a reworded `reason`. Two different refunds can have the same amount and reason.',
      'A refund must carry a `reason` that the model wrote for it. If the provider knows the key with other arguments, it pays nothing and throws `IdempotencyError`, which needs no import. Keys never expire.',
      'No language model runs here: the wordings are fixed. The exercise checks this pattern, not an agent framework.',
    ],
    mustFinish:
      'Every message must take effect once and be acknowledged, duplicates too. Holding it or leaving it for the DLQ is not a fix.',
    mayHold: 'Hold a message only while its outcome is unknown. If the refund is known to be paid, acknowledge it.',
    title: 'API reference',
    intro: 'Take what you need from the handler’s second argument. Use `await` on every call except `uuid` and `now`.',
    message: {
      'msg.id, msg.attempt': 'The broker’s message ID and the receive count. A duplicate from the producer has a new ID.',
      'broker.ack()': 'Deletes the message from the queue.',
      'broker.hold(reason)': 'Holds the message for an operator. It is not delivered again.',
    },
    payments: {
      'payments.refund(body, { key })':
        'Pays the refund. `key` is an optional idempotency key: a provider that remembers it does not pay again.',
      'payments.find(refundId)': 'Returns the payment, or `undefined` if none has arrived.',
    },
    calls: {
      'db.get(key)': 'Returns the row’s value, or `undefined`. Takes no lock.',
      'db.put(key, value)': 'Creates or overwrites a row.',
      'db.insert(key, value)': 'Atomically creates a row and returns `true`. Returns `false` if it exists.',
      'db.add(key, amount)': 'Atomically adds an integer to a row.',
      'db.delete(key)': 'Deletes a row.',
      'db.transaction(fn)':
        'Runs `fn(tx)`. `tx` has the five calls above, and they commit together or not at all. Isolation is read committed; a write locks its row until the end.',
      'uuid(), now(), sleep(ms)': 'A new ID, the simulated time in milliseconds, and a simulated delay.',
    },
  },
  sql: {
    link: 'Do this in SQL',
    reading: {
      javascript: 'The checker acks when your function returns. Outside a transaction, a statement commits at once.',
      python:
        'The checker acks when your function returns. psycopg sends `BEGIN` for you, and `COMMIT` at the end of a `with` block on `conn`.',
    },
    intro: {
      javascript:
        'Define `handleMessage(pool, msg)` in JavaScript or TypeScript. It gets a node-postgres pool, and must release each client outside a transaction. You can import `pg` for its errors and types.',
      python:
        'Define `handle_message(conn, msg)`. Each delivery has its own psycopg 3 connection. You can import `psycopg` for its errors, row factories and types.',
    },
    id: 'The operation ID, such as `r1`. A redelivery and a duplicate have the same one. It is not the broker’s `m1`.',
    credit: 'The account, whose row exists, and the integer to add to its balance.',
    pool: 'Gives a client, which has `query(text, values)` and `release()`. Use one client for a transaction.',
    result: 'A statement’s result has `rowCount` and `rows`. Placeholders are `$1` and `$2`. An error has a `code`.',
    connection: 'Also `execute`, `commit`, `rollback`, `transaction` and `autocommit`. `with conn:` commits at its end, and closes.',
    cursor: 'Returns the cursor, which has `rowcount`, `fetchone` and `fetchall`. Placeholders are `%s` or `%(name)s`.',
    statementsTitle: 'Accepted SQL',
    tables:
      'The tables are `processed_messages (id)` and `accounts (id, balance)`. In both, `id` is the primary key. Send one statement at a time. An `INSERT` into `processed_messages` can also set `processed_at` to `now()`.',
    statements: {
      'BEGIN, COMMIT, ROLLBACK': 'Isolation is read committed. What is not committed is lost. There are no savepoints.',
      'INSERT INTO … VALUES (…)': 'Waits for another insert of that ID, and then raises 23505 unless it has `ON CONFLICT DO NOTHING`.',
      'SELECT … WHERE id = …': 'Can have `count(*)`, `EXISTS`, `LIMIT 1` or `FOR UPDATE`, which locks only a row that exists.',
      'UPDATE accounts … WHERE id = …': 'Adds to `balance`, or sets it.',
      'DELETE FROM … WHERE id = …': 'Like `INSERT` and `UPDATE`, it can have `RETURNING`.',
    },
    rules: [
      'The checker acks when your function returns. If it throws, the message is redelivered. After three deliveries it moves to the DLQ.',
      'A worker can crash at any statement, and a statement can time out (57014). A `COMMIT` that times out may have taken effect.',
      'An error aborts the transaction, and a `COMMIT` then rolls back.',
      'Two workers can process the same message at once. They share the database, but no variables.',
    ],
  },
  python: {
    spec: {
      intro:
        'Each method of `Demo` changes `self.record` and returns its state. To refuse, `return self._hold(reason)` before any counter changes. Below, `record` is `self.record`.',
      example: 'For example, the Approval gate is `if not approved: return self._hold("approval_required")`.',
      quarantine: 'When the message is quarantined, append the record to `self.quarantine` once.',
      gates: {
        approval_required: '`approved` is false.',
        unfixed:
          '`remediation_fixed` is false, or `self.supported_schemas` lacks the `schema_version` of `body` (of `record.body` if `body` is `None`).',
        expired: '`self.now - record.created_at` is `TTL_TICKS` or more.',
        body_changed: '`body_hash(record.body)` differs from `record.original_hash`. If `body` is not `None`, its hash must match too.',
      },
      data: {
        'self.record':
          'The message. Change only `state`, `receives_this_cycle`, `total_receives` and `redrives`. The checker can change the message and the two attributes below between calls.',
        'self.now': 'The time in ticks.',
        'self.supported_schemas': 'The set of schema versions that the consumer can process.',
        'approved, remediation_fixed, body': 'The operator’s two decisions, and a candidate body to send, or `None`.',
        'body_hash(body)': 'Defined in the starter. Returns a fingerprint that ignores key order.',
      },
    },
    api: {
      intro: 'Define `def handler(msg, api):`. Every call is synchronous, so there is no `await`.',
      body: (keys: string) => `A dict with the keys ${keys}.`,
      find: 'Returns the payment as a dict, or `None` if none has arrived.',
      get: 'Returns the row’s value, or `None`. Takes no lock.',
      insert: 'Atomically creates a row and returns `True`. Returns `False` if it exists.',
      transaction:
        '`tx` has the five calls above. They commit together when the block ends, or roll back if it raises. Isolation is read committed; a write locks its row until the end.',
    },
    hints: {
      'state-machine':
        'Each gate is one `if`, placed before any counter changes: `if not approved: return self._hold("approval_required")`. Add one, check again, and read the Expected column: it shows what the call should have done. Four gates are the same in `redrive` and `consume`, except that `redrive` also checks the candidate body.',
      'idempotency-key':
        'Pass `key=...` to `api.payments.refund`. Which value is the same in every delivery and copy of one refund, and differs between two refunds of one order?',
      inbox:
        '`tx.get` takes no lock, so both workers see a new refund. `tx.insert` returns `True` for only one of them. Keep it in the same transaction as the credit.',
      'lock-order':
        'A write locks its row until the transaction ends. Make every worker update the two rows in the same order, whichever way the money moves: use `sorted` on the two accounts.',
    },
  },
  handler: {
    passed: 'No checked run loses or duplicates money.',
    teachingTool: handler.teaching_tool,
    scope: (messages: number, faults: number) =>
      `Every run with ${counted(messages, 'message')} and ${faults === 0 ? 'no fault' : `up to ${counted(faults, 'fault')}`}.`,
    limits: (workers: number, deliveries: number, calls: number, states: string) =>
      `${workers} workers, up to ${deliveries} deliveries per message and ${calls} calls per delivery: ${states} states.`,
    variants: handler.variants,
    situations: handler.situations,
    oneAtATime: handler.one_at_a_time,
    accounts: handler.accounts,
    outageLimit: (calls: number) =>
      `An outage affects the first ${calls} calls of each delivery, and parallel calls then complete in order.`,
    endlessOutageLimit: (calls: string) => handler.endless_outage_limit.replace('{calls}', calls),
    repeated: (steps: number, times: number) =>
      (steps === 1 ? handler.repeated_step : handler.repeated_steps).replace('{steps}', String(steps)).replace('{times}', String(times)),
    unawaited: (line: number) => handler.unawaited.replace('{line}', String(line)),
    causes: handler.causes,
    advice: handler.advice,
    sqlSetting: handler.sql_setting,
    leftTransaction: handler.left_transaction,
    atLine: (line: number | null | undefined, text: string) =>
      line ? handler.at_line.replace('{line}', String(line)).replace('{text}', () => text) : text,
    account: (name: string) => handler.account.replace('{name}', () => name),
    modelWrites: (reason: string) => handler.model_writes.replace('{reason}', reason),
    refused: (error: string) => handler.refused.replace('{error}', error),
    brokerId: handler.broker_id,
    outsideTransaction: handler.outside_transaction,
    misuse: handler.misuse,
    threw: (message: string) => `The handler throws ${message}`,
    injected: (faults: string) => `Injected faults: ${faults}.`,
    held: handler.held,
    showHeld: 'Show such a run',
    runs: (count: number) => `Failing runs (${count})`,
    money: (subject: string, expected: number, actual: string) => `Total for ${subject}: expected ${expected}, actual ${actual}.`,
    total: (subject: string, amount: string) => `Total for ${subject}: ${amount}`,
    worker: (number: number) => `Worker ${number}`,
    services: handler.services,
    agent: 'Agent',
    violations: handler.violations,
    ackTimedOut: 'the ack timed out but took effect',
    noFault: (name: string) => `${name}, even without a fault`,
    unpaid: 'The customer is not paid',
    fault: (name: string) => `Fault: ${name}`,
    faults: handler.faults,
    events: {
      deliver: (subject: string, id: string, attempt: number) => `Deliver ${subject} (message ${id}, attempt ${attempt})`,
      duplicate: (subject: string, id: string) => `The producer sends ${subject} again, as message ${id}`,
      payment_lands: (subject: string) => `The delayed payment for ${subject} arrives`,
      dead_letter: (id: string) => `Message ${id} moves to the DLQ`,
      outage: 'The service goes down',
      notFound: 'not found',
      blocked: 'waits for a row lock',
      crash: 'The worker crashes',
      lease_expired: 'The visibility timeout expires while the worker is still running',
      keys_expired: 'The provider’s idempotency keys expire',
    },
    problems: {
      exception: messages.errors.exception,
      no_sql_handler: handler.problems.no_sql_handler,
      unsupported_sql: handler.problems.unsupported_sql,
      sql_parameters: handler.problems.sql_parameters,
      no_handler: 'Define a function named handler, as the starter does.',
      foreign_promise: 'The handler waits for a promise that the checker does not control. Await only API calls and timers.',
      unsupported: (name: string) => `The checker cannot simulate ${name} here. Use the operation ID itself as the key.`,
      nondeterministic: 'The same inputs led to different calls. Use only the message and the results of API calls.',
      shared_state:
        'The handler depends on a variable that outlives a delivery. A crash erases it and other workers cannot see it, so keep that state in the database.',
      too_many_calls: (limit: number) => `One delivery made more than ${limit} calls. Limit any polling or retry loop.`,
      too_many_states: 'There are too many interleavings to search. Use fewer calls or retries.',
      invalid_reply: 'The checker could not read the handler’s calls. Remove any code that changes built-in objects.',
    },
  },
};

export type CodeWords = Shape<typeof words>;
export const codeWords = translated<CodeWords>(words);
