// The machines for a program without a page. Each is loaded when it is first asked for.
import type { CronAnalysis } from './cron.ts';
import type { CronOptions } from '../../tools/cron/cron-options.ts';
import type { ConfigAnalysis, ConfigFixes, ConfigOptions, FixedFile } from './config.ts';
import type { DrillRun } from './drill.ts';
import type { FlowEngine } from './flow-session.ts';
import type { PeriodicEngine } from '../../labs/periodic/periodic-client.ts';
import type { Inputs } from '../../core/inputs.ts';
import type { DeadLetterAnalysis, TriageOptions } from './triage.ts';
import type { Row as ClocksRow, ScreenView as ClocksScreen } from '../../core/types/clocks.ts';
import type { Cell as CrashCell, ScreenView as CrashScreen } from '../../core/types/delivery.ts';
import type { Row as CodeRow } from '../../core/types/exercises.ts';
import type { ScreenView as TimersScreen, VariantRow } from '../../core/types/timers.ts';
import type { ScreenView as WorkflowScreen } from '../../core/types/workflow.ts';

/** A lab that is played step by step. Each call answers with what a screen shows next. */
export interface Stepped<Screen> {
  screen(): Screen;
  /** Does one action, as a link writes it; throws {@link Refused} when it is none. */
  act(action: string): Screen;
  /** Null at the start. */
  back(): Screen | null;
  /** Null at the end of the branch. */
  forward(): Screen | null;
  /** Begins anew and replays a link; throws {@link Refused} when it says nothing. */
  open(link: string): Screen;
}

/** Crash points: what is lost or doubled when a process dies between two steps. */
export interface CrashPoints extends Stepped<CrashScreen> {
  /** Takes steps to the end; null when nothing was left to do. */
  finish(): CrashScreen | null;
  /** What the crashes and repetitions of a strategy come to, by trying every run. */
  cells(strategy: string): CrashCell[];
}

/** Timers that workers claim. */
export interface Timers extends Stepped<TimersScreen> {
  finish(): TimersScreen | null;
  matrix(): VariantRow[];
}

/** Writers whose clocks drift. */
export interface Clocks extends Stepped<ClocksScreen> {
  matrix(): ClocksRow[];
}

/** One process, by cron jobs and by durable workflows. */
export interface Workflow extends Stepped<WorkflowScreen> {
  finish(): WorkflowScreen;
}

export type { FlowEngine as Flow, PeriodicEngine as Periodic };

export type { DeadLetterAnalysis, TriageGate, TriageMessage, TriageOptions, TriageOverview, TriageRule } from './triage.ts';

/** Decides which dead letters can be redriven, as `dlq-lab triage` does. Rejects an invalid option, or an export without a readable message. */
export const analyzeDeadLetters = async (inputs: Inputs, options: TriageOptions = {}): Promise<DeadLetterAnalysis> =>
  (await import('./triage.ts')).analyze(inputs, options);

export type { ConfigAnalysis, ConfigFixes, ConfigOptions, FixedFile };

/** Checks queue config, as `dlq-lab config` does. Rejects if no input defines a queue. */
export const analyzeConfig = async (inputs: Inputs, options: ConfigOptions = {}): Promise<ConfigAnalysis> =>
  (await import('./config.ts')).analyzeConfig(inputs, options);

export const crashPoints = async (): Promise<CrashPoints> => (await import('../../labs/delivery/delivery-client.ts')).DeliveryEngine.load();

export const timers = async (): Promise<Timers> => (await import('../../labs/timers/timers-client.ts')).TimersEngine.load();

export const clocks = async (): Promise<Clocks> => (await import('../../labs/clocks/clocks-client.ts')).ClocksEngine.load();

export const workflow = async (): Promise<Workflow> => (await import('../../labs/workflow/workflow-client.ts')).WorkflowEngine.load();

export const periodic = async (): Promise<PeriodicEngine> => (await import('../../labs/periodic/periodic-client.ts')).PeriodicEngine.load();

export const flow = async (): Promise<FlowEngine> => (await import('./flow-session.ts')).FlowEngine.load();

export type { DrillAction, DrillEvent, DrillQuery, DrillRun, DrillView } from './drill.ts';

/** Starts a variant of any drill, such as `payments-v2-7`, or replays a link. Rejects anything else with {@link Refused}. */
export const drill = async (variantOrLink: string): Promise<DrillRun> =>
  (await (await import('../../labs/incident/client.ts')).IncidentEngine.load()).openDrill(variantOrLink);

/** The same function as {@link drill}. The manual teaches both names. */
export const incident = drill;

export type { CronAnalysis, CronOptions };

/** Describes schedules and finds mistakes and overlaps, as `dlq-lab cron` does. Rejects blank or oversized input and invalid options. */
export const analyzeCron = async (inputs: Inputs, options: CronOptions = {}): Promise<CronAnalysis> =>
  (await import('./cron.ts')).analyzeCron(inputs, options);

export interface VerifyOptions {
  /** Authors' exercises, as JSON or as objects, whose codes count too. An invalid one rejects the call, with its `field`. */
  exercises?: readonly (Uint8Array | string | object)[];
}

/**
 * Replays the completion codes of a list: a line has one code, and perhaps a name. Nothing in a code is trusted.
 * Rejects a list of more than 200,000 lines or 10 MB with {@link Refused}.
 */
export async function verifyCodes(list: string | string[], options?: VerifyOptions): Promise<CodeRow[]> {
  return (await import('./verified-codes.ts')).verified(typeof list === 'string' ? list : list.join('\n'), options?.exercises);
}
