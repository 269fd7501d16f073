// The settings lab: pasted settings, every way in which they lose or double a message, and the line that ends it.
import { html, nothing, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { LatestAnswer } from '../../controllers/latest-answer.ts';
import { Playback } from '../../controllers/playback.ts';
import { Settings } from './settings-client.ts';
import type { Judged, Judging, Limits } from './settings-worker.ts';
import type { Finding, Hearing, Mend, Refusal, Report, Turn } from '../../engine/types/settings.ts';
import { tell } from '../../lab.ts';
import type { Announcement } from '../../parts/answer.ts';
import { copy, toldCopied } from '../../parts/clipboard.ts';
import { download } from '../../parts/download.ts';
import type { Controls, LabAction } from '../../shell/control-bar.ts';
import { dock } from '../../shell/dock.ts';
import { labHeading } from '../../shell/heading.ts';
import { brokenLink } from '../../shell/lab-shell.ts';
import { ToolShell } from '../../shell/tool-shell.ts';
import { example } from './example.ts';
import { type Chosen, findingPanel, findingResult, fixOf, keyOf, newLines } from './finding-panel.ts';
import { type Format, formatOf } from './format.ts';
import { manyOf } from './many.ts';
import { marginsPanel } from './margins-panel.ts';
import { pastePanel } from './paste-panel.ts';
import { questionPanel } from './question-panel.ts';
import { styles } from './styles.ts';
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
const command = 'dlq-lab config main.tf';

@customElement('dlq-lab-settings')
export class SettingsLabElement extends ToolShell {
  static override styles = styles;

  @state() private pasted = example;
  /** The text before Reset or an applied fix, which Undo restores. */
  @state() private replaced: string | undefined;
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
  /** How many steps were shown when the run was paused. */
  @state() private pausedAt: number | undefined;
  @state() private isWrong = false;
  @state() private copied = '';
  @state() private redact = true;

  readonly #film = new Playback<{ pause: number; shown: number }>(this);
  #settings: Settings | undefined;
  /** The latest result and the input that produced it. */
  #shown: { judging: Judging; judged: Judged } | undefined;
  #isShared = false;
  #from: Blob | Uint8Array | string = new TextEncoder().encode(example);
  readonly #latest = new LatestAnswer(this, {
    ask: () => this.#judge(),
    fail: (error) => this.fail(error),
    crash: (error) => this.#crash(error),
  });

  get #words(): SettingsText {
    return settingsTexts[this.language];
  }

  protected async connect(): Promise<void> {
    this.#settings = new Settings();
    await this.#latest.renew();
  }

  protected override openLink(link: string): void {
    this.#take(link, this.pasted);
  }

  protected disconnect(): void {
    this.#settings?.close();
    this.#settings = undefined;
  }

  async #judge(): Promise<void> {
    const { tried } = this;
    const answers = tried ? new Map(this.answers).set(tried.turn.id, String(tried.value)) : this.answers;
    const from = this.#from;
    const judging = { from, answers, limits: this.limits };
    const judged = await this.#settings?.judge(judging);
    if (!judged) return;
    if (this.#isShared && typeof this.#from !== 'string') this.setLink('');
    this.#isShared = false;
    // From now on it is a text like any other.
    if (judged.text !== undefined && typeof from === 'string' && from === this.#from) {
      if (!judged.text) {
        this.setLink('');
        this.rejectLink(from, brokenLink());
        this.#type(this.pasted);
        return;
      }
      this.#isShared = true;
      this.setLink(from);
      this.pasted = judged.text;
      this.#from = new TextEncoder().encode(judged.text);
    }
    const { answer, text } = judged;
    this.#shown = { judging, judged };
    this.report = 'Ok' in answer ? answer.Ok : undefined;
    this.refusal = 'Err' in answer ? answer.Err : undefined;
    tell.step(this, { answer: text === undefined ? answer : { ...answer, text }, link: '' });
  }

  async #export(format: 'markdown' | 'sarif'): Promise<void> {
    if (!this.#shown || !this.#settings) return;
    try {
      const text = await this.#settings.report(this.#shown.judging, { format, options: { language: this.language, redact: this.redact } });
      if (format === 'sarif') download('settings.sarif', 'application/json', text);
      else this.#copy(text);
    } catch (error) {
      this.#crash(error);
    }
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
    this.replaced = undefined;
    this.answers = new Map();
    this.passed = [];
    this.at = 0;
    this.#choose(undefined);
    void this.#latest.renew();
  }

  #type(text: string): void {
    this.#take(new TextEncoder().encode(text), text);
  }

  #replace(text: string): void {
    const replaced = text === this.pasted ? this.replaced : this.pasted;
    this.#type(text);
    this.replaced = replaced;
  }

  async #open(file: File): Promise<void> {
    // A copy stays readable after the file changes on disk.
    const snapshot = new File([await file.slice(0, 2_000_000).arrayBuffer()], file.name);
    this.#take(snapshot, await file.slice(0, 1_000_000).text());
  }

  #choose(finding: Finding | undefined): void {
    this.chosen = finding && keyOf(finding);
    this.copied = '';
    this.#stop();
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
    this.#film.play(finding.run.map((_, at) => ({ shown: at + 1, pause: PAUSE })).slice(this.pausedAt));
    this.pausedAt = undefined;
  }

  /** Stops the run at a step, or at its end. */
  #stop(step?: number): void {
    this.pausedAt = step;
    this.#film.skip();
  }

  /** The user's config enters the address only on Share, and leaves it with the next change. */
  #share(link: string): void {
    this.#isShared = true;
    this.setLink(link);
    this.share();
  }

  #turn(finding: Finding, turn: Turn, value: number): void {
    this.#stop();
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
    this.#replace(lines.join('\n'));
  }

  /** Marks a line in the text. */
  #toLine(line: number): void {
    const area = this.renderRoot.querySelector('textarea');
    const lines = area?.value.split('\n') ?? [];
    const from = lines.slice(0, line - 1).reduce((length, it) => length + it.length + 1, 0);
    area?.focus();
    area?.setSelectionRange(from, from + (lines[line - 1]?.length ?? 0));
  }

  protected content(): TemplateResult {
    const { report, refusal } = this;
    const words = this.#words;
    const say = formatOf(this.language, words, this.#shown?.judged[this.language]);
    const hearing = report?.hearings[this.at] ?? report?.hearings[0];
    return html`${this.compact ? nothing : labHeading(words.heading, words.setup)}
    <div class=${this.compact ? 'compact' : 'panels'} aria-busy=${this.#latest.isAsking ? 'true' : 'false'}>
      ${this.collapsible(words.title, pastePanel(
        { text: this.pasted, refusal, hearing },
        {
          type: (pasted) => this.#type(pasted),
          open: (file) => void this.#open(file),
          toLine: (line) => this.#toLine(line),
        },
        words,
        say,
      ))}
      ${this.#verdict(report, hearing, words, say)}
      ${report && hearing ? this.#judged(hearing, words, say) : nothing}
    </div>`;
  }

  #judged(hearing: Hearing, words: SettingsText, say: Format): TemplateResult {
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
    const asked = questionPanel(question, this.isWrong, hasAnswers, asking, words, say);
    return html`${asked === nothing ? nothing : this.collapsible(words.ask, asked)}
      ${this.compact
        ? nothing
        : html`${marginsPanel(hearing.margins, this.limits, (change) => this.#limit(change), words, say)} ${this.#taking(hearing, words)}`}`;
  }

  #limit(change: Partial<Limits>): void {
    const typed = Object.values(change).every((hours) => /^\d{1,4}$/.test(hours));
    this.limits = { ...this.limits, ...(typed ? change : {}) };
    void this.#latest.renew();
  }

  /** The selected finding, or the worst one that can be played. */
  #selected(hearing: Hearing): Chosen | undefined {
    const { tried } = this;
    const { findings } = hearing;
    const found = findings.find((one) => keyOf(one) === (tried ? keyOf(tried.finding) : this.chosen));
    const finding = tried?.finding ?? found ?? findings.find(({ run }) => run.length > 0) ?? findings[0];
    if (!finding) return undefined;
    return {
      hearing,
      finding: tried ? { ...finding, turn: tried.turn } : finding,
      tried: tried?.value,
      isGone: tried !== undefined && !found,
      shown: this.#film.scene?.shown ?? this.pausedAt,
      copied: this.copied,
    };
  }

  #controls(hearing: Hearing | undefined, chosen: Chosen | undefined, words: SettingsText): Controls {
    const { isPlaying, scene } = this.#film;
    const playable = chosen?.finding.run.length ? chosen.finding : undefined;
    const fix = chosen && fixOf(chosen);
    const link = hearing?.link;
    const actions: LabAction[] = [];
    if (fix && fix.line !== null) actions.push({ name: 'apply', label: words.apply, isPrimary: this.hasPlayed || !playable, run: () => this.#apply(fix) });
    const { replaced } = this;
    return {
      actions,
      play: playable && { isPlaying, isPrimary: !this.hasPlayed, run: () => (isPlaying ? this.#stop(scene?.shown) : this.#play(playable)) },
      undo: { isEnabled: replaced !== undefined, run: () => this.#type(replaced ?? '') },
      reset: { run: () => this.#replace(example) },
      share: { isEnabled: !!link, run: () => link && this.#share(link) },
    };
  }

  #verdict(report: Report | undefined, hearing: Hearing | undefined, words: SettingsText, say: Format): TemplateResult {
    const chosen = hearing && this.#selected(hearing);
    const otherwise = hearing ? words.noneMore : this.isLoading ? this.text.chrome.loading : words.kept;
    const result: Announcement = chosen ? findingResult(chosen, words, say) : { code: '', words: otherwise, tone: '' };
    return html`<section class="card verdict" aria-label=${words.verdict}>
      ${report && hearing ? this.#findings(report, hearing, chosen, words, say) : nothing}
      ${dock(result, 0, this.#controls(hearing, chosen, words), this.text)}
    </section>`;
  }

  #findings(report: Report, hearing: Hearing, chosen: Chosen | undefined, words: SettingsText, say: Format): TemplateResult {
    const queues = report.hearings.length > 1 ? this.#queues(report, words, say) : html`<p class="note">${words.queues}: <strong>${hearing.queue}</strong></p>`;
    const count = hearing.findings.length;
    const title = html`<h2>${count === 0 ? words.none : words.ways(say.count(count), count === 1)}</h2>`;
    if (!chosen) return html`${queues} ${title}`;
    const doing = {
      choose: (one: Finding) => this.#choose(one),
      turn: (turn: Turn, value: number) => this.#turn(chosen.finding, turn, value),
      copy: (fix: Mend) => this.#copy(newLines(fix)),
    };
    return html`${queues} ${title} ${findingPanel(chosen, doing, words, say)}`;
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

  #taking(hearing: Hearing, words: SettingsText): TemplateResult {
    const { way } = this;
    const many = manyOf(hearing);
    return html`<section class="card take" aria-label=${words.take}>
      <h2>${words.take}</h2>
      <div class="buttons">
        <button @click=${() => this.#export('markdown')}>${words.copyTable}</button>
        <button @click=${() => this.#export('sarif')}>${words.sarif}</button>
      </div>
      <label class="check"><input type="checkbox" .checked=${this.redact} @change=${() => (this.redact = !this.redact)} /> ${words.redact}</label>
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
