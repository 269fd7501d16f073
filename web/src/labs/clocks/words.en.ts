// The words of the clocks in English.
import type { ClockEvent, Fate, Policy, Refusal } from '../../core/types/clocks.ts';
import type { Shape } from '../../ui/text/en.ts';
import { translated } from '../../ui/text/language.ts';

/** What became of the edits in a run of the decision. */
export interface Edits {
  lost: number;
  rejected: number;
  /** In seconds. */
  skew: string;
}

export const words = {
  decision: {
    unfixed: 'The highest timestamp wins',
    failure: ({ lost }: Edits) => `Two servers edit one price, each stamping edits with its own clock. Every edit gets “OK”, yet ${lost} vanish.`,
    question: 'What prevents both silent losses?',
    result: ({ lost }: Edits) => `${lost} lost`,
    options: {
      sync: {
        label: 'Sync the clocks more tightly',
        verdict: 'No change.',
        why: ({ lost, skew }: Edits) => `The clocks now differ by only ${skew}\u00a0s, but edits can be closer than that, so ${lost} still vanish.`,
      },
      sequence: {
        label: 'Number the writes; the higher number wins',
        verdict: 'Better.',
        why: ({ lost }: Edits) => `That fixes clock skew, and suits one writer, as with the address. With two, one edit overwrites the other: ${lost} is lost.`,
      },
      versions: {
        label: 'Write only if unchanged since you read it',
        verdict: 'This is optimistic locking.',
        why: ({ rejected }: Edits) => `It uses no clock, so clock skew is harmless. It rejects ${rejected} stale edit with an error, so B can read again and retry.`,
      },
    },
  },
  causes: {
    skew: {
      setup: 'Two servers read and edit one price, and [database:the database] keeps the edit with the highest timestamp. A has saved, and B is next.',
      ask: 'What if B’s clock is behind?',
      label: 'Set B’s clock back',
    },
    concurrent: {
      setup: 'B edited later, but its slow clock made the edit look older. [database:The database] answered “OK” and discarded it.',
      ask: 'What if both edit at the same time?',
      label: 'Make both edit at once',
    },
  },
  edits: {
    headline: 'Edits silently lost',
    together: 'Both edit at once',
    saved: 'Saved',
    lost: (cause: string) => `Silently lost: ${cause}`,
    looksOlder: 'looks older',
    overwritten: (price: string) => `${price} overwrote it`,
    rejected: 'Rejected with an error: can retry',
    stepByStep: 'Show this run step by step',
  },
  title: 'Clock skew and last write wins',
  setup: 'Two servers consume price updates from a queue. Each stamps its write with its own clock, and the database keeps the highest timestamp.',
  logicalClocks: [
    'A Lamport clock is a counter, not a time: a server stamps each write with the highest counter it has seen, plus one.',
    'A vector clock keeps one counter per server: “A 1, B 0” includes one write from A and none from B. If each of two writes includes something that the other lacks, they are concurrent.',
  ],
  queues: {
    title: 'Why this matters for queues',
    points: [
      { claim: 'A lost write never reaches the DLQ.', detail: 'The database returns OK, so the consumer acknowledges the message. Nothing is retried, and no alarm fires.' },
      {
        claim: 'A redriven message is old data.',
        detail: 'Stamped when it is processed, it overwrites every newer price. Have the producer put a version in the message, and skip any version that is not newer than the stored one.',
      },
      { claim: 'Expiry compares two clocks.', detail: 'A message’s age depends on the producer’s clock and the consumer’s, so allow a margin. Set and check a lease with one clock, such as the database’s.' },
    ],
  },
  takeaway: {
    summary:
      'Clocks on different machines never agree exactly (clock skew), so last write wins can silently discard the newer write. Instead, use a version check (compare-and-set, or optimistic locking): a stale write is rejected and can be retried.',
    systems: {
      PostgreSQL: 'UPDATE … SET version = version + 1 WHERE id = :id AND version = :expected; zero rows updated means a conflict.',
      Kafka: 'Offsets order a partition. CreateTime timestamps come from the producer’s clock.',
      DynamoDB: 'A conditional write on a version attribute rejects a stale write. Across Regions, global tables still use last write wins by default, so write each item in one Region.',
      Cassandra: 'Last write wins by default, using the client’s or the coordinator’s clock; lightweight transactions provide compare-and-set.',
    },
  },
  scenarios: { skew: 'Edits that vanish', concurrent: 'Concurrent writes', manual: 'Manual mode' },
  whatItRuns: 'Compare the policies and see the code',
  everyClock: 'Results for each clock fault',
  slider: 'Change B’s clock',
  sliderEnds: { behind: 'behind', ahead: 'ahead' },
  turn: (stored: string, next: string) => `A set the price to ${stored}. B has read it and is about to change it to ${next}. What if B’s clock is behind?`,
  send: (server: string, value: string) => `Write ${value} from ${server}`,
  fix: 'Fix: use a version check',
  deliver: (value: string) => `Deliver ${value}`,
  race: (stored: string, next: string) => `The clocks agree, but A and B write at the same time, and neither has seen the other’s price. ${stored} has arrived; ${next} is in flight.`,
  fixed: (value: string) => `${value} is stored, whatever the clock skew. A version check (compare-and-set) accepts a write if the row has not changed since it was read.`,
  price: (amount: number) => `฿${amount}`,
  seconds: (seconds: string) => `${seconds} s`,
  would: {
    stay: (value: string) => `If it is written now, ${value} will be stored.`,
    go: (value: string) => `${value} is the newer price, but clock skew gives it the older timestamp. Write it to see which price the database keeps.`,
    be: (value: string, fate: string) => `Outcome if ${value} is written now: ${fate}.`,
  },
  set: { name: (offset: string) => `Clock ${offset}`, does: (offset: string) => `is now ${offset}` },
  third: 'Use three servers (resets the run)',
  picture: 'Sequence of writes, oldest first',
  writer: (server: string) => `Server ${server}`,
  store: 'Database',
  trueTime: 'Real time',
  earlier: (steps: number) => `Earlier steps not shown: ${steps}.`,
  tick: 'Times are seconds after 12:00.',
  stamp: {
    wall_clock: (wall: string) => `timestamp ${wall}`,
    version: (version: number) => `based on version ${version}`,
    arrival: (place: number) => `sequence ${place}`,
    counter: (counter: number) => `counter ${counter}`,
    vector: (known: string) => `vector ${known}`,
  },
  unnumbered: 'no sequence number yet',
  off: { right: 'in sync', ahead: (time: string) => `${time} ahead`, behind: (time: string) => `${time} behind` },
  course: { steady: '', smeared: 'at half speed', asleep: 'suspended', behind: 'just resumed' },
  gone: 'Silently lost',
  empty: 'none',
  lost: (values: string, many: boolean) => `Lost update: ${values} ${many ? 'were' : 'was'} discarded without an error.`,
  and: ' and ',
  start: 'The clocks are in sync and no price is stored. Write from a server, then deliver the write to the database.',
  told: {
    passed: (now: string, clocks: string) => `The real time is ${now}. Server clocks: ${clocks}.`,
    read: (writer: string, values: string) => `${writer} reads the price: ${values}.`,
    sent: (writer: string, value: string, stamp: string) => `${writer} writes ${value} (${stamp}). The write has not been delivered yet.`,
    kept: (writer: string, value: string) => `The database stores ${value} and returns OK to ${writer}.`,
    dropped: (writer: string) => `${writer} receives OK.`,
    stale: (writer: string, value: string) => `The version check rejects ${value} because another write changed the price first. ${writer} gets an error, so it can read again and retry. Nothing is silently lost.`,
    conflict: (values: string) => `Conflict detected: the database keeps ${values}. The next client to read the price must resolve it.`,
    started: (writer: string) => `${writer} starts a stopwatch.`,
    stopped: (writer: string, measured: string) => `${writer} stops its stopwatch: ${measured}.`,
  },
  why: {
    newest_lost: 'It was written later, but last write wins kept the old price because its timestamp is higher.',
    concurrent_lost: 'The writes were concurrent, and this policy keeps only one.',
  },
  clocks: {
    drift: ['Clock drift', 'runs fast and gains half a second'],
    step_back: ['NTP steps back', 'is set back by time synchronization (NTP)'],
    leap_stepped: ['Leap second, stepped', 'repeats one second for a leap second'],
    leap_smeared: ['Leap second, smeared', 'slows down to spread out a leap second'],
    suspend: ['Machine suspended', 'cannot be read for one second while the machine is suspended'],
  } satisfies Record<ClockEvent, [name: string, does: string]>,
  clockDoes: (writer: string, does: string) => `${writer}’s clock ${does}.`,
  agree: 'Clocks in sync',
  refused: {
    no_such_writer: 'That server does not exist.',
    waiting: 'This server is waiting for a response. Deliver its write first.',
    asleep: 'This server is suspended. Advance the time to resume it.',
    nothing_new: 'This server already has the current price.',
    nothing_sent: 'This server has no write in flight.',
    clock_busy: 'The previous clock fault is still in progress. Advance the time first.',
    set_already: 'The clock already shows that time.',
    stopwatch: 'The stopwatch is already in that state.',
    enough: 'The simulation has reached its limit. Select Reset.',
  } satisfies Record<Refusal, string>,
  write: 'Write',
  arrive: 'Deliver',
  read: 'Read',
  setBack: 'Set clock back',
  pass: 'Time +0.5 s',
  toClock: 'Clock faults',
  stopwatch: 'Stopwatch',
  startWatch: 'Start the stopwatch',
  stopWatch: 'Stop the stopwatch',
  watch: (writer: string) => `${writer}’s stopwatch`,
  measured: (wall: string, monotonic: string, boottime: string) => `wall clock ${wall} s, monotonic ${monotonic} s, boottime ${boottime} s`,
  policies: 'Conflict resolution policy',
  policiesLead: 'Select a policy to replay the same writes with it.',
  runs: 'For each write, the database runs:',
  policy: {
    'newest-timestamp-wins': 'Last write wins',
    'version-compare-and-set': 'Version check (compare-and-set)',
    'database-sequence': 'Database sequence',
    'logical-clock': 'Lamport clock',
    'vector-clock': 'Vector clock',
  } satisfies Record<Policy, string>,
  policyShort: {
    'newest-timestamp-wins': 'Last write wins',
    'version-compare-and-set': 'Version check',
    'database-sequence': 'Database sequence',
    'logical-clock': 'Lamport clock',
    'vector-clock': 'Vector clock',
  } satisfies Record<Policy, string>,
  policyRule: {
    'newest-timestamp-wins': 'The highest timestamp wins',
    'version-compare-and-set': 'Rejects a write based on a stale read',
    'database-sequence': 'The last write to arrive wins',
    'logical-clock': 'The highest logical counter wins',
    'vector-clock': 'Keeps all concurrent writes',
  } satisfies Record<Policy, string>,
  tradeOff: {
    'newest-timestamp-wins': 'Simple, but relies on synchronized clocks',
    'version-compare-and-set': 'No silent loss, but clients must retry',
    'database-sequence': 'No retries, but loses a concurrent write',
    'logical-clock': 'No central counter, but loses a concurrent write',
    'vector-clock': 'No silent loss, but clients must merge values',
  } satisfies Record<Policy, string>,
  thisRun: 'Results for this run only',
  fates: {
    sent: 'in flight',
    current: 'stored',
    superseded: 'replaced',
    refused: 'rejected',
    conflict: 'kept as a conflict',
    concurrent_lost: 'silently lost',
    newest_lost: 'latest write lost',
  } satisfies Record<Fate, string>,
  honest:
    'Concurrent writes can be lost even with perfect clocks: a database sequence and a Lamport clock also discard one silently. Only a version check returns an error, and only a vector clock keeps both values.',
  matrix: 'Worst outcome by fault and policy',
  matrixLead: 'The model checker explored every ordering of three writes from two servers with one clock fault. Select a cell to open the shortest run with that outcome.',
  inTurns: 'Sequential writes: each server reads first',
  atWill: 'Concurrent writes allowed',
  ends: {
    sent: 'in flight',
    current: 'no loss',
    superseded: 'no loss',
    refused: 'rejected',
    conflict: 'both kept',
    concurrent_lost: 'one write lost',
    newest_lost: 'latest write lost',
  } satisfies Record<Fate, string>,
  cell: (end: string, policy: string, clock: string, length: number) => `${end}: ${policy}, ${clock}, in ${length} steps`,
  durations: 'Measuring elapsed time',
  durationsLead: 'A timeout based on the wall clock can fire early, late or never. Use a monotonic clock, which cannot be set. Select a fault to open its run.',
  during: 'Clock fault',
  took: 'Actual',
  undisturbed: 'None',
  readings: { wall: 'Wall clock', monotonic: 'Monotonic', boottime: 'Boottime' },
  durationsNote:
    'Values are in seconds. Monotonic and boottime clocks never jump back, but drift and smearing still affect them. Both effects are exaggerated here; real ones are a few parts in 100,000. On Linux, CLOCK_MONOTONIC stops during suspend, CLOCK_BOOTTIME keeps counting, and the wall clock is correct on resume.',
};

export type ClocksText = Shape<typeof words>;
export const clocksTexts = translated<ClocksText>(words);
