// The base of labs that are played step by step: a session with its link, its timeline, and a matrix of every run.
//
// The class in the core has the same base, `crates/bindings/src/stepped.rs`. What a lab shows is its own.
import type { CSSResult, PropertyValues, TemplateResult } from 'lit';
import { property, state } from 'lit/decorators.js';
import { CoreClient } from './core-client.ts';
import { isRefused, type Refused } from '../core/refused.ts';
import type { SteppedEngine, SteppedScreen } from '../core/stepped.ts';
import { tell } from './lab.ts';
import type { Announcement } from './answer.ts';
import { type Moment, timeline } from './timeline.ts';
import type { Controls } from './shell/control-bar.ts';
import { dock } from './shell/dock.ts';
import { LabShell } from './shell/lab-shell.ts';
import { readView, type View, type ViewFields, ViewLink } from './shell/link-view.ts';
import { describeOmissions, isRefusal, type Omissions } from './omitted/omitted.ts';

/** What an action came to, as such a lab says it. */
type AnswerOf<Screen extends SteppedScreen> = NonNullable<Screen['answer']>;

export abstract class SteppedElement<Engine extends SteppedEngine<Screen>, Screen extends SteppedScreen> extends LabShell {
  /** In a level: the variants that may be chosen. What would give its answer away is then left out. */
  @property({ attribute: false }) allowed: readonly string[] | undefined;
  /** Where the core comes from; a page around the lab may have its own. */
  abstract load: () => Promise<Engine>;

  /** All that the core says of the present moment. */
  @state() protected screen: Screen | undefined;
  /** Counts what was told, so that equal words are read out again. */
  @state() private said = 0;

  protected readonly core = new CoreClient<Engine>((error) => {
    const link = this.#link;
    this.screen = undefined;
    tell.crashed(this, { error, link, kept: undefined });
  });
  /** Whether what happens is told to those around. */
  #isBegun = false;
  readonly #viewLink = new ViewLink(this, () => (this.allowed ? {} : this.linkView()));

  /** What the suffix of this lab's links can say. */
  protected abstract readonly viewFields: ViewFields;

  /** How the page differs from what the core's link alone would open. */
  protected abstract linkView(): View;

  /** Applies the suffix of a link that was just opened. */
  protected abstract restoreView(view: View): void;

  /** Tries every run, when the first picture stands; a level does without. */
  protected abstract fill(): void | Promise<void>;

  /** The lab at this step, with its `dock` and `history`. */
  protected abstract within(screen: Screen): TemplateResult;

  /** What happened last, in words. */
  protected abstract told(last: AnswerOf<Screen> | 'start' | 'arrived', screen: Screen): Announcement;

  /** A moment of the line: what led there, and what that came to. */
  protected abstract moment(action: string, answer: AnswerOf<Screen>): Pick<Moment, 'step' | 'code' | 'tone'>;

  /** Whether the picture scrolls to the latest step. An exercise opens on its task instead. */
  protected get followsSteps(): boolean {
    return !this.allowed || !this.isUntouched;
  }

  get #link(): string {
    return this.screen?.link ?? '';
  }

  /** What happened last: an action was answered, or somebody went to this moment. */
  get #last(): AnswerOf<Screen> | 'start' | 'arrived' {
    const { answer, moments = [] } = this.screen ?? {};
    return answer ?? (moments.length > 1 ? 'arrived' : 'start');
  }

  protected async boot(): Promise<void> {
    this.core.engine = await this.load();
    this.show((engine) => engine.screen());
    this.#isBegun = true;
    this.#openStart();
  }

  protected override async bootRest(): Promise<void> {
    if (!this.compact) await this.fill();
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('start')) this.#openStart();
  }

  #openStart(): void {
    const { screen, start } = this;
    if (!screen || !start.link) return;
    const menu = this.menu();
    if (menu?.entries.some(({ id }) => id === start.link)) return menu.open(start.link);
    const read = readView(start.link, this.viewFields);
    if (isRefused(read)) return this.rejectLink(start.link, read);
    this.open(read.link);
    if (this.screen !== screen && !this.allowed) this.restoreView(read.view);
  }

  protected omissions(): Omissions {
    return { refused: isRefusal(this.screen?.answer) };
  }

  protected override omitted(): string {
    return describeOmissions(this.omissions(), this.language);
  }

  /** Does what a person wants done, shows the moment after it, and tells those around. What cannot be done changes nothing. */
  protected show(by: (engine: Engine) => Screen | null): Refused | undefined {
    const screen = this.core.ask(by);
    if (isRefused(screen)) return screen;
    if (!screen) return undefined;
    this.screen = screen;
    this.said += 1;
    this.#viewLink.set(screen.link);
    if (this.#isBegun) tell.step(this, { answer: this.#last, link: this.#link });
    return undefined;
  }

  /** Opens a link; one that says nothing is told, and the lab stays where it is. */
  protected open(link: string): void {
    const refused = this.show((engine) => engine.open(link));
    if (refused) this.rejectLink(link, refused);
  }

  /** Opens a run of the matrix, and goes to it. */
  readonly play = (link: string): void => {
    this.open(link);
    this.face();
  };

  /** Brings the present moment into sight. */
  protected face(): void {
    this.focus();
    // After the update, because the browser would keep Experiment in place while the picture above it changes.
    void this.updateComplete.then(() => this.scrollIntoView());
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

  /** The result area and the control bar. Undo and Share are the same in every such lab; `controls` has the rest. */
  protected dock(screen: Screen, controls: Controls, styles?: CSSResult): unknown {
    const undo = { run: this.#travel.back, isEnabled: screen.moments.some(({ place }) => place === 'behind') };
    const share = this.allowed ? undefined : { run: this.share };
    return dock(this.told(this.#last, screen), this.said, { undo, share, ...controls }, this.text, { styles });
  }

  protected history(screen: Screen): TemplateResult {
    const { text } = this;
    const moments = screen.moments.map(({ number, from, place, action, answer }) => ({
      number,
      from,
      place,
      ...(action === null || answer === null ? { step: text.timeline.start, code: '', tone: '' } : this.moment(action, answer as AnswerOf<Screen>)),
    }));
    return timeline(moments, this.#travel, text);
  }

  protected content(): TemplateResult | undefined {
    return this.screen && this.within(this.screen);
  }
}
