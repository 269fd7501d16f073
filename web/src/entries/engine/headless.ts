// The exports of `dlq-lab/engine`: the lifecycle, its model checker, the other labs' models and the tools.
export type * from '../../core/lifecycle-inputs.ts';
export { isRefused, type Refused } from '../../core/refused.ts';
export type * from '../../core/report.ts';
export type { Answer, Gate, HoldReason, NoteView, SideEffect, StateName, StepView, View } from '../../core/types/lifecycle.ts';
export * from './lifecycle.ts';
export * from './machines.ts';
export * from './model-checker.ts';
