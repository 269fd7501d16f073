// The words of the periodic jobs in English.
import type { Choice, Counts, Effect, FaultName, Kind, Missed, Parameter, Refusal as InterventionRefusal, Scene, SettingFault, TwinName } from '../../core/types/periodic.ts';
import type { DecisionWords } from '../../ui/decision/table.ts';
import { counted } from '../../ui/text/counted.ts';
import type { Shape } from '../../ui/text/en.ts';
import { translated } from '../../ui/text/language.ts';
import type { GuidedScene } from './lessons.ts';

/** Figures of a day, as they are read. */
interface Figures {
  again: string;
  missed: string;
  latest: string;
  most: string;
  /** The time with two leaders. */
  split: string;
}

/** The invoices in a decision's picture. */
export interface Invoices {
  duplicated: number;
  missing: number;
}

const result = ({ duplicated, missing }: Invoices) => (missing > 0 ? `${missing} missing` : `${duplicated} extra`);

export const words = {
  decisions: {
    replicas: {
      cause: { setup: 'A billing job sends [customer:a customer] one invoice every 5 minutes. You [#deploy:deploy] it on three [#replica:replicas], in case one crashes.', ask: 'Start the [#replica:replicas], and count the invoices.' },
      unfixed: 'Every replica runs the billing job',
      failure: ({ duplicated }) => `All three [#replica:replicas] run the billing job. In 20 minutes, the customer gets ${duplicated} duplicate invoices.`,
      question: 'What runs each job on one [#replica:replica], even if a server crashes for good?',
      result,
      options: {
        single: {
          label: 'Pin the job to a chosen replica',
          verdict: 'Billing stops.',
          why: ({ missing }) => `The duplicates are gone, but nothing takes over after a crash: ${missing} invoices are missing so far.`,
        },
        lease: {
          label: 'Share one lock that expires',
          verdict: 'This is [#leader:leader election].',
          why: () => 'Only the [#replica:replica] that holds the [#lease:lease], a lock that expires, runs the job. When it crashes, another takes over.',
        },
        delay: {
          label: 'Shift the schedule by a random delay',
          verdict: 'No change.',
          why: ({ duplicated }) => `A delay moves the load off the minute, but every [#replica:replica] still runs the job: ${duplicated} duplicates.`,
        },
      },
    } satisfies DecisionWords<Invoices>,
    frozen: {
      cause: { setup: 'Only the [#leader:leader] runs the job, and it keeps renewing its [#lease:lease]. It is about to send the 12:00 invoice through [bank:billing].', ask: 'Freeze it, as when its machine stalls for a while.' },
      unfixed: 'One leader, with a short lease',
      failure: ({ duplicated }) => `The [#leader:leader] freezes mid-run, and another takes over. Then it wakes and sends ${counted(duplicated, 'duplicate invoice')}.`,
      question: 'What prevents this duplicate, and misses no run after a crash?',
      result,
      options: {
        longer: {
          label: 'Lengthen the lease to an hour',
          verdict: 'Billing stalls.',
          why: ({ missing }) => `The [#lease:lease] outlasts this freeze. But after a crash, the others wait for it to expire and miss ${missing} runs.`,
        },
        renew: {
          label: 'Renew the lease four times as often',
          verdict: 'No change.',
          why: () => 'A frozen process renews nothing. Its [#lease:lease] still expires, and it still sends the invoice when it wakes.',
        },
        fenced: {
          label: 'Check a lease number on writes',
          verdict: 'This is a [#fencing:fencing token].',
          isPartial: true,
          why: () => 'Each new [#leader:leader] gets a higher number, and billing rejects a number below the highest it has seen. It has a gap: try “Late freeze”.',
        },
      },
    } satisfies DecisionWords<Invoices>,
  },
  replays: {
    labels: { early: 'Early freeze', late: 'Late freeze', idempotent: '+ Idempotent' },
    sentences: {
      late: 'The leader sent the invoice, then froze before recording it. The new leader’s retry has a valid token, so it is sent again.',
      idempotent: 'With an idempotent job, the retry carries the same idempotency key, so the billing service skips it.',
    },
  },
  billing: {
    headline: 'Duplicate or missing invoices',
    table: 'Who sends each invoice',
    customer: 'Customer',
    service: 'Billing',
    start: 'Start three replicas',
    freeze: 'Freeze the leader',
    leader: 'Leader',
    lease: 'Lease',
    newLeader: 'New leader',
    renews: (seconds: number) => `Leader: renews every ${seconds}\u00a0s`,
    frozen: 'Frozen',
    unrecorded: 'Frozen: not recorded',
    cannotRenew: 'Frozen: cannot renew',
    expired: 'Lease expired',
    crash: 'Crash',
    sends: 'Sends the invoice',
    wakes: 'Wakes, sends it',
    sendsAgain: (hasWoken: boolean): string => (hasWoken ? 'Wakes, thinks it still leads, and sends it again' : 'Sends it again'),
    copies: (count: number) => (count === 1 ? '1 invoice' : `${count} copies`),
    duplicate: 'Duplicate',
    missing: (count: number) => (count === 1 ? 'None' : `${count} missing`),
    rejected: (token: number) => `Rejects #${token}`,
    token: (token: number) => `#${token}`,
    skipped: 'Same key: not sent',
  },
  /** For each guided scenario: the result at each step, and the action that leads to the next step. */
  lessons: {
    'cut-off': {
      seen: [
        ({ split, again }) => `Split brain: both replicas lead for ${split}, and ${again} invoices are sent twice. A fencing token, a number that rises with each election, exposes the old leader.`,
        () => 'The new leader has a higher fencing token, so replica 1’s invoices are rejected, because the billing service checks tokens.',
        () => 'Replica 1 now steps down when it cannot renew its lease, so there is one leader. Keep the fencing tokens: a paused leader cannot step down.',
      ],
      presses: ['Add fencing tokens', 'Step down in time'],
      summary: 'A leader that is cut off does not know that it was replaced. Make it step down before its lease expires, and reject its writes with a fencing token.',
    },
    retried: {
      seen: [
        () => 'A duplicate with only one leader at a time: the invoice was sent but never recorded, so the new leader sent it again.',
        () => 'The billing service knows the key and skips the retry. Your database alone cannot: the invoice is outside its transaction.',
      ],
      presses: ['Make it idempotent'],
      summary: 'A crash can come between a side effect and its record, so the retry repeats it. Give each scheduled run an idempotency key, such as the job’s name and its scheduled time.',
    },
    overrun: {
      seen: [
        ({ missed }) => `Overrun: the job is still running when the next run is due. The Skip policy misses ${missed} runs a day.`,
        ({ latest, missed }) => `The Queue policy builds a backlog: runs start up to ${latest} late, and ${missed} have not started by midnight, so they count as missed.`,
        () => 'With the Overlap policy, every run starts on time. The trade-off: the job must be safe to run concurrently.',
      ],
      presses: ['Queue the runs', 'Allow overlap'],
      summary: 'Choose an overrun policy for each job. Skip if the next run covers the missed work, queue if every run counts and overruns are rare, and overlap only if concurrent runs are safe.',
    },
    'on-the-hour': {
      seen: [
        ({ most }) => `Thundering herd: all ${most} jobs hit the database at the same second, every hour.`,
        ({ most }) => `Jitter delays each start by a random time of up to 5 minutes. The day’s peak drops to ${most} concurrent runs.`,
      ],
      presses: ['Add jitter'],
      summary: 'Jobs that share a schedule also share their peak load. Add jitter, or give each job its own minute.',
    },
  } satisfies Record<GuidedScene, { seen: ((figures: Figures) => string)[]; presses: string[]; summary: string }>,
  takeaway: {
    summary:
      '[#leader:Leader election] picks one [#replica:replica] to run the job, and a [#fencing:fencing token] rejects an old leader once the new one has written. Neither stops a new leader from repeating work that was done but not recorded, so make the job [#idempotent:idempotent] too.',
    more: 'An idempotent email job needs a provider that honors an idempotency key; without one, a crash can duplicate or lose the email. Then choose an overrun policy for slow runs, and add jitter to spread the load.',
    systems: {
      PostgreSQL: 'pg_try_advisory_lock admits one replica at a time, but a late one can take the released lock and repeat the job, so record finished runs and skip them. Unlike a lease, the lock lasts until it is released or the session ends. A UNIQUE constraint protects only the writes that commit together with the unique row, not an external call.',
      Resend: 'An email API that honors an Idempotency-Key header for 24 hours.',
      Kubernetes: 'Leader election with a Lease object provides no fencing: an old leader that resumes can still write.',
      CronJob: 'In Kubernetes, concurrencyPolicy: Forbid holds a run back while the previous one is still running. It then starts late, unless startingDeadlineSeconds has passed. One scheduled time can still create two Jobs, so keep the job idempotent.',
      Kafka: 'Each partition has one leader. The leader epoch fences a stale one.',
      systemd: 'RandomizedDelaySec adds jitter to a timer.',
    },
  },
  stage: 'Job runs on each replica',
  backToScene: 'Back to the scenario',
  load: {
    title: 'Database load',
    before: 'Without jitter',
    after: 'With jitter',
    peak: (jobs: number) => `peak of ${jobs} jobs at once`,
    jobs: (jobs: number) => `Runs of ${jobs} jobs`,
    axes: 'Minutes past the hour, in the day’s busiest hour.',
  },
  time: 'Time',
  leader: 'Leader',
  totals: { effects_again: 'Duplicate invoices/day', missed: 'Missed runs/day', most_at_once: 'Peak running' },
  stop: (replica: number) => `Crash or restart Replica ${replica} at`,
  hint: (time: string) => `To crash a replica, select a time on its row, or select its name to crash it at ${time}.`,
  switches: { coordination: 'Leader election', jitter: 'Jitter', overrun: 'Overrun policy', idempotent: 'Idempotent job' },
  /** What becomes of a slot when the run before is not over, on its switch. */
  rules: { skip: 'Skip', queue: 'Queue', overlap: 'Overlap' },
  scenes: {
    'every-replica': { name: 'Duplicate runs', setup: 'A cron job should send one invoice every 5 minutes, but the service runs on three replicas.' },
    'lead-lost': { name: 'A frozen replica', setup: 'The leader starts the 12:00 run, then freezes for 2 minutes, as in a long GC pause.' },
    overrun: { name: 'Overrun policy', setup: 'The job is scheduled every 5 minutes, but each run takes 7 minutes.' },
    'on-the-hour': { name: 'Jobs on the hour and jitter', setup: 'Ten hourly jobs share one database, and all are scheduled on the hour.' },
    'cut-off': { name: 'Split brain', setup: 'A network partition stops the leader from renewing its lease, but it does not step down.' },
    retried: { name: 'Idempotent periodic jobs', setup: 'The leader sends the invoice and crashes before recording it, so the new leader retries the run.' },
  } satisfies Record<Scene, { name: string; setup: string }>,
  here: 'Current settings',
  twins: {
    leader: 'With leader election',
    idempotent: 'With an idempotent job',
    fenced: 'With fencing tokens',
    awake: 'Without the pause',
    'doubts-in-time': 'Leader steps down before its lease expires',
    'died-sooner': 'Crash before the side effect',
    queue: 'Overrun policy: Queue',
    overlap: 'Overrun policy: Overlap',
    jitter: 'With up to 5 minutes of jitter',
    unfixed: 'Without the fix',
  } satisfies Record<TwinName, string>,
  day: '24-hour comparison',
  move: 'Visible time range',
  stretch: (from: string, until: string) => `${from} to ${until}`,
  zoom: 'Zoom',
  happened: 'Events at the selected time',
  first: 'First problem',
  earlier: 'Previous problem',
  later: 'Next problem',
  place: (place: string, all: string) => `${place} of ${all}`,
  quiet: 'No runs were missed or duplicated.',
  cameTo: (figures: string) => `Over 24 hours, ${figures}.`,
  andMore: (count: string) => `and ${count} more`,
  picture: (world: string, stretch: string, figures: string) => `${world}, ${stretch}. Over 24 hours, ${figures}.`,
  replica: (number: number) => `Replica ${number}`,
  legend: {
    ran: 'Job run',
    doubled: 'Duplicate run',
    overlapping: 'Overlapping run',
    first: 'Invoice sent',
    again: 'Duplicate invoice',
    known: 'Invoice deduplicated',
    fenced: 'Rejected by fencing',
    none: 'Stopped before sending',
    missed: 'Missed run',
    lead: 'Acting as leader',
    twice: 'Two leaders',
  },
  marks: { die: 'Crashed', return: 'Restarted', pause: 'Frozen', cut_off: 'Network partition', store_down: 'Lease store down' } satisfies Record<FaultName, string>,
  slot: (time: string, job: number | null) => (job === null ? `the ${time} run` : `the ${time} run of job ${job}`),
  turn: {
    die: (replica: number) => `Replica ${replica} crashed.`,
    return: (replica: number) => `Replica ${replica} restarted.`,
    pause: (replica: number, time: string) => `Replica ${replica} paused for ${time}.`,
    cut_off: (replica: number, time: string) => `Replica ${replica} could not reach the lease store for ${time}.`,
    store_down: (_: number, time: string) => `The lease store was down for ${time}.`,
  } satisfies Record<FaultName, (replica: number, time: string) => string>,
  leads: (replica: number, term: string) => `Replica ${replica} was elected leader (term ${term}).`,
  leadsBeside: (replica: number, other: number) => `Replica ${replica} was elected leader before replica ${other} stepped down.`,
  who: (replicas: string[]) => (replicas.length > 1 ? `Replicas ${replicas.slice(0, -1).join(', ')} and ${replicas.at(-1)}` : `Replica ${replicas.join('')}`),
  runs: {
    ran: (who: string, slot: string) => `${who} started ${slot}.`,
    doubled: (who: string, slot: string) => `${who} started a duplicate of ${slot}.`,
    overlapping: (who: string, slot: string) => `${who} started ${slot} before the previous run finished.`,
  } satisfies Record<Kind, (who: string, slot: string) => string>,
  late: (time: string) => `It started ${time} late.`,
  ends: (who: string, slot: string) => `${who} finished ${slot}.`,
  brokenOff: (who: string, slot: string) => `${who} stopped before sending the invoice for ${slot}.`,
  effects: {
    none: 'It stopped before sending the invoice.',
    first: 'This run sent the invoice.',
    again: 'A duplicate invoice was sent.',
    known: 'The billing service recognized the idempotency key and skipped the invoice.',
    fenced: 'Its fencing token was stale, so the invoice was rejected.',
  } satisfies Record<Effect, string>,
  missed: {
    nobody: (slot: string) => `No replica was available for ${slot}.`,
    overrun: (slot: string) => `The previous run had not finished, so ${slot} was skipped.`,
    waited: (slot: string) => `The scheduler queued ${slot}, but it never started.`,
  } satisfies Record<Missed['why'], (slot: string) => string>,
  inWords: 'Event log',
  nothingHere: 'No events in this time range.',
  figures: '24-hour totals',
  figure: 'Metric',
  counts: {
    slots: 'Scheduled runs',
    once: 'Runs started once',
    doubled: 'Duplicated runs',
    missed: 'Missed runs',
    effects_again: 'Duplicate invoices',
    without_effect: 'Runs that sent no invoice',
    overlapping: 'Overlapping runs',
    two_leaders: 'Time with two leaders',
    most_at_once: 'Peak concurrency',
    latest: 'Longest start delay',
  } satisfies Record<keyof Counts, string>,
  short: {
    once: 'runs started once',
    doubled: 'duplicated runs',
    missed: 'missed runs',
    effects_again: 'duplicate invoices',
    without_effect: 'runs that sent no invoice',
    overlapping: 'overlapping runs',
    two_leaders: 'time with two leaders',
    latest: 'longest delay',
    most_at_once: 'peak concurrency',
  } satisfies Record<Exclude<keyof Counts, 'slots'>, string>,
  faults: 'Fault injection',
  faultsLead: 'Select a time in the comparison above, or type one. Injecting a fault removes any later faults.',
  noFaults: 'No faults injected.',
  fault: 'Fault',
  faultNames: {
    die: 'Crash',
    return: 'Restart after a crash',
    pause: 'Process pause',
    cut_off: 'Network partition',
    store_down: 'Lease store outage',
  } satisfies Record<FaultName, string>,
  which: 'Replica',
  when: 'Time (hh:mm:ss)',
  howLong: 'Duration',
  doIt: 'Inject fault',
  back: 'Remove last fault',
  forward: 'Restore fault',
  refusals: {
    in_the_past: 'Choose a time after the last fault.',
    after_the_end: 'Choose a time before 24:00.',
    out_of_bounds: 'The duration must be between 1 second and 24 hours.',
    no_such_replica: 'That replica does not exist. Choose another.',
    dead: 'That replica is already down at that time.',
    alive: 'Only a crashed replica can be restarted.',
    paused: 'That replica is already paused at that time.',
    no_lease_store: 'This fault needs a lease store. Enable leader election first.',
    too_many: 'The limit is 100 faults. Remove one first.',
    history_full: 'The history is full. Select Reset to continue.',
    not_a_turn: 'Enter the time as hh:mm:ss and the duration in whole seconds.',
  } satisfies Record<InterventionRefusal | 'history_full' | 'not_a_turn', string>,
  stays: 'Nothing was changed.',
  needs: 'Safeguards',
  settings: 'Advanced settings',
  groups: { job: 'Job', leader: 'Leader election', chance: 'Randomness' },
  parameters: {
    jobs: 'Number of jobs',
    replicas: 'Replicas',
    coordination: 'Leader election',
    lease: 'Lease duration',
    renewal: 'Renewal interval',
    belief: 'Step down if not renewed for',
    fenced: 'Fencing tokens',
    period: 'Schedule interval',
    length: 'Run duration',
    length_shape: 'Duration distribution',
    jitter: 'Maximum jitter',
    overrun: 'Overrun policy',
    idempotent: 'Idempotent job',
    retry: 'Retry the last run after a crash',
  } satisfies Record<Parameter, string>,
  choices: {
    none: 'Off',
    leader: 'On',
    no: 'Off',
    yes: 'On',
    fixed: 'Fixed',
    random: 'Random',
    skip: 'Skip',
    queue: 'Queue',
    overlap: 'Overlap',
  } satisfies Record<Choice, string>,
  seconds: 's',
  seed: 'Seed',
  nextSeed: 'Next seed',
  bounds: (min: string, max: string) => `Enter a value from ${min} to ${max}.`,
  problems: {
    too_small: 'The value is too small.',
    too_large: 'The value is too large.',
    renewed_too_late: 'The lease would expire before it is renewed. Shorten the renewal interval.',
    jitter_beyond_period: 'That much jitter could reorder runs. Keep it below the schedule interval.',
    not_a_value: 'Enter a whole number.',
  } satisfies Record<SettingFault['what'] | 'not_a_value', string>,
  units: { s: 's', min: 'min', h: 'h' },
  model: 'The simulation assumes that concurrent runs do not slow each other down, there is no clock skew, the lease store never loses data, and the billing service checks idempotency keys and fencing tokens atomically.',
};

export type PeriodicText = Shape<typeof words>;
export const periodicTexts = translated<PeriodicText>(words);
