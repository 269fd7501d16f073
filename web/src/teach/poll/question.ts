// A student's view of a poll: the facts, the choices, the answer code, and the explanation once it may be shown.
import { html, nothing, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { answerCode } from '../../labs/lifecycle/parts/result/code.ts';
import { button } from '../../ui/controls.ts';
import { tell } from '../../ui/lab.ts';
import { labHeading } from '../../ui/shell/heading.ts';
import type { PollChoice } from './class-client.ts';
import { questionFacts } from './facts.ts';
import { type Wording, wordingOf } from './scenario.ts';
import { solution } from './solution.ts';
import { StudentPage } from './student-page.ts';

@customElement('dlq-poll-question')
export class PollQuestion extends StudentPage {
  @state() private selected: PollChoice | undefined;

  #submit(): void {
    if (!this.selected) return;
    this.record(this.selected);
    const { poll, scenario } = this;
    const outcome = poll.view.withholds ? null : scenario.after.answer;
    tell.step(this, { answer: outcome, link: poll.view.link, predicted: { answer: this.answer?.answer } });
  }

  /** The first answer is final, so selecting a choice does not submit it. */
  #choices({ words }: Wording): TemplateResult {
    const radio = (choice: PollChoice) => {
      const parts = answerCode(choice.answer).split(/(?=[:_])/);
      const select = () => {
        this.selected = choice;
      };
      return html`<label class="option">
        <input type="radio" name="outcome" ?disabled=${this.isPreview} @change=${select} />
        <code>${parts.map((part) => html`${part}<wbr />`)}</code>
      </label>`;
    };
    return html`<div class="card">
      <div class="outcomes" role="radiogroup" aria-label=${words.outcomes}>${this.poll.view.choices.map(radio)}</div>
      <div class="buttons submit">
        ${button(words.submit, this.selected !== undefined, () => this.#submit())}
        <span class="note">${words.isFinal}</span>
      </div>
    </div>`;
  }

  #explanation(wording: Wording): TemplateResult {
    const { answer, poll, scenario } = this;
    const { words } = wording;
    const verdict = answer && (answer === poll.correctChoice() ? words.wasCorrect : words.wasWrong)(answerCode(answer.answer));
    return html`<div class="card">
      <h3>${words.right}</h3>
      ${solution(scenario, wording)} ${verdict ? html`<p><b>${verdict}</b></p>` : nothing}
    </div>`;
  }

  #response(wording: Wording): unknown {
    const { page, withholds } = this.poll.view;
    if (page === 'reveal') return this.#explanation(wording);
    if (!this.answer) return this.#choices(wording);
    return [this.codeCard(this.answer), withholds ? nothing : this.#explanation(wording)];
  }

  protected override render(): TemplateResult {
    const { scenario, poll } = this;
    const wording = wordingOf(scenario, this.language);
    const { title, words } = wording;
    const { note, page } = poll.view;
    return html`<div class="lab">
      ${labHeading(title, page === 'reveal' ? words.revealed : words.choose, html`<slot></slot>`)}
      ${note ? html`<p class="teacher-note" dir="auto">${note}</p>` : nothing}
      <div class="question">
        ${questionFacts(scenario, poll.view, wording)}
        <div class="lab">${this.#response(wording)}</div>
      </div>
    </div>`;
  }
}
