// The element <dlq-lab lab lang theme level exercise solved predict bare compact subject python code-language start addressed story self-study>: sets language and theme, loads a lab, and shows errors.
import elements from 'virtual:elements';
import { html, LitElement, nothing, type PropertyValues, render, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { chromeStyles } from './chrome.ts';
import { failureToLoad, type Trouble, troubleNotice } from './trouble.ts';
import { form } from '../../core/form.ts';
import { isExerciseLink } from '../../core/links.ts';
import { track } from '../../core/pending-work.ts';
import { loadLabFiles, MissingLabFile } from '../../core/lab-files.ts';
import { type Fault, type LabElement, type NextPage, tell } from '../../ui/lab.ts';
import { namesIn } from '../../site/lab-names.ts';
import { type Addresses, manifests, names } from '../../site/registry.ts';
import { choices, type Theme } from '../../ui/shell/choices.ts';
import { ignoreDoublePresses } from '../../ui/shell/double-press.ts';
import { scrollToOpenedFold } from '../../ui/shell/fold-scroll.ts';
import { type EmbeddableLab, embeddable, type PageName } from '../../site/structure.ts';
import type { StopLayout } from '../../ui/shell/stop-layout.ts';
import type { Text } from '../../ui/text/en.ts';
import { type Language, languageFor, texts } from '../../ui/text/language.ts';
import { tokens } from '../../ui/tokens.ts';

export type { Theme };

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

/** The 3D view is the default of `dlq-lab-walls.js` only where the page does not load `dlq-lab.js` too. */
const defaultLab = (): string => (names[0] === 'walls' && !document.querySelector('script[src*="dlq-lab.js"]') ? 'walls' : 'lifecycle');

/** An exercise's current content. Frameworks pass a new, equal object on each render, which must not restart the learner's attempt. */
function snapshot(exercise: unknown): unknown {
  try {
    return exercise ? JSON.stringify(exercise) : '';
  } catch {
    // It has a cycle, which the lab reports.
    return exercise;
  }
}

@customElement('dlq-lab')
export class DlqLab extends LitElement {
  static override styles = [tokens, chromeStyles];

  /** Which lab. */
  @property() lab: string = defaultLab();
  /** `th` or `en`; else the page's language, else the browser's. */
  @property() override lang = '';
  @property({ reflect: true, useDefault: true }) theme: Theme = 'auto';
  /** Without the line of title, language and theme: one lab of several on a page. */
  @property({ type: Boolean }) bare = false;
  /** Only what the lab turns about, for a lab in the middle of a text. */
  @property({ type: Boolean }) compact = false;
  /** Which level, in the lab of levels. */
  @property() level = '';
  /** An author's exercise, as an object or as JSON. While it is set, it is shown in place of `lab`. */
  @property({ hasChanged: () => true }) exercise: string | object | null | undefined;
  /** Completion codes that the page has kept, one a line: these levels are solved. */
  @property() solved = '';
  /** Whether the lab asks first where a move leads. */
  @property({ type: Boolean }) predict = false;
  /** `agent`: the lifecycle lab speaks of an agent's tool call. */
  @property() subject = '';
  /** The folder with a copy of the Python runtime, for the code lab. `auto` is `python/` beside the script. */
  @property() python = '';
  /** `python`: the code lab opens in Python, unless the learner has chosen a language. */
  @property({ attribute: 'code-language' }) codeLanguage = '';
  /** A link to begin at, without the `#`; given again, it is opened again. */
  @property({ hasChanged: () => true }) start = '';

  /** Whether the address of the page names this lab's moment. */
  @property({ type: Boolean }) addressed = false;

  /** Resumes the main lab's cases, unless they were finished or left in this browser or `start` names a state. */
  @property({ type: Boolean }) story = false;

  /** For readers outside a class: nothing mentions a hand-in, a completion code, a grade or a teacher. */
  @property({ type: Boolean, attribute: 'self-study' }) selfStudy = false;

  /** Where the lesson and the other labs are; only the site's pages know, and they have their own header. */
  @property({ attribute: false }) addresses: Addresses | undefined;

  @property({ attribute: false }) nextPage: NextPage | undefined;

  /** The page around the lab has the forward button. */
  @property({ attribute: false }) isNested = false;

  /** The element is fitted to a slide's height. */
  @property({ attribute: false }) isOnSlide = false;

  /** The element is all of a SCORM package's page. */
  @property({ attribute: false }) isPackaged = false;

  /** The learner's ID under a course platform, which then stores the progress. The SCORM page sets it before the lab loads. */
  @property({ attribute: false }) learner: string | undefined;

  /** The lab within; a lab that crashed is replaced by a fresh one. */
  @state() private within: LabElement | undefined;

  @state() private trouble: Trouble | undefined;

  /** Loads what the page shows around the lab. It runs after the first screen, and the ready event waits for it. */
  beforeReady: (() => Promise<void>) | undefined;

  /** Called when `entry` changes, so that the site can find its stop of the course. */
  onEntry: (() => void) | undefined;

  /** The site's window, for the lab that fills it. A lab that loaded before the site set it is loaded again. */
  @state() layout: StopLayout | undefined;

  @state() private isComplete = false;

  #exerciseSnapshot: unknown = '';

  /** The `start` that contains an exercise. The lab reads it only when it loads. */
  #exerciseLink = '';

  /** Counts loads, so that only the latest one places its element. */
  #loads = 0;

  /** Hears when the language around this is another. */
  readonly #around = new MutationObserver(() => this.requestUpdate());

  get language(): Language {
    return languageFor([this.lang, languageAround(this), ...navigator.languages]);
  }

  /** The lab's current case, scenario, topic or exercise. */
  get entry(): string | undefined {
    return this.within?.entry;
  }

  override connectedCallback(): void {
    super.connectedCallback();
    ignoreDoublePresses(this);
    this.addEventListener('click', scrollToOpenedFold);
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

  /** The site's bar or panel was operated, so the following steps are the learner's. */
  noteInput(): void {
    this.within?.noteInput();
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    const previous = this.#exerciseSnapshot;
    if (changed.has('exercise')) this.#exerciseSnapshot = snapshot(this.exercise);
    const previousLink = this.#exerciseLink;
    this.#exerciseLink = this.lab === 'levels' && !this.exercise && isExerciseLink(this.start) ? this.start : '';
    const isNew = changed.has('lab') || previous !== this.#exerciseSnapshot || previousLink !== this.#exerciseLink;
    if (isNew || (changed.has('layout') && this.within)) void track(this.#load());
    if (!this.within) return;
    Object.assign(this.within, this.#settings, { nextPage: this.nextPage });
    if (changed.has('subject')) this.within.subject = this.subject;
    // The learner may have chosen otherwise since: only what the page has just said is given again.
    if (changed.has('start')) this.within.start = { link: this.start };
    if (changed.has('level')) this.within.level = this.level;
    if (changed.has('solved')) this.within.solved = this.solved;
    if (changed.has('predict')) this.within.predicting = this.predict;
  }

  /** What the lab gets when it is placed, and again at each update. */
  get #settings(): Partial<LabElement> {
    const { language, compact, python, codeLanguage, story, selfStudy } = this;
    const isInText = !this.addresses && !this.isOnSlide && !this.isPackaged;
    const labName = this.#known ? namesIn(language)[this.#known] : '';
    return { text: texts[language], language, labName, compact, python, codeLanguage, story, selfStudy, isInText, way: this.#way };
  }

  get #known(): EmbeddableLab | undefined {
    return this.exercise ? 'levels' : (form?.needsFullBuild ? embeddable : names).find((name) => name === this.lab);
  }

  async #load(): Promise<void> {
    const load = ++this.#loads;
    this.within = undefined;
    this.trouble = undefined;
    this.isComplete = false;
    const name = this.#known;
    if (!name) {
      // After this update, so that a listener can choose another lab.
      const { lab } = this;
      queueMicrotask(() => tell.refused(this, 'unknown_lab', lab));
      return;
    }
    try {
      await loadLabFiles(name, this);
      await elements[name]?.();
    } catch (error) {
      if (load === this.#loads) this.#tell('failed', { error, link: '' });
      return;
    }
    // Another lab may have been asked for meanwhile.
    if (load !== this.#loads) return;
    this.#place(`dlq-lab-${name}`, this.start);
  }

  /** A fresh lab; `kept` is what one that crashed has left. */
  #place(tag: string, link: string, kept?: unknown): void {
    const { level, solved, learner, predict, subject } = this;
    const given: Partial<LabElement> = { ...this.#settings, kind: this.#known && manifests[this.#known].kind, level, exercise: this.exercise || undefined, solved, learner, subject, predicting: predict, start: { link }, kept, isNested: this.isNested, layout: this.layout };
    const lab = Object.assign(document.createElement(tag) as LabElement, given);
    lab.addEventListener('dlq-lab-step', () => {
      // What the site's page lacks is still missing after a step.
      if (this.trouble?.kind !== 'site-file') this.trouble = undefined;
    });
    lab.addEventListener('dlq-lab-entry', () => this.onEntry?.());
    let isStanding = false;
    lab.addEventListener('dlq-lab-ready', (event) => {
      if (isStanding) return;
      isStanding = true;
      if (!this.beforeReady) return;
      event.stopPropagation();
      void track(this.#complete().then(() => tell.ready(lab)));
    });
    lab.addEventListener('dlq-lab-failed', (event) => this.#tell('failed', (event as CustomEvent<Fault>).detail));
    lab.addEventListener('dlq-lab-crashed', (event) => {
      const fault = (event as CustomEvent<Fault>).detail;
      // One that crashed before it stood would be followed by the same, for ever.
      if (isStanding) this.#tell('crashed', fault);
      else this.#tell('failed', { error: fault.error, link: fault.link });
    });
    this.within = lab;
  }

  /** Loads the course's navigation. The lab stays usable if that fails. */
  async #complete(): Promise<void> {
    try {
      await this.beforeReady?.();
    } catch (error) {
      this.trouble ??= failureToLoad({ error, link: '' });
    }
    this.isComplete = true;
  }

  #tell(kind: 'failed' | 'crashed', fault: Fault): void {
    const { error, link } = fault;
    const isMissing = error instanceof MissingLabFile;
    this.trouble = kind === 'failed' ? failureToLoad(fault, () => this.#retry(fault)) : { kind, fault: String(error), link };
    if (kind === 'failed') void this.#complete();
    if ('kept' in fault && this.within) {
      // The fresh lab must not be led to the same fault.
      this.#place(this.within.localName, '', fault.kept);
    }
    const detail = { code: kind, link, ...(isMissing && { file: error.message }) };
    this.dispatchEvent(new CustomEvent('dlq-lab-error', { detail, bubbles: true, composed: true }));
  }

  /** Downloads a missing file again. The pressed button goes away, so the focus moves to what replaces it. */
  #retry({ retry }: Fault): void {
    const listeners = new AbortController();
    const moveFocus = async (): Promise<void> => {
      listeners.abort();
      await this.updateComplete;
      const hasReaderMovedOn = document.activeElement !== document.body;
      if (!hasReaderMovedOn) (this.renderRoot.querySelector<HTMLElement>('.trouble button') ?? this.within)?.focus({ preventScroll: true });
    };
    for (const type of ['dlq-lab-ready', 'dlq-lab-error']) this.addEventListener(type, moveFocus, { signal: listeners.signal });
    this.trouble = undefined;
    if (retry) retry();
    else void track(this.#load());
  }

  /** Undefined where the page has its own header, or wants none. */
  get #choices(): TemplateResult | undefined {
    return this.bare || this.addresses ? undefined : choices(this.language, this.theme, this.#chooseLanguage, this.#chooseTheme);
  }

  /** The main lab has a bar of its own, whose menu shows the choices in place of the header. */
  protected override updated(): void {
    if (this.within && this.#known === 'lifecycle') render(html`<div slot="choices">${this.#choices}</div>`, this.within);
  }

  protected override render(): TemplateResult {
    const { language } = this;
    const text = texts[language];
    // A browser's translator replaces text nodes, which Lit then updates in vain.
    return html`<div lang=${language} translate="no" aria-busy=${Boolean(this.beforeReady) && !this.isComplete}>
      ${this.#choices ? html`<header><h1>DLQ Lab</h1>${this.#choices}</header>` : nothing}
      ${this.trouble ? troubleNotice(this.trouble, language) : nothing}
      ${this.#body(text)}
    </div>`;
  }

  #body(text: Text): TemplateResult | LabElement | typeof nothing {
    if (this.within) return this.within;
    if (!this.#known) return html`<p class="trouble" role="alert">${text.chrome.unknownLab(this.lab)}</p>`;
    return this.trouble ? nothing : html`<p role="status" aria-busy="true">${text.chrome.loading}</p>`;
  }

  /** Where the lesson and the other labs are, with what was chosen here. */
  get #way(): ((page: string) => string) | undefined {
    const { addresses, language } = this;
    const chosen = new URLSearchParams();
    if (this.lang) chosen.set('lang', this.lang);
    if (this.theme !== 'auto') chosen.set('theme', this.theme);
    return addresses && ((page) => addresses(page as PageName, language, chosen));
  }

  readonly #chooseLanguage = (language: Language): void => {
    this.lang = language;
    this.dispatchEvent(new CustomEvent('dlq-lab-language', { detail: this.language, bubbles: true, composed: true }));
  };

  readonly #chooseTheme = (theme: Theme): void => {
    this.theme = theme;
    this.dispatchEvent(new CustomEvent('dlq-lab-theme', { detail: this.theme, bubbles: true, composed: true }));
  };
}
