// What a pupil opens: the moment, one move, and after the prediction a code for the teacher.
import { html, LitElement, nothing, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import type { ClassEngine } from './class-client.ts';
import type { ProspectView } from '../../engine/view.ts';
import type { Step } from '../../lab.ts';
import { type Copied, copy, toldCopied } from '../../parts/clipboard.ts';
import { labHeading } from '../../shell/heading.ts';
import type { Text } from '../../text/en.ts';
import type { Language } from '../../text/language.ts';
import '../lifecycle/lifecycle-lab.ts';
import { splitQuestion } from './solution.ts';
import { styles } from './styles.ts';
import { classTexts } from './texts.ts';

@customElement('dlq-lab-pupil')
export class PupilElement extends LitElement {
  static override styles = styles;

  @property({ attribute: false }) text!: Text;
  @property({ attribute: false }) language!: Language;
  @property({ attribute: false }) question = '';
  @property({ attribute: false }) engine!: ClassEngine;
  /** The teacher's preview, in which the question cannot be answered. */
  @property({ attribute: false }) isPreview = false;

  /** The code of the first prediction: after it the end is known. */
  @state() private code = '';
  @state() private copied: Copied;

  #hear(predicted: unknown): void {
    if (this.code || !predicted) return;
    this.code = this.engine.codeOf((predicted as ProspectView).answer) ?? '';
    void this.updateComplete.then(() => this.renderRoot.querySelector<HTMLElement>('.answer')?.focus());
  }

  protected override render(): TemplateResult {
    const words = classTexts[this.language];
    const [move, link] = splitQuestion(this.question);
    const copying = async () => {
      this.copied = await copy(this.code);
    };
    return html`<div class="lab">
      <section class="lab">
        ${labHeading(words.ask(this.text.moves[move]), words.predict(this.text.moves[move]), html`<slot></slot>`)}
        ${this.code
          ? html`<div class="card answer" tabindex="-1" role="group" aria-label=${words.code}>
              <p class="code">${this.code}</p>
              <p>${words.send}</p>
              <div class="buttons">
                <button class="on" @click=${copying}>${words.copyCode}</button>
                <span role="status">${toldCopied(this.copied, words.copied, words.notCopied)}</span>
              </div>
            </div>`
          : nothing}
      </section>
      <dlq-lab-lifecycle
        .text=${this.text}
        .language=${this.language}
        .start=${this.#start(link)}
        .predicting=${true}
        .compact=${true}
        .allowed=${this.isPreview ? [] : [move]}
        .home=${link}
        @dlq-lab-step=${({ detail }: CustomEvent<Step>) => this.#hear(detail.predicted)}
        @dlq-lab-link=${(event: Event) => event.stopPropagation()}
        @dlq-lab-ready=${(event: Event) => event.stopPropagation()}
      ></dlq-lab-lifecycle>
    </div>`;
  }

  #begin = { link: '' };

  /** The same object for the same moment: a new one would be opened again. */
  #start(link: string): { link: string } {
    if (this.#begin.link !== link) this.#begin = { link };
    return this.#begin;
  }
}
