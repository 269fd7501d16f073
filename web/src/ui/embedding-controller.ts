// Embedding the present moment in another page: the chosen form, and what was copied.
import type { ReactiveControllerHost } from 'lit';
import { type Copied, copy } from './clipboard.ts';
import type { Embedding as Panel, Kind } from './embedding.ts';

export class Embedding implements Panel {
  kind: Kind = 'element';
  isCompact = true;
  isPreviewed = false;
  copied: Copied;
  readonly #host: ReactiveControllerHost;

  constructor(host: ReactiveControllerHost) {
    this.#host = host;
  }

  choose(choice: Partial<Pick<Panel, 'kind' | 'isCompact' | 'isPreviewed'>>): void {
    Object.assign(this, choice);
    this.copied = undefined;
    this.#host.requestUpdate();
  }

  copy(field: HTMLTextAreaElement): void {
    field.select();
    void copy(field.value).then((copied) => {
      this.copied = copied;
      this.#host.requestUpdate();
    });
  }
}
