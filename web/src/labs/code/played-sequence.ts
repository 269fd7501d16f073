// A sequence diagram with a player of its own, which plays each new run once.
import { html } from 'lit';
import { AsyncDirective, directive } from 'lit/async-directive.js';
import { createRef, type Ref, ref } from 'lit/directives/ref.js';
import { decisionPace, Player } from '../../ui/picture/player.ts';
import { type Sequence, sequenceDiagram, sequenceDurations } from '../../ui/picture/sequence.ts';
import type { Text } from '../../ui/text/en.ts';

/** Where the run scrolls by itself, shows its latest step. At the end that is the failing one. */
function showLatestStep(holder: Ref): void {
  requestAnimationFrame(() => {
    const scroller = holder.value;
    if (!scroller || scroller.scrollHeight <= scroller.clientHeight) return;
    const next = scroller.querySelector('li[data-pending]');
    const bottom = next
      ? next.getBoundingClientRect().top - scroller.getBoundingClientRect().top + scroller.scrollTop
      : scroller.scrollHeight;
    scroller.scrollTop = bottom - scroller.clientHeight;
  });
}

class PlayedSequence extends AsyncDirective {
  readonly #player = new Player({ requestUpdate: () => queueMicrotask(() => this.isConnected && this.setValue(this.#draw())) });
  readonly #scroller = createRef();
  #run: object | undefined;
  #draw: () => unknown = () => undefined;

  /** `run` identifies the run, so that another language does not start it again. */
  render(run: object, sequence: Sequence, text: Text): unknown {
    if (run !== this.#run) this.#player.play(decisionPace(sequenceDurations(sequence.rows)));
    this.#run = run;
    this.#draw = () => {
      showLatestStep(this.#scroller);
      return html`<div class="played-run" ${ref(this.#scroller)}>${sequenceDiagram(sequence, text, false, this.#player)}${this.#player.replayButton(text)}</div>`;
    };
    return this.#draw();
  }

  protected override disconnected(): void {
    this.#player.skip();
  }
}

export const playedSequence = directive(PlayedSequence);
