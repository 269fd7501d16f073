// The lanes picture: one frame of a run, as a board with envelopes over it. It has no clock of its own.
import { html, LitElement, type TemplateResult } from 'lit';
import type { Snapshot } from '../../../core/types/flow.ts';
import { castStyles } from '../../../ui/picture/cast.ts';
import { envelope } from '../../../ui/picture/envelope.ts';
import type { Area } from '../../../ui/picture/pile.ts';
import type { Language } from '../../../ui/text/language.ts';
import { board } from './board.ts';
import { frameAt, type LanesRun, type Look, lanesRun } from './model.ts';
import { envelopesAt, type Geometry } from './motion.ts';
import { styles } from './styles.ts';
import { lanesTexts } from './words.en.ts';

interface LanesView {
  /** Must be the same array for as long as the run is shown. */
  snapshots: readonly Snapshot[];
  position: number;
  language: Language;
  look?: Look;
}

class LanesElement extends LitElement {
  static override styles = [castStyles, styles];

  #view: LanesView | undefined;
  /** Measured when the layout changes, so that a frame never forces one. */
  #geometry: Geometry | undefined;
  #run: LanesRun | undefined;
  readonly #resizes = new ResizeObserver(() => {
    this.#geometry = { belts: this.#areas('.belt'), piles: this.#areas('.pile') };
    this.requestUpdate();
  });

  set view(view: LanesView) {
    if (view.snapshots !== this.#run?.frames) {
      this.#run = lanesRun(view.snapshots, view.look);
      this.#geometry = undefined;
    }
    this.#view = view;
    this.requestUpdate();
  }

  protected override updated(): void {
    if (this.#geometry) return;
    this.#resizes.disconnect();
    for (const area of this.renderRoot.querySelectorAll('.board, .belt, .pile')) this.#resizes.observe(area);
  }

  #areas(selector: string): Area[] {
    const origin = this.getBoundingClientRect();
    // A slide scales the lab, but the envelopes are placed in its own pixels.
    const scale = origin.width / this.offsetWidth || 1;
    return [...this.renderRoot.querySelectorAll(selector)].map((element) => {
      const { x, y, width, height } = element.getBoundingClientRect();
      return { x: (x - origin.x) / scale, y: (y - origin.y) / scale, width: width / scale, height: height / scale };
    });
  }

  protected override render(): TemplateResult {
    const run = this.#run as LanesRun;
    const { position, language } = this.#view as LanesView;
    const layers = this.#geometry ? envelopesAt(run, position, this.#geometry) : [];
    return html`<div class="board">${board(run, frameAt(run, position), lanesTexts[language])}</div>
      <svg class="envelopes" aria-hidden="true">${layers.map((layer) => layer.map(envelope))}</svg>`;
  }
}

customElements.define('dlq-lab-lanes', LanesElement);

export const lanesPicture = (view: LanesView): TemplateResult => html`<dlq-lab-lanes .view=${view}></dlq-lab-lanes>`;
