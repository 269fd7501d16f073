// A sequence diagram with a player of its own, which plays each new run once.
import { html } from 'lit';
import { AsyncDirective, directive } from 'lit/async-directive.js';
import { decisionPace, Player } from '../../ui/picture/player.ts';
import { sequenceDiagram } from '../../ui/picture/sequence/diagram.ts';
import { type Sequence, sequenceDurations } from '../../ui/picture/sequence/model.ts';
import type { Text } from '../../ui/text/en.ts';

class PlayedSequence extends AsyncDirective {
  readonly #player = new Player({ requestUpdate: () => queueMicrotask(() => this.isConnected && this.setValue(this.#draw())) });
  #run: object | undefined;
  #draw: () => unknown = () => undefined;

  /** `run` identifies the run, so that another language does not start it again. */
  render(run: object, sequence: Sequence, text: Text): unknown {
    if (run !== this.#run) this.#player.play(decisionPace(sequenceDurations(sequence.rows)));
    this.#run = run;
    this.#draw = () =>
      html`<div class="played-run">${sequenceDiagram(sequence, text, false, this.#player)}${this.#player.replayButton(text)}</div>`;
    return this.#draw();
  }

  protected override disconnected(): void {
    this.#player.skip();
  }
}

export const playedSequence = directive(PlayedSequence);
