// The links of the payout timeout scenario, which are version 2 of the workflow lab's links.
import type { CallFault, Recovery, TimeoutView } from '../../../core/types/workflow.ts';

const PREFIX = '2.workflow.';
const faultLetters: Record<CallFault, string> = { response_lost: 'o', request_lost: 'q', rejected: 'f' };
const recoveryLetters: Record<Recovery, string> = { compensate: 'c', retry: 'r', reconcile: 'a' };

export const faults = Object.keys(faultLetters) as CallFault[];
export const recoveries = Object.keys(recoveryLetters) as Recovery[];

export type TimeoutRun = Pick<TimeoutView, 'design' | 'fault' | 'recovery'>;

export const isTimeoutLink = (link: string): boolean => link.startsWith(PREFIX);

export function timeoutLink({ design, fault, recovery }: TimeoutRun): string {
  // A rejection is no timeout, so no recovery follows it.
  const steps = fault ? [faultLetters[fault], recovery && fault !== 'rejected' && recoveryLetters[recovery]] : [];
  return `${PREFIX}${steps.filter(Boolean).join('~')}...${design}`;
}

export const UNKEYED_DESIGN = 'durable-workflow-without-keys';

/** A run of the decision's design. */
export const unkeyedLink = (fault: CallFault | null, recovery: Recovery | null = null): string =>
  timeoutLink({ design: UNKEYED_DESIGN, fault, recovery });
