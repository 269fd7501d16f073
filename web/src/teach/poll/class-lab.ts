// The class poll: opens a poll's link as the student's view or as the teacher's page, which shares it and counts the chat.
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { keyed } from 'lit/directives/keyed.js';
import { isRefused, type Refused } from '../../core/refused.ts';
import { LifecycleEngine } from '../../labs/lifecycle/engine/lifecycle-client.ts';
import { checkbox } from '../../ui/controls.ts';
import { fold } from '../../ui/fold.ts';
import { tell } from '../../ui/lab.ts';
import { labHeading } from '../../ui/shell/heading.ts';
import { LabShell } from '../../ui/shell/lab-shell.ts';
import { shareAddress } from '../../ui/shell/published.ts';
import { Poll, type PollResult, type PollSettings } from './class-client.ts';
import './class-link.ts';
import './lab-question.ts';
import { pilesPicture } from './piles.ts';
import { firstQuestion, isPrepared, questionList } from './prepared.ts';
import './question.ts';
import { reviewLists, reviewSummary } from './review.ts';
import { openScenario, type Scenario, wordingOf } from './scenario.ts';
import { solution } from './solution.ts';
import { styles } from './styles.ts';
import { type ClassText, classTexts } from './words.en.ts';

const isPollLink = (link: string): boolean => /^(ask|count|reveal)\d/.test(link);

/** The core cuts a longer note. */
const MAX_NOTE = 200;

/** The poll that is open. */
interface Current {
  poll: Poll;
  scenario: Scenario;
  result: PollResult;
}

@customElement('dlq-lab-class')
export class ClassLabElement extends LabShell {
  static override styles = styles;

  /** A damaged poll link shows only its error: a student must not land on the teacher's page. */
  @state() private current: Current | Refused | undefined;
  @state() private chat = '';
  @state() private isSample = false;
  /** As typed; the link has it trimmed. */
  @state() private note = '';
  @state() private isRevealed = false;
  @state() private showsNames = false;
  /** Off at first: a topic hints at the answer, and the class may see this screen. */
  @state() private showsTopics = false;

  #lifecycle: LifecycleEngine | undefined;
  #customQuestion = '';
  /** Whether each listed answer that the teacher has decided on counts, by its key. */
  readonly #decisions = new Map<string, boolean>();

  get #words(): ClassText {
    return classTexts[this.language];
  }

  protected async boot(): Promise<void> {
    [this.#lifecycle] = await Promise.all([LifecycleEngine.load(), Poll.load()]);
    const { link } = this.start;
    if (!isPollLink(link)) this.#open(Poll.teacherLink({ question: firstQuestion, id: null, withholds: true, note: '' }));
    if (link) this.#openGiven(link);
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('start') && this.#lifecycle && this.start.link) this.#openGiven(this.start.link);
  }

  /** Opens a link from the address or the host page. */
  #openGiven(link: string): void {
    try {
      this.note = this.#open(link)?.view.note ?? '';
    } catch (error) {
      if (!isRefused(error)) throw error;
      if (!isPollLink(link)) {
        this.rejectLink(link, error);
        return;
      }
      this.current = error;
      this.setLink(link);
      tell.refused(this, error.code, link);
    }
  }

  #open(link: string): Poll | undefined {
    if (!this.#lifecycle) return undefined;
    const poll = new Poll(link);
    const { question } = poll.view;
    if (!isPrepared(question)) this.#customQuestion = question;
    this.isRevealed = false;
    if (this.isSample) this.chat = this.#sampleChat(poll);
    this.current = { poll, scenario: openScenario(question, this.#lifecycle), result: poll.result(this.chat, this.#decisions) };
    this.setLink(poll.view.link);
    return poll;
  }

  #change({ view }: Poll, change: Partial<PollSettings>): void {
    this.#open(Poll.teacherLink({ ...view, ...change }));
  }

  #sampleChat(poll: Poll): string {
    const lines = poll.sampleCodes().map((code, at) => `${this.#words.student(at + 1)}: ${code}\n`);
    return lines.join('');
  }

  #count(current: Current, chat: string, isSample = false): void {
    // An answer revealed for the sample must not stay revealed for the class.
    if (isSample !== this.isSample) this.isRevealed = false;
    this.isSample = isSample;
    this.chat = chat;
    this.current = { ...current, result: current.poll.result(chat, this.#decisions) };
  }

  protected content(): unknown {
    const { text, current, compact } = this;
    const words = this.#words;
    if (!current) return undefined;
    if (isRefused(current)) {
      const own: Partial<Record<Refused['code'], string>> = { link_broken: words.broken, link_other_lab: words.otherLab };
      return html`<p class="card problem" role="alert">${own[current.code] ?? text.errors.of[current.code](current.detail)}</p>`;
    }
    const share = html`<button data-action="share" @click=${this.share}>${text.actions.share}</button>`;
    if (current.poll.view.page !== 'count') return keyed(current.poll.view.link, this.#studentView(current, compact ? share : nothing));
    const steps = [this.#choosing(current), this.#sharing(current), this.#collecting(current)];
    const preview = this.#studentView(current, nothing);
    return html`<div class=${compact ? 'lab compact' : 'lab'}>
      ${compact ? html`<div class="buttons"><h2>${words.title}</h2>${share}</div>` : labHeading(words.title, words.lead, share)}
      <ol class="steps">${steps.map((step, at) => html`<li class="card"><h3>${at + 1}. ${words.steps[at]}</h3>${step}</li>`)}</ol>
      ${this.#results(current)}
      ${
        compact
          ? fold(words.preview, html`<div class="lab">${this.#noteField(current)}${preview}</div>`)
          : html`<section class="preview" aria-label=${words.preview}><p class="note">${words.preview}</p>${preview}</section>`
      }
    </div>`;
  }

  #studentView({ poll, scenario }: Current, share: unknown): TemplateResult {
    const { language } = this;
    return poll.view.id
      ? html`<dlq-poll-question .language=${language} .poll=${poll} .scenario=${scenario}>${share}</dlq-poll-question>`
      : html`<dlq-poll-lab-question .language=${language} .poll=${poll} .scenario=${scenario}>${share}</dlq-poll-lab-question>`;
  }

  #choosing(current: Current): TemplateResult {
    const { poll } = current;
    const { showsTopics } = this;
    const words = this.#words;
    const choose = (question: string) => {
      this.note = '';
      // A poll of version 1 stays one, so that the links which were handed out still match.
      if (poll.view.id) this.#change(poll, { question, note: '' });
      else this.#open(`count1.${question}`);
    };
    const showTopics = (isOn: boolean) => {
      this.showsTopics = isOn;
    };
    const topics = html`${checkbox(words.showTopics, showsTopics, showTopics)}${showsTopics ? html`<p class="note">${words.topicsNote}</p>` : nothing}`;
    return html`${questionList({ current: poll.view.question, custom: this.#customQuestion, showsTopics, choose }, this.language)}
      ${this.compact ? nothing : this.#noteField(current)}
      <div>${checkbox(words.withhold, poll.view.withholds, (withholds) => this.#change(poll, { withholds }))}${this.compact ? nothing : topics}</div>`;
  }

  #noteField({ poll }: Current): TemplateResult {
    const type = (event: Event) => {
      this.note = (event.target as HTMLInputElement).value;
      this.#change(poll, { note: this.note });
    };
    return html`<label class="field">
      <span>${this.#words.note}</span>
      <input type="text" dir="auto" maxlength=${MAX_NOTE} .value=${this.note} @input=${type} />
    </label>`;
  }

  #classLink(link: string, label: string, note: string, extra: unknown = nothing): TemplateResult {
    const { language } = this;
    const address = shareAddress('class', link, language, this.way);
    if (!address) return html`<p class="problem">${this.#words.noAddress}</p>`;
    return html`<dlq-poll-link .language=${language} .address=${address} .label=${label} .note=${note}>${extra}</dlq-poll-link>`;
  }

  #sharing({ poll }: Current): TemplateResult {
    const words = this.#words;
    const restart = () => {
      this.chat = '';
      this.isSample = false;
      this.#decisions.clear();
      this.#change(poll, { id: null, withholds: poll.view.withholds || !poll.view.id });
    };
    return this.#classLink(poll.view.ask_link, words.link, words.shareNote, html`<button @click=${restart}>${words.newPoll}</button>`);
  }

  #collecting(current: Current): TemplateResult {
    const { poll, result } = current;
    const { tally, review, other_polls } = result;
    const words = this.#words;
    const count = answerCount(result);
    // Typing or pasting replaces the sample, so that its answers are never counted with the class's.
    const dropSample = ({ inputType, target }: InputEvent) => {
      if (this.isSample && inputType.startsWith('insert')) (target as HTMLTextAreaElement).value = '';
    };
    const type = ({ inputType, target }: InputEvent) =>
      this.#count(current, (target as HTMLTextAreaElement).value, this.isSample && inputType.startsWith('delete'));
    const toggleSample = () => this.#count(current, this.isSample ? '' : this.#sampleChat(poll), !this.isSample);
    const decide = (key: string, counts: boolean) => {
      this.#decisions.set(key, counts);
      this.#count(current, this.chat, this.isSample);
    };
    const [latest] = other_polls;
    const otherCodes = other_polls.reduce((sum, { codes }) => sum + codes, 0);
    // The count follows the lists, so that their checkboxes stay in place when it gains or loses a sentence.
    return html`<label class="field">
        <span class="unseen">${words.chat}</span>
        <textarea rows="3" dir="auto" autocomplete="off" spellcheck="false" .value=${this.chat} @beforeinput=${dropSample} @input=${type}></textarea>
      </label>
      <p class="note">${words.chatNote}</p>
      ${this.isSample || !this.chat.trim() ? html`<button @click=${toggleSample}>${this.isSample ? words.removeSample : words.trySample}</button>` : nothing}
      ${reviewLists(review, decide, words)}
      <p role="status"><b>${count > 0 ? words.counted(count) : words.none}</b> ${reviewSummary(review, words)}</p>
      ${latest ? html`<p class="problem">${words.otherPoll(otherCodes)}</p>` : nothing}
      ${latest && count === 0 ? html`<button @click=${() => this.#change(poll, { id: latest.id })}>${words.openOtherPoll}</button>` : nothing}
      ${tally.strange.length > 0 ? html`<p class="problem">${words.strange(tally.strange.join(', '))}</p>` : nothing}
      ${tally.left_out > 0 ? html`<p class="problem">${words.leftOut(tally.left_out)}</p>` : nothing}`;
  }

  #results({ poll, scenario, result }: Current): TemplateResult | typeof nothing {
    const { isRevealed, showsNames } = this;
    const { withholds, reveal_link } = poll.view;
    const wording = wordingOf(scenario, this.language);
    const { words, text, title } = wording;
    const hasAnswers = answerCount(result) > 0;
    // A withheld outcome can be revealed without a chat, as after a show of hands.
    if (!hasAnswers && !withholds) return nothing;
    const showNames = (isOn: boolean) => {
      this.showsNames = isOn;
    };
    const toggleReveal = () => {
      this.isRevealed = !isRevealed;
    };
    const details = () => html`<b>${title}</b>
      <div class="results" tabindex=${this.compact ? 0 : nothing}>
        ${hasAnswers ? pilesPicture(result.tally.piles, isRevealed, showsNames, text, words) : nothing}
        <div class="lab">
          <div aria-live="polite">${isRevealed ? solution(scenario, wording) : nothing}</div>
          ${isRevealed && withholds && reveal_link ? this.#classLink(reveal_link, words.revealLink, words.revealNote) : nothing}
        </div>
      </div>`;
    return html`<section class="card lab" aria-label=${words.answers}>
      <div class="buttons">
        <h3>${this.isSample ? words.sampleAnswers : words.answers}</h3>
        ${hasAnswers ? checkbox(words.showNames, showsNames, showNames) : nothing}
        <button class="on" @click=${toggleReveal}>${isRevealed ? words.hide : words.show}</button>
      </div>
      ${hasAnswers || isRevealed ? details() : nothing}
    </section>`;
  }
}

const answerCount = ({ tally }: PollResult): number => tally.piles.reduce((sum, { names }) => sum + names.length, 0);
