// A student's view of a version 1 poll: the student predicts in the lab itself, which then runs the action.
import { html, nothing, type TemplateResult } from 'lit';
import { customElement } from 'lit/decorators.js';
import { guard } from 'lit/directives/guard.js';
import type { ProspectView } from '../../core/view.ts';
import { answerCode } from '../../labs/lifecycle/parts/result/code.ts';
import type { Step } from '../../ui/lab.ts';
import { labHeading } from '../../ui/shell/heading.ts';
import { texts } from '../../ui/text/language.ts';
import '../../labs/lifecycle/lifecycle-lab.ts';
import { wordingOf } from './scenario.ts';
import { StudentPage } from './student-page.ts';

const stop = (event: Event) => event.stopPropagation();

@customElement('dlq-poll-lab-question')
export class LabQuestion extends StudentPage {
  #onStep({ detail }: CustomEvent<Step>): void {
    if (this.answer || !detail.predicted) return;
    const predicted = answerCode((detail.predicted as ProspectView).answer);
    const choice = this.poll.view.choices.find(({ answer }) => answerCode(answer) === predicted);
    if (choice) this.record(choice);
  }

  protected override render(): TemplateResult {
    const { scenario, language, answer } = this;
    const { move, link } = scenario;
    const { title, text, words } = wordingOf(scenario, language);
    return html`<div class="lab">
      <section class="lab">
        ${labHeading(title, words.predict(text.moves[move]), html`<slot></slot>`)}
        ${answer ? this.codeCard(answer) : nothing}
      </section>
      <dlq-lab-lifecycle
        .text=${texts[language]}
        .language=${language}
        .start=${guard([link], () => ({ link }))}
        .predicting=${true}
        .compact=${true}
        .allowed=${this.isPreview ? [] : [move]}
        .home=${link}
        @dlq-lab-step=${this.#onStep}
        @dlq-lab-link=${stop}
        @dlq-lab-ready=${stop}
      ></dlq-lab-lifecycle>
    </div>`;
  }
}
