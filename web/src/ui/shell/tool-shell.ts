// The base of tools that analyze the user's input in a worker. The input field is usable while the core loads.
import type { PropertyValues } from 'lit';
import { state } from 'lit/decorators.js';
import { fold } from '../fold.ts';
import { tell } from '../lab.ts';
import { LabShell } from './lab-shell.ts';

export abstract class ToolShell extends LabShell {
  /** True until the worker has answered, or has failed to load. */
  @state() protected isLoading = true;

  #firstResult: Promise<void> | undefined;
  #resolveFirst: (() => void) | undefined;
  #loadError: unknown;

  /** Starts the worker and waits for its result. Runs again when the element is moved. */
  protected abstract connect(): Promise<void>;

  /** Stops the worker. */
  protected abstract disconnect(): void;

  /** Reports that the core did not load. */
  protected fail(error: unknown): void {
    if (this.isLoading) this.#loadError = error;
    else this.reportFailure(error);
  }

  /** Another attempt starts only a new worker, so that the input stays. */
  protected override reportFailure(error: unknown): void {
    tell.failed(this, error, () => {
      this.disconnect();
      this.isLoading = true;
      this.#loadError = undefined;
      this.#firstResult = undefined;
      this.#startWorker();
      void this.finishLoading();
    });
  }

  /** Opens the link in `start`. A tool without a link format has none to open. */
  protected openLink(link: string): void {
    tell.refused(this, 'link_broken', link);
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('start') && this.start.link) this.openLink(this.start.link);
  }

  /** A panel that is collapsed in the compact layout. */
  protected collapsible(title: string, panel: unknown): unknown {
    return this.compact ? fold(title, panel) : panel;
  }

  /** The input field needs no core. */
  protected async boot(): Promise<void> {}

  protected override async bootRest(): Promise<void> {
    await this.#firstResult;
    this.isLoading = false;
    if (this.#loadError) throw this.#loadError;
  }

  override connectedCallback(): void {
    super.connectedCallback();
    this.#startWorker();
  }

  #startWorker(): void {
    // A stopped worker never answers, so after a move the first result comes from its successor.
    this.#firstResult ??= new Promise((resolve) => {
      this.#resolveFirst = resolve;
    });
    void this.connect()
      .catch((error: unknown) => this.fail(error))
      .then(this.#resolveFirst);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.disconnect();
  }

  override focus(): void {
    const field = this.renderRoot.querySelector<HTMLElement>('.paste textarea');
    (field?.closest('details:not([open])')?.querySelector('summary') ?? field)?.focus();
  }
}
