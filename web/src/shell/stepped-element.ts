// The base of labs that are played step by step: a session with its link, its timeline, and a matrix of every run.
//
// The class in the core has the same base, `crates/bindings/src/stepped.rs`. What a lab shows is its own.
import { html, LitElement, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { property, state } from 'lit/decorators.js';
import { CoreClient } from '../controllers/core-client.ts';
import { isRefused, type Refused } from '../engine/refused.ts';
import type { SteppedEngine, SteppedScreen } from '../engine/stepped.ts';
import { tell } from '../lab.ts';
import type { Text } from '../text/en.ts';
import type { Language } from '../text/language.ts';
import { answerLine, type Announcement } from '../parts/answer.ts';
import { type Moment, timeline } from '../parts/timeline.ts';

/** What an action came to, as such a lab says it. */
type AnswerOf<Screen extends SteppedScreen> = NonNullable<Screen['answer']>;

export abstract class SteppedElement<Engine extends SteppedEngine<Screen>, Screen extends SteppedScreen> extends LitElement {
  @property({ attribute: false }) text!: Text;
  @property({ attribute: false }) language!: Language;
  /** A link to begin at; a new object is opened again. */
  @property({ attribute: false }) start = { link: '' };
  @property({ attribute: false }) compact = false;
  /** In a level: the variants that may be chosen. What would give its answer away is then left out. */
  @property({ attribute: false }) allowed: readonly string[] | undefined;
  /** Where the core comes from; a page around the lab may have its own. */
  abstract load: () => Promise<Engine>;

  /** All that the core says of the present moment. */
  @state() protected screen: Screen | undefined;
  /** Counts what was told, so that equal words are read out again. */
  @state() private said = 0;
  @state() private badLink: Refused | undefined;
  @state() private failed = false;
  @state() private ready = false;

  protected readonly core = new CoreClient<Engine>((error) => {
    const link = this.#link;
    this.screen = undefined;
    tell.crashed(this, { error, link, kept: undefined });
  });
  /** Whether what happens is told to those around. */
  #isBegun = false;

  /** Tries every run, when the first picture stands; a level does without. */
  protected abstract fill(): void | Promise<void>;

  /** The present moment: what stands above what was told, what below it, and what after the line of moments. */
  protected abstract within(screen: Screen): { above: TemplateResult; below: TemplateResult; after?: unknown };

  /** Where the line of moments stands; a lab may fold it. */
  protected withLine(line: TemplateResult): TemplateResult {
    return line;
  }

  /** What happened last, in words. */
  protected abstract told(last: AnswerOf<Screen> | 'start' | 'arrived', screen: Screen): Announcement;

  /** A moment of the line: what led there, and what that came to. */
  protected abstract moment(action: string, answer: AnswerOf<Screen>): Pick<Moment, 'step' | 'code' | 'tone'>;

  get #link(): string {
    return this.screen?.link ?? '';
  }

  /** What happened last: an action was answered, or somebody went to this moment. */
  get #last(): AnswerOf<Screen> | 'start' | 'arrived' {
    const { answer, moments = [] } = this.screen ?? {};
    return answer ?? (moments.length > 1 ? 'arrived' : 'start');
  }

  override focus(): void {
    this.renderRoot.querySelector<HTMLElement>('.take')?.focus();
  }

  override connectedCallback(): void {
    super.connectedCallback();
    if (!this.core.engine && !this.failed) void this.#load();
  }

  async #load(): Promise<void> {
    try {
      this.core.engine = await this.load();
      this.show((engine) => engine.screen());
      this.#isBegun = true;
      if (this.start.link) this.open(this.start.link);
      await this.updateComplete;
      if (!this.compact) await this.fill();
      this.ready = true;
      await this.updateComplete;
      tell.ready(this);
    } catch (error) {
      this.failed = true;
      tell.failed(this, error);
    }
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('start') && this.start.link) this.open(this.start.link);
  }

  /** Does what a person wants done, shows the moment after it, and tells those around. What cannot be done changes nothing. */
  protected show(by: (engine: Engine) => Screen | null): Refused | undefined {
    const screen = this.core.ask(by);
    if (isRefused(screen)) return screen;
    if (!screen) return undefined;
    this.screen = screen;
    this.said += 1;
    this.badLink = undefined;
    tell.link(this, this.#link);
    if (this.#isBegun) tell.step(this, { answer: this.#last, link: this.#link });
    return undefined;
  }

  /** Opens a link; one that says nothing is told, and the lab stays where it is. */
  protected open(link: string): void {
    this.badLink = this.show((engine) => engine.open(link));
    if (this.badLink) tell.refused(this, this.badLink.code, link);
  }

  /** Opens a run of the matrix, and goes to it. */
  protected readonly play = (link: string): void => {
    this.open(link);
    this.face();
  };

  /** Brings the present moment into sight. */
  protected face(): void {
    this.scrollIntoView();
    this.focus();
  }

  /** Does one action, as a link writes it. */
  protected act(action: string): void {
    this.show((engine) => engine.act(action));
  }

  readonly #travel = {
    back: () => this.show((engine) => engine.back()),
    forward: () => this.show((engine) => engine.forward()),
    jump: (number: number) => this.show((engine) => engine.jump(number)),
    // Two branches of so few steps are compared by going to each.
    compare: (number: number) => this.show((engine) => engine.jump(number)),
  };

  protected override render(): TemplateResult {
    const { screen, text, badLink } = this;
    if (this.failed) return html``;
    if (!screen) return html`<p class="card" role="status" aria-busy="true">${text.chrome.loading}</p>`;
    const { above, below, after } = this.within(screen);
    const moments = screen.moments.map(({ number, from, place, action, answer }) => ({
      number,
      from,
      place,
      ...(action === null || answer === null ? { step: text.timeline.start, code: '', tone: '' } : this.moment(action, answer as AnswerOf<Screen>)),
    }));
    return html`<div class="lab" aria-busy=${this.ready ? 'false' : 'true'}>
      ${badLink ? html`<p class="problem" role="alert">${text.errors.of[badLink.code](badLink.detail)}</p>` : nothing}
      ${above} ${answerLine(this.told(this.#last, screen), this.said, text.answer.title)} ${below} ${this.withLine(timeline(moments, this.#travel, text))} ${after}
    </div>`;
  }
}
