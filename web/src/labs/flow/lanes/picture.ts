// The lanes picture: one frame of a run, as a board with envelopes over it. It has no clock of its own.
import { html, LitElement, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { castStyles } from '../../../ui/cast.ts';
import type { Language } from '../../../ui/text/language.ts';
import { board } from './board.ts';
import { envelope } from './envelope.ts';
import { type Frame, frameAt, type LanesRun, type Look, lanesRun } from './model.ts';
import { type Area, envelopesAt, type Geometry } from './motion.ts';
import { styles } from './styles.ts';
import { lanesTexts } from './words.en.ts';

@customElement('dlq-lab-lanes')
export class LanesElement extends LitElement {
  static override styles = [castStyles, styles];

  @property({ attribute: false }) snapshots: readonly Frame[] = [];
  @property({ attribute: false }) position = 0;
  @property({ attribute: false }) language: Language = 'th';
  @property({ attribute: false }) look: Look | undefined;
  /** Measured when the layout changes, so that a frame never forces one. */
  @state() private geometry: Geometry | undefined;

  #run: LanesRun | undefined;
  readonly #resizes = new ResizeObserver(() => {
    this.geometry = { belts: this.#areas('.belt'), piles: this.#areas('.pile') };
  });

  protected override willUpdate(changed: PropertyValues): void {
    if (!changed.has('snapshots')) return;
    this.#run = lanesRun(this.snapshots, this.look);
    this.geometry = undefined;
  }

  protected override updated(changed: PropertyValues): void {
    if (!changed.has('snapshots')) return;
    this.#resizes.disconnect();
    for (const area of this.renderRoot.querySelectorAll('.board, .belt, .pile')) this.#resizes.observe(area);
  }

  #areas(selector: string): Area[] {
    const origin = this.getBoundingClientRect();
    return [...this.renderRoot.querySelectorAll(selector)].map((element) => {
      const { x, y, width, height } = element.getBoundingClientRect();
      return { x: x - origin.x, y: y - origin.y, width, height };
    });
  }

  protected override render(): TemplateResult {
    const run = this.#run as LanesRun;
    const layers = this.geometry ? envelopesAt(run, this.position, this.geometry) : [];
    return html`<div class="board">${board(run, frameAt(run, this.position), lanesTexts[this.language])}</div>
      <svg class="envelopes" aria-hidden="true">${layers.map((layer) => layer.map(envelope))}</svg>`;
  }
}

type LanesView = Pick<LanesElement, 'snapshots' | 'position' | 'language'> & { look?: Look };

/** `snapshots` must be the same array for as long as the run is shown. */
export const lanesPicture = ({ snapshots, position, language, look }: LanesView): TemplateResult =>
  html`<dlq-lab-lanes .snapshots=${snapshots} .position=${position} .language=${language} .look=${look}></dlq-lab-lanes>`;
