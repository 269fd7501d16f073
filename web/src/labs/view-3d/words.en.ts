// The text of the 3D view in English.
import type { CrossingView } from '../../core/types/flow.ts';
import type { Checkpoint } from '../../core/types/lifecycle.ts';
import type { Deed, Lane, RowView } from '../../core/types/walls.ts';
import type { Shape } from '../../ui/text/en.ts';
import { translated } from '../../ui/text/language.ts';
import type { Act } from './acts.ts';

const ages = ({ from, to }: RowView) => (to === null ? `${from}+` : to > from ? `${from}–${to}` : `${from}`);

export const words = {
  title: 'Time-of-check to time-of-use (TOCTOU)',
  setup: 'A message can pass its checks at redrive and become unsafe before a consumer processes it.',
  legend: 'Each wall checks condition (across) and age (down). Green opening: allowed. Red opening: a gate is off.',
  predict: 'Optional: select where on wall 3 the message will arrive, two ticks older and with its effect unknown.',
  takeaway: {
    summary:
      'A check is only valid when it runs. To narrow a TOCTOU race, check again in the consumer, just before the side effect. To close it, make the check and the write atomic. An idempotency key prevents only duplicates: it does not catch an expired message or an unsupported schema.',
    systems: {
      SQS: 'A redrive (StartMessageMoveTask) cannot filter or change messages, so the consumer must validate them.',
      RabbitMQ: 'Message TTL applies only until delivery. A prefetched message can go stale in the consumer.',
      PostgreSQL: 'UPDATE … WHERE and SELECT … FOR UPDATE lock the row and, in Read Committed, recheck the condition after a concurrent write.',
    },
  },
  race: {
    phases: ['Time of check', 'In the queue', 'Time of use'],
    title: 'Timeline from check to use',
    unreached: 'Not reached',
    refused: '✕ Redrive refused',
    passed: '✓ Redrive passed',
    unpaid: '✓ Not paid yet: redrive passed',
    unchanged: 'No new problem',
    rolledBack: 'Consumer rolled back',
    paid: 'Customer may have paid',
    held: '✓ Rechecked and held',
    twice: '✕ No recheck: charged twice?',
    slipped: '✕ Processed while unsafe',
    done: '✓ Processed',
  },
  prompts: {
    redrive: 'Select Redrive first.',
    change: 'The redrive passed. Now change a condition while the message waits: select Roll back consumer, for example.',
    consume: 'Something changed after the redrive check. Select Consume to see whether a final gate catches it.',
    tooEarly: 'That is not a race. Undo, and make the change after the redrive.',
  },
  replay: 'Show the race',
  axes: { condition: 'Condition', state: 'Lifecycle state' },
  ttl: (ticks: number) => `TTL ${ticks}`,
  walls: { receive: 'Receive', redrive: 'Redrive', consume: 'Final gates' } satisfies Record<Checkpoint, string>,
  wall: (number: number, name: string) => `${number} ${name}`,
  lanes: {
    body_changed: 'Body changed',
    id_changed: 'ID changed',
    wrong_schema: 'Wrong schema',
    well: 'No problem',
    effect_unknown: 'Effect unknown',
    several: 'Two or more',
  } satisfies Record<Lane, string>,
  heads: {
    body_changed: 'Body',
    id_changed: 'ID',
    wrong_schema: 'Schema',
    well: 'OK',
    effect_unknown: 'Effect',
    several: '2+',
  } satisfies Record<Lane, string>,
  age: 'Age',
  ages,
  views: { way: 'Overview', behind: 'Close-up', wall: 'Front', above: 'Top' },
  view: 'View',
  table: 'Gate table',
  tableOf: (wall: string) => `Check ${wall}, by age and condition`,
  shownWall: 'Check',
  /** What the picture shows where there is no WebGL. */
  noPicture: 'The 3D view needs WebGL2, which this browser does not provide. The map and the table show the same data.',
  map: (told: string) => `The message’s path from above. ${told}`,
  /** What happened, and what it means. */
  acts: {
    passed: ['Time of check: the customer had not paid, so this payment message passed the redrive gates.', 'It now waits for a consumer.'],
    moved: ['Another attempt at this charge timed out: the customer may have paid.', 'This consumer does not recheck: see the red opening.'],
    slipped: ['Time of use: the consumer trusted the stale check and may have charged twice.', 'This is a TOCTOU race.'],
    fixed: ['Rewound to just before consume.', 'The consumer now rechecks the side effect with a final gate, so the red opening is gone.'],
    held: ['The final gate held the message.', 'A recheck narrows a TOCTOU race; only an atomic check and write closes it.'],
  } satisfies Record<Exclude<Act, 'free'>, [string, string]>,
  next: {
    passed: 'Wait in the queue',
    moved: 'Consume anyway',
    slipped: 'Add a recheck',
    fixed: 'Consume',
    held: 'Try it yourself',
  } satisfies Record<Exclude<Act, 'free'>, string>,
  /** The result outside the guided example. */
  free: {
    open: 'Change a condition, then continue.',
    held: (reason: string) => `Refused: ${reason}.`,
    caught: (reason: string) => `A redrive gate was off, but a final gate refused the message: ${reason}.`,
    slipped: 'An unsafe message was processed.',
    done: 'The consumer processed the message.',
  },
  /** What each of them means. */
  freeMeans: {
    open: 'A condition moves the message sideways; age moves it down.',
    held: 'Its position shows its condition and age at that check.',
    caught: 'This is why the final gates check again.',
    slipped: 'A final gate is off, and no later check can catch it.',
    done: 'In production, confirm the result downstream too.',
  },
  approves: 'Here it also grants approval and marks the cause as fixed. Reset returns to the guided example.',
  reasons: {
    not_quarantined: 'the message was not in the DLQ',
    approval_required: 'nobody approved the redrive',
    unfixed: 'the cause is not fixed or the schema is unsupported',
    unknown_effect: 'a side effect is not ruled out',
    expired: 'the message reached its TTL',
    operation_id_changed: 'the operation ID changed',
    body_changed: 'the body changed',
    replay_limit: 'the redrive budget is used up',
  },
  rolledBack: 'the consumer cannot read this message’s schema',
  twice: 'Charged twice?',
  duplicated: 'Processed twice?',
  left: (ticks: number) => (ticks > 0 ? `${ticks} ${ticks === 1 ? 'tick' : 'ticks'} left` : 'Expired'),
  guessed: { right: 'Your prediction was right.', wrong: 'You predicted the blue cell.' },
  world: 'Change a condition',
  deeds: { body: 'Body changed', id: 'ID changed', schema: 'Roll back consumer', effect: 'Effect unknown' } satisfies Record<Exclude<Deed, 'send' | 'tick'>, string>,
  lives: 'Show where it can still succeed',
  livesTold: (count: number, of: number) => `It can still succeed from ${count} of ${of} combinations of condition and age (highlighted).`,
  livesMean: 'A condition can be fixed; age cannot.',
  noLives: ['These limits are too large to search.', 'The TTL can be at most 120 ticks.'],
  many: 'Redrive 10,000 messages',
  heldOf: (count: number, reason: string) => `${count.toLocaleString('en')} are refused: ${reason}`,
  manyTold: ({ letters, redriven }: CrossingView) => `Bulk redrive: ${redriven.toLocaleString('en')} of ${letters.toLocaleString('en')} messages pass the redrive gates.`,
  manyMean: ({ failed }: CrossingView, held: string) =>
    `${held}. ${failed.toLocaleString('en')} fail again at the consumer, because their cause was marked as fixed but was not.`,
  manySign: ({ letters, done }: CrossingView) => `${done.toLocaleString('en')} of ${letters.toLocaleString('en')} processed`,
  open: (open: number, of: number, wrong: number) => `${open} of ${of} combinations pass${wrong > 0 ? `, ${wrong} only because a gate is off` : ''}.`,
  covers: (mixes: number) => `Each age has one combination per column, except “2+”, which covers ${mixes} mixes of two or more problems.`,
  paintKey: 'Rows are ages in ticks. Columns are what is wrong at consume: nothing (OK), one condition, or several (2+).',
  /** Why the first wall is open so wide. */
  wide: 'Receive checks only the body and the operation ID.',
  gate: (name: string) => `${name} gate`,
  cell: (lane: string, age: string, told: string) => `${lane}, age ${age}: ${told}`,
  passes: 'passes',
  slips: 'passes only because a gate is off',
  part: 'passes in some combinations',
  heldFor: (code: string) => `refused, ${code}`,
  heldThere: 'refused',
  here: 'the message is here',
  said: 'your prediction',
  canSucceed: 'can still succeed',
  mark: (place: string) => `Select all: ${place}`,
  marked: 'selected',
  noWay: 'No run within the search limits takes the message to this cell.',
  isNot: 'This is a model of one message: there is no broker, and nothing is sent. The walls do not show approval, whether the cause is marked as fixed, or the redrive budget.',
};

export type WallsText = Shape<typeof words>;
export const wallsTexts = translated<WallsText>(words);
