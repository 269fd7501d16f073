// The refund's decision.
import type { Decision } from '../../ui/decision/table.ts';
import { FAILURE, runTo, type Variant } from './runs.ts';

const retried = (variant: Variant): string => runTo({ variant, moment: 'retried' });

export const refund: Decision = {
  id: 'refund',
  failure: runTo(FAILURE),
  options: { transaction: retried('transaction'), keyed: retried('keyed'), marked: retried('marked') },
  right: 'keyed',
};

export const decisions = [refund];
