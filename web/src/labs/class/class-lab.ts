// A question to a class: the teacher shows a QR code, pupils predict and send a code by any chat, and the pasted chat becomes one picture.
//
// The address has the question. `ask1.` begins what a pupil opens, `count1.` what a teacher counts.
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { keyed } from 'lit/directives/keyed.js';
import { ClassEngine, type Tally } from './class-client.ts';
import type { LabScreen } from '../../engine/view.ts';
import { tell } from '../../lab.ts';
import { type Copied, copy, toldCopied } from '../../parts/clipboard.ts';
import { checkbox } from '../../parts/controls.ts';
import { fold } from '../../parts/fold.ts';
import { shareAddress } from '../../parts/published.ts';
import { qrCode } from '../../parts/qr.ts';
import { labHeading } from '../../shell/heading.ts';
import { brokenLink, LabShell } from '../../shell/lab-shell.ts';
import { toolsTexts } from '../../text/tools.ts';
import { LifecycleEngine } from '../lifecycle/lifecycle-client.ts';
import prepared from '../lifecycle/situations.json';
import { type ClassText, classTexts } from './texts.ts';
import './pupil.ts';
import { pilesPicture } from './piles.ts';
import { solution, splitQuestion } from './solution.ts';
import { styles } from './styles.ts';

const COUNT = 'count1.';
const ASK = 'ask1.';

type Situation = keyof (typeof toolsTexts)['en']['situations']['names'];

const questionOf = ({ move, link }: (typeof prepared)[number]): string => `${move}.${link}`;

/** The one that most people get wrong: everything but one fact is in order. */
const OPENER = 'effect_unknown';
const questions = [...prepared.filter(({ name }) => name === OPENER), ...prepared.filter(({ name }) => name !== OPENER)];
const [first] = questions;

@customElement('dlq-lab-class')
export class ClassLabElement extends LabShell {
  static override styles = styles;

  @state() private engine: ClassEngine | undefined;
  @state() private question = '';
  @state() private isAsked = false;
  @state() private chat = '';
  @state() private isSample = false;
  @state() private tally: Tally | undefined;
  /** The lab after the question's move, while the answer is revealed. */
  @state() private revealed: LabScreen | undefined;
  @state() private showsNames = false;
  @state() private copied: Copied;
  /** Off at first: a topic hints at the answer, and the class may see this screen. */
  @state() private showsTopics = false;
  @state() private isReady = false;

  #lifecycle!: LifecycleEngine;

  get #words(): ClassText {
    return classTexts[this.language];
  }

  protected async boot(): Promise<void> {
    [this.#lifecycle] = await Promise.all([LifecycleEngine.load(), ClassEngine.load()]);
    this.isReady = true;
    this.#open(this.start.link);
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('start') && this.isReady && this.start.link) this.#open(this.start.link);
  }

  #open(link: string): void {
    this.isAsked = link.startsWith(ASK);
    this.#ask(link.startsWith(ASK) ? link.slice(ASK.length) : link.startsWith(COUNT) ? link.slice(COUNT.length) : first ? questionOf(first) : '');
    if (!this.engine) tell.refused(this, 'link_broken', link);
    else if (link && !this.isAsked && !link.startsWith(COUNT)) this.rejectLink(link, brokenLink());
  }

  #ask(question: string): void {
    this.question = question;
    this.engine = ClassEngine.read(question);
    this.copied = undefined;
    this.revealed = undefined;
    if (this.isSample) this.#loadSample();
    else this.#count(this.chat);
    this.setLink((this.isAsked ? ASK : COUNT) + question);
  }

  #loadSample(): void {
    const lines = this.engine?.sampleCodes().map((code, at) => `${this.#words.student(at + 1)}: ${code}\n`) ?? [];
    this.#count(lines.join(''), true);
  }

  /** An answer revealed for the sample must not stay revealed for the class. */
  #count(chat: string, isSample = false): void {
    if (isSample !== this.isSample) this.revealed = undefined;
    this.isSample = isSample;
    this.chat = chat;
    this.tally = this.engine?.tally(chat);
  }

  /** What a pupil opens. */
  get #address(): string {
    return shareAddress('class', ASK + this.question, this.language, this.way);
  }

  protected content(): unknown {
    const { text, engine, question, language, isAsked } = this;
    const words = this.#words;
    if (!engine) return html`<p class="card problem" role="alert">${words.broken}</p>`;
    const share = html`<button data-action="share" @click=${this.share}>${text.actions.share}</button>`;
    const pupil = html`<dlq-lab-pupil .text=${text} .language=${language} .question=${question} .engine=${engine} .isPreview=${!isAsked}>${isAsked && this.compact ? share : nothing}</dlq-lab-pupil>`;
    // Each question has its own answer code.
    if (isAsked) return keyed(question, pupil);
    const steps = [this.#choosing(), this.#sharing(), this.#collecting()];
    const { compact } = this;
    return html`<div class=${compact ? 'lab compact' : 'lab'}>
      ${compact ? html`<div class="buttons"><h2>${words.title}</h2>${share}</div>` : labHeading(words.title, words.lead, share)}
      <ol class="steps">${steps.map((step, at) => html`<li class="card"><h3>${at + 1}. ${words.steps[at]}</h3>${step}</li>`)}</ol>
      ${this.#results()}
      ${compact ? fold(words.preview, pupil) : html`<section class="preview" aria-label=${words.preview}><p class="note">${words.preview}</p>${pupil}</section>`}
    </div>`;
  }

  #choosing(): TemplateResult {
    const words = this.#words;
    const { names } = toolsTexts[this.language].situations;
    const choose = (event: Event) => this.#ask((event.target as HTMLSelectElement).value);
    const options = questions.map((one, at) => {
      const topic = (this.showsTopics ? names : words.titles)[one.name as Situation];
      return html`<option value=${questionOf(one)} .selected=${questionOf(one) === this.question}>${words.numbered(at + 1, topic)}</option>`;
    });
    const isPrepared = prepared.some((one) => questionOf(one) === this.question);
    return html`<label class="field">
        <span class="unseen">${words.question}</span>
        <select @change=${choose}>${options}${isPrepared ? nothing : html`<option value=${this.question} selected>${words.custom}</option>`}</select>
      </label>
      ${this.compact
        ? nothing
        : html`${checkbox(words.showTopics, this.showsTopics, (isOn) => (this.showsTopics = isOn))}<p class="note">${words.topicsNote}</p>`}`;
  }

  #sharing(): TemplateResult {
    const words = this.#words;
    const address = this.#address;
    if (!address) return html`<p class="problem">${words.noAddress}</p>`;
    const copying = async () => {
      this.copied = await copy(address);
    };
    return html`<div class="sharing">
      ${qrCode(address, toolsTexts[this.language])}
      <div>
        <label class="field"><span class="unseen">${words.link}</span><input type="text" readonly .value=${address} /></label>
        <button class="on" @click=${copying}>${words.copy}</button>
        <p class="note">${words.shareNote} <b role="status">${toldCopied(this.copied, words.copied, words.notCopied)}</b></p>
      </div>
    </div>`;
  }

  get #answerCount(): number {
    return this.tally?.piles.reduce((all, { names }) => all + names.length, 0) ?? 0;
  }

  #collecting(): TemplateResult {
    const words = this.#words;
    const { tally } = this;
    const type = (event: Event) => this.#count((event.target as HTMLTextAreaElement).value);
    return html`<label class="field">
        <span class="unseen">${words.chat}</span>
        <textarea rows="3" dir="auto" autocomplete="off" spellcheck="false" .value=${this.chat} @input=${type}></textarea>
      </label>
      <p class="note">${words.chatNote}</p>
      ${this.isSample || !this.chat.trim()
        ? html`<button @click=${() => (this.isSample ? this.#count('') : this.#loadSample())}>${this.isSample ? words.removeSample : words.trySample}</button>`
        : nothing}
      <b role="status">${this.#answerCount > 0 ? words.counted(this.#answerCount) : words.none}</b>
      ${tally && tally.strange.length > 0 ? html`<p class="problem">${words.strange(tally.strange.join(', '))}</p>` : nothing}
      ${tally && tally.left_out > 0 ? html`<p class="problem">${words.leftOut(tally.left_out)}</p>` : nothing}`;
  }

  #reveal(): void {
    const [move, link] = splitQuestion(this.question);
    this.#lifecycle.run({ open: link });
    this.revealed = this.#lifecycle.run({ act: move });
  }

  #results(): TemplateResult | typeof nothing {
    const words = this.#words;
    const { tally, revealed, showsNames, text, language } = this;
    const [move] = splitQuestion(this.question);
    if (!tally || this.#answerCount === 0) return nothing;
    return html`<section class="card lab" aria-label=${words.answers}>
      <div class="buttons">
        <h3>${this.isSample ? words.sampleAnswers : words.answers}</h3>
        ${checkbox(words.showNames, showsNames, (isOn) => (this.showsNames = isOn))}
        <button class="on" @click=${() => (revealed ? (this.revealed = undefined) : this.#reveal())}>${revealed ? words.hide : words.show}</button>
      </div>
      <b>${words.ask(text.moves[move])}</b>
      <div class="results" tabindex=${this.compact ? 0 : nothing}>
        ${pilesPicture(tally.piles, revealed !== undefined, showsNames, toolsTexts[language], words)}
        <div aria-live="polite">${revealed ? solution(move, revealed, text, language) : nothing}</div>
      </div>
    </section>`;
  }
}
