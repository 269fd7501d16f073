// Keeps the state of the panels, and does what follows when one opens.
import type { LitElement } from 'lit';
import { type LabFocus, NOTE } from '../focus.ts';
import { afterResult, CLOSED, type DialogName, type PanelName, type PanelState } from './state.ts';

/** In milliseconds after the frame that shows a result. */
const PAINT_DELAY = 40;

export class Panels {
  state = CLOSED;
  /** True until the result of an action is painted. History and the panels follow it. */
  isPainting = false;
  readonly #lab: LitElement;
  readonly #focus: LabFocus;

  constructor(lab: LitElement, focus: LabFocus) {
    this.#lab = lab;
    this.#focus = focus;
  }

  #change(change: Partial<PanelState>): void {
    this.state = { ...this.state, ...change };
    this.#lab.requestUpdate();
  }

  onResult({ opensNote, isAction }: { opensNote: boolean; isAction: boolean }): void {
    this.state = afterResult(this.state, opensNote);
    this.isPainting = isAction && !this.#lab.shadowRoot?.activeElement?.closest('.below');
    if (this.isPainting) requestAnimationFrame(() => setTimeout(this.#onPainted, PAINT_DELAY));
  }

  readonly #onPainted = (): void => {
    this.isPainting = false;
    this.#lab.requestUpdate();
  };

  readonly open = (panel: PanelName | undefined): void => {
    this.#change({ panel });
    if (panel === 'note') this.#focus.on(NOTE);
  };

  readonly openDialog = (dialog: DialogName): void => {
    this.#change({ dialog });
    void this.#lab.updateComplete.then(() => this.#lab.renderRoot.querySelector<HTMLDialogElement>(`dialog.${dialog}`)?.showModal());
  };

  readonly point = (pointed: PanelState['pointed']): void => {
    if (pointed !== this.state.pointed) this.#change({ pointed });
  };

  readonly setExperimentOpen = (isExperimentOpen: boolean): void => this.#change({ isExperimentOpen });
}
