// Two branches in the lab's words: the facts at the end of each.
import type { CompareView, GateRow, MomentView, View } from '../../../../core/view.ts';
import type { Comparison } from '../../../../ui/compare.ts';
import type { ToolsText } from '../../../../ui/text/tools.ts';
import { codeOf } from '../result/code.ts';
import { gateNumber } from '../../../../ui/picture/gate-number.ts';
import { stepName } from '../result/steps.ts';

export function comparisonOf({ common, here, other }: CompareView, moments: MomentView[], text: ToolsText): Comparison {
  const step = (number: number | undefined) => {
    const moment = moments.find((moment) => moment.number === number);
    return moment && stepName(moment, text);
  };
  return {
    part: { common: step(common) ?? '', here: step(here.moments[0]), other: step(other.moments[0]) },
    rows: rows(text).map(([name, value]) => [name, value(here.view), value(other.view)]),
  };
}

function rows(text: ToolsText): [name: string, value: (view: View) => string][] {
  const { compare, counters, record, gates } = text;
  const verdicts = (judged: boolean, rows: GateRow[]) => {
    const stop = rows.findIndex((row) => row.verdict === 'stopped');
    const passed = rows.filter((row) => row.verdict === 'passed').length;
    const at = rows[stop] ? `${gateNumber[rows[stop].gate]} ${gates.names[rows[stop].gate]}` : '';
    return judged ? compare.verdicts(passed, at) : compare.notJudged;
  };
  return [
    [record.state, ({ record }) => codeOf(record)],
    [counters.cycle, ({ record, policy }) => counters.of(record.receives_this_cycle, policy.receive_budget)],
    [counters.total, ({ record }) => counters.times(record.total_receives)],
    [counters.redrives, ({ record, policy }) => counters.of(record.redrives, policy.redrive_budget)],
    [record.age, (view) => record.ageOf(view.record.age, view.policy.ttl)],
    [record.operationId, (view) => view.record.operation_id],
    [record.body, (view) => view.record.body.canonical],
    [record.hash, (view) => view.record.body.hash],
    [record.effect, ({ record }) => (record.effect === 'happened' ? text.timeline.done('effect_happened') : text.facts.effect(!record.effect_unknown))],
    [gates.names.approval, ({ request }) => text.facts.approved(request.approved)],
    [gates.names.remediation, ({ request }) => text.facts.remediation(request.remediation_fixed)],
    [text.controls.candidate, ({ request }) => request.candidate?.canonical ?? text.controls.none],
    [record.supported, (view) => record.supportedSet(view.supported)],
    [gates.title, (view) => verdicts(view.redrive_judged, view.redrive_gates)],
    [gates.finalTitle, (view) => verdicts(view.final_judged, view.final_gates)],
  ];
}
