// A sequence diagram with a player of its own, which plays each new run once. A long run scrolls, until the learner asks for all of it.
import { html, nothing } from 'lit';
import { AsyncDirective, directive } from 'lit/async-directive.js';
import { decisionPace, Player } from '../../ui/picture/player.ts';
import { sequenceDiagram } from '../../ui/picture/sequence/diagram.ts';
import { type Sequence, sequenceDurations } from '../../ui/picture/sequence/model.ts';
import { stepsAbove } from '../../ui/picture/sequence/scroll.ts';
import type { Text } from '../../ui/text/en.ts';

class PlayedSequence extends AsyncDirective {
  readonly #redraw = (): void => queueMicrotask(() => this.isConnected && this.setValue(this.#draw()));
  readonly #player = new Player({ requestUpdate: this.#redraw });
  #run: object | undefined;
  #draw: () => unknown = () => undefined;
  #stepsAbove = 0;
  #isWhole = false;

  /** The event does not bubble. */
  readonly #onScroll = {
    capture: true,
    handleEvent: ({ target }: Event): void => {
      this.#stepsAbove = stepsAbove(target as HTMLElement);
      this.#redraw();
    },
  };

  /** The button goes away, so the focus moves to the run's first step. */
  readonly #showWhole = ({ target }: Event): void => {
    const run = (target as Element).closest<HTMLElement>('.played-run');
    this.#isWhole = true;
    this.#player.skip();
    this.setValue(this.#draw());
    run?.focus({ preventScroll: true });
    run?.scrollIntoView({ block: 'start' });
  };

  /** `run` identifies the run, so that another language does not start it again. */
  render(run: object, sequence: Sequence, text: Text, wholeRun: (stepsAbove: number) => string): unknown {
    if (run !== this.#run) {
      this.#isWhole = false;
      this.#player.play(decisionPace(sequenceDurations(sequence.rows)));
    }
    this.#run = run;
    this.#draw = () => {
      const isCut = this.#stepsAbove > 0 && !this.#isWhole && this.#player.isAtEnd;
      return html`<div class="played-run" tabindex="-1" ?data-whole=${this.#isWhole} @scroll=${this.#onScroll}>
        ${sequenceDiagram(sequence, text, false, this.#player)}
        <div class="run-buttons">
          ${this.#player.replayButton(text)}
          ${isCut ? html`<button class="replay" data-action="whole-run" @click=${this.#showWhole}>${wholeRun(this.#stepsAbove)}</button>` : nothing}
        </div>
      </div>`;
    };
    return this.#draw();
  }

  protected override disconnected(): void {
    this.#player.skip();
  }
}

export const playedSequence = directive(PlayedSequence);
