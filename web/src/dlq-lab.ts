// The element <dlq-lab lab lang theme level solved predict bare compact subject start addressed story>: sets language and theme, loads a lab, and shows errors.
import { html, LitElement, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { live } from 'lit/directives/live.js';
import { chromeStyles } from './chrome.ts';
import { type Fault, type LabElement, tell } from './lab.ts';
import { type Addresses, type LabName, labs, names, pathOf } from './labs.ts';
import { line } from './path/line.ts';
import type { Place } from './path/stops.ts';
import { isOver, keepStanding, standingGates } from './story/progress.ts';
import type { Text } from './text/en.ts';
import { type Language, languageFor, languages, texts } from './text/language.ts';
import { tokens } from './tokens.ts';

export type Theme = 'auto' | 'light' | 'dark';

const themes: Theme[] = ['auto', 'light', 'dark'];

/** The modules of the labs, each loaded when its lab is asked for. */
const modules = import.meta.glob('./labs/*/*-lab.ts');

/** The element in whose shadow tree this one stands, if it stands in one. */
const hostOf = (element: Element): Element | null => {
  const root = element.getRootNode();
  return root instanceof ShadowRoot ? root.host : null;
};

/** The language that is said nearest around an element, beyond shadow trees too. */
function languageAround(element: Element): string | null {
  for (let at = element.parentElement ?? hostOf(element); at; at = hostOf(at)) {
    const speaking = at.closest('[lang]');
    if (speaking) return speaking.getAttribute('lang');
  }
  return null;
}

/** The element of the story. */
const STORY = 'dlq-lab-story';

/** A link to the story: from its first letter, or from another one. */
const TOLD = /^story(\d?)$/;

/** A letter in the dead-letter queue, of which nothing is known yet. */
const AFTER_STORY = '1.lifecycle.c';

@customElement('dlq-lab')
export class DlqLab extends LitElement {
  static override styles = [tokens, chromeStyles];

  /** Which lab. */
  @property() lab: string = names[0] ?? '';
  /** `th` or `en`; else the page's language, else the browser's. */
  @property() override lang = '';
  @property({ reflect: true }) theme: Theme = 'auto';
  /** Without the line of title, language and theme: one lab of several on a page. */
  @property({ type: Boolean }) bare = false;
  /** Only what the lab turns about, for a lab in the middle of a text. */
  @property({ type: Boolean }) compact = false;
  /** Which level, in the lab of levels. */
  @property() level = '';
  /** Completion codes that the page has kept, one a line: these levels are solved. */
  @property() solved = '';
  /** Whether the lab asks first where a move leads. */
  @property({ type: Boolean }) predict = false;
  /** `agent`: the lifecycle lab speaks of an agent's tool call. */
  @property() subject = '';
  /** A link to begin at, without the `#`; given again, it is opened again. */
  @property({ hasChanged: () => true }) start = '';

  /** Whether the address of the page names this lab's moment. */
  @property({ type: Boolean }) addressed = false;

  /** Begins with the story of the first dead letters, unless it was seen here or `start` names a moment. */
  @property({ type: Boolean }) story = false;

  /** Where the lesson and the other labs are; only the lab's own pages know. */
  @property({ attribute: false }) addresses: Addresses | undefined;

  /** The learner's ID under a course platform, which then stores the progress. The SCORM page sets it before the lab loads. */
  @property({ attribute: false }) learner: string | undefined;

  /** The lab within; a lab that crashed is replaced by a fresh one. */
  @state() private within: LabElement | undefined;

  /** What went wrong, and the fault's own words for a report. */
  @state() private trouble: { kind: 'failed' | 'crashed'; fault: string; link: string } | undefined;

  /** What the path holds, as soon as it has come. */
  @state() private path: typeof import('./path/path.ts') | undefined;

  /** Whether a press within leads to the next lab, and the focus with it. */
  #isLed = false;

  /** Hears when the language around this is another. */
  readonly #around = new MutationObserver(() => this.requestUpdate());

  get language(): Language {
    return languageFor([this.lang, languageAround(this), ...navigator.languages]);
  }

  override connectedCallback(): void {
    super.connectedCallback();
    for (let at: Element | null = this; at; at = hostOf(at)) {
      this.#around.observe(at.getRootNode(), { attributes: true, attributeFilter: ['lang'], subtree: true });
    }
    // It may have been moved to where another language is spoken.
    this.requestUpdate();
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#around.disconnect();
  }

  /** Complete when the lab within is. */
  protected override async getUpdateComplete(): Promise<boolean> {
    const complete = await super.getUpdateComplete();
    await this.within?.updateComplete;
    return complete;
  }

  /** The focus goes to what can be done in the lab. */
  override focus(): void {
    this.within?.focus();
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    const letter = this.story && changed.has('start') && TOLD.exec(this.start);
    if (letter) {
      keepStanding(Number(letter[1] || 1) - 1);
      this.#isLed = this.within !== undefined;
      // A reload goes on from where the story is then.
      this.start = '';
      tell.link(this, '');
    }
    // Whoever opens a link during the story goes there.
    if (letter || changed.has('lab') || (this.within?.localName === STORY && this.start)) void this.#load();
    if (!this.within) return;
    const { language, compact } = this;
    Object.assign(this.within, { text: texts[language], language, compact, way: this.#way });
    if (changed.has('subject')) this.within.subject = this.subject;
    // The learner may have chosen otherwise since: only what the page has just said is given again.
    if (changed.has('start')) this.within.start = { link: this.start };
    if (changed.has('level')) this.within.level = this.level;
    if (changed.has('solved')) this.within.solved = this.solved;
    if (changed.has('predict')) this.within.predicting = this.predict;
  }

  get #known(): LabName | undefined {
    return names.find((name) => name === this.lab);
  }

  async #load(): Promise<void> {
    this.within = undefined;
    const name = this.#known;
    if (!name) return;
    const tellsStory = this.story && name === 'lifecycle' && !this.start && !isOver();
    const { tag, module } = labs[name];
    try {
      await (tellsStory ? import('./story/story-element.ts') : modules[module]?.());
    } catch (error) {
      this.#tell('failed', { error, link: '' });
      return;
    }
    // Another lab may have been asked for meanwhile.
    if (this.lab !== name) return;
    this.#place(tellsStory ? STORY : tag, this.start);
  }

  /** A fresh lab; `kept` is what one that crashed has left. */
  #place(tag: string, link: string, kept?: unknown): void {
    const { language, level, solved, learner, predict, compact, subject } = this;
    const given: Partial<LabElement> = { text: texts[language], language, level, solved, learner, compact, subject, way: this.#way, predicting: predict, start: { link }, kept, isCalm: this.#isLed };
    const lab = Object.assign(document.createElement(tag) as LabElement, given);
    lab.addEventListener('dlq-lab-step', () => {
      this.trouble = undefined;
    });
    let isStanding = false;
    lab.addEventListener('dlq-lab-ready', () => {
      isStanding = true;
      if (this.#isLed) this.focus();
      this.#isLed = false;
      void this.#openPath();
    });
    lab.addEventListener('dlq-lab-failed', (event) => this.#tell('failed', (event as CustomEvent<Fault>).detail));
    lab.addEventListener('dlq-lab-crashed', (event) => {
      const fault = (event as CustomEvent<Fault>).detail;
      // One that crashed before it stood would be followed by the same, for ever.
      if (isStanding) this.#tell('crashed', fault);
      else this.#tell('failed', { error: fault.error, link: fault.link });
    });
    lab.addEventListener('dlq-lab-free', () => {
      this.#isLed = true;
      this.start = AFTER_STORY;
    });
    this.within = lab;
  }

  #tell(kind: 'failed' | 'crashed', fault: Fault): void {
    const { error, link } = fault;
    this.trouble = { kind, fault: String(error), link };
    if ('kept' in fault && this.within) {
      // The fresh lab must not be led to the same fault.
      this.#place(this.within.localName, '', fault.kept);
    }
    this.dispatchEvent(new CustomEvent('dlq-lab-error', { detail: { code: kind, link }, bubbles: true, composed: true }));
  }

  protected override render(): TemplateResult {
    const { language } = this;
    const text = texts[language];
    const { chrome } = text;
    return html`<div lang=${language}>
      <header ?hidden=${this.bare}>
        <h1>DLQ Lab</h1>
        ${this.#way ? this.#stops(this.#way, text) : nothing}
        <div class="choices">
          <select aria-label=${chrome.languages} @change=${this.#chooseLanguage}>
            ${languages.map(
              (it) => html`<option value=${it} lang=${it} .selected=${live(it === language)}>${texts[it].language}</option>`,
            )}
          </select>
          <span class="theme">
            <select aria-label=${chrome.theme} @change=${this.#chooseTheme}>
              ${themes.map((it) => html`<option value=${it} .selected=${live(it === this.theme)}>${chrome.themes[it]}</option>`)}
            </select>
          </span>
        </div>
      </header>
      ${this.trouble
        ? html`<div class="trouble" role="alert">
            <p>${this.trouble.kind === 'failed' ? chrome.failed : chrome.crashed}</p>
            ${this.trouble.kind === 'failed' ? html`<p>${chrome.failedNext}</p>` : ''}
            <p><code>${this.trouble.fault}</code> <code>${this.trouble.link}</code></p>
          </div>`
        : ''}
      ${this.#body(text)}
      ${this.story && this.within && this.within.localName !== STORY ? html`<button class="again" @click=${this.#tellAgain}>${chrome.story}</button>` : nothing}
      ${this.#onward()}
    </div>`;
  }

  #body(text: Text): TemplateResult | LabElement | typeof nothing {
    if (this.within) return this.within;
    if (!this.#known) return html`<p class="trouble" role="alert">${text.chrome.unknownLab(this.lab)}</p>`;
    return this.trouble ? nothing : html`<p role="status" aria-busy="true">${text.chrome.loading}</p>`;
  }

  /** Where the lesson and the other labs are, with what was chosen here. */
  get #way(): ((page: LabName | 'lesson') => string) | undefined {
    const { addresses, language } = this;
    const chosen = new URLSearchParams();
    if (this.lang) chosen.set('lang', this.lang);
    if (this.theme !== 'auto') chosen.set('theme', this.theme);
    return addresses && ((page) => addresses(page, language, chosen));
  }

  /** Where this is on the path. The story has its own stops. */
  get #here(): Place {
    if (this.within?.localName === STORY) return standingGates() > 2 ? 'lifecycle#story4' : 'lifecycle#story';
    return this.lab as LabName;
  }

  /** The line of stops, which opens the path. */
  #stops(way: (page: LabName | 'lesson') => string, text: Text): TemplateResult {
    const { path, language } = this;
    const here = this.#here;
    return html`<nav aria-label=${text.chrome.path}>
      <details aria-busy=${path || this.bare ? 'false' : 'true'} @toggle=${this.#openPath}>
        <summary class="path">${line(pathOf(), here, text)}</summary>
        ${path?.panel(path.pathFrom(here, language, way))}
      </details>
    </nav>`;
  }

  /** What ends a page. */
  #onward(): TemplateResult | typeof nothing {
    const { path, language } = this;
    const way = this.#way;
    if (!path || !way || this.bare || this.within?.localName === STORY) return nothing;
    return path.onward(path.pathFrom(this.lab as LabName, language, way));
  }

  /** It follows the lab, unasked, and has its own styles. */
  readonly #openPath = async (): Promise<void> => {
    if (this.path || !this.addresses || this.bare) return;
    const path = await import('./path/path.ts');
    const { adoptedStyleSheets } = this.renderRoot as ShadowRoot;
    if (path.styles && !adoptedStyleSheets.includes(path.styles)) adoptedStyleSheets.push(path.styles);
    this.path = path;
  };

  readonly #tellAgain = (): void => {
    this.start = 'story';
    scrollTo(0, 0);
  };

  #chooseLanguage(event: Event): void {
    this.lang = (event.target as HTMLSelectElement).value;
    this.dispatchEvent(new CustomEvent('dlq-lab-language', { detail: this.language, bubbles: true, composed: true }));
  }

  #chooseTheme(event: Event): void {
    this.theme = (event.target as HTMLSelectElement).value as Theme;
    this.dispatchEvent(new CustomEvent('dlq-lab-theme', { detail: this.theme, bubbles: true, composed: true }));
  }
}
