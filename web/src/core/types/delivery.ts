// What the core sends of `delivery`. `cargo xtask types` writes this file from the Rust types.
import type { MomentPlace } from './machine.ts';

/** The ledger entry of one message: its expected and actual side effects. */
export type Account = {
  /** The expected number of side effects: 0 for a poison message, otherwise 1. */
  expected: number;
  /** The actual number of side effects. Setting the same balance twice counts once. */
  effects: number;
  /** The expected number of DLQ entries: 1 for a poison message, otherwise 0. */
  expected_dead_letters: number;
  /** The actual number of DLQ entries. */
  dead_letters: number;
  /** The number of duplicates that were detected and skipped. */
  swallowed: number;
  /** The number of stored idempotency keys. */
  keys: number;
  /** The message is not acknowledged yet. */
  is_waiting: boolean;
};

export const agents = [
  'run-again',
  'save-after-batch',
  'save-after-each',
  'node-from-first-line',
  'ask-before-acting',
  'approved-by-name',
  'approved-by-arguments',
  'approved-once',
  'key-call-id',
  'key-arguments',
  'key-operation-id',
  'ask-first',
  'note-then-hold',
  'note-then-skip',
  'call-written-first',
] as const;

export type AgentName = (typeof agents)[number];

/** The result of an action. */
export type Answer =
  | { did: Step }
  | 'swallowed'
  | 'failed'
  | 'crashed'
  | 'delivered'
  | 'forgotten'
  | 'overtaken'
  | 'asked'
  | { held: Stop }
  | 'reworded'
  | { refused: Refusal };

/** The scope of a transaction. */
export type Bracket = 'database' | 'broker';

/** A message, as the broker sees it. */
export type BrokerMessage = {
  /** The message's status. */
  place: Place;
  /** Whether this is a poison message, which fails on every attempt. */
  is_poison: boolean;
};

/** A matrix cell: the possible verdicts of one strategy under one fault model. */
export type Cell = {
  /** The fault model. */
  turn: FaultModel;
  /** The shortest run to each verdict that is reachable with the fault, the worst first. Empty if the fault cannot happen. */
  runs: Array<Run>;
  /** The number of states that the model checker visited. */
  states: number;
};

/** One column in the diagram of a consumer's steps. */
export type Column = {
  /** The index of the column's first step in `Strategy::all_steps`. */
  first: number;
  /** The column's steps: a single step, or a whole transaction. */
  steps: Array<Step>;
};

/** A strategy and its current state. */
export type DeliveryView = {
  /** The strategy's name. */
  name: StrategyName;
  /** The strategy in link encoding. */
  strategy: string;
  /** The steps that process a message. */
  steps: Array<StepCode>;
  /** The steps that run once retries are exhausted. */
  give_up: Array<StepCode>;
  /** The scope of the strategy's transactions. */
  bracket: Bracket;
  /** The side effect of each message. */
  effect: Effect;
  /** The source of the idempotency key. */
  key: Key;
  /** How long idempotency keys are stored. */
  retention: Retention;
  /** The index of the next step in `steps` followed by `give_up`; null if nothing is left to do. */
  next: number | null;
  /** The in-memory state, which a crash erases. */
  volatile: Volatile;
  /** The messages, in the order in which they were sent. */
  messages: Array<MessageView>;
  /** The second message overtook the first. */
  is_swapped: boolean;
  /** The expected and actual side effects. */
  ledger: Ledger;
  /** The available actions, in link encoding. */
  actions: Array<string>;
};

/** The side effect of a message. */
export type Effect =
  | 'increment'
  | 'set'
  | 'guarded_set'
  | {
    charge: {
      /** Whether the call carries an idempotency key, which the provider uses to ignore duplicates. */
      is_keyed: boolean;
    };
  };

/** A run's verdict, refined by the kind of side effect that went wrong. */
export type Ending =
  | 'open'
  | 'once'
  | 'paid_twice'
  | 'never_paid'
  | 'old_value'
  | 'dead_letter_twice'
  | 'dead_letter_lost'
  | 'stuck'
  | 'told_twice'
  | 'never_told'
  | 'held'
  | 'unapproved';

/** The fault that the model checker injects, once per run. */
export type FaultModel =
  | 'none'
  | { crash_before: number }
  | 'repeat'
  | 'redrive'
  | 'forget'
  | 'swap'
  | 'reword'
  | { reword_and_crash_before: number };

/** The uncommitted writes of an open transaction. */
export type Held = {
  /** The idempotency key. */
  key: boolean;
  /** The side effect. */
  effect: boolean;
  /** A DLQ entry. */
  dead_letter: boolean;
  /** The acknowledgement or stored offset. */
  done: boolean;
};

/** A side effect: a payment, a dead letter, or an agent's notification to the customer. */
export type Item = {
  /** The amount in minor currency units; null if the side effect is not a payment. */
  amount: number | null;
  /** Whether the side effect is missing, done or a duplicate. */
  outcome: Outcome;
};

/** A record of an agent run that survives a crash, other than its side effects. */
export type Kept = 'refund' | 'notice' | 'note' | 'yes' | 'spent_yes' | 'key';

/** The source of the idempotency key. */
export type Key = 'event' | 'broker' | 'random' | 'timestamp' | 'arguments';

/** The expected and actual results of a run, per message and as a balance. */
export type Ledger = {
  /** One entry per message. An agent run has one for the refund, then one for the notification if it is expected. */
  accounts: Array<Account>;
  /** The expected final balance, in minor currency units. */
  expected_balance: number;
  /** The actual balance. */
  balance: number;
  /** The outcome so far. */
  verdict: Verdict;
};

/** A message and its failure count. */
export type MessageView = {
  /** The amount in minor currency units. */
  amount: number;
  /** Whether this is a poison message, which fails on every attempt. */
  is_poison: boolean;
  /** The number of failed attempts. */
  failures: number;
};

/** One state in a session's history, for the timeline. */
export type MomentView = {
  /** The state's number; 0 is the initial state. */
  number: number;
  /** The previous state's number; null for the initial state. */
  from: number | null;
  /** The action that led here, in link encoding; null for the initial state. */
  action: string | null;
  /** That action's result; null for the initial state. */
  answer: Answer | null;
  /** The state's position in the history, relative to the current state. */
  place: MomentPlace;
};

/** The status of one expected or duplicate side effect. */
export type Outcome = 'missing' | 'there' | 'extra';

/** Two workers, and the state that they share. */
export type OverlapView = {
  /** The name of the strategy that the steps are based on. */
  name: StrategyName;
  /** The strategy in link encoding. */
  strategy: string;
  /** The steps of both workers, followed by those that run when retries are exhausted. */
  steps: Array<StepCode>;
  /** The index in `steps` of the first step that runs when retries are exhausted. */
  give_up_at: number;
  /** The table of processed IDs, with the unique key that the results depend on; null if no step uses it. */
  schema: string | null;
  /** Worker A, then B. */
  workers: Array<WorkerView>;
  /** The interleaving so far. */
  trace: Array<TracedStep>;
  /** Worker B has received its duplicate. */
  has_overlapped: boolean;
  /** The broker, the committed data and the verdict. */
  shared: Scene;
  /** The shortest interleaving to the worst verdict; null if no interleaving ends. */
  worst: Run | null;
  /** The link to this state. */
  link: string;
  /** The link to the state before the last step; null at the start. */
  previous: string | null;
};

/** A message's status at the broker. */
export type Place = 'waiting' | 'taken' | 'done' | 'held';

/** One option in a prediction of how the run will end. */
export type ProspectView = {
  /** The verdict. */
  verdict: Verdict;
  /** Whether the run will end with this verdict. */
  right: boolean;
};

/** Why an action was refused. */
export type Refusal = 'nothing_left' | 'idle' | 'not_done' | 'expired' | 'enough' | 'not_here' | 'unworded';

/** How long idempotency keys are stored. */
export type Retention = 'covers' | 'too_short';

export type RowName =
  | 'at-most-once'
  | 'at-least-once'
  | 'record-then-apply'
  | 'apply-then-record'
  | 'one-transaction'
  | 'key-broker-id'
  | 'key-random'
  | 'key-timestamp'
  | 'ids-forgotten-early'
  | 'set'
  | 'set-two_fak_'
  | 'set-two'
  | 'guarded-set-two'
  | 'call-then-commit'
  | 'commit-then-call'
  | 'keyed-call-then-commit'
  | 'commit-then-keyed-call'
  | 'poison-blocks'
  | 'offset-then-dlq'
  | 'dlq-then-offset'
  | 'dlq-dedupes'
  | 'dlq-row-with-offset'
  | 'broker-transaction'
  | 'run-again'
  | 'save-after-batch'
  | 'save-after-each'
  | 'node-from-first-line'
  | 'ask-before-acting'
  | 'approved-by-name'
  | 'approved-by-arguments'
  | 'approved-once'
  | 'key-call-id'
  | 'key-arguments'
  | 'key-operation-id'
  | 'ask-first'
  | 'note-then-hold'
  | 'note-then-skip'
  | 'call-written-first';

/** The shortest run to a verdict. */
export type Run = {
  /** The verdict that the run reaches. */
  verdict: Verdict;
  /** The number of actions in the run. */
  length: number;
  /** The link that replays the run. */
  link: string;
};

/** The diagram of a run: the steps as columns, and the frames in order. */
export type RunView = {
  /** The strategy's name. */
  name: StrategyName;
  /** The steps are a custom order, not the named strategy's. */
  is_own: boolean;
  /** The link to the last state; null if it would be too long. */
  link: string | null;
  /** The steps, grouped into columns. */
  columns: Array<Column>;
  /** The frames, from the initial state on. */
  scenes: Array<Scene>;
  /** The index of the frame before the first fault, or of the last frame if there was no fault. */
  calm: number;
};

/** One frame of the diagram: the state after an action. */
export type Scene = {
  /** The result of the action that led here; null at the start. */
  answer: Answer | null;
  /** The messages at the broker. */
  letters: Array<BrokerMessage>;
  /** The number of deliveries so far. */
  sent: number;
  /** The message in the consumer's memory, counted from 1; 0 is none. */
  hand: number;
  /** The index of the consumer's next column. */
  next: number;
  /** The refund arguments that an agent's model returned: 0 none, 1 the original ones, 2 changed ones. */
  wording: number;
  /** The column before which the process last crashed; null if it has not crashed. */
  died_before: number | null;
  /** The number of stored message IDs. */
  ids: number;
  /** The durable records of an agent run; empty for a consumer. */
  kept: Array<Kept>;
  /** A duplicate was detected and skipped, so its side effect did not happen twice. */
  has_skipped: boolean;
  /** The side effects that happened, and those that are still missing. */
  items: Array<Item>;
  /** The account balance, in minor currency units. */
  balance: number;
  /** The expected final balance. */
  expected_balance: number;
  /** The outcome so far. */
  verdict: Verdict;
  /** The verdict, refined by the kind of side effect that went wrong. */
  ending: Ending;
};

/** Everything that the page shows for the current state. */
export type ScreenView = {
  /** The last action's result; null if the state was reached by navigation. */
  answer: Answer | null;
  /** The strategy and its current state. */
  view: DeliveryView;
  /** The diagram of the run from the start to this state. */
  run: RunView;
  /** Every state in the history, in creation order. */
  moments: Array<MomentView>;
  /** The link to this state; null if it would be too long. */
  link: string | null;
  /** What each action from the start to this state did. Entry `n` leads to scene `n + 1` of `run`. */
  trace: Array<TraceEntry>;
};

export const steps = [
  'fetch',
  'begin',
  'look_up',
  'record',
  'apply',
  'call',
  'commit',
  'acknowledge',
  'dead_letter',
  'dead_letter_row',
  'store_offset',
  'ask_model',
  'ask_person',
  'ask_provider',
  'note',
  'notify',
  'save',
  'spend',
] as const;

/** One atomic step of a consumer. The process can crash before or after any step. */
export type Step = (typeof steps)[number];

/** A consumer's step, with the code shown for it. */
export type StepCode = {
  /** The step. */
  step: Step;
  /** The step as SQL or pseudocode. */
  code: string;
};

/** The result of one worker's step. */
export type StepResult =
  | 'done'
  | 'redelivered'
  | 'not_found'
  | 'uncommitted'
  | 'ignored'
  | 'skipped'
  | 'rolled_back'
  | 'failed'
  | 'fenced'
  | 'asked'
  | 'held';

/** Why a run was stopped. The codes are those that the redrive gates use for the same reasons. */
export type Stop = 'unknown_effect' | 'body_changed' | 'approval_required';

export type StrategyName =
  | 'at-most-once'
  | 'at-least-once'
  | 'record-then-apply'
  | 'apply-then-record'
  | 'one-transaction'
  | 'key-broker-id'
  | 'key-random'
  | 'key-timestamp'
  | 'ids-forgotten-early'
  | 'set'
  | 'set-two'
  | 'guarded-set-two'
  | 'call-then-commit'
  | 'commit-then-call'
  | 'keyed-call-then-commit'
  | 'commit-then-keyed-call'
  | 'poison-blocks'
  | 'offset-then-dlq'
  | 'dlq-then-offset'
  | 'dlq-dedupes'
  | 'dlq-row-with-offset'
  | 'broker-transaction'
  | 'run-again'
  | 'save-after-batch'
  | 'save-after-each'
  | 'node-from-first-line'
  | 'ask-before-acting'
  | 'approved-by-name'
  | 'approved-by-arguments'
  | 'approved-once'
  | 'key-call-id'
  | 'key-arguments'
  | 'key-operation-id'
  | 'ask-first'
  | 'note-then-hold'
  | 'note-then-skip'
  | 'call-written-first';

/** One action of a run. */
export type TraceEntry = {
  /** The action's answer. */
  answer: Answer;
  /** The step that ran; null for a fault. */
  step: Step | null;
  /** The message that was processed or sent again, counted from 1; 0 is none. */
  message: number;
  /** How often that message has been delivered. */
  attempt: number;
  /** What the step found or changed. */
  result: TraceResult;
  /** The transaction around the step; null if there is none. */
  transaction: TransactionState | null;
  /** The idempotency key that the step used; null if it used none. 0 is the event ID. Otherwise, equal numbers are equal keys. */
  key: number | null;
  /** The refund arguments of this attempt, as in `Scene::wording`. */
  wording: number;
  /** The message was redriven, and so has a new broker ID. */
  is_redriven: boolean;
};

/** What a step found or changed. */
export type TraceResult =
  | 'done'
  | 'not_found'
  | 'found'
  | 'found_unfinished'
  | 'duplicate'
  | 'uncounted'
  | 'ignored'
  | 'stale'
  | 'unapproved'
  | 'uncommitted'
  | 'rolled_back';

/** A step that a worker took. */
export type TracedStep = {
  /** 0 for worker A, 1 for B. */
  worker: number;
  /** The step's index in [`OverlapView::steps`]. */
  at: number;
  /** The message that the worker was processing, counted from 1. */
  message: number;
  /** The step's result. */
  result: StepResult;
};

/** The state of a transaction at the end of the run. */
export type TransactionState = 'open' | 'committed' | 'rolled_back';

/** The outcome of a run so far. */
export type Verdict = 'running' | 'exact' | 'lost' | 'doubled' | 'stuck' | 'held' | 'unapproved';

/** The consumer's in-memory state, which a crash erases. */
export type Volatile = {
  /** The index of the next step. */
  at: number;
  /** The message being processed, counted from 1; 0 is none. */
  hand: number;
  /** A transaction is open. */
  is_open: boolean;
  /** The uncommitted writes of the open transaction. */
  held: Held;
  /** The agent's tool results in memory: bit 0 is the refund's, bit 1 the notification's. */
  results: number;
  /** The refund arguments that the model returned: 0 none, 1 the original ones, 2 changed ones. */
  words: number;
};

/** A fault budget: which faults may happen and how often, at any point in a run. */
export type Within = {
  /** The maximum number of crashes: 0 to 3. */
  crashes?: number;
  /** The maximum number of redeliveries and redrives of acknowledged messages: 0 to 3. */
  repeats?: number;
  /** Whether a message may be redriven with a new broker ID. A redrive counts against `repeats`. */
  redrives?: boolean;
  /** Whether the stored idempotency keys may expire. */
  forgets?: boolean;
  /** Whether the second message may overtake the first. */
  swaps?: boolean;
  /** Whether the model may return different arguments for the same call. */
  rewords?: boolean;
};

/** Whether a worker can take a step, or why not. */
export type WorkerStatus = 'ready' | 'waits_for_id' | 'waits_for_row' | 'waits_for_offset' | 'no_message' | 'finished';

/** The status of one worker. */
export type WorkerView = {
  /** Whether the worker can take a step. */
  status: WorkerStatus;
  /** The message that the worker is processing, counted from 1; 0 is none. */
  message: number;
  /** The index of the worker's next step. */
  at: number;
  /** The link to the state after the worker's next step; null if it cannot take one, or the link would be too long. */
  next: string | null;
};
