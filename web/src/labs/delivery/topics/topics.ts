// The delivery page's topics: their menu, and the messaging patterns that replace the crash lab when one is selected.
import { html, type TemplateResult } from 'lit';
import { form } from '../../../core/form.ts';
import { loadLabFiles } from '../../../core/lab-files.ts';
import { hasLab } from '../../../core/manifest.ts';
import { type PatternName, patternNames } from '../../../core/types/patterns.ts';
import { type Fault, tell } from '../../../ui/lab.ts';
import type { LabAction } from '../../../ui/shell/control-bar.ts';
import type { LabShell } from '../../../ui/shell/lab-shell.ts';
import type { MenuEntry } from '../../../ui/shell/picker.ts';
import { loadPatternsElement, type PatternsTexts, patternOf, startOf } from '../../patterns/index.ts';
import { type TopicsText, texts } from './words.en.ts';

export type Topic = keyof TopicsText['names'];

/** The patterns ship with their exercises, which the single files do not contain. */
const LAB = 'pattern-exercises';

async function loadPatterns(): Promise<PatternsTexts> {
  await loadLabFiles(LAB);
  return loadPatternsElement();
}

export class Topics {
  /** Undefined while the crash lab is shown. */
  pattern: PatternName | undefined;

  readonly #host: LabShell;
  readonly #showDelivery: () => void;
  #start = { link: '' };
  /** Undefined until the patterns have loaded. */
  #texts: PatternsTexts | undefined;
  #isFocusDue = false;
  /** The latest download of the patterns. */
  #loading: Promise<void> | undefined;

  constructor(host: LabShell, showDelivery: () => void) {
    this.#host = host;
    this.#showDelivery = showDelivery;
  }

  title(topic: Topic): string {
    return texts[this.#host.language].names[topic];
  }

  get entries(): MenuEntry[] {
    const topics: Topic[] = ['crash', 'two-workers', ...(hasLab(LAB) ? patternNames : []), 'agent'];
    return topics.map((id) => ({ id, title: this.title(id) }));
  }

  /** The heading of the pattern on screen. */
  get heading(): { title: string; setup: string } | undefined {
    const { pattern } = this;
    const { language } = this.#host;
    return pattern && { title: this.title(pattern), setup: '', ...this.#texts?.[language].patterns[pattern] };
  }

  /** The site loads the patterns before the lab is ready. An embedded lab loads their file only when one is opened. */
  async preload(): Promise<void> {
    if (!form) this.#texts = await loadPatterns();
  }

  /** Shows the pattern of a link or a menu entry, or else returns to the crash lab. Returns whether it was a pattern. */
  open(link: string): boolean {
    this.#start = { link: patternNames.some((name) => name === link) ? startOf(link) : link };
    // In the embed build, the failed load tells the author which build has the pattern.
    this.pattern = hasLab(LAB) || form?.needsFullBuild ? patternOf(this.#start.link) : undefined;
    if (this.pattern && !this.#texts) this.#loading = this.#load();
    this.#host.requestUpdate();
    return this.pattern !== undefined;
  }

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
      this.#texts = await loadPatterns();
      this.#host.requestUpdate();
    } catch (error) {
      tell.failed(this.#host, error, retry);
      this.pattern = undefined;
      this.#showDelivery();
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
    this.pattern = patternOf(event.detail.link) ?? this.pattern;
    this.#host.setLink(event.detail.link);
    this.#host.requestUpdate();
  };

  render(onward: LabAction): TemplateResult {
    const host = this.#host;
    if (!this.#texts) return html`<p class="card" role="status" aria-busy="true">${host.text.chrome.loading}</p>`;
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
