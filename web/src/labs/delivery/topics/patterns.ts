// The view of the delivery lab that shows a messaging pattern. The patterns are a lab of their own, which loads when it is needed.
import { html, type TemplateResult } from 'lit';
import { form } from '../../../core/form.ts';
import { loadLabFiles } from '../../../core/lab-files.ts';
import { hasLab } from '../../../core/manifest.ts';
import { type PatternName, patternNames } from '../../../core/types/patterns.ts';
import { type Fault, tell } from '../../../ui/lab.ts';
import { compactSetup } from '../../../ui/shell/heading.ts';
import type { LabShell } from '../../../ui/shell/lab-shell.ts';
import type { MenuEntry } from '../../../ui/shell/picker.ts';
import type { LabView, StopLab } from '../../../ui/stop/stop-lab.ts';
import { loadPatternsElement, type PatternsTexts, patternOf, startOf } from '../../patterns/index.ts';
import { texts } from './words.en.ts';

/** The patterns ship with their exercises, which the single files do not contain. */
const LAB = 'pattern-exercises';

async function loadPatterns(host: Element): Promise<PatternsTexts> {
  await loadLabFiles(LAB, host);
  return loadPatternsElement();
}

export class Patterns implements LabView {
  entry: PatternName = 'outbox';

  readonly #host: StopLab;
  #start = { link: '' };
  /** Undefined until the patterns have loaded. */
  #texts: PatternsTexts | undefined;
  #isFocusDue = false;
  /** The latest download of the patterns. */
  #loading: Promise<void> | undefined;

  constructor(host: StopLab) {
    this.#host = host;
  }

  get entries(): MenuEntry[] {
    return (hasLab(LAB) ? patternNames : []).map((id) => ({ id, title: texts[this.#host.language].names[id] }));
  }

  /** The site loads the patterns before the lab is ready. An embedded lab loads their file only when one is opened. */
  async preload(): Promise<void> {
    if (!form) this.#texts = await loadPatterns(this.#host);
  }

  /** Shows the pattern of a link or a menu entry. Returns whether it was one. */
  open(address: string): boolean {
    const link = patternNames.some((name) => name === address) ? startOf(address) : address;
    // In the embed build, the failed load tells the author which build has the pattern.
    const pattern = hasLab(LAB) || form?.needsFullBuild ? patternOf(link) : undefined;
    if (!pattern) return false;
    this.#start = { link };
    this.entry = pattern;
    if (!this.#texts) this.#loading = this.#load();
    this.#host.show(this);
    this.#host.requestUpdate();
    return true;
  }

  close(): void {}

  /** Resolves once a pattern that is being opened is on screen, or has failed. */
  async settled(): Promise<void> {
    await this.#loading;
    await this.#host.updateComplete;
    await this.#element?.loaded;
  }

  get #element(): LabShell | null {
    return this.#host.renderRoot.querySelector<LabShell>('dlq-lab-patterns');
  }

  async #load(): Promise<void> {
    const { link } = this.#start;
    const retry = (): void => {
      this.#isFocusDue = true;
      this.open(link);
    };
    try {
      this.#texts = await loadPatterns(this.#host);
      this.#host.requestUpdate();
    } catch (error) {
      tell.failed(this.#host, error, retry);
      this.#host.open('crash');
    }
  }

  /** Focuses the pattern's forward button, as soon as it exists. */
  focus(): void {
    const element = this.#element;
    this.#isFocusDue = !element?.hasLoaded;
    element?.focus({ preventScroll: true });
  }

  readonly #onReady = (event: Event): void => {
    event.stopPropagation();
    if (this.#isFocusDue) this.focus();
  };

  readonly #onLink = (event: CustomEvent<{ link: string }>): void => {
    event.stopPropagation();
    this.entry = patternOf(event.detail.link) ?? this.entry;
    this.#host.setLink(event.detail.link);
    this.#host.requestUpdate();
  };

  render(): TemplateResult {
    const [host, { entry }] = [this.#host, this];
    const { title = texts[host.language].names[entry], setup = '' } = this.#texts?.[host.language].patterns[entry] ?? {};
    return html`${host.compact ? compactSetup(setup) : host.heading(title, setup)} ${this.#lab()}`;
  }

  #lab(): TemplateResult {
    const host = this.#host;
    if (!this.#texts) return html`<p class="card" role="status" aria-busy="true">${host.text.chrome.loading}</p>`;
    const onward = host.onward(() => this.open(this.entry));
    // The next topic may replace the element that has the focus.
    const run = () => {
      onward.run();
      void host.updateComplete.then(() => host.focus({ preventScroll: true }));
    };
    return html`<dlq-lab-patterns
      .text=${host.text}
      .language=${host.language}
      .start=${this.#start}
      .compact=${host.compact}
      .way=${host.way}
      .nextTopic=${{ ...onward, run }}
      @dlq-lab-link=${this.#onLink}
      @dlq-lab-ready=${this.#onReady}
      @dlq-lab-failed=${({ detail }: CustomEvent<Fault>) => tell.failed(host, detail.error)}
      @dlq-lab-crashed=${({ detail }: CustomEvent<Fault>) => tell.crashed(host, detail)}
    ></dlq-lab-patterns>`;
  }
}
