// The facts from which a student can work out a question's outcome. It shows inputs only, never a verdict.
import { html, nothing, type TemplateResult } from 'lit';
import type { LiveGate } from '../../core/view.ts';
import { fact } from '../../labs/lifecycle/parts/gates/facts.ts';
import { gateNumber } from '../../ui/picture/gate-number.ts';
import type { PollView } from './class-client.ts';
import type { Scenario, Wording } from './scenario.ts';

type Fact = [name: string, value: string];

function gateFacts({ before }: Scenario, { text, lab }: Wording): Fact[] {
  const row = ({ gate, fact: input, is_off }: LiveGate): Fact => {
    const value = gate === 'known_effect' ? lab.effects[before.effect] : fact(input, text);
    return [`${gateNumber[gate]}. ${text.gates.names[gate]}`, is_off ? `${value} · ${lab.verdicts.off}` : value];
  };
  // The state has a row of its own.
  return before.gates.filter(({ gate }) => gate !== 'quarantined').map(row);
}

function receiveFacts({ before: { view } }: Scenario, { text, words }: Wording): Fact[] {
  const { record, policy, supported } = view;
  const { counters, gates, facts } = text;
  return [
    [counters.cycle, counters.of(record.receives_this_cycle, policy.receive_budget)],
    [gates.names.schema, words.schemas(record.body.schema, supported)],
    [`${gateNumber.identity}. ${gates.names.identity}`, facts.identity(record.operation_id_same)],
    [`${gateNumber.body}. ${gates.names.body}`, facts.stored(record.body.same_as_original)],
  ];
}

export function questionFacts(scenario: Scenario, { variants }: PollView, wording: Wording): TemplateResult {
  const { move, before } = scenario;
  const { text, lab, words } = wording;
  const notes = { receive_once: '', receive_cycle: words.cycleNote, redrive: lab.gatesOrder, consume: lab.gatesOrder };
  const { record } = before.view;
  const facts: Fact[] = [
    [words.state, `${record.state}: ${text.states[record.state]}`],
    ...(before.side_effect ? [[words.sideEffect, `“${before.side_effect}”`] satisfies Fact] : []),
    ...(move.startsWith('receive') ? receiveFacts(scenario, wording) : gateFacts(scenario, wording)),
    ...variants.map((variant): Fact => [words.changedRule, words.variants[variant]]),
  ];
  return html`<section class="card" aria-label=${words.facts}>
    <details class="message">
      <summary><span>${text.counters.operation} <code>${record.operation_id}</code></span></summary>
      <code>${record.body.canonical}</code>
    </details>
    <dl class="inputs">${facts.map(([name, value]) => html`<div><dt>${name}</dt><dd>${value}</dd></div>`)}</dl>
    ${notes[move] ? html`<p class="note">${notes[move]}</p>` : nothing}
  </section>`;
}
