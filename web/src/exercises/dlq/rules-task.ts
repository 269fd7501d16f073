// The exercise on gates that were turned off: a switch for each, and the model checker's counterexamples.
import { html, nothing, type TemplateResult } from 'lit';
import type { Grade } from '../../core/types/exercises.ts';
import { checkbox } from '../../ui/controls.ts';
import type { Text } from '../../ui/text/en.ts';
import type { LevelsText } from '../../ui/text/levels.ts';
import { FINAL, REDRIVE } from '../../labs/model-checker/gates.ts';
import type { RuleChoice } from '../../labs/model-checker/rules.ts';
import type { CheckText } from '../../labs/model-checker/words.en.ts';
import { gateNumber } from '../../ui/picture/gate-number.ts';

type GatesOff = Pick<RuleChoice, 'redriveOff' | 'consumeOff'>;

/** The gates that rules such as `p3-1-12~r24~f14` turn off. */
export function offIn(rules: string): GatesOff {
  const marks = (letter: string) => [...(rules.split('~').find((part) => part.startsWith(letter)) ?? '').slice(1)].map(Number);
  return { redriveOff: marks('r'), consumeOff: marks('f') };
}

/** Only the gates that are off in the rules `start` have a switch. */
export function ruleSwitches(start: string, choice: RuleChoice, change: (choice: RuleChoice) => void, text: Text, words: LevelsText): TemplateResult {
  const group = (legend: string, gates: typeof REDRIVE | typeof FINAL, key: keyof GatesOff) => {
    const switches = gates.map((gate, index) => {
      const number = index + 1;
      if (!offIn(start)[key].includes(number)) return nothing;
      const others = choice[key].filter((other) => other !== number);
      const set = (isOn: boolean) => change({ ...choice, [key]: isOn ? others : [...others, number] });
      return checkbox(`${gateNumber[gate]}. ${text.gates.names[gate]}`, !choice[key].includes(number), set);
    });
    return html`<fieldset><legend>${legend}</legend>${switches}</fieldset>`;
  };
  return html`<section slot="task" class="prompt switches" aria-label=${words.rules}>
    ${group(text.gates.title, REDRIVE, 'redriveOff')} ${group(text.gates.finalTitle, FINAL, 'consumeOff')}
  </section>`;
}

export function counterexamples(grade: Grade | undefined, play: (link: string) => void, words: LevelsText, check: CheckText): TemplateResult {
  const found = grade?.broken ?? [];
  const items = found.map(({ name, link }) => html`<li><p id=${name}>${check.wrong[name]}</p><button aria-describedby=${name} @click=${() => play(link)}>${words.play}</button></li>`);
  return html`<section slot="side" class="card counterexamples" aria-label=${words.counterexamples}>
    <h3>${words.counterexamples}</h3>
    ${found.length > 0 ? html`<ul class="broken">${items}</ul>` : html`<p class="note">${grade ? words.holds : words.checkerLead}</p>`}
  </section>`;
}
