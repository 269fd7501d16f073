// The settings lab: pasted settings, every way in which they lose or double a message, and the line that ends it.
import { html, LitElement, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { LatestAnswer } from '../../controllers/latest-answer.ts';
import { Playback } from '../../controllers/playback.ts';
import { Settings } from './settings-client.ts';
import type { Limits } from './settings-worker.ts';
import type { Finding, Hearing, Mend, Refusal, Report, Turn } from '../../engine/types/settings.ts';
import { tell } from '../../lab.ts';
import type { LabName } from '../../labs.ts';
import { address } from '../../parts/address.ts';
import { copy, toldCopied } from '../../parts/clipboard.ts';
import { download } from '../../parts/download.ts';
import type { Text } from '../../text/en.ts';
import type { Language } from '../../text/language.ts';
import { example } from './example.ts';
import { findingPanel, keyOf, newLines } from './finding-panel.ts';
import { type Format, formatOf } from './format.ts';
import { manyOf } from './many.ts';
import { marginsPanel } from './margins-panel.ts';
import { pastePanel } from './paste-panel.ts';
import { questionPanel } from './question-panel.ts';
import { styles } from './styles.ts';
import { sarif, table } from './take.ts';
import { type SettingsText, settingsTexts } from './texts.ts';

const LIMITS: Limits = { unread: '96', look: '72', busy: '1' };

/** How long each step of a run stands, in milliseconds. */
const PAUSE = 900;

/** A number that is tried for a finding. */
interface Tried {
  finding: Finding;
  turn: Turn;
  value: number;
}

/** The same judgement in a terminal. */
const command = 'cargo run -p settings --example findings main.tf';

@customElement('dlq-lab-settings')
export class SettingsLabElement extends LitElement {
  static override styles = styles;

  @property({ attribute: false }) text!: Text;
  @property({ attribute: false }) language!: Language;
  /** A link to settings, which are shown in place of the example. */
  @property({ attribute: false }) start = { link: '' };
  @property({ attribute: false }) compact = false;
  @property({ attribute: false }) way: ((lab: LabName) => string) | undefined;

  @state() private pasted = example;
  @state() private answers: ReadonlyMap<string, string> = new Map();
  /** Questions that nobody here can answer. */
  @state() private passed: readonly string[] = [];
  @state() private limits = LIMITS;
  @state() private report: Report | undefined;
  @state() private refusal: Refusal | undefined;
  @state() private at = 0;
  /** The finding that is looked at; none: the worst that can be played. */
  @state() private chosen: string | undefined;
  @state() private tried: Tried | undefined;
  @state() private hasPlayed = false;
  @state() private isWrong = false;
  @state() private copied = '';
  @state() private failed = false;

  readonly #film = new Playback<{ pause: number; shown: number }>(this);
  #settings: Settings | undefined;
  #from: Blob | Uint8Array | string = new TextEncoder().encode(example);
  readonly #latest = new LatestAnswer(this, {
    ask: () => this.#judge(),
    fail: (error) => this.#fail(error),
    crash: (error) => this.#crash(error),
  });

  get #words(): SettingsText {
    return settingsTexts[this.language];
  }

  override focus(): void {
    this.renderRoot.querySelector('textarea')?.focus();
  }

  override connectedCallback(): void {
    super.connectedCallback();
    if (this.failed) return;
    try {
      this.#settings = new Settings();
    } catch (error) {
      return this.#fail(error);
    }
    void this.#latest.renew().then(async () => {
      await this.updateComplete;
      if (this.#latest.isBegun && !this.failed) tell.ready(this);
    });
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('start') && this.start.link) this.#take(this.start.link, this.pasted);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#settings?.close();
    this.#settings = undefined;
  }

  #fail(error: unknown): void {
    this.failed = true;
    tell.failed(this, error);
  }

  async #judge(): Promise<void> {
    const { tried } = this;
    const answers = tried ? new Map(this.answers).set(tried.turn.id, String(tried.value)) : this.answers;
    const judged = await this.#settings?.judge({ from: this.#from, answers, limits: this.limits });
    if (!judged) return;
    // From now on it is a text like any other.
    if (judged.text !== undefined && typeof this.#from === 'string') {
      this.pasted = judged.text;
      this.#from = new TextEncoder().encode(judged.text);
    }
    this.report = 'Ok' in judged ? judged.Ok : undefined;
    this.refusal = 'Err' in judged ? judged.Err : undefined;
    tell.step(this, { answer: judged, link: '' });
  }

  /** A fault of the core ends its worker, not what was typed. */
  #crash(error: unknown): void {
    this.#settings?.cancel();
    this.report = undefined;
    tell.crashed(this, { error, link: '' });
  }

  /** Another text: what was answered and tried belongs to the old one. */
  #take(from: Blob | Uint8Array | string, text: string): void {
    this.#from = from;
    this.pasted = text;
    this.answers = new Map();
    this.passed = [];
    this.at = 0;
    this.#choose(undefined);
    void this.#latest.renew();
  }

  #type(text: string): void {
    this.#take(new TextEncoder().encode(text), text);
  }

  async #open(file: File): Promise<void> {
    this.#take(file, await file.slice(0, 1_000_000).text());
  }

  #choose(finding: Finding | undefined): void {
    this.chosen = finding && keyOf(finding);
    this.copied = '';
    this.#film.skip();
    const wasTried = this.tried !== undefined;
    this.tried = undefined;
    if (wasTried) void this.#latest.renew();
  }

  #answer(id: string, number: string): void {
    this.isWrong = !/^\s*\d{1,15}\s*$/.test(number);
    if (this.isWrong) return;
    this.answers = new Map(this.answers).set(id, number.trim());
    this.#choose(undefined);
    void this.#latest.renew();
  }

  #play(finding: Finding): void {
    this.hasPlayed = true;
    if (matchMedia('(prefers-reduced-motion: reduce)').matches) return;
    this.#film.play(finding.run.map((_, at) => ({ shown: at + 1, pause: PAUSE })));
  }

  #turn(finding: Finding, turn: Turn, value: number): void {
    this.#film.skip();
    this.copied = '';
    this.tried = value === turn.value ? undefined : { finding, turn, value };
    void this.#latest.renew();
  }

  #copy(text: string): void {
    const words = this.#words;
    void copy(text).then((copied) => (this.copied = toldCopied(copied, words.copied, words.notCopied)));
  }

  /** Puts the changed lines into the text, in place of the old ones. */
  #apply({ line, old, new: now }: Mend): void {
    const lines = this.pasted.split('\n');
    const count = old.split('\n').length;
    lines.splice((line ?? 1) - 1, count, ...now.replaceAll('\r', '').split('\n'));
    this.#type(lines.join('\n'));
  }

  /** Marks a line in the text. */
  #toLine(line: number): void {
    const area = this.renderRoot.querySelector('textarea');
    const lines = area?.value.split('\n') ?? [];
    const from = lines.slice(0, line - 1).reduce((length, it) => length + it.length + 1, 0);
    area?.focus();
    area?.setSelectionRange(from, from + (lines[line - 1]?.length ?? 0));
  }

  protected override render(): TemplateResult {
    const { text, report, refusal } = this;
    const words = this.#words;
    if (this.failed) return html``;
    if (!this.#latest.isBegun) return html`<p role="status" aria-busy="true">${text.chrome.loading}</p>`;
    const say = formatOf(this.language, words);
    const hearing = report?.hearings[this.at] ?? report?.hearings[0];
    return html`<div class="lab" aria-busy=${this.#latest.isAsking ? 'true' : 'false'}>
      ${pastePanel(
        { text: this.pasted, refusal, hearing },
        {
          type: (pasted) => this.#type(pasted),
          open: (file) => void this.#open(file),
          reset: () => this.#type(example),
          toLine: (line) => this.#toLine(line),
        },
        words,
        say,
      )}
      ${report && hearing ? this.#judged(report, hearing, words, say) : nothing}
    </div>`;
  }

  #judged(report: Report, hearing: Hearing, words: SettingsText, say: Format): TemplateResult {
    const question = hearing.questions.find(({ id }) => !this.passed.includes(id));
    const asking = {
      answer: (id: string, number: string) => this.#answer(id, number),
      pass: (id: string) => (this.passed = [...this.passed, id]),
      forget: () => {
        this.answers = new Map();
        this.passed = [];
        this.#choose(undefined);
        void this.#latest.renew();
      },
    };
    const hasAnswers = this.answers.size > 0 || this.passed.length > 0;
    return html`<section class="card verdict" aria-label=${words.verdict}>${this.#verdict(report, hearing, words, say)}</section>
      ${questionPanel(question, this.isWrong, hasAnswers, asking, words, say)}
      ${this.compact
        ? nothing
        : html`${marginsPanel(hearing.margins, this.limits, (change) => this.#limit(change), words, say)} ${this.#taking(report, hearing, words, say)}`}`;
  }

  #limit(change: Partial<Limits>): void {
    const typed = Object.values(change).every((hours) => /^\d{1,4}$/.test(hours));
    this.limits = { ...this.limits, ...(typed ? change : {}) };
    void this.#latest.renew();
  }

  #verdict(report: Report, hearing: Hearing, words: SettingsText, say: Format): TemplateResult {
    const { tried } = this;
    const { findings } = hearing;
    const found = findings.find((one) => keyOf(one) === (tried ? keyOf(tried.finding) : this.chosen));
    const finding = tried?.finding ?? found ?? findings.find(({ run }) => run.length > 0) ?? findings[0];
    const queues = report.hearings.length > 1 ? this.#queues(report, words, say) : html`<p class="note">${words.queues}: <strong>${hearing.queue}</strong></p>`;
    const count = findings.length;
    const title = html`<h2>${count === 0 ? words.none : words.ways(say.count(count), count === 1)}</h2>`;
    if (!finding) return html`${queues} ${title}<p class="note">${words.noneMore}</p>`;
    const chosen = {
      hearing,
      finding: tried ? { ...finding, turn: tried.turn } : finding,
      tried: tried?.value,
      isGone: tried !== undefined && !found,
      shown: this.#film.scene?.shown,
      hasPlayed: this.hasPlayed,
      copied: this.copied,
    };
    const doing = {
      choose: (one: Finding) => this.#choose(one),
      play: () => this.#play(finding),
      skip: () => this.#film.skip(),
      turn: (turn: Turn, value: number) => this.#turn(finding, turn, value),
      copy: (mend: Mend) => this.#copy(newLines(mend)),
      apply: (mend: Mend) => this.#apply(mend),
    };
    return html`${queues} ${title} ${findingPanel(report.format, chosen, doing, words, say)}`;
  }

  #queues({ hearings }: Report, words: SettingsText, say: Format): TemplateResult {
    const choose = (event: Event) => {
      this.at = Number((event.target as HTMLSelectElement).value);
      this.#choose(undefined);
    };
    return html`<label class="field">
      <span class="note">${words.queues}</span>
      <select @change=${choose}>
        ${hearings.map(({ queue, findings }, at) => html`<option value=${at} ?selected=${at === this.at}>${queue} (${say.count(findings.length)})</option>`)}
      </select>
    </label>`;
  }

  #taking(report: Report, hearing: Hearing, words: SettingsText, say: Format): TemplateResult {
    const { way } = this;
    const many = manyOf(hearing);
    const { link } = hearing;
    return html`<section class="card take" aria-label=${words.take}>
      <h2>${words.take}</h2>
      <div class="buttons">
        ${link ? html`<button @click=${() => this.#copy(address(link))}>${words.copyLink}</button>` : nothing}
        <button @click=${() => this.#copy(table(report, words, say))}>${words.copyTable}</button>
        <button @click=${() => download('settings.sarif', 'application/json', sarif(report, words, say))}>${words.sarif}</button>
      </div>
      <p class="note">${words.terminal}</p>
      <pre tabindex="0">${command}</pre>
      <p class="note">${words.standing}</p>
      ${way
        ? html`<p class="links">
            <a href=${way('delivery')}>${words.crash}</a>
            ${many ? html`<a href=${`${way('flow')}#${many}`}>${words.many}</a>` : nothing}
          </p>`
        : nothing}
    </section>`;
  }
}
