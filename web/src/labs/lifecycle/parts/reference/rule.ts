// Which rule of the core decided last, and in which of its lines.
import rules from 'virtual:rules';
import type { Gate, GateRow, Move, StateName, View } from '../../../../core/view.ts';
import type { RuleExcerpt } from '../../../../ui/source.ts';
import type { ToolsText } from '../../../../ui/text/tools.ts';
import type { Last } from '../result/result.ts';
import { fact } from '../gates/facts.ts';
import { rowsAt } from '../result/refusal.ts';

/** A line of a rule, named by a part of it that stands in no other line. */
interface Decided {
  rule: keyof typeof rules;
  line: string;
}

/** The lines in which a gate decides. */
export const gateLines: Record<Gate, string> = {
  quarantined: 'Gate::Quarantined =>',
  approval: 'Gate::Approval =>',
  remediation: 'Gate::Remediation =>',
  known_effect: 'Gate::KnownEffect =>',
  age: 'Gate::Age =>',
  identity: 'Gate::Identity =>',
  body: 'Gate::Body =>',
  redrive_budget: 'Gate::RedriveBudget =>',
  schema: 'Gate::Schema =>',
};

/** The lines in which a move decides without a gate, by what it answers. */
export const moveLines: Record<'unchanged' | 'moved', Record<Move, Partial<Record<StateName | 'any', string>>>> = {
  unchanged: {
    receive_once: { any: '_ => return Answer::Unchanged' },
    receive_cycle: { any: 'if self.state != State::Ready' },
    redrive: {},
    consume: { any: 'if self.state != State::Redriven' },
  },
  moved: {
    receive_once: {
      RETRY: 'return retry;',
      QUARANTINED: 'self.move_to(State::Quarantined, emit)\n',
      SUCCEEDED: 'if self.handle(evidence, emit) == Handler::Accepted',
    },
    receive_cycle: { any: 'if self.state != State::Retry' },
    redrive: { any: 'self.move_to(State::Redriven' },
    consume: { any: 'Handler::Accepted => self.move_to(State::Succeeded' },
  },
};

/** Which line decided, if a rule ran. */
function decided(last: Last, move: Move | undefined, stopped: GateRow | undefined): Decided | undefined {
  if (stopped) return { rule: 'holds', line: gateLines[stopped.gate] };
  if (typeof last === 'string' || !move) return undefined;
  const [kind, state] =
    'moved' in last ? (['moved', last.moved] as const) : 'unchanged' in last ? (['unchanged', last.unchanged] as const) : [];
  if (!kind) return undefined;
  const lines = moveLines[kind][move];
  const line = lines[state] ?? lines.any;
  return line === undefined ? undefined : { rule: move, line };
}

/** The rule that has just decided, with the fact it decided on; undefined when none has run. */
export function ruleOf(last: Last, move: Move | undefined, view: View, text: ToolsText): RuleExcerpt | undefined {
  const hold = typeof last === 'object' && ('held' in last ? last.held : 'arrived' in last ? last.arrived.hold : null);
  const stopped = hold ? rowsAt(hold.at, view).find((row) => row.verdict === 'stopped') : undefined;
  const found = decided(last, move, stopped);
  return found && { rule: rules[found.rule], deciding: found.line, because: stopped ? fact(stopped.fact, text) : text.source.here };
}
