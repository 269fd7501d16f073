// The base of a student's view of a poll: it keeps the first answer and shows its code.
import { html, LitElement, type PropertyValues, type TemplateResult } from 'lit';
import { property, state } from 'lit/decorators.js';
import { answerCode } from '../../labs/lifecycle/parts/result/code.ts';
import { type Copied, copy, toldCopied } from '../../ui/clipboard.ts';
import { restartForNextStudent } from '../../ui/next-student.ts';
import type { Language } from '../../ui/text/language.ts';
import type { Poll, PollChoice } from './class-client.ts';
import { firstAnswer, recordAnswer } from './first-answer.ts';
import type { Scenario } from './scenario.ts';
import { styles } from './styles.ts';
import { classTexts } from './words.en.ts';

export abstract class StudentPage extends LitElement {
  static override styles = styles;

  @property({ attribute: false }) language!: Language;
  @property({ attribute: false }) poll!: Poll;
  @property({ attribute: false }) scenario!: Scenario;

  @state() protected answer: PollChoice | undefined;
  @state() private copied: Copied;

  /** On the teacher's page the question cannot be answered. */
  protected get isPreview(): boolean {
    return this.poll.view.page === 'count';
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (!this.isPreview) restartForNextStudent();
    if (changed.has('poll')) this.answer = this.isPreview ? undefined : firstAnswer(this.poll.view);
  }

  protected record(choice: PollChoice): void {
    this.answer = recordAnswer(this.poll.view, choice);
    void this.updateComplete.then(() => this.renderRoot.querySelector<HTMLElement>('.answer')?.focus());
  }

  protected codeCard({ answer, code }: PollChoice): TemplateResult {
    const words = classTexts[this.language];
    const copyCode = async () => {
      this.copied = await copy(code);
    };
    return html`<div class="card answer" tabindex="-1" role="group" aria-label=${words.code}>
      <p>${words.yourAnswer} <code>${answerCode(answer)}</code></p>
      <p class="code">${code}</p>
      <p>${words.send} ${this.poll.view.withholds ? words.awaitReveal : ''}</p>
      <div class="buttons">
        <button class="on" @click=${copyCode}>${words.copyCode}</button>
        <span role="status">${toldCopied(this.copied, words.copied, words.notCopied)}</span>
      </div>
    </div>`;
  }
}
